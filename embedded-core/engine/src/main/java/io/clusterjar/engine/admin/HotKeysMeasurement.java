package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The load that commands with keys cause between {@code HOTKEYS START} and its end. */
final class HotKeysMeasurement {
    private static final class Load {
        long nanos;
        long bytes;

        void add(long spentNs, long netBytes) {
            nanos += spentNs;
            bytes += netBytes;
        }
    }

    private final NodeEnvironment env;
    private final HotKeysOptions options;
    private final RandomSource random;
    private final BitSet slots;
    private final KeyRanking byCpu = new KeyRanking();
    private final KeyRanking byNet = new KeyRanking();
    private final Load all = new Load();
    private final Load selected = new Load();
    private final Load sampled = new Load();
    private final long startWallMs;
    private final long startMs;
    private long endMs;

    HotKeysMeasurement(NodeEnvironment env, HotKeysOptions options, BitSet servedSlots, RandomSource random) {
        this.env = env;
        this.options = options;
        this.random = random;
        slots = options.slots == null ? servedSlots : options.slots;
        startWallMs = env.nowMs();
        startMs = env.monotonicMs();
        endMs = options.durationMs == 0 ? Long.MAX_VALUE : startMs + options.durationMs;
    }

    boolean isActive() {
        return env.monotonicMs() < endMs;
    }

    void stop() {
        endMs = env.monotonicMs();
    }

    /** Records a command with at least one key. Its keys share the load equally. */
    void record(Args args, KeyFinder keys, long spentNs, long netBytes) {
        all.add(spentNs, netBytes);
        int first = keys.argIndex(0);
        if (options.slots != null && !slots.get(Slots.slotOf(args.buffer(), args.offset(first), args.length(first)))) {
            return;
        }
        selected.add(spentNs, netBytes);
        if (random.nextInt((int) options.sampleRatio) != 0) {
            return;
        }
        sampled.add(spentNs, netBytes);
        for (int i = 0; i < keys.count(); i++) {
            if (args.length(keys.argIndex(i)) <= KeyRanking.MAX_KEY_BYTES) {
                String key = args.text(keys.argIndex(i));
                byCpu.add(key, spentNs / keys.count());
                byNet.add(key, netBytes / keys.count());
            }
        }
    }

    CallOutcome write(Reply reply) {
        Map<String, Long> totals = totals();
        reply.array(1);
        reply.map(3 + totals.size() + (options.cpu ? 1 : 0) + (options.net ? 1 : 0));
        reply.field("tracking-active", isActive() ? 1 : 0);
        reply.field("sample-ratio", options.sampleRatio);
        reply.bulk("selected-slots");
        writeSlots(reply);
        totals.forEach((name, value) -> {
            reply.bulk(name);
            reply.integer(value);
        });
        if (options.cpu) {
            reply.bulk("by-cpu-time-us");
            byCpu.write(reply, options.count, 1000);
        }
        if (options.net) {
            reply.bulk("by-net-bytes");
            byNet.write(reply, options.count, 1);
        }
        return reply.done();
    }

    private Map<String, Long> totals() {
        Map<String, Long> totals = new LinkedHashMap<>();
        boolean bySlot = options.slots != null;
        boolean bySample = bySlot && options.sampleRatio > 1;
        if (bySample) {
            totals.put("sampled-commands-selected-slots-us", sampled.nanos / 1000);
        }
        if (bySlot) {
            totals.put("all-commands-selected-slots-us", selected.nanos / 1000);
        }
        totals.put("all-commands-all-slots-us", all.nanos / 1000);
        if (bySample) {
            totals.put("net-bytes-sampled-commands-selected-slots", sampled.bytes);
        }
        if (bySlot) {
            totals.put("net-bytes-all-commands-selected-slots", selected.bytes);
        }
        totals.put("net-bytes-all-commands-all-slots", all.bytes);
        totals.put("collection-start-time-unix-ms", startWallMs);
        totals.put("collection-duration-ms", Math.min(endMs, env.monotonicMs()) - startMs);
        if (options.cpu) {
            totals.put("total-cpu-time-user-ms", all.nanos / 1_000_000);
            totals.put("total-cpu-time-sys-ms", 0L);
        }
        if (options.net) {
            totals.put("total-net-bytes", sampled.bytes);
        }
        return totals;
    }

    private void writeSlots(Reply reply) {
        List<List<Integer>> ranges = new ArrayList<>();
        for (int first = slots.nextSetBit(0); first >= 0; ) {
            int end = slots.nextClearBit(first);
            ranges.add(end - first == 1 ? List.of(first) : List.of(first, end - 1));
            first = slots.nextSetBit(end);
        }
        reply.array(ranges.size());
        for (List<Integer> range : ranges) {
            reply.array(range.size());
            range.forEach(slot -> reply.integer(slot.longValue()));
        }
    }
}
