package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the hash commands. */
enum HashCommand implements CommandDefinition {
    HDEL,
    HEXISTS,
    HGET,
    HGETALL,
    HINCRBY,
    HINCRBYFLOAT,
    HKEYS,
    HLEN,
    HMGET,
    HMSET,
    HRANDFIELD,
    HSCAN,
    HSET,
    HSETNX,
    HSTRLEN,
    HVALS
}
