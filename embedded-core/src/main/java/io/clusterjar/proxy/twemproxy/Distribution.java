package io.clusterjar.proxy.twemproxy;

import io.clusterjar.time.RandomSource;
import java.util.List;

/** The methods of distributing keys among the servers of a pool. */
enum Distribution {
    KETAMA {
        @Override
        Ring lay(List<Ring.Share> shares, RandomSource random) {
            return Ring.ketama(shares);
        }
    },
    MODULA {
        @Override
        Ring lay(List<Ring.Share> shares, RandomSource random) {
            return Ring.modula(shares);
        }
    },
    RANDOM {
        @Override
        Ring lay(List<Ring.Share> shares, RandomSource random) {
            return Ring.random(shares, random);
        }
    };

    /** Builds the ring for at least one server. */
    abstract Ring lay(List<Ring.Share> shares, RandomSource random);
}
