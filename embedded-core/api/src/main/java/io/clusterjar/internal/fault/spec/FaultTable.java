package io.clusterjar.internal.fault.spec;

import static io.clusterjar.internal.fault.spec.Target.CLUSTER_CLOCK;
import static io.clusterjar.internal.fault.spec.Target.DISK;
import static io.clusterjar.internal.fault.spec.Target.LINKS;
import static io.clusterjar.internal.fault.spec.Target.MESSAGES;
import static io.clusterjar.internal.fault.spec.Target.NODE;
import static io.clusterjar.internal.fault.spec.Target.NODE_CLOCK;
import static io.clusterjar.internal.fault.spec.Target.OPERATION;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.runtime.disk.FileDamage;
import io.clusterjar.runtime.virtualnet.LinkRule;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.StreamRules;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The kinds of fault, with one row for each {@link Kind}. Every front end is derived from these rows. */
public final class FaultTable {
    /** The upper limit of tcp_retries2 on Linux. */
    private static final int MAX_TCP_RETRIES = 255;

    private static final int MAX_DRIFT = 100;
    private static final int MAX_SPEED = 10_000;
    private static final int MAX_DAMAGED_BYTES = 16 * 1024 * 1024;
    private static final Set<String> ADDRESS_PARAMETERS = Set.of("port", "tls-port", "bind");

    private FaultTable() {}

    /** Returns the rows in the order of {@link Kind}. */
    public static List<FaultType> all() {
        return Arrays.stream(Kind.values()).map(FaultTable::of).toList();
    }

    /**
     * Returns the row with this name, ignoring case.
     *
     * @throws FaultArgumentException if there is none
     */
    public static FaultType named(String name) {
        for (Kind kind : Kind.values()) {
            if (Parameter.kebabCase(kind).equals(Parameter.kebabCase(name))) {
                return of(kind);
            }
        }
        throw new FaultArgumentException(
                "kind",
                name + " is not a kind of fault; use one of "
                        + all().stream()
                                .filter(FaultType::isInjectable)
                                .map(FaultType::name)
                                .toList());
    }

