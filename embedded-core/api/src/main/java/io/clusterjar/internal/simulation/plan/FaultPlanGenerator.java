package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.BusMessageType;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Generates one plan from a {@link FaultMix}. */
public final class FaultPlanGenerator {
    private static final int MAX_STEPS = 100_000;

    /** How long a fault waits for a rare call. The limit keeps such faults from accumulating in a long run. */
    private static final long MAX_CALL_WAIT_MS = 180_000;

    /** Runtime settings that do not invalidate any checked guarantee. */
    private static final String[] SETTINGS = {
        "repl-backlog-size=16384",
        "repl-timeout=15",
        "repl-diskless-sync-delay=3",
        "min-replicas-to-write=1",
        "cluster-require-full-coverage=no",
        "cluster-allow-replica-migration=no",
        "hash-max-listpack-entries=2",
        "hz=100",
    };

    /** Errors that are plausible for any request and imply nothing about the topology. */
    private static final RedisError[] ERRORS = {RedisError.LOADING, RedisError.OOM, RedisError.BUSY};

    private final FaultMix mix;
    private final SeededRandom random;
    private final Topology topology;
    private final long durationMs;
    private final boolean hasInstances;
    private final InstanceFaults onInstances;
    private final Map<FaultMix.Kind, Integer> weights = new EnumMap<>(FaultMix.Kind.class);
    private final int totalWeight;
    private final List<FaultStep> steps = new ArrayList<>();
    /** The time until which each node is stopped. */
    private final long[] stoppedUntilMs;

    private boolean movedPermanently;

    public FaultPlanGenerator(FaultMix mix, long seed, Topology topology, List<String> instances, long durationMs) {
        this.mix = mix;
        this.random = new SeededRandom(seed).fork("plan");
        this.topology = topology;
        this.durationMs = durationMs;
        this.hasInstances = !instances.isEmpty();
        this.onInstances = new InstanceFaults(random, instances, this::randomMinority);
        mix.weights().forEach((kind, weight) -> {
            if (weight > 0 && isApplicable(kind)) {
                weights.put(kind, weight);
            }
        });
        this.totalWeight = weights.values().stream().mapToInt(weight -> weight).sum();
        this.stoppedUntilMs = new long[topology.servers()];
    }

    public FaultPlan generate() {
        if (mix.perMinute() == 0 || totalWeight == 0 || durationMs == 0) {
            return FaultPlan.NONE;
        }
        double gapMs = 60_000 / mix.perMinute();
        long atMs = randomGapMs(gapMs / 2);
        while (atMs < durationMs && steps.size() < MAX_STEPS) {
            generateStep(randomKind(), atMs, randomLengthMs());
            atMs += randomGapMs(gapMs);
        }
        return FaultPlan.of(steps);
    }

    private long randomGapMs(double meanMs) {
        return 1 + (long) (-StrictMath.log(1 - random.nextDouble()) * meanMs);
    }

    private FaultMix.Kind randomKind() {
        int left = random.nextInt(totalWeight);
        for (Map.Entry<FaultMix.Kind, Integer> entry : weights.entrySet()) {
            left -= entry.getValue();
            if (left < 0) {
                return entry.getKey();
            }
        }
        throw new AssertionError("weights=" + weights);
    }

    /** Returns true if this kind applies to the topology. */
    private boolean isApplicable(FaultMix.Kind kind) {
        return switch (kind) {
            case HALVES, PAIR -> topology.servers() > 1;
            case RING -> topology.servers() >= TopologyCheck.MIN_RING_SERVERS;
            case BRIDGE -> topology.servers() > 2;
            case MESSAGES -> topology.cluster();
            case FAILOVER -> topology.cluster() && topology.replicasPerMaster() > 0;
            case MOVE -> topology.cluster() && topology.masters() > 1;
            case WIPE -> topology.replicasPerMaster() > 0;
            case APP_PAUSE, APP_CRASH, APP_SKEW, APP_NETWORK, APP_REPLY, APP_DATABASE, APP_COMMIT -> hasInstances;
            case APP_TOPOLOGY -> hasInstances && topology.cluster() && topology.masters() > 1;
            case CALL_CRASH, CALL_PAUSE, CALL_DROP -> hasInstances;
            case CALL_FAILOVER ->
                hasInstances && topology.replicasPerMaster() > 0 && (topology.cluster() || topology.sentinels() > 0);
            default -> true;
        };
    }

