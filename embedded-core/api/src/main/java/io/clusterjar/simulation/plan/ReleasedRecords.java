package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link FaultValue} and the deprecated records. A fault that fits a record is handed
 * to users as that record, so that {@code instanceof} and {@code equals} work as they did. This class is frozen: a new
 * kind of fault or a new parameter needs no change here.
 */
@SuppressWarnings("deprecation")
final class ReleasedRecords {
    private ReleasedRecords() {}

    /** Validates one component of a record against the parameter that it maps to. */
    static void check(Kind kind, String parameter, Object value) {
        FaultTable.of(kind).parameter(parameter).convert(value);
    }

    static FaultValue valueOf(FaultSpec spec) {
        if (spec instanceof FaultSpec.Partition it) {
            return valueOf(it);
        } else if (spec instanceof FaultSpec.MajoritiesRing it) {
            return FaultValue.of(Kind.RING, "a", it.nodes());
        } else if (spec instanceof FaultSpec.Bridge it) {
            return FaultValue.of(Kind.BRIDGE, "a", it.a(), "b", it.b());
        } else if (spec instanceof FaultSpec.WeakLink it) {
            return valueOf(it.weakness()).with("a", it.a(), "b", it.b(), "planes", it.planes());
        } else if (spec instanceof FaultSpec.Crash it) {
            return FaultValue.of(Kind.CRASH, "node", it.nodes(), "powerLoss", it.mode() == CrashMode.POWER_LOSS);
        } else if (spec instanceof FaultSpec.Pause it) {
            return FaultValue.of(Kind.PAUSE, "node", it.nodes());
        } else if (spec instanceof FaultSpec.Skew it) {
            return FaultValue.of(Kind.SKEW, "node", it.nodes(), "offset", it.difference());
        } else if (spec instanceof FaultSpec.Drift it) {
            return FaultValue.of(Kind.DRIFT, "node", it.nodes(), "rate", it.rate());
        } else if (spec instanceof FaultSpec.Messages it) {
            Kind kind = Kind.valueOf(it.action() + "_MESSAGES");
            return FaultValue.of(kind, "a", it.from(), "b", it.to(), "types", it.types());
        } else if (spec instanceof FaultSpec.DiskTrouble it) {
            return switch (it.kind()) {
                case FAIL_FSYNC -> FaultValue.of(Kind.FAIL_FSYNC, "node", it.nodes());
                case FULL -> FaultValue.of(Kind.FULL_DISK, "node", it.nodes());
                case SLOW -> FaultValue.of(Kind.SLOW_DISK, "node", it.nodes(), "duration", it.delay());
            };
        } else if (spec instanceof RequestTrouble it) {
            return valueOf(it.what())
                    .with("nodes", it.nodes(), "nth", it.nth() == 0 ? null : it.nth())
                    .with("commands", emptyToNull(it.command()), "key", emptyToNull(it.key()));
        } else if (spec instanceof Restart.Relocate it) {
            return FaultValue.of(Kind.ADDRESS, "node", it.nodes(), "oldAddress", it.oldAddress());
        } else if (spec instanceof Restart.Reassign it) {
            return FaultValue.of(Kind.ADDRESS, "node", it.node(), "successor", it.successor());
        } else if (spec instanceof Restart.Loading it) {
            return FaultValue.of(Kind.LOADING, "node", it.nodes(), "cause", it.cause());
        } else if (spec instanceof Order.Failover it) {
            Object mode = it.mode() == Order.Failover.Mode.AGREED ? null : it.mode();
            return FaultValue.of(Kind.FAILOVER, "node", it.nodes(), "mode", mode);
        } else if (spec instanceof Order.Setting it) {
            return FaultValue.of(Kind.CONFIG, "node", it.nodes(), "name", it.name(), "value", it.value());
        } else if (spec instanceof Order.Move it) {
            return FaultValue.of(Kind.MOVE, "node", it.to(), "from", it.from());
        }
        return FaultValue.of(Kind.WIPE, "node", ((Order.Wipe) spec).nodes());
    }

    private static FaultValue valueOf(FaultSpec.Partition it) {
        Map<String, Object> given =
                new HashMap<>(Map.of("a", it.a(), "planes", it.planes(), "oneWay", it.oneWay(), "mode", it.mode()));
        if (it.b() == Selector.rest()) {
            return FaultValue.of(Kind.ISOLATE, given);
        }
        given.put("b", it.b());
        return FaultValue.of(Kind.PARTITION, given);
    }

    /** Returns the fault on all links. */
    static FaultValue valueOf(Weakness weakness) {
        if (weakness instanceof Weakness.Slow it) {
            return FaultValue.of(Kind.LATENCY, "latency", it.latency(), "jitter", it.jitter());
        } else if (weakness instanceof Weakness.Lossy it) {
            return FaultValue.of(Kind.LOSS, "probability", it.probability());
        } else if (weakness instanceof Weakness.Flaky it) {
            return FaultValue.of(Kind.FLAKY, "up", it.up(), "down", it.down());
        } else if (weakness instanceof Weakness.Narrow it) {
            return FaultValue.of(Kind.BANDWIDTH, "bytesPerSecond", it.bytesPerSecond());
        } else if (weakness instanceof Weakness.Slice it) {
            return FaultValue.of(Kind.SLICE, "maxBytes", it.maxBytes(), "gap", it.gap());
        } else if (weakness instanceof Weakness.CloseAfter it) {
            return FaultValue.of(Kind.CLOSE_AFTER, "bytes", it.bytes());
        } else if (weakness instanceof Weakness.DropIdle it) {
            return FaultValue.of(Kind.DROP_IDLE, "timeout", it.timeout());
        }
        Weakness.Restricted it = (Weakness.Restricted) weakness;
        return valueOf(it.weakness()).with("share", it.share(), "oneWay", it.oneWay());
    }

