package io.clusterjar.samples;

import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Summarises client exceptions. */
final class ClientErrors {
    static final String NO_REPLY = "no reply";

    private ClientErrors() {}

    /** Returns the server's error reply, or "no reply" after a connection failure. */
    static String summarise(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof JedisDataException) {
                return String.valueOf(cause.getMessage());
            }
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof JedisConnectionException) {
                return NO_REPLY;
            }
        }
        for (Throwable suppressed : failure.getSuppressed()) {
            return summarise(suppressed);
        }
        return failure.getClass().getSimpleName() + ": " + failure.getMessage();
    }
}