    private void generateStep(FaultMix.Kind kind, long atMs, long lengthMs) {
        switch (kind) {
            case ISOLATE -> add(atMs, lengthMs, FaultValue.of(Kind.ISOLATE, "a", randomMinority()));
            case HALVES -> addHalves(atMs, lengthMs);
            case CUT -> add(atMs, lengthMs, randomCut(FaultValue.of(Kind.ISOLATE, "a", randomMinority())));
            case PAIR -> addPair(atMs, lengthMs);
            case SWIZZLE -> addSwizzle(atMs, lengthMs);
            case RING -> add(atMs, lengthMs, FaultValue.of(Kind.RING, "a", Selector.all()));
            case BRIDGE -> addBridge(atMs, lengthMs);
            case FLAKY ->
                add(atMs, lengthMs, link(Kind.FLAKY, "up", randomMillis(200, 4000), "down", randomMillis(100, 3000)));
            case LOSS -> add(atMs, lengthMs, link(Kind.LOSS, "probability", random.nextInt(40) / 100.0));
            case LATENCY ->
                add(
                        atMs,
                        lengthMs,
                        link(Kind.LATENCY, "latency", randomMillis(1, 500), "jitter", randomMillis(1, 1000)));
            case BANDWIDTH -> add(atMs, lengthMs, link(Kind.BANDWIDTH, "bytesPerSecond", bytesPerSecond()));
            case CRASH -> addStop(atMs, lengthMs, Kind.CRASH, "powerLoss", random.nextInt(2) == 1);
            case PAUSE -> addStop(atMs, lengthMs, Kind.PAUSE);
            case SKEW ->
                add(atMs, lengthMs, onNode(Kind.SKEW, "offset", Duration.ofMillis(random.nextInt(120_000) - 60_000)));
            case DRIFT -> add(atMs, lengthMs, onNode(Kind.DRIFT, "rate", (50 + random.nextInt(150)) / 100.0));
            case DISK -> addDiskFault(atMs, lengthMs);
            case MESSAGES -> addMessageFault(atMs, lengthMs);
            case FAILOVER -> addFailover(atMs);
            case CONFIG -> {
                String[] setting = pick(SETTINGS).split("=");
                add(atMs, lengthMs, onNode(Kind.CONFIG, "name", setting[0], "value", setting[1]));
            }
            case MOVE -> {
                Selector target = Selector.masterOf(randomKey());
                add(atMs, lengthMs, FaultValue.of(Kind.MOVE, "node", target, "from", random.nextInt(Slots.COUNT)));
            }
            case WIPE -> addStop(atMs, lengthMs, Kind.WIPE); // no effect unless the node is then a replica
            case REQUEST -> addRequestFault(atMs, lengthMs);
            case ADDRESS ->
                addStop(
                        atMs,
                        lengthMs,
                        node -> FaultValue.of(Kind.ADDRESS, "node", node, "oldAddress", pick(OldAddress.values())));
            case LOADING -> addLoading(atMs, lengthMs);
            case SLICE ->
                addStreamFault(
                        atMs, lengthMs, Kind.SLICE, "maxBytes", 1 + random.nextInt(64), "gap", randomMillis(1, 5));
            case CLOSE_AFTER -> addStreamFault(atMs, lengthMs, Kind.CLOSE_AFTER, "bytes", random.nextInt(4096));
            case DROP_IDLE -> {
                Duration timeout = Duration.ofMillis(1 + (long) (random.nextDouble() * lengthMs / 2));
                addStreamFault(atMs, lengthMs, Kind.DROP_IDLE, "timeout", timeout);
            }
            case APP_PAUSE -> add(atMs, onInstances.lengthMs(), onInstances.onProcess(Kind.PAUSE));
            case APP_CRASH -> add(atMs, onInstances.downtimeMs(), onInstances.onProcess(Kind.CRASH));
            case APP_SKEW -> add(atMs, onInstances.lengthMs(), onInstances.skew());
            case APP_NETWORK -> add(atMs, onInstances.lengthMs(), onInstances.network());
            case APP_REPLY -> add(atMs, onInstances.lengthMs(), onInstances.lostReply());
            case APP_DATABASE -> add(atMs, onInstances.downtimeMs(), onInstances.databaseNetwork());
            case APP_COMMIT -> add(atMs, onInstances.lengthMs(), onInstances.lostCommitReply());
            case APP_TOPOLOGY -> addPermanentMove(atMs);
            case CALL_CRASH -> addCall(atMs, onInstances.crashAtCall());
            case CALL_PAUSE -> addCall(atMs, onInstances.pauseAtCall());
            case CALL_DROP -> addCall(atMs, onInstances.dropAtCall());
            case CALL_FAILOVER -> addCall(atMs, onInstances.failoverAtCall(topology.nodeTimeoutMs()));
        }
    }

