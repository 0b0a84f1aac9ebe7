package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import java.util.List;

/** The handlers of the {@code SLOWLOG} subcommands. */
final class SlowLogCommands {
    private static final long DEFAULT_COUNT = 10;

    private SlowLogCommands() {}

    static CallOutcome get(Call call, SlowLog log) {
        if (call.args().count() > 3) {
            throw CommandError.wrongSubcommand(call.args());
        }
        return write(call, call.args().count() == 2 ? DEFAULT_COUNT : count(call), log);
    }

    static long count(Call call) {
        return NumericArgs.parseLong(
                call.args(), 2, -1, Long.MAX_VALUE, "ERR count should be greater than or equal to -1");
    }

    /** Replies with the newest entries, or with all if {@code count} is negative. */
    static CallOutcome write(Call call, long count, SlowLog log) {
        List<SlowLog.Entry> entries = log.newest(count < 0 ? Long.MAX_VALUE : count);
        Reply reply = call.reply();
        reply.array(entries.size());
        for (SlowLog.Entry entry : entries) {
            reply.array(6);
            reply.integer(entry.id());
            reply.integer(entry.timeSeconds());
            reply.integer(entry.measurement());
            reply.bulks(entry.args());
            reply.bulk(entry.client());
            reply.bulk(entry.name());
        }
        return reply.done();
    }

    static CallOutcome reset(Call call, SlowLog log) {
        log.clear();
        return call.reply().ok();
    }
}