    /** Builds the row of a kind. Building them all at once would slow down the first fault of a JVM. */
    public static FaultType of(Kind kind) {
        return switch (kind) {
            case PARTITION ->
                new FaultType(kind, Target.PARTITION, "partition", "Separates two groups from each other.")
                        .with(Target.secondSide())
                        .rule(FaultTable::cut);
            case ISOLATE ->
                new FaultType(kind, Target.PARTITION, "isolate", "Separates a group from all other nodes and clients.")
                        .rule(FaultTable::cut);
            case CUT ->
                new FaultType(kind, LINKS, "cut", "Cuts a share of the connections.")
                        .with(Target.mode())
                        .rule(FaultTable::cut);
            case LATENCY ->
                new FaultType(kind, LINKS, "latency", "Delays traffic.")
                        .with(
                                time("latency", Range.NOT_NEGATIVE, "The fixed delay."),
                                time("jitter", Range.NOT_NEGATIVE, "The maximum additional random delay.")
                                        .orElse(Duration.ZERO))
                        .rule(it -> LinkRules.latency(it.duration("latency"), it.duration("jitter")))
                        .delaying();
            case LOSS ->
                new FaultType(kind, LINKS, "loss", "Loses TCP segments, which are retransmitted later.")
                        .with(number("probability", Range.FRACTION, "The probability that a segment is lost."))
                        .rule(it -> LinkRules.loss(it.number("probability")))
                        .delaying()
                        .random();
            case BANDWIDTH ->
                new FaultType(kind, LINKS, "bandwidth", "Limits the bandwidth.")
                        .with(integer("bytesPerSecond", Range.BANDWIDTH, "The limit."))
                        .rule(it -> LinkRules.bandwidth(it.integer("bytesPerSecond")))
                        .delaying();
            case FLAKY ->
                new FaultType(kind, LINKS, "flaky", "Alternates between passing and dropping traffic.")
                        .with(
                                time("up", Range.NOT_NEGATIVE, "How long traffic passes."),
                                time("down", Range.NOT_NEGATIVE, "How long traffic is dropped."))
                        .check(FaultTable::checkFlaky)
                        .rule(it -> LinkRules.flaky(it.duration("up"), it.duration("down")))
                        .delaying()
                        .random();
            case SLICE ->
                new FaultType(kind, LINKS, "slice", "Delivers data in small pieces.")
                        .with(
                                integer("maxBytes", Range.between(1, Integer.MAX_VALUE), "The size of a piece."),
                                time("gap", Range.POSITIVE, "The time between two pieces.")
                                        .orElse(Duration.ofMillis(1)))
                        .rule(it -> StreamRules.slice((int) it.integer("maxBytes"), it.duration("gap")))
                        .delaying();
            case CLOSE_AFTER ->
                new FaultType(kind, LINKS, "closeAfter", "Closes each connection after a number of bytes.")
                        .with(integer("bytes", Range.atLeast(0), "The bytes that a connection still delivers."))
                        .rule(it -> StreamRules.closeAfter(it.integer("bytes")));
            case DROP_IDLE ->
                new FaultType(kind, LINKS, "dropIdle", "Silently drops idle connections, as a load balancer does.")
                        .with(time("timeout", Range.POSITIVE, "The idle time after which a connection is dropped."))
                        .rule(it -> StreamRules.dropIdle(it.duration("timeout")));
            case HOLD_MESSAGES -> new FaultType(kind, MESSAGES, "hold", "Holds back cluster bus messages.");
            case DROP_MESSAGES -> new FaultType(kind, MESSAGES, "drop", "Drops cluster bus messages.");
            case DUPLICATE_MESSAGES -> new FaultType(kind, MESSAGES, "duplicate", "Delivers bus messages twice.");
            case REQUEST ->
                new FaultType(kind, Target.REQUESTS, "", "Rejects, answers, delays or interrupts client requests.")
                        .with(RequestParameters.effects())
                        .check(RequestParameters::check);
            case TCP_RETRIES ->
                new FaultType(kind, Target.NETWORK, "tcpRetries", "Sets when a TCP connection times out.")
                        .with(integer("retries", Range.between(0, MAX_TCP_RETRIES), "The number of retransmissions."));
            case PAUSE ->
                new FaultType(kind, NODE, "pause", "Pauses a process, like a long garbage collection.")
                        .orInstances()
                        .with(time("duration", Range.POSITIVE, "The length of the pause. Default: until healed.")
                                .optional());
            case CRASH ->
                new FaultType(kind, NODE, "crash", "Kills a process. Healing restarts it.")
                        .orInstances()
                        .with(Parameter.flag("powerLoss", "Also loses the file data that has not been synced."))
                        .check(FaultTable::checkCrash);
            case FAIL_FSYNC -> new FaultType(kind, DISK, "failFsync", "Makes every fsync fail.");
            case FULL_DISK -> new FaultType(kind, DISK, "full", "Makes every write to the disk fail.");
            case SLOW_DISK ->
                new FaultType(kind, DISK, "slow", "Makes every fsync slow.")
                        .with(time("duration", Range.AT_LEAST_1_MS, "The time of an fsync."));
            case SKEW ->
                new FaultType(kind, NODE_CLOCK, "skew", "Sets a node's wall clock ahead or back.")
                        .orInstances()
                        .with(time("offset", Range.ANY, "The offset, such as 5s or -5s."));
            case DRIFT ->
                new FaultType(kind, NODE_CLOCK, "drift", "Makes a node's clocks run fast or slow.")
                        .with(number("rate", Range.factor(MAX_DRIFT), "Node seconds per second."));
            case SPEED ->
                new FaultType(kind, CLUSTER_CLOCK, "speed", "Makes cluster time run fast or slow.")
                        .with(number("factor", Range.factor(MAX_SPEED), "Cluster seconds per real second."));
            case FREEZE -> new FaultType(kind, CLUSTER_CLOCK, "freeze", "Stops cluster time, except for advances.");
            case CHAOS ->
                new FaultType(kind, Target.PLAN, "chaos", "A running fault plan.")
                        .with(
                                integer("seed", Range.ANY, "The seed from which a mix generates the plan."),
                                time("duration", Range.POSITIVE, "The length of the plan."));
            case ADDRESS ->
                new FaultType(kind, NODE, "restartAtNewAddress", "Restarts a node at a new address.")
                        .with(
                                Parameter.choice("oldAddress", OldAddress.values(), "How the old address behaves.")
                                        .orElse(OldAddress.REFUSED),
                                new Parameter(
                                                "successor",
                                                Parameter.Type.SELECTOR,
                                                Range.NODES,
                                                "Takes the old address.")
                                        .optional(),
                                Parameter.flag("permanent", "Keeps the new address when the fault is healed."),
                                new Parameter(
                                                "host",
                                                Parameter.Type.TEXT,
                                                Range.LOOPBACK,
                                                "The new host, with the old port.")
                                        .optional(),
                                new Parameter(
                                                "swapWith",
                                                Parameter.Type.SELECTOR,
                                                Range.NODES,
                                                "As many nodes, which exchange addresses with these.")
                                        .optional())
                        .check(FaultTable::checkAddress);
            case LOADING ->
                new FaultType(kind, NODE, "holdLoading", "Keeps a node in the LOADING state.")
                        .with(Parameter.choice("cause", LoadCause.values(), "The event that starts the load.")
                                .orElse(LoadCause.RESTART))
                        .check(FaultTable::checkLoading);
            case MIGRATION ->
                new FaultType(kind, Target.MIGRATION, "reshard", "A slot migration that is held at one of its steps.")
                        .with(
                                slot("slot", "The first slot."),
                                integer("count", Range.atLeast(1), "The number of slots.")
                                        .orElse(1),
                                Parameter.flag("atomic", "True for an atomic migration."),
                                new Parameter("step", Parameter.Type.TEXT, Range.ANY, "The step, in a description.")
                                        .optional());
            case RING ->
                new FaultType(kind, OPERATION, "", "Partitions a ring of nodes, so that each sees another majority.")
                        .with(Parameter.target("a", Range.NODES, "The nodes on the ring; at least four."));
            case BRIDGE ->
                new FaultType(kind, OPERATION, "", "Separates two groups that both still reach the other nodes.")
                        .with(Target.firstSide(), Target.secondSide());
            case FAILOVER ->
                new FaultType(kind, OPERATION, "", "Sends CLUSTER FAILOVER to a replica. Healing does not undo it.")
                        .with(
                                Target.node(Range.REPLICAS, "A running replica."),
                                Parameter.choice("mode", new String[] {"default", "force", "takeover"}, "The option.")
                                        .orElse("default"));
            case CONFIG ->
                new FaultType(kind, OPERATION, "", "Changes a parameter. Healing restores its initial value.")
                        .with(
                                Target.node(Range.NODES, "A running node."),
                                new Parameter("name", Parameter.Type.TEXT, Range.ANY, "A parameter of CONFIG SET."),
                                new Parameter("value", Parameter.Type.TEXT, Range.ANY, "Its value."))
                        .check(FaultTable::checkConfig);
            case MOVE ->
                new FaultType(kind, OPERATION, "", "Migrates half of a slot's keys. Healing migrates the rest.")
                        .with(
                                Target.node(Range.NODES, "The master that receives a slot that has keys."),
                                slot("from", "The first slot with keys from here on is moved."));
            case WIPE ->
                new FaultType(kind, OPERATION, "", "Destroys a replica. Healing replaces it with an empty node.")
                        .with(Target.node(Range.REPLICAS, "A replica that is up."));
            case DAMAGE_FILE ->
                new FaultType(kind, NODE, "", "Kills a node and damages one of its files. Healing only restarts it.")
                        .with(
                                Parameter.choice("mode", damageModes(), "The damage."),
                                new Parameter("file", Parameter.Type.TEXT, Range.NOT_EMPTY, "A glob of the file name.")
                                        .orElse("*.incr.aof"),
                                integer(
                                                "bytes",
                                                Range.between(1, MAX_DAMAGED_BYTES),
                                                "The length of the tail, or the distance of the byte from the end.")
                                        .orElse(16));
            case LOSE_DISK ->
                new FaultType(kind, NODE, "", "Kills a node and deletes all its files. Healing only restarts it.");
            case ROLLBACK_DISK ->
                new FaultType(kind, DISK, "", "Copies a node's files, and restores that copy whenever the node stops.");
            case DROP_OPEN ->
                new FaultType(kind, LINKS, "", "Silently drops the connections that are open now. New ones work.")
                        .rule(_ -> StreamRules.dropOpen());
            case FULL_HEAP ->
                new FaultType(
                                kind,
                                OPERATION,
                                "",
                                "Makes a node reject writes with OOM, as when the JVM's heap is full.")
                        .with(Target.node(Range.NODES, "The node."));
            case DNS ->
                new FaultType(kind, OPERATION, "", "Makes host names resolve late or not at all.")
                        .with(
                                Target.node(
                                        Range.PROCESSES,
                                        "The edge nodes or application instances that resolve the names."),
                                new Parameter("name", Parameter.Type.TEXT, Range.NOT_EMPTY, "A glob of the names.")
                                        .orElse("*"),
                                time("delay", Range.POSITIVE, "The time until the answer.")
                                        .optional(),
                                Parameter.flag("fail", "Answers that the name does not exist."))
                        .check(FaultTable::checkDns);
            case CALL ->
                new FaultType(kind, OPERATION, "", "Interrupts a simulated application at a Redis, SQL or HTTP call.")
                        .with(
                                Target.node(Range.INSTANCES, "The instances whose calls are watched."),
                                Parameter.choice(
                                        "action",
                                        Arrays.stream(CallAction.values())
                                                .map(CallAction::argument)
                                                .toArray(),
                                        "What happens at the call."),
                                new Parameter(
                                                "pattern",
                                                Parameter.Type.TEXT,
                                                Range.NOT_BLANK,
                                                "The text of the call, in which * matches anything.")
                                        .orElse("*"),
                                integer("seed", Range.ANY, "Selects random places in the application.")
                                        .optional(),
                                integer("nth", Range.atLeast(1), "The number of the matching call, from 1.")
                                        .orElse(1),
                                time("duration", Range.POSITIVE, "The length of the effect. Default: until healed.")
                                        .optional(),
                                Parameter.flag("reset", "Drops the connection with a reset instead of a close."))
                        .check(FaultTable::checkCall);
        };
    }