    /** Adds a step unless it would start after the end of the run. */
    private void add(long atMs, long lengthMs, FaultValue fault) {
        if (atMs < durationMs) {
            steps.add(new FaultStep(Duration.ofMillis(atMs), Duration.ofMillis(lengthMs), fault.spec()));
        }
    }

    private void addCall(long atMs, FaultValue fault) {
        add(atMs, Math.min(durationMs - atMs, MAX_CALL_WAIT_MS), fault);
    }

    /** Returns a duration between 0.1 and 4 node timeouts. */
    private long randomLengthMs() {
        double times = 0.1 * StrictMath.pow(40, random.nextDouble());
        return Math.max(1, (long) (topology.nodeTimeoutMs() * times));
    }

    private Duration randomMillis(int from, int to) {
        return Duration.ofMillis(from + random.nextInt(to - from + 1));
    }

    private <T> T pick(T[] all) {
        return all[random.nextInt(all.length)];
    }

    private String randomKey() {
        return "k" + random.nextInt(1000);
    }

    /** Selects servers by index: Redis nodes first, then sentinels. */
    private Selector select(int... indices) {
        List<Selector> all = new ArrayList<>();
        for (int index : indices) {
            int sentinel = index - topology.nodes();
            all.add(sentinel < 0 ? Selector.nodes(index) : Selector.sentinels(sentinel));
        }
        return SelectorText.union(all);
    }

    private int randomServer() {
        return random.nextInt(topology.servers());
    }

    private int[] shuffled() {
        int[] all = new int[topology.servers()];
        for (int i = 0; i < all.length; i++) {
            int j = random.nextInt(i + 1);
            all[i] = all[j];
            all[j] = i;
        }
        return all;
    }

    // ---- partitions and links

    /** Selects at least one server, and fewer than half where possible. */
    private Selector randomMinority() {
        int max = Math.max(1, (topology.servers() - 1) / 2);
        return select(Arrays.copyOf(shuffled(), 1 + random.nextInt(max)));
    }

    private void addHalves(long atMs, long lengthMs) {
        int[] all = shuffled();
        int cut = 1 + random.nextInt(all.length - 1);
        Selector left = select(Arrays.copyOf(all, cut));
        Selector right = select(Arrays.copyOfRange(all, cut, all.length));
        add(atMs, lengthMs, randomCut(FaultValue.of(Kind.PARTITION, "a", left, "b", right)));
    }

    private void addPair(long atMs, long lengthMs) {
        int[] all = shuffled();
        add(atMs, lengthMs, randomCut(FaultValue.of(Kind.PARTITION, "a", select(all[0]), "b", select(all[1]))));
    }

