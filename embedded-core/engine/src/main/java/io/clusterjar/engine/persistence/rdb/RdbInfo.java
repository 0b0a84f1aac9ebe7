package io.clusterjar.engine.persistence.rdb;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The auxiliary fields of an RDB that describe its origin.
 *
 * @param createdMs the creation time in Unix milliseconds
 * @param replicationDb the database selected in the replication stream, or -1; valid only with a replication ID
 * @param replicationId the replication ID, or null if there is none
 * @param replicationOffsetBytes the replication offset of the data
 * @param aofBase true if the RDB is the base file of an AOF
 */
public record RdbInfo(
        String redisVersion,
        long createdMs,
        long usedMemoryBytes,
        int replicationDb,
        @Nullable String replicationId,
        long replicationOffsetBytes,
        boolean aofBase) {
    /** The highest accepted replication offset, which leaves enough headroom that it never overflows. */
    public static final long MAX_OFFSET_BYTES = Long.MAX_VALUE / 2;

    /** The field with the writer's version. */
    public static final String REDIS_VERSION = "redis-ver";

    /** Replaces {@link #REDIS_VERSION} in Valkey's files. */
    public static final String VALKEY_VERSION = "valkey-ver";

    private static final int ID_LENGTH = 40;

    /** Creates the fields of a plain RDB without replication state. */
    public static RdbInfo of(String redisVersion, long createdMs, long usedMemoryBytes) {
        return new RdbInfo(redisVersion, createdMs, usedMemoryBytes, -1, null, 0, false);
    }

    /** Extracts the replication state from auxiliary fields, or returns null if it is incomplete or invalid. */
    public static @Nullable RdbInfo read(Map<String, String> fields) {
        String id = fields.get("repl-id");
        try {
            long offset = Long.parseLong(fields.getOrDefault("repl-offset", "-1"));
            int db = Integer.parseInt(fields.getOrDefault("repl-stream-db", "-1"));
            return id == null || id.length() != ID_LENGTH || offset < 0 || offset > MAX_OFFSET_BYTES || db < 0
                    ? null
                    : new RdbInfo(fields.getOrDefault(REDIS_VERSION, ""), 0, 0, db, id, offset, false);
        } catch (NumberFormatException _) {
            return null;
        }
    }

    /** Returns the fields in the order in which Redis writes them. */
    public Map<String, String> auxiliary() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(REDIS_VERSION, redisVersion);
        fields.put("redis-bits", "64");
        fields.put("ctime", Long.toString(createdMs / 1000));
        fields.put("used-mem", Long.toString(usedMemoryBytes));
        if (replicationId != null) {
            fields.put("repl-stream-db", Integer.toString(replicationDb));
            fields.put("repl-id", replicationId);
            fields.put("repl-offset", Long.toString(replicationOffsetBytes));
        }
        fields.put("aof-base", aofBase ? "1" : "0");
        return fields;
    }
}
