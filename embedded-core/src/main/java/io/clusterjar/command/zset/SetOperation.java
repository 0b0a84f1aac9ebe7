package io.clusterjar.command.zset;

/** An operation that combines sorted sets. */
enum SetOperation {
    UNION,
    INTERSECTION,
    DIFFERENCE
}