    private static Object[] damageModes() {
        return Arrays.stream(FileDamage.values()).map(Parameter::kebabCase).toArray();
    }

    private static Parameter time(String name, Range range, String description) {
        return new Parameter(name, Parameter.Type.DURATION, range, description);
    }

    private static Parameter integer(String name, Range range, String description) {
        return new Parameter(name, Parameter.Type.INTEGER, range, description);
    }

    private static Parameter number(String name, Range range, String description) {
        return new Parameter(name, Parameter.Type.NUMBER, range, description);
    }

    private static Parameter slot(String name, String description) {
        return integer(name, Range.between(0, Slots.COUNT - 1), description);
    }

    private static LinkRule.Factory cut(FaultValue fault) {
        return LinkRules.cut(LinkCut.valueOf(fault.get("mode", CutMode.class).name()));
    }

    private static void checkFlaky(FaultValue fault) {
        if (fault.duration("up").isZero() && fault.duration("down").isZero()) {
            throw new FaultArgumentException("up", "up=0s and down=0s must not both be zero");
        }
    }

    private static void checkCrash(FaultValue fault) {
        if (fault.isSet("powerLoss") && !fault.instanceNames().isEmpty()) {
            throw new FaultArgumentException(
                    "powerLoss", "powerLoss=true applies only to nodes, not to node=" + fault.selector("node"));
        }
    }

