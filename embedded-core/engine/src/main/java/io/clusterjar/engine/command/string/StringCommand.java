package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the string commands. */
enum StringCommand implements CommandDefinition {
    APPEND,
    DECR,
    DECRBY,
    DELEX,
    DELIFEQ,
    DIGEST,
    GET,
    GETDEL,
    GETEX,
    GETRANGE,
    GETSET,
    INCR,
    INCRBY,
    INCRBYFLOAT,
    INCREX,
    LCS,
    MGET,
    MSET,
    MSETEX,
    MSETNX,
    PSETEX,
    SET,
    SETEX,
    SETNX,
    SETRANGE,
    STRLEN,
    SUBSTR
}
