package io.clusterjar.api.skipping;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.Twemproxy;
import io.clusterjar.access.Handles;
import io.clusterjar.api.skipping.Schedule.Round;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/** Runs the scenario of one seed. The seed alone decides the deployment, the commands and the faults. */
final class ScenarioRun {
    /** Hash tags of the first, second and third master of a new cluster. */
    private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

    private static final String CLIENT = "test";
    private static final List<Cut> CUTS = List.of(Cut.BLACKHOLE, Cut.RESET, Cut.HOLD);

    /**
     * The outcome of a run.
     *
     * @param steps the deployment and the faults, for the failure message
     * @param epochs the observations that an election without a winner changes
     */
    record Result(
            List<String> steps,
            Map<String, List<String>> observed,
            Map<String, List<String>> epochs,
            boolean hadFailedElection,
            long skippedNs) {}

    /** The recording clients only react to their nodes, like idle sockets. */
    private static final class PassiveClients implements Skippable {
        @Override
        public long idleForMs() {
            return NO_DEADLINE;
        }

        @Override
        public long settlingMs() {
            return 0;
        }

        @Override
        public long stateVersion() {
            return 0;
        }
    }

    private final DeploymentKind kind;
    private final ServerVersion version;
    private final RedisDeployment deployment;
    private final VirtualTimeRuntime runtime;
    private final Schedule schedule;
    private final Random random;
    private final long originMs;
    private final Observations observations;
    private final List<String> steps = new ArrayList<>();
    private final List<ServerNode> servers;
    private final List<ProxyNode> proxies = new ArrayList<>();
    private final Map<String, RecordingClient> subscribers = new HashMap<>();
    private final List<Fault> faults = new ArrayList<>();
    private boolean partitioned;