    private static void checkAddress(FaultValue fault) {
        fault.requireAtMostOne(List.of("oldAddress", "successor", "swapWith"));
        fault.requireAtMostOne(List.of("successor", "swapWith", "permanent"));
        fault.requireAtMostOne(List.of("successor", "swapWith", "host"));
    }

    private static void checkDns(FaultValue fault) {
        if (!fault.has("delay") && !fault.isSet("fail")) {
            throw new FaultArgumentException("delay", "dns has no effect without delay= or fail=true");
        }
    }

    private static void checkCall(FaultValue fault) {
        fault.requireAtMostOne(List.of("pattern", "seed"));
        String unused = CallAction.of(fault).lasts() ? "reset" : "duration";
        if (fault.isSet(unused)) {
            throw new FaultArgumentException(unused, unused + " does not apply to action=" + fault.text("action"));
        }
    }

    private static void checkLoading(FaultValue fault) {
        if (fault.isSet("cause") && !Range.REPLICAS.contains(fault.selector("node"))) {
            throw new FaultArgumentException(
                    "node", "node=" + fault.selector("node") + " must be replicas for cause=full-sync");
        }
    }

    private static void checkConfig(FaultValue fault) {
        String name = fault.text("name");
        List<String> setting = List.of(name, fault.text("value"));
        String prefix = String.join("=", setting) + ": ";
        if (ADDRESS_PARAMETERS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new FaultArgumentException("name", prefix + "a fault plan cannot change a node's address");
        }
        String error = new ServerConfig().setAll(setting, false);
        if (error != null
                && Arrays.stream(ServerProfile.values())
                        .allMatch(profile -> new ServerConfig(profile).setAll(setting, false) != null)) {
            throw new FaultArgumentException("value", prefix + error);
        }
    }
}
