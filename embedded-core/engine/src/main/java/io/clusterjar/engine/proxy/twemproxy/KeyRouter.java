package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Maps keys to the live servers of a pool, honouring the hash tag. */
final class KeyRouter {
    private final PoolConfig config;
    private final RandomSource random;
    private @Nullable HashRing ring;

    KeyRouter(PoolConfig config, RandomSource random) {
        this.config = config;
        this.random = random;
        rebuild(_ -> true);
    }

    /** Rebuilds the ring from the servers that match the predicate. */
    void rebuild(IntPredicate isLive) {
        List<HashRing.RingEntry> members = new ArrayList<>();
        for (int i = 0; i < config.servers.size(); i++) {
            if (isLive.test(i)) {
                BackendConfig server = config.servers.get(i);
                members.add(new HashRing.RingEntry(i, server.name(), server.weight()));
            }
        }
        ring = members.isEmpty() ? null : config.distribution.buildRing(members, random);
    }

    boolean isEmpty() {
        return ring == null;
    }

    /** Returns the index of a key's server, or 0 if no server is live. */
    int serverOf(byte[] buffer, int offset, int length) {
        HashRing current = ring;
        if (current == null || config.servers.size() == 1) {
            return 0;
        }
        int from = offset;
        int count = length;
        if (!config.hashTag.isEmpty()) {
            int end = offset + length;
            int open = Bytes.indexOf(buffer, offset, end, config.hashTag.charAt(0));
            int close = open < 0 ? -1 : Bytes.indexOf(buffer, open + 1, end, config.hashTag.charAt(1));
            if (close > open + 1) {
                from = open + 1;
                count = close - from;
            }
        }
        return current.serverOf(count == 0 ? 0 : config.hash.of(buffer, from, count));
    }
}
