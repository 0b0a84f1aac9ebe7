package io.clusterjar.proxy.twemproxy;

import io.clusterjar.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Maps keys to the live servers of a pool, honouring the hash tag. */
final class Layout {
    private final PoolConfig config;
    private final RandomSource random;
    private @Nullable Ring ring;

    Layout(PoolConfig config, RandomSource random) {
        this.config = config;
        this.random = random;
        lay(index -> true);
    }

    /** Rebuilds the ring from the servers that match the predicate. */
    void lay(IntPredicate isUsed) {
        List<Ring.Share> shares = new ArrayList<>();
        for (int i = 0; i < config.servers.size(); i++) {
            if (isUsed.test(i)) {
                BackendConfig server = config.servers.get(i);
                shares.add(new Ring.Share(i, server.name(), server.weight()));
            }
        }
        ring = shares.isEmpty() ? null : config.distribution.lay(shares, random);
    }

    boolean isEmpty() {
        return ring == null;
    }

    /** Returns the index of a key's server, or 0 if no server is live. */
    int serverOf(byte[] buffer, int offset, int length) {
        Ring current = ring;
        if (current == null || config.servers.size() == 1) {
            return 0;
        }
        int from = offset;
        int count = length;
        if (!config.hashTag.isEmpty()) {
            int end = offset + length;
            int open = find(buffer, offset, end, config.hashTag.charAt(0));
            int close = open < 0 ? -1 : find(buffer, open + 1, end, config.hashTag.charAt(1));
            if (close > open + 1) {
                from = open + 1;
                count = close - from;
            }
        }
        return current.serverOf(count == 0 ? 0 : config.hash.of(buffer, from, count));
    }

    private static int find(byte[] buffer, int from, int to, char wanted) {
        for (int i = from; i < to; i++) {
            if (buffer[i] == (byte) wanted) {
                return i;
            }
        }
        return -1;
    }
}
