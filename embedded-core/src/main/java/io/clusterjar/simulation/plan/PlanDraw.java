package io.clusterjar.simulation.plan;

import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Moment;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import io.clusterjar.slot.Slots;
import io.clusterjar.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** Generates one plan from a {@link FaultMix}. */
final class PlanDraw {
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
    private static final RedisError[] REFUSALS = {RedisError.LOADING, RedisError.OOM, RedisError.BUSY};

    private final FaultMix mix;
    private final SeededRandom random;
    private final Topology topology;
    private final long durationMs;
    private final Map<FaultMix.Kind, Integer> weights = new EnumMap<>(FaultMix.Kind.class);
    private final int totalWeight;
    private final List<FaultStep> steps = new ArrayList<>();
    /** The time until which each node is stopped. */
    private final long[] stoppedUntilMs;

    PlanDraw(FaultMix mix, long seed, Topology topology, long durationMs) {
        this.mix = mix;
        this.random = new SeededRandom(seed).fork("plan");
        this.topology = topology;
        this.durationMs = durationMs;
        mix.weights().forEach((kind, weight) -> {
            if (weight > 0 && canCome(kind)) {
                weights.put(kind, weight);
            }
        });
        this.totalWeight = weights.values().stream().mapToInt(weight -> weight).sum();
        this.stoppedUntilMs = new long[topology.servers()];
    }

    FaultPlan plan() {
        if (mix.perMinute() == 0 || totalWeight == 0 || durationMs == 0) {
            return FaultPlan.NONE;
        }
        double gapMs = 60_000 / mix.perMinute();
        long atMs = gap(gapMs / 2);
        while (atMs < durationMs && steps.size() < MAX_STEPS) {
            draw(kind(), atMs, lastingMs());
            atMs += gap(gapMs);
        }
        return FaultPlan.of(steps);
    }

    private long gap(double meanMs) {
        return 1 + (long) (-StrictMath.log(1 - random.nextDouble()) * meanMs);
    }