    private FaultValue randomCut(FaultValue sides) {
        EnumSet<Plane> planes = EnumSet.allOf(Plane.class);
        if (random.nextInt(3) == 0) {
            planes = EnumSet.of(pick(Plane.values()));
        }
        boolean oneWay = random.nextInt(3) == 0;
        return sides.with("planes", planes, "oneWay", oneWay, "mode", pick(CutMode.values()));
    }

    /** Isolates nodes one by one, and reconnects them in a different order. */
    private void addSwizzle(long atMs, long lengthMs) {
        int[] all = shuffled();
        int count = 1 + random.nextInt(Math.max(1, all.length - 1));
        for (int i = 0; i < count; i++) {
            long startMs = atMs + (long) (random.nextDouble() * lengthMs / 2);
            long endMs = atMs + lengthMs / 2 + (long) (random.nextDouble() * lengthMs / 2);
            add(startMs, endMs - startMs, FaultValue.of(Kind.ISOLATE, "a", select(all[i])));
        }
    }

    private void addBridge(long atMs, long lengthMs) {
        int[] all = shuffled();
        int half = (all.length - 1) / 2;
        Selector left = select(Arrays.copyOf(all, half));
        Selector right = select(Arrays.copyOfRange(all, half, all.length - 1));
        add(atMs, lengthMs, FaultValue.of(Kind.BRIDGE, "a", left, "b", right));
    }

    private FaultValue link(Kind kind, Object... arguments) {
        Selector selector = random.nextInt(4) == 0 ? Selector.all() : select(randomServer());
        return FaultValue.of(kind, arguments).with("a", selector);
    }

    /** Adds a fault on all or half of the client connections of one or all servers. */
    private void addStreamFault(long atMs, long lengthMs, Kind kind, Object... arguments) {
        Selector servers = random.nextInt(2) == 0 ? Selector.all() : select(randomServer());
        double share = random.nextInt(2) == 0 ? 1 : 0.5;
        add(atMs, lengthMs, FaultValue.of(kind, arguments).with("a", servers, "planes", Plane.CLIENT, "share", share));
    }

    /** Returns 2,000 to 200,000. A cluster bus ping is at least 2,000 bytes. */
    private long bytesPerSecond() {
        return (long) (2_000 * StrictMath.pow(100, random.nextDouble()));
    }

    // ---- nodes

    private FaultValue onNode(Kind kind, Object... arguments) {
        return FaultValue.ofNode(kind, select(randomServer()), arguments);
    }

    private void addStop(long atMs, long lengthMs, Kind kind, Object... arguments) {
        addStop(atMs, lengthMs, node -> FaultValue.ofNode(kind, node, arguments));
    }

    /** Stops a node for the length of the fault, if enough other nodes keep running. */
    private void addStop(long atMs, long lengthMs, Function<Selector, FaultValue> fault) {
        int node = randomServer();
        if (canStop(node, atMs)) {
            stoppedUntilMs[node] = atMs + lengthMs;
            add(atMs, lengthMs, fault.apply(select(node)));
        }
    }

    private boolean canStop(int node, long atMs) {
        int nodes = 0;
        int masters = 0;
        for (int i = 0; i < stoppedUntilMs.length; i++) {
            if (i == node || stoppedUntilMs[i] > atMs) {
                nodes++;
                masters += i < topology.masters() ? 1 : 0;
            }
        }
        boolean allowed = topology.cluster()
                ? nodes * 2 < topology.nodes() && masters * 2 < topology.masters()
                : nodes == 1 // a single node has no failover to protect
                        || topology.sentinels() > 0 && keepsSentinelMajority(node, atMs);
        return stoppedUntilMs[node] <= atMs && allowed;
    }

