package io.clusterjar.control.http;

import java.time.Duration;

/**
 * The limits on concurrent requests.
 *
 * @param requests handlers that run at one time, not counting waits and streams
 * @param waits waits for a condition and, counted separately, handlers of other {@linkplain Route#slow() slow} routes
 * @param streams open event streams
 * @param ioTimeout the time that a client has to send its whole request, or to read one block of the response
 */
public record Limits(int requests, int waits, int streams, Duration ioTimeout) {
    /** The limits of a {@code ControlServer}. */
    public static final Limits DEFAULT = new Limits(64, 16, 16, Duration.ofSeconds(10));

    /** Returns the number of threads: a third more than handlers can occupy, so that some are left to refuse. */
    int threads() {
        return (requests + 2 * waits + streams) * 4 / 3;
    }
}
