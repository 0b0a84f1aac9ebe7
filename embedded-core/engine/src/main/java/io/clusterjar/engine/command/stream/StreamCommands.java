package io.clusterjar.engine.command.stream;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;

/** Dispatches the stream commands. */
public final class StreamCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return StreamCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((StreamCommand) definition) {
            case XACK -> StreamPending.xack(call);
            case XACKDEL -> StreamDeletes.xackdel(call);
            case XADD -> StreamWrites.xadd(call);
            case XAUTOCLAIM -> StreamClaims.xautoclaim(call);
            case XCFGSET -> StreamIdempotency.xcfgset(call);
            case XCLAIM -> StreamClaims.xclaim(call);
            case XDEL -> StreamWrites.xdel(call);
            case XDELEX -> StreamDeletes.xdelex(call);
            case XGROUP -> throw new CommandError("ERR wrong number of arguments for 'xgroup' command");
            case XGROUP_CREATE -> StreamGroups.create(call);
            case XGROUP_CREATECONSUMER -> StreamGroups.createConsumer(call);
            case XGROUP_DELCONSUMER -> StreamGroups.deleteConsumer(call);
            case XGROUP_DESTROY -> StreamGroups.destroy(call);
            case XGROUP_HELP -> Help.reply(call, "XGROUP");
            case XGROUP_SETID -> StreamGroups.setId(call);
            case XIDMPRECORD -> StreamIdempotency.xidmprecord(call);
            case XINFO -> throw new CommandError("ERR wrong number of arguments for 'xinfo' command");
            case XINFO_CONSUMERS -> StreamInfo.consumers(call);
            case XINFO_GROUPS -> StreamInfo.groups(call);
            case XINFO_HELP -> Help.reply(call, "XINFO");
            case XINFO_STREAM -> StreamInfo.streamInfo(call);
            case XLEN -> StreamReads.xlen(call);
            case XNACK -> StreamRelease.xnack(call);
            case XPENDING -> StreamPending.xpending(call);
            case XRANGE -> StreamReads.xrange(call, false);
            case XREAD -> StreamReader.read(call, false);
            case XREADGROUP -> StreamReader.read(call, true);
            case XREVRANGE -> StreamReads.xrange(call, true);
            case XSETID -> StreamWrites.xsetid(call);
            case XTRIM -> StreamWrites.xtrim(call);
        };
    }
}
