package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.time.RandomSource;
import java.util.List;

/** The methods of distributing keys among the servers of a pool. */
enum Distribution {
    KETAMA {
        @Override
        HashRing buildRing(List<HashRing.RingEntry> members, RandomSource random) {
            return HashRing.ketama(members);
        }
    },
    MODULA {
        @Override
        HashRing buildRing(List<HashRing.RingEntry> members, RandomSource random) {
            return HashRing.modula(members);
        }
    },
    RANDOM {
        @Override
        HashRing buildRing(List<HashRing.RingEntry> members, RandomSource random) {
            return HashRing.random(members, random);
        }
    };

    /** Builds the ring for at least one server. */
    abstract HashRing buildRing(List<HashRing.RingEntry> members, RandomSource random);
}
