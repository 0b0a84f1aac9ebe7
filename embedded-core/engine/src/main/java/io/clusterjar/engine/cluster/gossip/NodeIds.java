package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.port.time.RandomSource;

/** Generation and validation of node and shard IDs (40 hexadecimal characters), and validation of node names. */
public final class NodeIds {
    public static final int LENGTH = 40;

    private NodeIds() {}

    public static String random(RandomSource random) {
        StringBuilder id = new StringBuilder(LENGTH);
        while (id.length() < LENGTH) {
            long bits = random.nextLong();
            for (int i = 0; i < 16 && id.length() < LENGTH; i++, bits >>>= 4) {
                id.append("0123456789abcdef".charAt((int) (bits & 15)));
            }
        }
        return id.toString();
    }

    /** Returns true if an address or name contains no character that would break a line of {@code nodes.conf}. */
    static boolean isSafeText(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c >= 127 || c == ',' || c == '@' || c == '=') {
                return false;
            }
        }
        return true;
    }

    public static boolean isValid(String text) {
        if (text.length() != LENGTH) {
            return false;
        }
        for (int i = 0; i < LENGTH; i++) {
            char c = text.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9')) {
                return false;
            }
        }
        return true;
    }
}
