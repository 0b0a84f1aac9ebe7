package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.store.VisibleKeys;

/** Dispatches the generic commands. */
public final class GenericCommands implements CommandGroup {
    private final VisibleKeys visible;

    /** Creates the commands of a node that hides no keys. */
    public GenericCommands() {
        this(new VisibleKeys());
    }

    public GenericCommands(VisibleKeys visible) {
        this.visible = visible;
    }

    @Override
    public CommandDefinition[] definitions() {
        return GenericCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((GenericCommand) definition) {
            case DEL -> KeyCommands.del(call, call.config().flag(ConfigKey.LAZYFREE_LAZY_USER_DEL));
            case UNLINK -> KeyCommands.del(call, true);
            case EXISTS -> KeyCommands.exists(call);
            case TOUCH -> KeyCommands.touch(call);
            case TYPE -> KeyCommands.type(call);
            case RANDOMKEY -> KeyCommands.randomKey(call, visible);
            case EXPIRE -> ExpireCommands.expire(call, 1000, call.nowMs(), "expire");
            case EXPIREAT -> ExpireCommands.expire(call, 1000, 0, "expireat");
            case PEXPIRE -> ExpireCommands.expire(call, 1, call.nowMs(), "pexpire");
            case PEXPIREAT -> ExpireCommands.expire(call, 1, 0, "pexpireat");
            case PERSIST -> ExpireCommands.persist(call);
            case TTL -> ExpireCommands.timeToLive(call, false, 1000);
            case PTTL -> ExpireCommands.timeToLive(call, false, 1);
            case EXPIRETIME -> ExpireCommands.timeToLive(call, true, 1000);
            case PEXPIRETIME -> ExpireCommands.timeToLive(call, true, 1);
            case RENAME -> MoveCommands.rename(call, false);
            case RENAMENX -> MoveCommands.rename(call, true);
            case COPY -> MoveCommands.copy(call);
            case MOVE -> MoveCommands.move(call);
            case KEYS -> KeyCommands.keys(call, visible);
            case SCAN -> ScanCommand.scan(call, visible);
            case OBJECT -> throw new CommandError("ERR wrong number of arguments for 'object' command");
            case OBJECT_ENCODING -> ObjectCommands.encoding(call);
            case OBJECT_FREQ -> ObjectCommands.freq(call);
            case OBJECT_HELP -> Help.reply(call, "OBJECT");
            case OBJECT_IDLETIME -> ObjectCommands.idleTime(call);
            case OBJECT_REFCOUNT -> ObjectCommands.refCount(call);
            case DBSIZE -> DatabaseCommands.dbSize(call, visible);
            case FLUSHDB -> DatabaseCommands.flushDb(call);
            case FLUSHALL -> DatabaseCommands.flushAll(call);
            case SORT -> SortCommand.sort(call, false);
            case SORT_RO -> SortCommand.sort(call, true);
            case SWAPDB -> DatabaseCommands.swapDb(call);
        };
    }
}
