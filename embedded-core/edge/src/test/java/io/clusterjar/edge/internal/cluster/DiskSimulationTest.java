package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.SmallVolume;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.SyncRecord;
import io.clusterjar.edge.internal.outbox.SimulatedQueue;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes each kind of machine through small disks, failed and hung fsyncs, power cuts and outages of the central server,
 * in combination. Once these end, it must serve and drain without help, and have lost nothing. {@code
 * -Dclusterjar.test.diskSeeds=0-999} selects other seeds.
 */
class DiskSimulationTest {
    private static final int EPISODES = 8;
    private static final long RECOVERY_MS = DiskWorkload.RECOVERY_MS;

    static LongStream seeds() {
        String ranges = System.getProperty(
                "clusterjar.test.diskSeeds", Tier.select("1", "1-4", "1-40,1061,2027,2113,10248,10398,10592"));
        return Stream.of(ranges.split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
    }

    private static Random randomOf(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private static EmbeddedRedis startTwoNodes(long seed, Function<String, SmallVolume> volumes) {
        EmbeddedRedis redis = EmbeddedRedis.builder()
                .masters(2)
                .engine(NodeEngine.EMBEDDED)
                .storage(SmallVolume.storage(volumes))
                .config("appendonly", "yes")
                .startStepped(seed);
        redis.nodes().forEach(ClusterNode::stop);
        return redis;
    }

    /** Runs the episodes, each with up to two new faults, and then ends the faults. */
    private static void runEpisodes(DiskFaults faults, Runnable episode) {
        for (int i = 0; i < EPISODES; i++) {
            for (int count = faults.random.nextInt(4) - 1; count > 0; count--) {
                faults.inject();
            }
            episode.run();
            faults.run(faults.random.nextInt(4000));
            if (faults.random.nextInt(3) > 0) {
                faults.heal();
                faults.run(3000);
            }
        }
        faults.heal();
    }

    private static void describeFailure(DiskFaults faults, Supplier<String> state, Runnable run) {
        try {
            run.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e + "\n" + faults + "\n" + state.get(), e);
        }
    }

    private static String reasons(EdgeHealth health) {
        return health.isReady() && health.reasonCodes().stream().allMatch("DATA_REPLACED"::equals)
                ? ""
                : health.toString();
    }

    @ParameterizedTest(name = "[{index}] seed {0}")
    @MethodSource("seeds")
    void shouldRecoverAMachineWithAnOutbox(long seed) throws Exception {
        Random random = randomOf(seed);
        SmallVolume volume = DiskFaults.newVolume(random);
        try (EmbeddedRedis redis = startTwoNodes(seed, _ -> volume);
                Monitor monitor = new Monitor("shop", List.of(), false)) {
            ClusterNode node = redis.nodes().get(0);
            DiskFaults faults = new DiskFaults(redis, random);
            faults.add(redis.nodes(), volume);
            faults.configure(node, config -> {
                config.edge(new EdgeSettings.Machine(true, new QueueLimits(1_000_000, 64 << 20), false));
                config.set("appendfsync", "everysec");
            });
            faults.configure(redis.nodes().get(1), config -> {
                config.edge(new EdgeSettings.Machine(false, null, true));
                config.set("appendfsync", "always");
            });
            redis.nodes().forEach(each -> faults.prepare(each).restartWithoutData());
            List<Server> servers = List.of(Handles.server(node));
            DiskWorkload workload = new DiskWorkload(faults, List.of(new SessionPool("shop", servers)));
            try (AutoCloseable _ = monitor.watch(Handles.deployment(redis), servers);
                    SimulatedQueue queue = new SimulatedQueue(redis.nodes().get(1), Handles.server(node))) {
                describeFailure(
                        faults,
                        () -> String.join("\n", redis.recentEvents()),
                        () -> runMachine(faults, workload, queue, monitor));
            }
        }
    }

    private static void runMachine(DiskFaults faults, DiskWorkload workload, SimulatedQueue queue, Monitor monitor) {
        Set<String> delivered = new HashSet<>();
        runEpisodes(faults, () -> {
            workload.runEpisode(150);
            for (int i = faults.random.nextInt(2) * faults.random.nextInt(200); i > 0; i--) {
                String id = "added" + i + "-" + faults.nowMs() + "-" + workload.events.size();
                if (!queue.add(id, faults.newValue())) {
                    break;
                }
                workload.events.add(id);
            }
            for (int i = faults.random.nextInt(2) * faults.random.nextInt(20);
                    i > 0;
                    i--) { // otherwise the link is down
                queue.deliver(delivered::add);
            }
        });
        Supplier<String> drain = () -> queue.deliver(delivered::add) ? "" : "events are queued";
        faults.await(RECOVERY_MS, () -> workload.check() + drain.get());
        faults.await(RECOVERY_MS, workload::shrink);
        faults.await(RECOVERY_MS, () -> reasons(monitor.health()));
        assertThat(queue.add("last", faults.newValue()))
                .as("a new event is accepted")
                .isTrue();
        faults.cutAllPower();
        faults.await(RECOVERY_MS, () -> workload.check() + drain.get());
        assertThat(delivered).containsAll(workload.events).contains("last");
    }

    /** Such keys take much more memory than disk, so only an attempt shows that a rewrite fits. */
    @Tag("slow")
    @Test
    void shouldAcceptWritesAgainAfterManySmallDeletions() {
        SmallVolume volume = new SmallVolume(2 << 20);
        try (EmbeddedRedis redis = startTwoNodes(1, _ -> volume)) {
            ClusterNode node = redis.nodes().getFirst();
            DiskFaults faults = new DiskFaults(redis, randomOf(1));
            faults.add(List.of(node), volume);
            faults.configure(node, config -> config.edge(new EdgeSettings.Machine(true, null, false)));
            faults.prepare(node).restartWithoutData();

            DiskWorkload workload =
                    new DiskWorkload(faults, List.of(new SessionPool("shop", List.of(Handles.server(node)))));
            int batches = 0;
            for (int refusals = 0; refusals < 5; faults.run(500)) {
                boolean stored = workload.executeForSmallKeys("MSET", batches);
                batches += stored ? 1 : 0;
                refusals = stored ? 0 : refusals + 1;
            }

            volume.fill(850 << 10); // the first rewrite no longer fits

            for (int batch = 0; batch < batches * 3 / 5; batch++) {
                assertThat(workload.executeForSmallKeys("DEL", batch))
                        .as("batch %d of %d; %s", batch, batches, volume)
                        .isTrue();
                faults.run(2);
            }

            faults.await(RECOVERY_MS, () -> workload.set("new") ? "" : "a write fails: " + volume);
        }
    }

    @Test
    void shouldDelayDeletionsThatWouldTakeTheSpaceOfARunningRewrite() {
        SmallVolume volume = new SmallVolume(4 << 20);
        try (EmbeddedRedis redis = startTwoNodes(1, _ -> volume)) {
            ClusterNode node = redis.nodes().getFirst();
            DiskFaults faults = new DiskFaults(redis, randomOf(1));
            faults.add(List.of(node), volume);
            faults.configure(node, config -> config.edge(new EdgeSettings.Machine(false, null, false)));
            faults.prepare(node).restartWithoutData();
            List<String> keys =
                    IntStream.range(0, 40).mapToObj(i -> i + "k".repeat(10_000)).toList();
            keys.forEach(key -> node.execute("SET", key, "1"));
            node.disk().slow(Duration.ofSeconds(1));
            node.execute("BGREWRITEAOF");
            volume.fill(200 << 10);

            try (LocalClient client = node.client()) {
                for (String key : keys) {
                    assertThat(client.execute("DEL", key)).isEqualTo(1L);
                    faults.run(2);
                }
            }

            for (int i = 0; i < 100; i++, faults.run(100)) {
                assertThat((String) node.execute("INFO", "persistence"))
                        .contains("aof_last_write_status:ok", "aof_last_bgrewrite_status:ok");
            }
        }
    }

    @ParameterizedTest(name = "[{index}] seed {0}")
    @MethodSource("seeds")
    void shouldRecoverAReplica(long seed) throws Exception {
        Random random = randomOf(seed);
        withReplica(seed, random, DiskFaults.newVolume(random), DiskSimulationTest::runReplica);
    }

    @Tag("slow")
    @Test
    void shouldFollowACentralServerThatOutgrowsItsDiskAndShrinks() throws Exception {
        withReplica(1, randomOf(1), new SmallVolume(8 << 20), DiskSimulationTest::outgrowAndShrink);
    }

    private interface ReplicaScenario {
        void run(DiskFaults faults, EmbeddedRedis redis, Monitor monitor);
    }

    private static void withReplica(long seed, Random random, SmallVolume volume, ReplicaScenario scenario)
            throws Exception {
        SmallVolume large = new SmallVolume(1L << 40);
        try (EmbeddedRedis redis = startTwoNodes(seed, name -> name.equals("node-1") ? large : volume);
                Monitor monitor = new Monitor("shop", List.of(), false)) {
            ClusterNode central = redis.nodes().get(0);
            ClusterNode replica = redis.nodes().get(1);
            DiskFaults faults = new DiskFaults(redis, random);
            faults.add(List.of(replica), volume);
            faults.configure(central, config -> {
                config.edge(EdgeSettings.None.INSTANCE);
                config.machineLink(new MachineLink());
                config.setReplicaOf("");
            });
            faults.configure(replica, config -> {
                config.edge(new EdgeSettings.Machine(false, null, false));
                config.setReplicaOf(central.host() + " " + central.port());
            });
            Handles.server(replica)
                    .managedNode()
                    .startRole()
                    .setMaster(Handles.server(central).clientAddress());
            redis.nodes().forEach(each -> faults.prepare(each).restartWithoutData());
            recordSync(replica);
            replica.crash(); // it now has no writes of its own
            try (AutoCloseable _ = monitor.watch(Handles.deployment(redis), List.of(Handles.server(replica)))) {
                describeFailure(
                        faults,
                        () -> monitor.health() + "\n" + String.join("\n", redis.recentEvents()),
                        () -> scenario.run(faults, redis, monitor));
            }
        }
    }

    /** The monitor records a sync only on a real disk, so this does it in its place. */
    private static void recordSync(ClusterNode replica) {
        Handles.server(replica).managedNode().disk().replace(SyncRecord.FILE, Bytes.utf8("time-ms=1 had-keys=true"));
    }

    private static void damage(DiskFaults faults, ClusterNode replica) {
        faults.heal();
        faults.cutAllPower();
        Handles.server(replica).managedNode().disk().replace("appendonlydir/appendonly.aof.manifest", new byte[1]);
        faults.prepare(replica).restart();
        recordSync(replica);
    }

    /** The replica stops at half of its disk, which leaves no room for a backup beside the next snapshot. */
    private static void outgrowAndShrink(DiskFaults faults, EmbeddedRedis redis, Monitor monitor) {
        ClusterNode central = redis.nodes().get(0);
        try (LocalClient client = central.client()) {
            for (int i = 0; i < 400; i++) {
                client.executeBytes(Bytes.utf8("SET"), Bytes.utf8("key" + i), faults.newValue());
                faults.run(20);
            }
        }
        IntStream.range(60, 400).forEach(i -> central.execute("DEL", "key" + i));

        faults.await(
                RECOVERY_MS,
                () -> Long.valueOf(60).equals(redis.nodes().get(1).execute("DBSIZE"))
                        ? ""
                        : monitor.health().toString());
    }

    private static void runReplica(DiskFaults faults, EmbeddedRedis redis, Monitor monitor) {
        ClusterNode central = redis.nodes().get(0);
        ClusterNode replica = redis.nodes().get(1);
        runEpisodes(faults, () -> {
            int kind = faults.random.nextInt(7);
            faults.note("central episode " + kind);
            redis.network().heal();
            switch (kind) {
                case 0, 1 -> {
                    faults.prepare(central).restartWithoutData();
                    faults.prepare(replica);
                }
                case 2 -> central.execute("DEBUG", "REPLICATE", "NOSUCHCOMMAND", "key");
                case 3 -> redis.network().partition(central, replica);
                case 4 -> damage(faults, replica);
                default -> {}
            }
            String prefix = faults.random.nextBoolean() ? "hot" : "key" + faults.nowMs() + ":";
            try (LocalClient client = central.client()) {
                for (int i = faults.random.nextInt(120); i > 0; i--) {
                    client.executeBytes(
                            Bytes.utf8("SET"),
                            Bytes.utf8(prefix + (prefix.equals("hot") ? i % 5 : i)),
                            faults.newValue());
                    faults.run(20);
                }
            }
        });
        redis.network().heal();
        List<?> keys = (List<?>) central.execute("KEYS", "*");
        keys.stream().skip(10).forEach(key -> central.execute("DEL", (String) key));
        central.execute("SET", "last", "1");
        Supplier<String> difference = () -> {
            String reasons = reasons(monitor.health());
            return !reasons.isEmpty() || !replica.isLinkedTo(central)
                    ? "the replica is " + reasons
                    : Objects.equals(replica.execute("DEBUG", "DIGEST"), central.execute("DEBUG", "DIGEST"))
                            ? ""
                            : "the data differs";
        };
        faults.await(RECOVERY_MS + faults.nowMs(), difference); // a retry can wait as long as its cause has lasted
        faults.cutAllPower();
        faults.run(2000);
        faults.await(RECOVERY_MS, difference);
    }

    @Tag("slow")
    @ParameterizedTest(name = "[{index}] seed {0}")
    @MethodSource("seeds")
    void shouldRecoverASite(long seed) {
        Random random = randomOf(seed);
        List<SmallVolume> volumes =
                Stream.generate(() -> DiskFaults.newVolume(random)).limit(3).toList();
        try (SimulatedSite site = new SimulatedSite(seed, 3, 3, 2, false, builder -> {
                    builder.storage(SmallVolume.storage(
                            name -> volumes.get((name.charAt(name.length() - 1) - '1') / 3)));
                    Handles.settings(builder)
                            .addCompletion(resolved ->
                                    SiteSettings.outboxLimits(resolved.config(), new QueueLimits(1_000_000, 64 << 20)));
                });
                SimulatedOutbox outbox = new SimulatedOutbox(site);
                NodeLogs logs = new NodeLogs(site)) {
            site.driversBackOff = true;
            outbox.stalls = false;
            DiskFaults faults = new DiskFaults(site.cluster, random);
            List<SessionPool> clients = new ArrayList<>();
            for (int machine = 0; machine < 3; machine++) {
                faults.add(site.nodes(machine), volumes.get(machine));
                faults.prepare(site.nodes(machine).getFirst());
                site.start(machine, true);
                outbox.startForwarder(machine);
                clients.add(new SessionPool("machine-" + machine, site.servers(machine)));
            }
            site.awaitPlacement(3);
            if (Boolean.getBoolean("clusterjar.test.siteLogs")) {
                logs.start();
            }
            describeFailure(
                    faults, site::describe, () -> runSite(faults, new DiskWorkload(faults, clients), site, outbox));
        }
    }

    private static void runSite(DiskFaults faults, DiskWorkload workload, SimulatedSite site, SimulatedOutbox outbox) {
        runEpisodes(faults, () -> {
            outbox.offline = faults.random.nextBoolean();
            workload.runEpisode(150);
        });
        outbox.offline = false;
        faults.await(RECOVERY_MS, () -> workload.check() + outbox.findBacklog());
        faults.await(RECOVERY_MS, workload::shrink);
        faults.await(
                RECOVERY_MS + faults.nowMs(),
                () -> IntStream.range(0, 3)
                        .mapToObj(machine -> reasons(site.health(machine)))
                        .collect(Collectors.joining()));
        faults.fillLargestDisk();
        faults.await(
                RECOVERY_MS,
                () -> IntStream.range(0, 5).allMatch(key -> workload.set("hot" + key))
                        ? ""
                        : "a full disk keeps its master");
        faults.heal();
        faults.cutAllPower();
        faults.await(RECOVERY_MS, () -> workload.check() + outbox.findBacklog());
        assertThat(outbox.delivered()).containsAll(workload.events).doesNotHaveDuplicates();
    }
}
