package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the string commands. */
enum StringCommand implements CommandDefinition {
    APPEND,
    DECR,
    DECRBY,
    GET,
    GETDEL,
    GETEX,
    GETRANGE,
    GETSET,
    INCR,
    INCRBY,
    INCRBYFLOAT,
    LCS,
    MGET,
    MSET,
    MSETNX,
    PSETEX,
    SET,
    SETEX,
    SETNX,
    SETRANGE,
    STRLEN,
    SUBSTR
}
