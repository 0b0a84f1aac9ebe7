package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the generic commands. */
enum GenericCommand implements CommandDefinition {
    DEL,
    UNLINK,
    EXISTS,
    TOUCH,
    EXPIRE,
    EXPIREAT,
    PEXPIRE,
    PEXPIREAT,
    TTL,
    PTTL,
    EXPIRETIME,
    PEXPIRETIME,
    PERSIST,
    TYPE,
    RENAME,
    RENAMENX,
    COPY,
    MOVE,
    KEYS,
    SCAN,
    RANDOMKEY,
    OBJECT,
    OBJECT_ENCODING,
    OBJECT_FREQ,
    OBJECT_HELP,
    OBJECT_IDLETIME,
    OBJECT_REFCOUNT,
    DBSIZE,
    FLUSHDB,
    FLUSHALL,
    SORT,
    SORT_RO,
    SWAPDB
}
