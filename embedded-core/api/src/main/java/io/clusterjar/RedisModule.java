package io.clusterjar;

/**
 * A module of Redis 8 that embedded nodes can load. Each is a separate artifact, which must be on the class path or the
 * module path. No native library is loaded.
 *
 * <pre>{@code
 * EmbeddedRedis redis = EmbeddedRedis.builder().modules(RedisModule.JSON, RedisModule.SEARCH).start();
 * }</pre>
 *
 * <p>A module works with every {@link ServerVersion}, and always replies as that of Redis 8 does. Properties and flags
 * name it in any case, such as {@code json}. Later versions may add constants.
 *
 * @since 0.1.0
 */
public enum RedisModule {
    /** The {@code JSON.*} commands, from the artifact {@code io.clusterjar:clusterjar-json}. */
    JSON,
    /**
     * The {@code FT.*} commands, from the artifact {@code io.clusterjar:clusterjar-search}. An index on JSON documents
     * also needs {@link #JSON}.
     */
    SEARCH,
    /**
     * The {@code BF.*}, {@code CF.*}, {@code CMS.*}, {@code TOPK.*} and {@code TDIGEST.*} commands, from the artifact
     * {@code io.clusterjar:clusterjar-bloom}.
     */
    BLOOM,
    /** The {@code TS.*} commands, from the artifact {@code io.clusterjar:clusterjar-timeseries}. */
    TIMESERIES,
    /**
     * Vector sets, such as {@code VADD} and {@code VSIM}, from the artifact {@code io.clusterjar:clusterjar-vectorset}.
     * Properties and flags name it {@code vectorset}.
     */
    VECTOR_SET,
    /**
     * All of the above, which is what the {@code redis:8} image has. The artifact
     * {@code io.clusterjar:clusterjar-modules} depends on them.
     */
    ALL
}
