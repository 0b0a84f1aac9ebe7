package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.MemoryUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * {@code CLUSTER SLOT-STATS}, which reports on the slots of this node's shard. An instance handles one call.
 *
 * <p>{@code network-bytes-out} estimates replication traffic from the size of write requests, and omits script effects
 * and sharded Pub/Sub deliveries. A replica does not count its master's stream. {@code memory-bytes} is the sum of
 * {@code MEMORY USAGE}. Redis 8.8 refuses to enable the memory metric at run time; here that works.
 */
final class SlotStatsCommand {

    private static final int MEMORY_SAMPLES = 5;

    private enum Metric {
        KEYS("key-count"),
        MEMORY("memory-bytes"),
        CPU("cpu-usec"),
        BYTES_IN("network-bytes-in"),
        BYTES_OUT("network-bytes-out");

        final String label;

        Metric(String label) {
            this.label = label;
        }
    }

    private record Ranked(int slot, long value) {}

    private final ClusterState state;
    private final SlotStatistics statistics;
    private final List<Database> databases;
    private final Call call;
    private final Args args;
    private final List<Metric> metrics = new ArrayList<>();

    SlotStatsCommand(ClusterState state, SlotStatistics statistics, List<Database> databases, Call call) {
        this.state = state;
        this.statistics = statistics;
        this.databases = databases;
        this.call = call;
        args = call.args();
        metrics.add(Metric.KEYS);
        if (call.profile().has(ClusterFeature.SLOT_MEMORY) && statistics.tracks(SlotStatistics.MEMORY)) {
            metrics.add(Metric.MEMORY);
        }
        if (statistics.tracks(SlotStatistics.CPU)) {
            metrics.add(Metric.CPU);
        }
        if (statistics.tracks(SlotStatistics.NETWORK)) {
            metrics.add(Metric.BYTES_IN);
            metrics.add(Metric.BYTES_OUT);
        }
    }

    CallOutcome run() {
        if (args.count() == 5 && args.is(2, "slotsrange")) {
            int first = SlotArgument.parse(args, 3);
            int last = SlotArgument.parse(args, 4);
            if (first > last) {
                throw new CommandError("ERR Start slot number " + first + " is greater than end slot number " + last);
            }
            return reply(ownSlots(first, last));
        }
        if (args.is(2, "orderby")) {
            return ordered();
        }
        throw CommandError.wrongSubcommand(args);
    }

    private List<Integer> ownSlots(int first, int last) {
        KnownNode myself = state.myself();
        KnownNode owner = Objects.requireNonNullElse(myself.master(), myself);
        List<Integer> slots = new ArrayList<>();
        for (int slot = owner.slots().next(first);
                slot >= 0 && slot <= last;
                slot = owner.slots().next(slot + 1)) {
            slots.add(slot);
        }
        return slots;
    }

    private CallOutcome ordered() {
        Metric metric = metrics.stream()
                .filter(candidate -> args.is(3, candidate.label))
                .findFirst()
                .orElseThrow(() -> new CommandError("ERR Unrecognized sort metric for ORDERBY."));
        long limit = Slots.COUNT;
        boolean ascending = false;
        int limits = 0;
        int directions = 0;
        for (int i = 4; i < args.count(); i++) {
            if (args.is(i, "limit") && i + 1 < args.count()) {
                String error = "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).";
                limit = NumericArgs.parseLong(args, ++i, 1, Slots.COUNT, error);
                limits++;
            } else if (args.is(i, "asc") || args.is(i, "desc")) {
                ascending = args.is(i, "asc");
                directions++;
            } else {
                throw CommandError.syntax();
            }
            if (limits > 1 || directions > 1) {
                throw new CommandError("ERR Multiple filters of the same type are disallowed.");
            }
        }
        Comparator<Ranked> order = Comparator.comparingLong(Ranked::value);
        return reply(ownSlots(0, Slots.COUNT - 1).stream()
                .map(slot -> new Ranked(slot, value(metric, slot)))
                .sorted(ascending ? order : order.reversed()) // stable, so equal values stay in slot order
                .limit(limit)
                .map(Ranked::slot)
                .toList());
    }

    private CallOutcome reply(List<Integer> slots) {
        Reply reply = call.reply();
        reply.array(slots.size());
        for (int slot : slots) {
            reply.array(2);
            reply.integer(slot);
            reply.map(metrics.size());
            for (Metric metric : metrics) {
                reply.bulk(metric.label);
                reply.integer(value(metric, slot));
            }
        }
        return reply.done();
    }

    private long value(Metric metric, int slot) {
        return switch (metric) {
            case KEYS ->
                databases.stream().mapToLong(db -> db.countInSlot(slot)).sum();
            case MEMORY ->
                databases.stream().mapToLong(db -> memoryBytes(db, slot)).sum();
            case CPU -> statistics.cpuUs(slot);
            case BYTES_IN -> statistics.bytesIn(slot);
            case BYTES_OUT -> statistics.bytesOut(slot);
        };
    }

    private static long memoryBytes(Database db, int slot) {
        long bytes = 0;
        for (byte[] key : db.keysInSlot(slot, Integer.MAX_VALUE)) {
            KeyEntry entry = db.find(key);
            bytes += entry == null ? 0 : MemoryUsage.of(entry, MEMORY_SAMPLES, false);
        }
        return bytes;
    }
}
