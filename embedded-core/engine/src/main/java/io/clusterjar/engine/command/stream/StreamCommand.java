package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the stream commands. */
enum StreamCommand implements CommandDefinition {
    XACK,
    XACKDEL,
    XADD,
    XAUTOCLAIM,
    XCFGSET,
    XCLAIM,
    XDEL,
    XDELEX,
    XGROUP,
    XGROUP_CREATE,
    XGROUP_CREATECONSUMER,
    XGROUP_DELCONSUMER,
    XGROUP_DESTROY,
    XGROUP_HELP,
    XGROUP_SETID,
    XIDMPRECORD,
    XINFO,
    XINFO_CONSUMERS,
    XINFO_GROUPS,
    XINFO_HELP,
    XINFO_STREAM,
    XLEN,
    XNACK,
    XPENDING,
    XRANGE,
    XREAD,
    XREADGROUP,
    XREVRANGE,
    XSETID,
    XTRIM
}
