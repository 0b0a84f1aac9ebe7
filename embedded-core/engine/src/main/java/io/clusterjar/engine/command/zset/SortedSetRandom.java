package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.RandomSamples;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SortedSetValue;
import java.util.LinkedHashSet;
import java.util.Set;

/** {@code ZRANDMEMBER key [count [WITHSCORES]]}. */
final class SortedSetRandom {
    private SortedSetRandom() {}

    static CallOutcome zrandmember(Call call) {
        if (call.args().count() >= 3) {
            return zrandmemberCount(call);
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (set == null) {
            return call.reply().nullBulk();
        }
        set.forRange(call.random().nextInt(set.size()), 1, false, new ScoredReply(call.reply(), false));
        return call.reply().done();
    }

    private static CallOutcome zrandmemberCount(Call call) {
        Args args = call.args();
        long count = RandomSamples.parseCount(args);
        boolean withScores = RandomSamples.parseWithValues(args, count, "withscores");
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (set == null || count == 0) {
            return call.reply().array(0);
        }
        ScoredReply reply = new ScoredReply(call.reply(), withScores);
        if (count < 0) {
            repeating(set, -count, reply, call.random());
        } else {
            distinct(call, set, Math.min(count, set.size()), reply);
        }
        return call.reply().done();
    }

    private static void repeating(SortedSetValue set, long count, ScoredReply reply, RandomSource random) {
        RandomSamples.checkRepeating(count);
        reply.writeHeader(count);
        for (long remaining = count; remaining > 0; remaining--) {
            set.forRange(random.nextInt(set.size()), 1, false, reply);
        }
    }

    /** Writes {@code count} distinct members: in random order for a small sample, otherwise in rank order. */
    private static void distinct(Call call, SortedSetValue set, long count, ScoredReply reply) {
        RandomSource random = call.random();
        reply.writeHeader(count);
        if (count < set.size() / RandomSamples.SAMPLING_RATIO) {
            Set<Integer> ranks = new LinkedHashSet<>();
            MemoryBudget budget = MemoryBudget.forReply(call, null);
            while (ranks.size() < count) {
                if (ranks.add(random.nextInt(set.size()))) {
                    budget.add(Integer.BYTES);
                }
            }
            ranks.forEach(rank -> set.forRange(rank, 1, false, reply));
            return;
        }
        long[] remaining = {set.size(), count}; // Members not yet visited, and members still to select.
        set.forRange(0, set.size(), false, (member, score) -> {
            if (random.nextInt((int) remaining[0]) < remaining[1]) {
                reply.visit(member, score);
                remaining[1]--;
            }
            remaining[0]--;
            return remaining[1] > 0;
        });
    }
}
