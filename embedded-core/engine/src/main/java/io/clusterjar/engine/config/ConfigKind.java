package io.clusterjar.engine.config;

/** The syntax of a parameter value. */
public enum ConfigKind {
    /** {@code yes} or {@code no}, stored as 1 or 0. */
    BOOL,
    INTEGER,
    /** Bytes, with an optional unit: {@code kb} is 1024, {@code k} is 1000. */
    MEMORY,
    /** Bytes, or a percentage of {@code maxmemory}, which is stored as a negative number. */
    MEMORY_OR_PERCENT,
    OCTAL,
    TEXT,
    /** One of a fixed list of choices, stored as its index. */
    ENUM,
    /** {@code shutdown-on-sigint} and {@code shutdown-on-sigterm}: a combination of flags. */
    SHUTDOWN,
    /** {@code save}: pairs of seconds and changes. */
    SAVE,
    /** {@code client-output-buffer-limit}: class, hard limit, soft limit, seconds. */
    OUTPUT_LIMITS,
    /** {@code oom-score-adj-values}: three integers. */
    OOM_SCORES,
    /** {@code notify-keyspace-events}: class letters, stored as a bit mask. */
    EVENTS,
    /** {@code latency-tracking-info-percentiles}: numbers from 0 to 100. */
    PERCENTILES,
    /** {@code bind}: a list of addresses. */
    ADDRESSES,
    /** {@code replicaof}: host and port, or empty. */
    MASTER,
    /** A file name without a path. */
    FILE_NAME,
    /** Letters, digits, hyphens and dots. */
    HOST_NAME,
    /** A human-readable node name, in which most punctuation is not allowed. */
    NODE_NAME,
    /** An IPv4 address, or empty. */
    IPV4,
    /** An IPv6 address, or empty. */
    IPV6,
    /** {@code cluster-slot-stats-enabled}: the bits 1 (CPU), 2 (network) and 4 (memory); {@code yes} sets all. */
    SLOT_STATS,
    /** A process title template. */
    PROC_TITLE;

    /** Returns true if values are stored as numbers and read with {@link ServerConfig#number}. */
    boolean numeric() {
        return this == BOOL
                || this == INTEGER
                || this == MEMORY
                || this == MEMORY_OR_PERCENT
                || this == OCTAL
                || this == ENUM
                || this == SLOT_STATS
                || this == EVENTS;
    }
}
