package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.CutMode;
import io.clusterjar.Moment;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.internal.fault.spec.CallAction;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Generates the faults of a mix that hit application instances. Their lengths do not depend on the node timeout,
 * because they have to outlast the timeouts of clients: a lock lease of 30 s, or a command timeout of 60 s.
 */
final class InstanceFaults {
    private static final long MIN_LENGTH_MS = 1000;
    private static final long MAX_LENGTH_MS = 120_000;
    private static final long MAX_DOWNTIME_MS = 30_000;
    private static final long MAX_SHORT_DOWNTIME_MS = 4000;
    private static final long ELECTION_MS = 3000;
    private static final int CALL_SEEDS = 1_000_000;
    private static final int MAX_SKEW_MS = 60_000;

    private final SeededRandom random;
    private final List<String> instances;
    private final Supplier<Selector> someServers;

    /** Takes a supplier of random groups of servers, each fewer than half of them where possible. */
    InstanceFaults(SeededRandom random, List<String> instances, Supplier<Selector> someServers) {
        this.random = random;
        this.instances = instances;
        this.someServers = someServers;
    }

    /** Returns 1 s to 2 min. About three in ten exceed 30 s. */
    long lengthMs() {
        return lengthUpTo(MAX_LENGTH_MS);
    }

    long downtimeMs() {
        return lengthUpTo(MAX_DOWNTIME_MS);
    }

    private long lengthUpTo(long maxMs) {
        return (long) (MIN_LENGTH_MS * StrictMath.pow((double) maxMs / MIN_LENGTH_MS, random.nextDouble()));
    }

    FaultValue onProcess(Kind kind) {
        return FaultValue.ofNode(kind, Selector.client(instance()));
    }

    FaultValue skew() {
        Duration offset = Duration.ofMillis(random.nextInt(2 * MAX_SKEW_MS) - MAX_SKEW_MS);
        return FaultValue.ofNode(Kind.SKEW, Selector.client(instance()), "offset", offset);
    }

    /** Isolates an instance, alone or with some servers, cuts it off from some servers, or degrades its links. */
    FaultValue network() {
        Selector client = Selector.client(instance());
        return switch (random.nextInt(6)) {
            case 0 -> FaultValue.of(Kind.ISOLATE, "a", client);
            case 1 -> FaultValue.of(Kind.ISOLATE, "a", client, "mode", CutMode.RESET);
            case 2 -> FaultValue.of(Kind.ISOLATE, "a", someServers.get().and(client));
            case 3 -> {
                CutMode mode = CutMode.values()[random.nextInt(CutMode.values().length)];
                yield FaultValue.of(Kind.PARTITION, "a", client, "b", someServers.get(), "mode", mode);
            }
            case 4 -> FaultValue.of(Kind.LATENCY, "a", client, "latency", millisUpTo(500), "jitter", millisUpTo(1000));
            default -> FaultValue.of(Kind.LOSS, "a", client, "probability", (1 + random.nextInt(40)) / 100.0);
        };
    }

    /** Lets requests execute, and then stalls their replies or closes the connection. */
    FaultValue lostReply() {
        String instance = instance();
        if (random.nextInt(2) == 0) {
            return FaultValue.of(Kind.PARTITION, "a", Selector.all(), "b", Selector.client(instance), "oneWay", true);
        }
        return FaultValue.of(Kind.REQUEST, "access", "writes", "client", instance, "drop", Moment.BEFORE_REPLY)
                .with("nth", 1 + random.nextInt(5));
    }

    /** Delays or cuts the links between the database and one instance or all. */
    FaultValue databaseNetwork() {
        Selector database = Selectors.Group.DATABASE;
        Selector others = random.nextInt(2) == 0 ? Selectors.Group.CLIENTS : Selector.client(instance());
        if (random.nextInt(2) == 0) {
            return FaultValue.of(
                    Kind.LATENCY, "a", database, "b", others, "latency", millisUpTo(200), "jitter", millisUpTo(500));
        }
        CutMode mode = random.nextInt(2) == 0 ? CutMode.BLACKHOLE : CutMode.RESET;
        return FaultValue.of(Kind.PARTITION, "a", database, "b", others, "mode", mode);
    }

    /** Closes a connection after the database has committed a transaction. */
    FaultValue lostCommitReply() {
        return FaultValue.of(
                        Kind.REQUEST,
                        "nodes",
                        Selectors.Group.DATABASE,
                        "commands",
                        List.of("COMMIT"),
                        "drop",
                        Moment.BEFORE_REPLY)
                .with("client", instance(), "nth", 1 + random.nextInt(5));
    }

    /** The downtime is short, because the kill itself leaves the inconsistent state. */
    FaultValue crashAtCall() {
        return atCall(CallAction.CRASH).with("duration", Duration.ofMillis(lengthUpTo(MAX_SHORT_DOWNTIME_MS)));
    }

    FaultValue pauseAtCall() {
        return atCall(CallAction.PAUSE).with("duration", Duration.ofMillis(lengthMs()));
    }

    FaultValue dropAtCall() {
        return atCall(random.nextInt(3) == 0 ? CallAction.DROP_REQUEST : CallAction.DROP_REPLY)
                .with("reset", random.nextInt(2) == 0);
    }

    /** The master stays down until the failure has been detected and a replica has been elected. */
    FaultValue failoverAtCall(long nodeTimeoutMs) {
        return atCall(CallAction.FAILOVER).with("duration", Duration.ofMillis(2 * nodeTimeoutMs + ELECTION_MS));
    }

    /** Sometimes skips calls, because one request can pass a place several times. */
    private FaultValue atCall(CallAction action) {
        int nth = random.nextInt(3) == 0 ? 2 + random.nextInt(3) : 1;
        return FaultValue.ofNode(
                Kind.CALL,
                Selectors.Group.CLIENTS,
                "action",
                action.argument(),
                "seed",
                random.nextInt(CALL_SEEDS),
                "nth",
                nth);
    }

    private String instance() {
        return instances.get(random.nextInt(instances.size()));
    }

    private Duration millisUpTo(int maxMs) {
        return Duration.ofMillis(1 + random.nextInt(maxMs));
    }
}
