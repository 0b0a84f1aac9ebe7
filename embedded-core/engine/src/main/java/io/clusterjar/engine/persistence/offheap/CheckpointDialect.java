package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.VersionAdvice;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.Map;

/**
 * Records in a checkpoint which profile encoded its off-heap values. They are decoded only when a command uses them, so
 * a profile that lacks some of their types must refuse the store at start-up. A checkpoint without the field has the
 * types of Redis 7.2, which every profile reads.
 */
final class CheckpointDialect {
    private static final String FIELD = "values-written-by";

    private CheckpointDialect() {}

    /** Adds the field to the auxiliary fields of a new checkpoint, if the profile needs it. */
    static void record(Map<String, String> auxiliary, ServerProfile writer) {
        if (writer.rdbDialect() != RdbDialect.REDIS_7_2) {
            auxiliary.put(FIELD, writer.id());
        }
    }

    /** Throws {@link CorruptRdbException} if {@code reader} cannot decode the values of a checkpoint. */
    static void check(Map<String, String> auxiliary, ServerProfile reader, String path) {
        for (ServerProfile writer : ServerProfile.values()) {
            if (writer.id().equals(auxiliary.get(FIELD)) && !reader.rdbDialect().includes(writer.rdbDialect())) {
                String name = (writer.isValkey() ? "Valkey " : "Redis ") + writer.version();
                throw new CorruptRdbException(
                                "Can't handle off-heap values in RDB format version "
                                        + writer.rdbDialect().version(),
                                0)
                        .withAdvice("written by " + name + "; " + VersionAdvice.select(writer))
                        .withFile(path);
            }
        }
    }
}
