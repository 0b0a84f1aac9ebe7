package io.clusterjar.engine.sentinel.monitor;

import org.jspecify.annotations.Nullable;

/** The message that a sentinel publishes every two seconds, with its own address and its master configuration. */
record HelloMessage(
        String host,
        int port,
        String id,
        long currentEpoch,
        String master,
        String masterHost,
        int masterPort,
        long configEpoch) {
    private static final int PARTS = 8;

    /** Returns null if the text is not a hello message. */
    static @Nullable HelloMessage parse(String text) {
        String[] parts = text.split(",", -1);
        if (parts.length != PARTS) {
            return null;
        }
        return new HelloMessage(
                parts[0],
                (int) parseDigits(parts[1]),
                parts[2],
                parseDigits(parts[3]),
                parts[4],
                parts[5],
                (int) parseDigits(parts[6]),
                parseDigits(parts[7]));
    }

    /** Parses leading digits, or returns 0 if there are none, like C's {@code atoi}. */
    static long parseDigits(String text) {
        int end = 0;
        while (end < text.length() && end < 18 && Character.isDigit(text.charAt(end))) {
            end++;
        }
        return end == 0 ? 0 : Long.parseLong(text.substring(0, end));
    }

    @Override
    public String toString() {
        return host + "," + port + "," + id + "," + currentEpoch + "," + master + "," + masterHost + "," + masterPort
                + "," + configEpoch;
    }
}
