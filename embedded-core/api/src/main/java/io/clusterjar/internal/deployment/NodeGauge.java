package io.clusterjar.internal.deployment;

import io.clusterjar.engine.node.NodeVitals;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The gauges of a Redis node. Spring's meters, and Micrometer and JMX on an edge machine, all publish this list. */
public enum NodeGauge {
    RUNNING("running", null, "1 while the node is running"),
    WRITABLE("writable", null, "1 while the node is a master that accepts writes"),
    MASTER("master", null, "1 for a master, 0 for a replica"),
    KEYS("keys", "keys", "Number of keys"),
    MEMORY_USED("memory.used", "bytes", "Memory used for data and clients"),
    CLIENTS("clients", "connections", "Connected clients"),
    EPOCH("epoch", "elections", "Current cluster epoch"),
    CLUSTER_OK("cluster.ok", null, "1 while the cluster state is ok"),
    LINK_UP("replication.link.up", null, "1 while a replica is in sync with its master"),
    LAG("replication.lag", "bytes", "Bytes by which a replica lags behind its master"),
    DATA_AGE("replication.age", "seconds", "Time since a replica last received data or a ping from its master"),
    AOF_ERROR("aof.error", null, "1 if the last AOF write, fsync or rewrite failed"),
    RDB_ERROR("rdb.error", null, "1 if the last RDB save failed"),
    LAST_SAVE("rdb.last.save", "seconds", "Unix time of the last RDB save, or of the start"),
    DISK_FREE("disk.free", "bytes", "Usable space on the file system of the node's directory"),
    DISK_TOTAL("disk.total", "bytes", "Size of the file system of the node's directory");

    /** The prefix of every published meter name. */
    public static final String PREFIX = "clusterjar.";

    private final String meterName;
    private final @Nullable String unit;
    private final String description;

    NodeGauge(String meterName, @Nullable String unit, String description) {
        this.meterName = meterName;
        this.unit = unit;
        this.description = description;
    }

    /** Returns the name without {@link #PREFIX}. */
    public String meterName() {
        return meterName;
    }

    /** Returns the base unit, or null for a gauge that is 0 or 1. */
    public @Nullable String unit() {
        return unit;
    }

    public String description() {
        return description;
    }

    /** Returns the value, or NaN if it is unknown or does not apply to the node. */
    public double valueIn(OperationalState node) {
        NodeVitals vitals = node.vitals();
        DiskSpace disk = node.diskSpace();
        return switch (this) {
            case RUNNING -> flag(node.isRunning());
            case WRITABLE -> flag(node.isWritable());
            case DISK_FREE -> disk == null ? Double.NaN : disk.freeBytes();
            case DISK_TOTAL -> disk == null ? Double.NaN : disk.totalBytes();
            case LAG -> orNaN(node.lagBytes());
            case DATA_AGE -> orNaN(node.dataAgeMs()) / 1000;
            case MASTER -> vitals == null ? Double.NaN : flag(node.isMaster());
            case KEYS -> vitals == null ? Double.NaN : node.status().keys();
            case MEMORY_USED -> vitals == null ? Double.NaN : vitals.usedMemoryBytes();
            case CLIENTS -> vitals == null ? Double.NaN : vitals.clients();
            case EPOCH -> vitals == null ? Double.NaN : node.status().currentEpoch();
            case CLUSTER_OK ->
                vitals == null || !node.clustered()
                        ? Double.NaN
                        : flag(node.status().clusterOk());
            case LINK_UP -> vitals == null || node.isMaster() ? Double.NaN : flag(node.isLinkUp());
            case AOF_ERROR ->
                vitals == null
                        ? Double.NaN
                        : flag(vitals.storage().aofError() != null
                                || vitals.storage().aofRewriteFailed());
            case RDB_ERROR ->
                vitals == null ? Double.NaN : flag(vitals.storage().saveFailed());
            case LAST_SAVE -> vitals == null ? Double.NaN : vitals.storage().lastSaveSeconds();
        };
    }

    private static double flag(boolean value) {
        return value ? 1 : 0;
    }

    private static double orNaN(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : Double.NaN;
    }
}
