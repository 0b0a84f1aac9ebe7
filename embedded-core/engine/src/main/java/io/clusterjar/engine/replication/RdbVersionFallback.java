package io.clusterjar.engine.replication;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Counts, per replica address, consecutive disconnections after receiving an RDB. Redis 7.0 behaves this way: it
 * rejects the 7.2 format and reports that only in its own log. After two failures the replica gets the profile's
 * fallback dialect, and then the dialects alternate.
 */
final class RdbVersionFallback {
    private static final int MAX_REPLICAS = 1000;

    private final SequencedMap<String, Integer> failures = new LinkedHashMap<>();

    /** Records a disconnection. {@code loaded} is true if the replica acknowledged after receiving the RDB. */
    void onDisconnected(String replica, boolean loaded) {
        if (loaded) {
            failures.remove(replica);
            return;
        }
        failures.merge(replica, 1, Integer::sum);
        if (failures.size() > MAX_REPLICAS) {
            failures.pollFirstEntry();
        }
    }

    /** Returns the dialect of the next RDB for this replica. */
    RdbDialect dialect(String replica, ServerProfile profile) {
        int count = failures.getOrDefault(replica, 0);
        return count > 0 && count % 2 == 0 ? profile.fallbackRdbDialect() : profile.rdbDialect();
    }
}