    private FaultMix.Kind kind() {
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
    private boolean canCome(FaultMix.Kind kind) {
        return switch (kind) {
            case HALVES, PAIR -> topology.servers() > 1;
            case RING -> topology.servers() >= FaultSpec.MajoritiesRing.LEAST_SERVERS;
            case BRIDGE -> topology.servers() > 2;
            case MESSAGES -> topology.cluster();
            case FAILOVER -> topology.cluster() && topology.replicasPerMaster() > 0;
            case MOVE -> topology.cluster() && topology.masters() > 1;
            case WIPE -> topology.replicasPerMaster() > 0;
            default -> true;
        };
    }

    private void draw(FaultMix.Kind kind, long atMs, long lastingMs) {
        switch (kind) {
            case ISOLATION -> add(atMs, lastingMs, new FaultSpec.Partition(some(), Selector.rest()));
            case HALVES -> halves(atMs, lastingMs);
            case CUT -> add(atMs, lastingMs, shaped(some(), Selector.rest()));
            case PAIR -> pair(atMs, lastingMs);
            case SWIZZLE -> swizzle(atMs, lastingMs);
            case RING -> add(atMs, lastingMs, new FaultSpec.MajoritiesRing(Selector.all()));
            case BRIDGE -> bridge(atMs, lastingMs);
            case FLAKY -> add(atMs, lastingMs, weak(new Weakness.Flaky(ms(200, 4000), ms(100, 3000))));
            case LOSSY -> add(atMs, lastingMs, weak(new Weakness.Lossy(random.nextInt(40) / 100.0)));
            case SLOW -> add(atMs, lastingMs, weak(new Weakness.Slow(ms(1, 500), ms(1, 1000))));
            case NARROW -> add(atMs, lastingMs, weak(new Weakness.Narrow(bytesPerSecond())));
            case CRASH -> {
                CrashMode mode = any(CrashMode.values());
                stop(atMs, lastingMs, node -> new FaultSpec.Crash(who(node), mode));
            }
            case PAUSE -> stop(atMs, lastingMs, node -> new FaultSpec.Pause(who(node)));
            case SKEW -> {
                Duration difference = Duration.ofMillis(random.nextInt(120_000) - 60_000);
                add(atMs, lastingMs, new FaultSpec.Skew(who(node()), difference));
            }
            case DRIFT -> {
                double rate = (50 + random.nextInt(150)) / 100.0;
                add(atMs, lastingMs, new FaultSpec.Drift(who(node()), rate));
            }
            case DISK -> disk(atMs, lastingMs);
            case MESSAGES -> messages(atMs, lastingMs);
            case FAILOVER -> failover(atMs);
            case CONFIG -> {
                String[] setting = any(SETTINGS).split("=");
                add(atMs, lastingMs, new Order.Setting(who(node()), setting[0], setting[1]));
            }
            case MOVE -> add(atMs, lastingMs, new Order.Move(Selector.masterOf(anyKey()), random.nextInt(Slots.COUNT)));
            case WIPE -> wipe(atMs, lastingMs);
            case REQUESTS -> requests(atMs, lastingMs);
        }
    }

    /** Adds a step unless it would start after the end of the run. */
    private void add(long atMs, long lastingMs, FaultSpec fault) {
        if (atMs < durationMs) {
            steps.add(new FaultStep(Duration.ofMillis(atMs), Duration.ofMillis(lastingMs), fault));
        }
    }

    /** Returns a duration between 0.1 and 4 node timeouts. */
    private long lastingMs() {
        double times = 0.1 * StrictMath.pow(40, random.nextDouble());
        return Math.max(1, (long) (topology.nodeTimeoutMs() * times));
    }

    private Duration ms(int from, int to) {
        return Duration.ofMillis(from + random.nextInt(to - from + 1));
    }

    private <T> T any(T[] all) {
        return all[random.nextInt(all.length)];
    }

    private String anyKey() {
        return "k" + random.nextInt(1000);
    }

    /** Selects servers by index: Redis nodes first, then sentinels. */
    private Selector who(int... places) {
        List<Selector> all = new ArrayList<>();
        for (int place : places) {
            int sentinel = place - topology.nodes();
            all.add(sentinel < 0 ? Selector.nodes(place) : Selector.sentinels(sentinel));
        }
        return Selector.Several.of(all);
    }

    private int node() {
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
    private Selector some() {
        int most = Math.max(1, (topology.servers() - 1) / 2);
        return who(Arrays.copyOf(shuffled(), 1 + random.nextInt(most)));
    }

    private void halves(long atMs, long lastingMs) {
        int[] all = shuffled();
        int cut = 1 + random.nextInt(all.length - 1);
        Selector left = who(Arrays.copyOf(all, cut));
        Selector right = who(Arrays.copyOfRange(all, cut, all.length));
        add(atMs, lastingMs, shaped(left, right));
    }

    private void pair(long atMs, long lastingMs) {
        int[] all = shuffled();
        add(atMs, lastingMs, shaped(who(all[0]), who(all[1])));
    }

    private FaultSpec shaped(Selector a, Selector b) {
        EnumSet<Plane> planes = EnumSet.allOf(Plane.class);
        if (random.nextInt(3) == 0) {
            planes = EnumSet.of(any(Plane.values()));
        }
        boolean oneWay = random.nextInt(3) == 0;
        return new FaultSpec.Partition(a, b, planes, oneWay, any(CutMode.values()));
    }

    /** Isolates nodes one by one, and reconnects them in a different order. */
    private void swizzle(long atMs, long lastingMs) {
        int[] all = shuffled();
        int count = 1 + random.nextInt(Math.max(1, all.length - 1));
        for (int i = 0; i < count; i++) {
            long startMs = atMs + (long) (random.nextDouble() * lastingMs / 2);
            long endMs = atMs + lastingMs / 2 + (long) (random.nextDouble() * lastingMs / 2);
            add(startMs, endMs - startMs, new FaultSpec.Partition(who(all[i]), Selector.rest()));
        }
    }

    private void bridge(long atMs, long lastingMs) {
        int[] all = shuffled();
        int half = (all.length - 1) / 2;
        Selector left = who(Arrays.copyOf(all, half));
        Selector right = who(Arrays.copyOfRange(all, half, all.length - 1));
        add(atMs, lastingMs, new FaultSpec.Bridge(left, right));
    }

    private FaultSpec weak(Weakness weakness) {
        Selector who = random.nextInt(4) == 0 ? Selector.all() : who(node());
        return new FaultSpec.WeakLink(who, Selector.rest(), weakness);
    }

    /** Returns 2,000 to 200,000. A cluster bus ping is at least 2,000 bytes. */
    private long bytesPerSecond() {
        return (long) (2_000 * StrictMath.pow(100, random.nextDouble()));
    }

    // ---- nodes

    private interface Stop {
        FaultSpec of(int node);
    }

    /** Stops a node for the length of the fault, if enough other nodes keep running. */
    private void stop(long atMs, long lastingMs, Stop fault) {
        int node = node();
        if (mayStop(node, atMs)) {
            stoppedUntilMs[node] = atMs + lastingMs;
            add(atMs, lastingMs, fault.of(node));
        }
    }

    private boolean mayStop(int node, long atMs) {
        int nodes = 0;
        int masters = 0;
        for (int i = 0; i < stoppedUntilMs.length; i++) {
            if (i == node || stoppedUntilMs[i] > atMs) {
                nodes++;
                masters += i < topology.masters() ? 1 : 0;
            }
        }
        boolean mayBeStopped = topology.cluster()
                ? nodes * 2 < topology.nodes() && masters * 2 < topology.masters()
                : nodes == 1 // a single node has no failover to protect
                        || topology.sentinels() > 0 && leavesMostSentinels(node, atMs);
        return stoppedUntilMs[node] <= atMs && mayBeStopped;
    }

    private boolean leavesMostSentinels(int node, long atMs) {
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
    private void disk(long atMs, long lastingMs) {
        FaultSpec.DiskTrouble.Kind kind = any(FaultSpec.DiskTrouble.Kind.values());
        if (kind == FaultSpec.DiskTrouble.Kind.SLOW) {
            add(atMs, lastingMs, new FaultSpec.DiskTrouble(who(node()), kind, ms(1, 2000)));
        } else {
            stop(atMs, lastingMs, node -> new FaultSpec.DiskTrouble(who(node), kind, Duration.ZERO));
        }
    }

    private void failover(long atMs) {
        Order.Failover.Mode mode = random.nextInt(3) == 0 ? Order.Failover.Mode.FORCE : Order.Failover.Mode.AGREED;
        add(atMs, 0, new Order.Failover(Selector.replicaOf(anyKey()), mode));
    }

    /** Adds a request fault, usually for one of the first matching requests. */
    private void requests(long atMs, long lastingMs) {
        Moment moment = any(Moment.values());
        int kind = random.nextInt(4);
        long nth = random.nextInt(3) == 0 && kind < 2 ? 0 : 1 + random.nextInt(20);
        if (kind == 3) {
            stop(atMs, lastingMs, node -> trouble(node, nth, new RequestTrouble.Happening.Crash(moment)));
            return;
        }
        RequestTrouble.Happening what =
                switch (kind) {
                    case 0 -> new RequestTrouble.Happening.Refusal(any(REFUSALS));
                    case 1 -> new RequestTrouble.Happening.Delay(ms(1, 2000));
                    default -> new RequestTrouble.Happening.Drop(moment);
                };
        add(atMs, lastingMs, trouble(node(), nth, what));
    }

    private RequestTrouble trouble(int node, long nth, RequestTrouble.Happening what) {
        return new RequestTrouble(who(node), "", "", nth, what);
    }

    /** Adds a wipe, which has no effect if the node is not a replica at that time. */
    private void wipe(long atMs, long lastingMs) {
        stop(atMs, lastingMs, node -> new Order.Wipe(who(node)));
    }

    /**
     * Adds a bus message fault. Redis relies on TCP in two places, so those messages are only held. It counts votes,
     * not voters, so votes are never duplicated. It waits for a lost ping as long as the link stays up, so PING, PONG
     * and MEET are never dropped.
     */
    private void messages(long atMs, long lastingMs) {
        BusMessageType type = any(BusMessageType.values());
        Selector receiver = who(node());
        FaultSpec.Messages.Action action = any(FaultSpec.Messages.Action.values());
        boolean lost = action == FaultSpec.Messages.Action.DROP
                && (type == BusMessageType.PING || type == BusMessageType.PONG || type == BusMessageType.MEET);
        boolean doubled = action == FaultSpec.Messages.Action.DUPLICATE && type == BusMessageType.FAILOVER_AUTH_ACK;
        add(
                atMs,
                lastingMs,
                new FaultSpec.Messages(
                        EnumSet.of(type),
                        Selector.all(),
                        receiver,
                        lost || doubled ? FaultSpec.Messages.Action.HOLD : action));
    }
}
