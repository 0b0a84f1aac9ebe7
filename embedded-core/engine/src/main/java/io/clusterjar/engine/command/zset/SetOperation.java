package io.clusterjar.engine.command.zset;

/** An operation that combines sorted sets. */
enum SetOperation {
    UNION,
    INTERSECTION,
    DIFFERENCE
}
