package io.clusterjar.search.index;

import io.clusterjar.engine.config.ModuleParameter;

/**
 * The {@code search-*} parameters, named as in {@code FT.CONFIG}. Those that tune Redis' threads, garbage collector or
 * encodings have no counterpart here, so they accept only their default.
 */
@SuppressWarnings("ImmutableEnumChecker") // ModuleParameter is immutable.
public enum Parameter {
    MINPREFIX(number("min-prefix", 2, 1, Integer.MAX_VALUE)),
    MINSTEMLEN(number("min-stem-len", 4, 2, Integer.MAX_VALUE)),
    MIN_PHONETIC_TERM_LEN(number("min-phonetic-term-len", 3, 1, Integer.MAX_VALUE)),
    MAXPREFIXEXPANSIONS(number("max-prefix-expansions", 200, 1, Integer.MAX_VALUE)),
    MAXSEARCHRESULTS(number("max-search-results", 1_000_000, 0, Parameter.UNLIMITED)),
    MAXAGGREGATERESULTS(number("max-aggregate-results", Parameter.UNLIMITED, 0, Parameter.UNLIMITED)),
    TIMEOUT(number("timeout", 500, 0, Long.MAX_VALUE)),
    ON_TIMEOUT(ModuleParameter.choice("search-on-timeout", "return", "return", "fail")),
    DEFAULT_DIALECT(number("default-dialect", 1, 1, 4)),
    CURSOR_MAX_IDLE(number("cursor-max-idle", 300_000, 1, Integer.MAX_VALUE)),
    INDEX_CURSOR_LIMIT(number("index-cursor-limit", 128, 0, Integer.MAX_VALUE)),
    BM25STD_TANH_FACTOR(number("bm25std-tanh-factor", 4, 1, 10_000)),
    MULTI_TEXT_SLOP(number("multi-text-slop", 100, 1, Integer.MAX_VALUE).immutable()),

    EXTLOAD(ModuleParameter.text("search-ext-load", "").fixed().immutable()),
    FRISOINI(ModuleParameter.text("search-friso-ini", "").fixed().immutable()),
    NOGC(fixed("no-gc", false).immutable()),
    MAXDOCTABLESIZE(fixed("max-doctablesize", 1_000_000).immutable()),
    TIERED_HNSW_BUFFER_LIMIT(fixed("tiered-hnsw-buffer-limit", 1024).immutable()),
    WORKERS_PRIORITY_BIAS_THRESHOLD(fixed("workers-priority-bias-threshold", 1).immutable()),
    GCSCANSIZE(fixed("gc-scan-size", 100).immutable()),
    NO_MEM_POOLS(fixed("no-mem-pools", false).immutable()),
    PARTIAL_INDEXED_DOCS(fixed("partial-indexed-docs", false).immutable()),
    RAW_DOCID_ENCODING(fixed("raw-docid-encoding", false).immutable()),
    BG_INDEX_SLEEP_GAP(fixed("bg-index-sleep-gap", 100).immutable()),
    WORKERS(fixed("workers", 0)),
    MIN_OPERATION_WORKERS(fixed("min-operation-workers", 4)),
    FORKGC_SLEEP_BEFORE_EXIT(fixed("fork-gc-sleep-before-exit", 0)),
    FORK_GC_RUN_INTERVAL(fixed("fork-gc-run-interval", 30)),
    FORK_GC_CLEAN_THRESHOLD(fixed("fork-gc-clean-threshold", 100)),
    FORK_GC_RETRY_INTERVAL(fixed("fork-gc-retry-interval", 5)),
    UNION_ITERATOR_HEAP(fixed("union-iterator-heap", 20)),
    VSS_MAX_RESIZE(fixed("vss-max-resize", 0)),
    ENABLE_UNSTABLE_FEATURES(ModuleParameter.flag("search-enable-unstable-features", false)),
    INDEXER_YIELD_EVERY_OPS(fixed("indexer-yield-every-ops", 1000)),
    _NUMERIC_COMPRESS(fixed("_numeric-compress", false)),
    _FREE_RESOURCE_ON_THREAD(fixed("_free-resource-on-thread", true)),
    _PRINT_PROFILE_CLOCK(fixed("_print-profile-clock", true)),
    _NUMERIC_RANGES_PARENTS(fixed("_numeric-ranges-parents", 0)),
    _PRIORITIZE_INTERSECT_UNION_CHILDREN(fixed("_prioritize-intersect-union-children", false)),
    _BG_INDEX_MEM_PCT_THR(fixed("_bg-index-mem-pct-thr", 100));

    /** The value of a result limit that {@code FT.CONFIG} shows as {@code unlimited}. */
    public static final long UNLIMITED = 1L << 31;

    private final ModuleParameter definition;

    Parameter(ModuleParameter definition) {
        this.definition = definition;
    }

    public ModuleParameter definition() {
        return definition;
    }

    private static ModuleParameter number(String name, long defaultValue, long min, long max) {
        return ModuleParameter.number("search-" + name, defaultValue, min, max);
    }

    private static ModuleParameter fixed(String name, long value) {
        return number(name, value, 0, Long.MAX_VALUE).fixed();
    }

    private static ModuleParameter fixed(String name, boolean value) {
        return ModuleParameter.flag("search-" + name, value).fixed();
    }
}
