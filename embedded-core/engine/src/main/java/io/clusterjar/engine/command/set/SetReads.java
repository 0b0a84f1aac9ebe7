package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.ScanOptions;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SetValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Read-only commands on a single set. */
final class SetReads {
    private SetReads() {}

    static CallOutcome scard(Call call) {
        SetValue set = call.read(1, SetValue.class);
        return call.reply().integer(set == null ? 0 : set.size());
    }

    static CallOutcome sismember(Call call) {
        return call.reply().integer(contains(call.read(1, SetValue.class), call.args(), 2));
    }

    static CallOutcome smismember(Call call) {
        SetValue set = call.read(1, SetValue.class);
        Reply reply = call.reply();
        reply.array(call.args().count() - 2);
        for (int argIndex = 2; argIndex < call.args().count(); argIndex++) {
            reply.integer(contains(set, call.args(), argIndex));
        }
        return reply.done();
    }

    private static boolean contains(@Nullable SetValue set, Args args, int argIndex) {
        return set != null && set.contains(args.buffer(), args.offset(argIndex), args.length(argIndex));
    }

    static CallOutcome smembers(Call call) {
        return replyMembers(call.reply(), call.read(1, SetValue.class));
    }

    static CallOutcome replyMembers(Reply reply, @Nullable SetValue set) {
        reply.set(set == null ? 0 : set.size());
        if (set != null) {
            set.forEachWhile(member -> {
                reply.bulk(member);
                return true;
            });
        }
        return reply.done();
    }

    static CallOutcome sscan(Call call) {
        long cursor = ScanOptions.cursor(call, 2);
        SetValue set = call.read(1, SetValue.class);
        List<byte[]> found = new ArrayList<>();
        long next = 0;
        if (set != null) {
            ScanOptions options = ScanOptions.parse(call, ScanOptions.Target.SET);
            MemoryBudget budget = MemoryBudget.forReply(call, null);
            next = set.scan(ScanOptions.origin(call), cursor, options.count(), member -> {
                if (options.matches(member)) {
                    budget.add(member.length);
                    found.add(member);
                }
            });
        }
        Reply reply = call.reply();
        reply.array(2);
        reply.bulk(Long.toUnsignedString(next));
        return reply.bulks(found);
    }
}
