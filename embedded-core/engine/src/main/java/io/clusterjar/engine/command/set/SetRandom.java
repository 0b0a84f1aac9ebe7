package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.MemoryBudget;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.RandomSamples;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code SPOP} and {@code SRANDMEMBER}. */
final class SetRandom {
    private static final byte[] SREM = Bytes.latin1("SREM");
    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] UNLINK = Bytes.latin1("UNLINK");
    /** Maximum number of members in one propagated {@code SREM}. */
    private static final int SREM_BATCH_SIZE = 1024;
    /**
     * Redis rebuilds the set if this many times more members are popped than remain ({@code SPOP_MOVE_STRATEGY_MUL}).
     */
    private static final long REBUILD_RATIO = 5;

    private SetRandom() {}

    static CallOutcome spop(Call call) {
        Args args = call.args();
        if (args.count() == 3) {
            return spopCount(call);
        }
        if (args.count() > 3) {
            throw CommandError.syntax();
        }
        SetValue set = call.write(1, SetValue.class);
        if (set == null) {
            return call.reply().nullBulk();
        }
        byte[] member = set.random(call.random());
        set.remove(member, 0, member.length);
        call.changed(1, KeyEvent.SET, "spop");
        call.propagateAs(SREM, args.copy(1), member);
        SetWrites.removeIfEmpty(call, 1, set);
        return call.reply().bulk(member);
    }

    private static CallOutcome spopCount(Call call) {
        Args args = call.args();
        long count = NumericArgs.parseLong(args, 2, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive");
        SetValue set = call.write(1, SetValue.class);
        Reply reply = call.reply();
        if (set == null || count == 0) {
            return reply.set(0);
        }
        if (count >= set.size()) {
            call.changed(1, KeyEvent.SET, "spop");
            call.dirty(set.size() - 1);
            SetReads.replyMembers(reply, set);
            call.propagateAs(call.config().flag(ConfigKey.LAZYFREE_LAZY_SERVER_DEL) ? UNLINK : DEL, args.copy(1));
            call.removeEmptied(1);
            return reply.done();
        }
        Collection<byte[]> selected = distinct(call, set, count);
        reply.set(selected.size());
        for (byte[] member : selected) {
            set.remove(member, 0, member.length);
            reply.bulk(member);
        }
        if (set.size() * REBUILD_RATIO <= count) {
            set.reencode(Encodings.limits(call.config()));
        }
        call.changed(1, KeyEvent.SET, "spop");
        call.dirty(count - 1);
        propagate(call, args.copy(1), new ArrayList<>(selected));
        return reply.done();
    }

    private static void propagate(Call call, byte[] key, List<byte[]> removed) {
        call.propagateNothing();
        for (int from = 0; from < removed.size(); from += SREM_BATCH_SIZE) {
            List<byte[]> argv = new ArrayList<>();
            argv.add(SREM);
            argv.add(key);
            argv.addAll(removed.subList(from, Math.min(removed.size(), from + SREM_BATCH_SIZE)));
            call.propagateAlso(argv.toArray(byte[][]::new));
        }
    }

    static CallOutcome srandmember(Call call) {
        Args args = call.args();
        if (args.count() == 3) {
            return srandmemberCount(call);
        }
        if (args.count() > 3) {
            throw CommandError.syntax();
        }
        SetValue set = call.read(1, SetValue.class);
        return set == null ? call.reply().nullBulk() : call.reply().bulk(set.random(call.random()));
    }

    private static CallOutcome srandmemberCount(Call call) {
        long count = RandomSamples.parseCount(call.args());
        SetValue set = call.read(1, SetValue.class);
        Reply reply = call.reply();
        if (set == null || count == 0) {
            return reply.array(0);
        }
        if (count < 0) {
            RandomSamples.checkRepeating(-count);
            reply.array(-count);
            for (long remaining = -count; remaining > 0; remaining--) {
                reply.bulk(set.random(call.random()));
            }
            return reply.done();
        }
        Collection<byte[]> selected = distinct(call, set, count);
        return reply.bulks(selected);
    }

    /**
     * Returns up to {@code count} distinct members: in random order for a small sample of a hash table, otherwise in
     * iteration order.
     */
    private static Collection<byte[]> distinct(Call call, SetValue set, long count) {
        RandomSource random = call.random();
        MemoryBudget budget = MemoryBudget.forReply(call, null);
        if (set.isTable() && count < set.size() / RandomSamples.SAMPLING_RATIO) {
            Map<ByteBuffer, byte[]> sampled = new LinkedHashMap<>();
            while (sampled.size() < count) {
                byte[] member = set.random(random);
                if (sampled.put(ByteBuffer.wrap(member), member) == null) {
                    budget.add(member.length);
                }
            }
            return sampled.values();
        }
        List<byte[]> selected = new ArrayList<>();
        // Members not yet visited, and members still to select.
        long[] remaining = {set.size(), Math.min(count, set.size())};
        set.forEachWhile(member -> {
            if (random.nextInt((int) remaining[0]) < remaining[1]) {
                budget.add(member.length);
                selected.add(member);
                remaining[1]--;
            }
            remaining[0]--;
            return remaining[1] > 0;
        });
        return selected;
    }
}