    private boolean keepsSentinelMajority(int node, long atMs) {
        int sentinels = 0;
        int nodes = 0;
        for (int i = 0; i < stoppedUntilMs.length; i++) {
            if (i == node || stoppedUntilMs[i] > atMs) {
                sentinels += i < topology.nodes() ? 0 : 1;
                nodes += i < topology.nodes() ? 1 : 0;
            }
        }
        return sentinels * 2 < topology.sentinels() && nodes < topology.nodes();
    }

    /** Adds a disk fault. A failing disk counts as stopping the node, which exits if it cannot write. */
    private void addDiskFault(long atMs, long lengthMs) {
        Kind kind = pick(new Kind[] {Kind.FAIL_FSYNC, Kind.FULL_DISK, Kind.SLOW_DISK});
        if (kind == Kind.SLOW_DISK) {
            add(atMs, lengthMs, FaultValue.ofNode(kind, select(randomServer()), "duration", randomMillis(1, 2000)));
        } else {
            addStop(atMs, lengthMs, kind);
        }
    }

    private void addFailover(long atMs) {
        String mode = random.nextInt(3) == 0 ? "force" : "default";
        add(atMs, 0, FaultValue.ofNode(Kind.FAILOVER, Selector.replicaOf(randomKey()), "mode", mode));
    }

    /** Adds a request fault, usually for one of the first matching requests. */
    private void addRequestFault(long atMs, long lengthMs) {
        Moment moment = pick(Moment.values());
        int kind = random.nextInt(4);
        Integer nth = random.nextInt(3) == 0 && kind < 2 ? null : Integer.valueOf(1 + random.nextInt(20));
        FaultValue fault = switch (kind) {
            case 0 -> FaultValue.of(Kind.REQUEST, "nth", nth, "error", pick(ERRORS));
            case 1 -> FaultValue.of(Kind.REQUEST, "nth", nth, "delay", randomMillis(1, 2000));
            default -> FaultValue.of(Kind.REQUEST, "nth", nth, kind == 2 ? "drop" : "crash", moment);
        };
        if (fault.has("crash")) {
            addStop(atMs, lengthMs, node -> fault.with("nodes", node));
        } else {
            add(atMs, lengthMs, fault.with("nodes", select(randomServer())));
        }
    }

    /** Moves one master per plan, so that the other addresses in an application's configuration stay valid. */
    private void addPermanentMove(long atMs) {
        if (!movedPermanently) {
            movedPermanently = true;
            add(atMs, 0, FaultValue.ofNode(Kind.ADDRESS, Selector.masterOf(randomKey()), "permanent", true));
        }
    }

    /** Adds a held load. A full synchronisation has no effect if the node is not a replica at that time. */
    private void addLoading(long atMs, long lengthMs) {
        LoadCause cause = topology.replicasPerMaster() > 0 ? pick(LoadCause.values()) : LoadCause.RESTART;
        addStop(atMs, lengthMs, Kind.LOADING, "cause", cause);
    }

    /**
     * Adds a bus message fault. Redis relies on TCP in two places, so those messages are only held. It counts votes,
     * not voters, so votes are never duplicated. It waits for a lost ping as long as the link stays up, so PING, PONG
     * and MEET are never dropped.
     */
    private void addMessageFault(long atMs, long lengthMs) {
        BusMessageType type = pick(BusMessageType.values());
        Selector receiver = select(randomServer());
        Kind kind = pick(new Kind[] {Kind.HOLD_MESSAGES, Kind.DROP_MESSAGES, Kind.DUPLICATE_MESSAGES});
        boolean lost = kind == Kind.DROP_MESSAGES
                && (type == BusMessageType.PING || type == BusMessageType.PONG || type == BusMessageType.MEET);
        boolean doubled = kind == Kind.DUPLICATE_MESSAGES && type == BusMessageType.FAILOVER_AUTH_ACK;
        add(atMs, lengthMs, FaultValue.of(lost || doubled ? Kind.HOLD_MESSAGES : kind, "b", receiver, "types", type));
    }
}