    static Result run(DeploymentKind kind, long seed, boolean skip) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        ServerVersion version = ServerVersion.values()[random.nextInt(ServerVersion.values().length)];
        Schedule schedule = new Schedule(seed, kind, random);
        try (RedisDeployment deployment = kind.start(seed, version, skip, random)) {
            return new ScenarioRun(kind, version, deployment, schedule, random).run();
        }
    }

    private ScenarioRun(
            DeploymentKind kind, ServerVersion version, RedisDeployment deployment, Schedule schedule, Random random) {
        this.kind = kind;
        this.version = version;
        this.deployment = deployment;
        this.schedule = schedule;
        this.random = random;
        runtime =
                VirtualTimeRuntime.of(Handles.deployment(deployment).launcher().runtime());
        runtime.client(CLIENT).timers().allowSkipping(new PassiveClients());
        servers = deployment.servers().stream().toList();
        if (random.nextInt(8) == 0) {
            proxies.add(deployment.proxy(Predixy.defaults().and("ClientTimeout 110")));
        }
        if (kind == DeploymentKind.STANDALONE && random.nextInt(8) == 0) {
            proxies.add(deployment.proxy(Twemproxy.defaults()
                    .with("auto_eject_hosts", "true")
                    .with("server_failure_limit", "1")
                    .with("server_retry_timeout", "100000")
                    .with("timeout", "50000")));
        }
        deployment.clock().advance(Duration.ofSeconds(2));
        originMs = deployment.clock().now().toEpochMilli();
        observations = new Observations(schedule, this::nowMs);
        steps.add(version + " " + deployment.servers());
    }

    private long nowMs() {
        return deployment.clock().now().toEpochMilli() - originMs;
    }

    private Result run() {
        Observations epochs = new Observations(schedule, this::nowMs);
        Inspector inspector = new Inspector(deployment, schedule, observations, epochs, hasFieldTtls());
        for (Round round : schedule.rounds()) {
            subscribe();
            advanceTo(round.startMs() + Schedule.FAULT_DELAY_MS / 2);
            sendCommands();
            advanceTo(round.startMs() + Schedule.FAULT_DELAY_MS);
            steps.add(round + " " + apply(round));
            advanceTo(round.endMs());
            inspector.inspect();
        }
        Map<String, List<String>> beforeClose = new HashMap<>();
        observations.bySource().forEach((source, lines) -> beforeClose.put(source, List.copyOf(lines)));
        return new Result(
                steps,
                beforeClose,
                epochs.bySource(),
                inspector.sawFailedElection(),
                runtime.time().skippedNs());
    }

    private void advanceTo(long timeMs) {
        deployment.clock().advance(Duration.ofMillis(timeMs - nowMs()));
    }

    private boolean hasFieldTtls() {
        return version != ServerVersion.REDIS_7_2 && version != ServerVersion.VALKEY_8_1;
    }

    private RecordingClient connect(ServerNode node, String... commands) {
        return RecordingClient.connect(runtime.client(CLIENT), node, observations, List.of(commands));
    }

    private void subscribe() {
        for (ClusterNode node : deployment.nodes()) {
            RecordingClient subscriber = subscribers.get(node.name());
            if (node.isRunning() && (subscriber == null || subscriber.isClosed())) {
                subscribers.put(node.name(), connect(node, "PSUBSCRIBE __keyspace@*"));
            }
        }
    }

    /** Sends a few commands with deadlines. Each has its own connection, which then stays idle. */
    private void sendCommands() {
        for (int i = random.nextInt(4); i >= 0; i--) {
            String key = TAGS.get(Math.max(0, random.nextInt(5) - 2)) + nowMs() + "-" + i;
            long delayMs = schedule.randomDelayMs(nowMs(), random);
            String[] commands = commands(key, delayMs);
            for (ClusterNode node : deployment.masters()) {
                if (node.isRunning() && (kind != DeploymentKind.CLUSTER || node.owns(EmbeddedCluster.slotOf(key)))) {
                    connect(node, commands);
                }
            }
        }
        for (ProxyNode proxy : proxies) {
            // A proxy asks a random node for the topology, and the sides of a partition disagree.
            connect(proxy, partitioned ? "PING" : "SET {b}" + proxy.name() + "-" + nowMs() + " v");
        }
    }

    private String[] commands(String key, long delayMs) {
        return switch (random.nextInt(hasFieldTtls() ? 7 : 5)) {
            case 0, 1 -> new String[] {"SET " + key + " v PX " + delayMs};
            case 2 -> new String[] {"BLPOP " + key + " " + delayMs / 1000.0};
            case 3 -> new String[] {"XREAD BLOCK " + delayMs + " STREAMS " + key + " $"};
            case 4 -> new String[] {"SET " + key + " v", "WAIT 9 " + delayMs};
            default -> new String[] {"HSET " + key + " f v g v", "HPEXPIRE " + key + " " + delayMs + " FIELDS 1 f"};
        };
    }

    /** Injects or heals the round's fault, and returns a description of its target. */
    private String apply(Round round) {
        ClusterNode master = replicatedMaster();
        ServerNode node = random.nextBoolean() || !faults.isEmpty() ? master : pick(servers);
        List<ServerNode> others = servers.stream().filter(each -> each != node).toList();
        Cut cut = pick(CUTS);
        partitioned = round.action() == Schedule.Action.PARTITION;
        switch (round.action()) {
            case NONE -> {}
            case HEAL -> heal();
            case CRASH -> faults.add(node.crash());
            case POWER_LOSS -> faults.add(node.crash(CrashMode.POWER_LOSS));
            case RESTART -> node.restart();
            case PAUSE -> faults.add(node.pause());
            case TIMED_PAUSE -> node.pause(Duration.ofMillis(round.pauseMs()));
            case CLIENT_PAUSE -> pauseClients(master, round);
            case PARTITION -> {
                if (!others.isEmpty()) {
                    faults.add(deployment.network().partition(List.of(node), others, cut));
                }
            }
            case CUT_REPLICATION -> faults.add(deployment.network().isolate(master, cut.on(Plane.REPLICATION)));
            case LATENCY -> {
                if (!others.isEmpty()) {
                    Duration latency = Duration.ofMillis(1 + random.nextInt(50));
                    faults.add(deployment.network().links(List.of(node), others).latency(latency));
                }
            }
            case SKEW -> {
                int skewMs = random.nextInt(2 * Schedule.MAX_SKEW_MS) - Schedule.MAX_SKEW_MS;
                faults.add(node.clock().skew(Duration.ofMillis(skewMs)));
            }
        }
        return "node=" + node.name() + " master=" + master.name() + " cut=" + cut;
    }

    /**
     * Heals the faults, newest first. A restarted master is reachable before its replica can resynchronise; otherwise
     * the phase of the replica's reconnection attempts would decide whether it is still promoted.
     */
    private void heal() {
        while (!faults.isEmpty()) {
            faults.remove(faults.size() - 1).close();
            if (!faults.isEmpty()) {
                deployment.clock().advance(Duration.ofSeconds(3));
            }
        }
    }

    /** Pauses writes. Sentinel's hello messages are writes, so there the pause ends before the master appears down. */
    private void pauseClients(ClusterNode master, Round round) {
        connect(master, "CLIENT PAUSE " + (kind == DeploymentKind.SENTINEL ? 500 : round.pauseMs()) + " WRITE");
    }

    private ClusterNode replicatedMaster() {
        return deployment.masters().stream()
                .filter(master -> !deployment.replicasOf(master).isEmpty())
                .findFirst()
                .orElse(deployment.node(0));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
