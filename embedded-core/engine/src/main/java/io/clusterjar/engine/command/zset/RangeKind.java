package io.clusterjar.engine.command.zset;

/** The ordering that a range refers to. {@code LEX} assumes that all scores are equal. */
enum RangeKind {
    RANK,
    SCORE,
    LEX
}
