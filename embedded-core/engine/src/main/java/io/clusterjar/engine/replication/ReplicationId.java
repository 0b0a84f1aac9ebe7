package io.clusterjar.engine.replication;

import io.clusterjar.engine.port.time.RandomSource;

/** Replication IDs: 40 hexadecimal digits. */
final class ReplicationId {
    static final String NONE = "0".repeat(40);

    private ReplicationId() {}

    static String random(RandomSource random) {
        StringBuilder id = new StringBuilder(40);
        long bits = 0;
        for (int i = 0; i < 40; i++) {
            bits = i % 16 == 0 ? random.nextLong() : bits << 4;
            id.append(Character.forDigit((int) (bits >>> 60), 16));
        }
        return id.toString();
    }
}
