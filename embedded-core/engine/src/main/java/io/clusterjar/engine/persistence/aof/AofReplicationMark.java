package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.persistence.rdb.RdbInfo;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The annotation that ends an AOF after a clean shutdown. It records the replication ID and offset, which allows
 * partial resyncs after a restart. Redis ignores it, and it is invalid once anything follows it.
 */
final class AofReplicationMark {
    private static final String PREFIX = "#history ";
    private static final int FIELD_COUNT = 3;

    private AofReplicationMark() {}

    /** Returns the annotation line, or empty if the replication ID is unknown. */
    static String format(RdbInfo info) {
        return info.replicationId() == null
                ? ""
                : PREFIX + info.replicationId() + " " + info.replicationOffsetBytes() + " " + info.replicationDb()
                        + "\r\n";
    }

    /** Parses the line. Returns null for any other annotation. */
    static @Nullable RdbInfo parse(String line) {
        String[] fields = line.startsWith(PREFIX)
                ? line.substring(PREFIX.length()).strip().split(" ")
                : new String[0];
        return fields.length != FIELD_COUNT
                ? null
                : RdbInfo.read(Map.of("repl-id", fields[0], "repl-offset", fields[1], "repl-stream-db", fields[2]));
    }
}
