package io.clusterjar.sentinel.brain;

import org.jspecify.annotations.Nullable;

/** The message that a sentinel publishes every two seconds, with its own address and its master configuration. */
record Hello(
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
    static @Nullable Hello parse(String text) {
        String[] parts = text.split(",", -1);
        if (parts.length != PARTS) {
            return null;
        }
        return new Hello(
                parts[0],
                (int) number(parts[1]),
                parts[2],
                number(parts[3]),
                parts[4],
                parts[5],
                (int) number(parts[6]),
                number(parts[7]));
    }

    /** Parses leading digits, or returns 0 if there are none, like C's {@code atoi}. */
    static long number(String text) {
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