    /** Returns the fault on all requests. */
    private static FaultValue valueOf(RequestTrouble.Happening effect) {
        if (effect instanceof RequestTrouble.Happening.Refusal it) {
            return FaultValue.of(Kind.REQUEST, "error", it.error());
        } else if (effect instanceof RequestTrouble.Happening.Delay it) {
            return FaultValue.of(Kind.REQUEST, "delay", it.duration());
        } else if (effect instanceof RequestTrouble.Happening.Drop it) {
            return FaultValue.of(Kind.REQUEST, "drop", it.moment());
        }
        return FaultValue.of(Kind.REQUEST, "crash", ((RequestTrouble.Happening.Crash) effect).moment());
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Returns the record that holds exactly this fault, if there is one. */
    static Optional<FaultSpec> recordOf(FaultValue fault) {
        try {
            return Optional.ofNullable(candidate(fault))
                    .filter(record -> valueOf(record).equals(fault));
        } catch (IllegalArgumentException narrowerRange) {
            return Optional.empty();
        }
    }

    private static @Nullable FaultSpec candidate(FaultValue it) {
        Selector first = it.selectors().stream().findFirst().orElse(Selector.all());
        Selector b = it.has("b") ? it.selector("b") : Selector.rest();
        return switch (it.kind()) {
            case PARTITION, ISOLATE ->
                new FaultSpec.Partition(first, b, planes(it), it.isSet("oneWay"), it.get("mode", CutMode.class));
            case RING -> new FaultSpec.MajoritiesRing(first);
            case BRIDGE -> new FaultSpec.Bridge(first, b);
            case LATENCY -> link(it, new Weakness.Slow(it.duration("latency"), it.duration("jitter")));
            case LOSS -> link(it, new Weakness.Lossy(it.number("probability")));
            case FLAKY -> link(it, new Weakness.Flaky(it.duration("up"), it.duration("down")));
            case BANDWIDTH -> link(it, new Weakness.Narrow(it.integer("bytesPerSecond")));
            case SLICE -> link(it, new Weakness.Slice((int) it.integer("maxBytes"), it.duration("gap")));
            case CLOSE_AFTER -> link(it, new Weakness.CloseAfter(it.integer("bytes")));
            case DROP_IDLE -> link(it, new Weakness.DropIdle(it.duration("timeout")));
            case CRASH -> new FaultSpec.Crash(first, it.isSet("powerLoss") ? CrashMode.POWER_LOSS : CrashMode.PROCESS);
            case PAUSE -> new FaultSpec.Pause(first);
            case SKEW -> new FaultSpec.Skew(first, it.duration("offset"));
            case DRIFT -> new FaultSpec.Drift(first, it.number("rate"));
            case HOLD_MESSAGES, DROP_MESSAGES, DUPLICATE_MESSAGES ->
                new FaultSpec.Messages(
                        Set.copyOf(it.list("types", BusMessageType.class)),
                        first,
                        b,
                        FaultSpec.Messages.Action.valueOf(it.kind().name().replace("_MESSAGES", "")));
            case FAIL_FSYNC -> new FaultSpec.DiskTrouble(first, FaultSpec.DiskTrouble.Kind.FAIL_FSYNC, Duration.ZERO);
            case FULL_DISK -> new FaultSpec.DiskTrouble(first, FaultSpec.DiskTrouble.Kind.FULL, Duration.ZERO);
            case SLOW_DISK ->
                new FaultSpec.DiskTrouble(first, FaultSpec.DiskTrouble.Kind.SLOW, it.duration("duration"));
            case REQUEST -> request(it, first);
            case ADDRESS ->
                it.has("successor")
                        ? new Restart.Reassign(first, it.selector("successor"))
                        : new Restart.Relocate(first, it.get("oldAddress", OldAddress.class));
            case LOADING -> new Restart.Loading(first, it.get("cause", LoadCause.class));
            case FAILOVER ->
                new Order.Failover(
                        first,
                        Order.Failover.Mode.valueOf(
                                it.isSet("mode") ? it.text("mode").toUpperCase(Locale.ROOT) : "AGREED"));
            case CONFIG -> new Order.Setting(first, it.text("name"), it.text("value"));
            case MOVE -> new Order.Move(first, (int) it.integer("from"));
            case WIPE -> new Order.Wipe(first);
            default -> null;
        };
    }

    private static Set<Plane> planes(FaultValue fault) {
        return Set.copyOf(fault.list("planes", Plane.class));
    }

    private static FaultSpec link(FaultValue it, Weakness weakness) {
        Weakness restricted = it.isSet("share") || it.isSet("oneWay")
                ? new Weakness.Restricted(weakness, it.number("share"), it.isSet("oneWay"))
                : weakness;
        return new FaultSpec.WeakLink(it.selector("a"), it.selector("b"), planes(it), restricted);
    }

    private static @Nullable FaultSpec request(FaultValue it, Selector nodes) {
        RequestTrouble.Happening effect;
        if (it.has("error")) {
            effect = new RequestTrouble.Happening.Refusal(RedisError.valueOf(it.text("error")));
        } else if (it.has("delay")) {
            effect = new RequestTrouble.Happening.Delay(it.duration("delay"));
        } else if (it.has("drop")) {
            effect = new RequestTrouble.Happening.Drop(it.get("drop", Moment.class));
        } else if (it.has("crash")) {
            effect = new RequestTrouble.Happening.Crash(it.get("crash", Moment.class));
        } else {
            return null;
        }
        String command = String.join(",", it.list("commands", String.class));
        String key = String.join(",", it.list("key", String.class));
        return new RequestTrouble(nodes, command, key, it.has("nth") ? it.integer("nth") : 0, effect);
    }
}
