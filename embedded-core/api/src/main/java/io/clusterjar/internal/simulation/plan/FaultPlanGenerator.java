package io.clusterjar.internal.simulation.plan;

import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Order;
import io.clusterjar.simulation.plan.RequestTrouble;
import io.clusterjar.simulation.plan.Restart;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import io.clusterjar.simulation.plan.Weakness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** Generates one plan from a {@link FaultMix}. */
public final class FaultPlanGenerator {
    private static final int MAX_STEPS = 100_000;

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
    private final Map<FaultMix.Kind, Integer> weights = new EnumMap<>(FaultMix.Kind.class);
    private final int totalWeight;
    private final List<FaultStep> steps = new ArrayList<>();
    /** The time until which each node is stopped. */
    private final long[] stoppedUntilMs;

    public FaultPlanGenerator(FaultMix mix, long seed, Topology topology, long durationMs) {
        this.mix = mix;
        this.random = new SeededRandom(seed).fork("plan");
        this.topology = topology;
        this.durationMs = durationMs;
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
            case RING -> topology.servers() >= FaultSelectors.MIN_RING_SERVERS;
            case BRIDGE -> topology.servers() > 2;
            case MESSAGES -> topology.cluster();
            case FAILOVER -> topology.cluster() && topology.replicasPerMaster() > 0;
            case MOVE -> topology.cluster() && topology.masters() > 1;
            case WIPE -> topology.replicasPerMaster() > 0;
            default -> true;
        };
    }

    private void generateStep(FaultMix.Kind kind, long atMs, long lengthMs) {
        switch (kind) {
            case ISOLATION -> add(atMs, lengthMs, new FaultSpec.Partition(randomMinority(), Selector.rest()));
            case HALVES -> addHalves(atMs, lengthMs);
            case CUT -> add(atMs, lengthMs, randomPartition(randomMinority(), Selector.rest()));
            case PAIR -> addPair(atMs, lengthMs);
            case SWIZZLE -> addSwizzle(atMs, lengthMs);
            case RING -> add(atMs, lengthMs, new FaultSpec.MajoritiesRing(Selector.all()));
            case BRIDGE -> addBridge(atMs, lengthMs);
            case FLAKY ->
                add(atMs, lengthMs, degradedLink(new Weakness.Flaky(randomMillis(200, 4000), randomMillis(100, 3000))));
            case LOSSY -> add(atMs, lengthMs, degradedLink(new Weakness.Lossy(random.nextInt(40) / 100.0)));
            case SLOW ->
                add(atMs, lengthMs, degradedLink(new Weakness.Slow(randomMillis(1, 500), randomMillis(1, 1000))));
            case NARROW -> add(atMs, lengthMs, degradedLink(new Weakness.Narrow(bytesPerSecond())));
            case CRASH -> {
                CrashMode mode = pick(CrashMode.values());
                addStop(atMs, lengthMs, node -> new FaultSpec.Crash(select(node), mode));
            }
            case PAUSE -> addStop(atMs, lengthMs, node -> new FaultSpec.Pause(select(node)));
            case SKEW -> {
                Duration difference = Duration.ofMillis(random.nextInt(120_000) - 60_000);
                add(atMs, lengthMs, new FaultSpec.Skew(select(randomServer()), difference));
            }
            case DRIFT -> {
                double rate = (50 + random.nextInt(150)) / 100.0;
                add(atMs, lengthMs, new FaultSpec.Drift(select(randomServer()), rate));
            }
            case DISK -> addDiskFault(atMs, lengthMs);
            case MESSAGES -> addMessageFault(atMs, lengthMs);
            case FAILOVER -> addFailover(atMs);
            case CONFIG -> {
                String[] setting = pick(SETTINGS).split("=");
                add(atMs, lengthMs, new Order.Setting(select(randomServer()), setting[0], setting[1]));
            }
            case MOVE ->
                add(atMs, lengthMs, new Order.Move(Selector.masterOf(randomKey()), random.nextInt(Slots.COUNT)));
            case WIPE -> addWipe(atMs, lengthMs);
            case REQUESTS -> addRequestFault(atMs, lengthMs);
            case RELOCATE ->
                addStop(atMs, lengthMs, node -> new Restart.Relocate(select(node), pick(OldAddress.values())));
            case LOADING -> addLoading(atMs, lengthMs);
            case SLICE ->
                addStreamFault(atMs, lengthMs, new Weakness.Slice(1 + random.nextInt(64), randomMillis(1, 5)));
            case CLOSE -> addStreamFault(atMs, lengthMs, new Weakness.CloseAfter(random.nextInt(4096)));
            case IDLE -> {
                Duration timeout = Duration.ofMillis(1 + (long) (random.nextDouble() * lengthMs / 2));
                addStreamFault(atMs, lengthMs, new Weakness.DropIdle(timeout));
            }
        }
    }

    /** Adds a step unless it would start after the end of the run. */
    private void add(long atMs, long lengthMs, FaultSpec fault) {
        if (atMs < durationMs) {
            steps.add(new FaultStep(Duration.ofMillis(atMs), Duration.ofMillis(lengthMs), fault));
        }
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
        add(atMs, lengthMs, randomPartition(left, right));
    }

    private void addPair(long atMs, long lengthMs) {
        int[] all = shuffled();
        add(atMs, lengthMs, randomPartition(select(all[0]), select(all[1])));
    }

    private FaultSpec randomPartition(Selector a, Selector b) {
        EnumSet<Plane> planes = EnumSet.allOf(Plane.class);
        if (random.nextInt(3) == 0) {
            planes = EnumSet.of(pick(Plane.values()));
        }
        boolean oneWay = random.nextInt(3) == 0;
        return new FaultSpec.Partition(a, b, planes, oneWay, pick(CutMode.values()));
    }

    /** Isolates nodes one by one, and reconnects them in a different order. */
    private void addSwizzle(long atMs, long lengthMs) {
        int[] all = shuffled();
        int count = 1 + random.nextInt(Math.max(1, all.length - 1));
        for (int i = 0; i < count; i++) {
            long startMs = atMs + (long) (random.nextDouble() * lengthMs / 2);
            long endMs = atMs + lengthMs / 2 + (long) (random.nextDouble() * lengthMs / 2);
            add(startMs, endMs - startMs, new FaultSpec.Partition(select(all[i]), Selector.rest()));
        }
    }

    private void addBridge(long atMs, long lengthMs) {
        int[] all = shuffled();
        int half = (all.length - 1) / 2;
        Selector left = select(Arrays.copyOf(all, half));
        Selector right = select(Arrays.copyOfRange(all, half, all.length - 1));
        add(atMs, lengthMs, new FaultSpec.Bridge(left, right));
    }

    private FaultSpec degradedLink(Weakness weakness) {
        Selector selector = random.nextInt(4) == 0 ? Selector.all() : select(randomServer());
        return new FaultSpec.WeakLink(selector, Selector.rest(), weakness);
    }

    /** Adds a fault on all or half of the client connections of one or all servers. */
    private void addStreamFault(long atMs, long lengthMs, Weakness weakness) {
        Selector servers = random.nextInt(2) == 0 ? Selector.all() : select(randomServer());
        Weakness chosen = random.nextInt(2) == 0 ? weakness : new Weakness.Restricted(weakness, 0.5, false);
        add(atMs, lengthMs, new FaultSpec.WeakLink(servers, Selector.rest(), EnumSet.of(Plane.CLIENT), chosen));
    }

    /** Returns 2,000 to 200,000. A cluster bus ping is at least 2,000 bytes. */
    private long bytesPerSecond() {
        return (long) (2_000 * StrictMath.pow(100, random.nextDouble()));
    }

    // ---- nodes

    private interface StopFault {
        FaultSpec of(int node);
    }

    /** Stops a node for the length of the fault, if enough other nodes keep running. */
    private void addStop(long atMs, long lengthMs, StopFault fault) {
        int node = randomServer();
        if (canStop(node, atMs)) {
            stoppedUntilMs[node] = atMs + lengthMs;
            add(atMs, lengthMs, fault.of(node));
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
        FaultSpec.DiskTrouble.Kind kind = pick(FaultSpec.DiskTrouble.Kind.values());
        if (kind == FaultSpec.DiskTrouble.Kind.SLOW) {
            add(atMs, lengthMs, new FaultSpec.DiskTrouble(select(randomServer()), kind, randomMillis(1, 2000)));
        } else {
            addStop(atMs, lengthMs, node -> new FaultSpec.DiskTrouble(select(node), kind, Duration.ZERO));
        }
    }

    private void addFailover(long atMs) {
        Order.Failover.Mode mode = random.nextInt(3) == 0 ? Order.Failover.Mode.FORCE : Order.Failover.Mode.AGREED;
        add(atMs, 0, new Order.Failover(Selector.replicaOf(randomKey()), mode));
    }

    /** Adds a request fault, usually for one of the first matching requests. */
    private void addRequestFault(long atMs, long lengthMs) {
        Moment moment = pick(Moment.values());
        int kind = random.nextInt(4);
        long nth = random.nextInt(3) == 0 && kind < 2 ? 0 : 1 + random.nextInt(20);
        if (kind == 3) {
            addStop(atMs, lengthMs, node -> requestFault(node, nth, new RequestTrouble.Happening.Crash(moment)));
            return;
        }
        RequestTrouble.Happening action =
                switch (kind) {
                    case 0 -> new RequestTrouble.Happening.Refusal(pick(ERRORS));
                    case 1 -> new RequestTrouble.Happening.Delay(randomMillis(1, 2000));
                    default -> new RequestTrouble.Happening.Drop(moment);
                };
        add(atMs, lengthMs, requestFault(randomServer(), nth, action));
    }

    private RequestTrouble requestFault(int node, long nth, RequestTrouble.Happening action) {
        return new RequestTrouble(select(node), "", "", nth, action);
    }

    /** Adds a held load. A full synchronisation has no effect if the node is not a replica at that time. */
    private void addLoading(long atMs, long lengthMs) {
        LoadCause cause = topology.replicasPerMaster() > 0 ? pick(LoadCause.values()) : LoadCause.RESTART;
        addStop(atMs, lengthMs, node -> new Restart.Loading(select(node), cause));
    }

    /** Adds a wipe, which has no effect if the node is not a replica at that time. */
    private void addWipe(long atMs, long lengthMs) {
        addStop(atMs, lengthMs, node -> new Order.Wipe(select(node)));
    }

    /**
     * Adds a bus message fault. Redis relies on TCP in two places, so those messages are only held. It counts votes,
     * not voters, so votes are never duplicated. It waits for a lost ping as long as the link stays up, so PING, PONG
     * and MEET are never dropped.
     */
    private void addMessageFault(long atMs, long lengthMs) {
        BusMessageType type = pick(BusMessageType.values());
        Selector receiver = select(randomServer());
        FaultSpec.Messages.Action action = pick(FaultSpec.Messages.Action.values());
        boolean lost = action == FaultSpec.Messages.Action.DROP
                && (type == BusMessageType.PING || type == BusMessageType.PONG || type == BusMessageType.MEET);
        boolean doubled = action == FaultSpec.Messages.Action.DUPLICATE && type == BusMessageType.FAILOVER_AUTH_ACK;
        add(
                atMs,
                lengthMs,
                new FaultSpec.Messages(
                        EnumSet.of(type),
                        Selector.all(),
                        receiver,
                        lost || doubled ? FaultSpec.Messages.Action.HOLD : action));
    }
}
