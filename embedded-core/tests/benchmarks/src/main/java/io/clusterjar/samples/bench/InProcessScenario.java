package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.control.ControlServer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.Proxy;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Measures what a deployment costs the JVM that embeds it. Runs in a child JVM. */
final class InProcessScenario {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long POLL_INTERVAL_NS = 250_000_000;
    private static final int PIPELINE = 16;

    private final int rounds;
    private final int keys;

    private InProcessScenario(int rounds, int keys) {
        this.rounds = rounds;
        this.keys = keys;
    }

    /** Takes the number of rounds and the number of keys. */
    public static void main(String[] args) throws IOException, InterruptedException {
        InProcessScenario scenario = new InProcessScenario(Integer.parseInt(args[0]), Integer.parseInt(args[1]));
        firstScript();
        scenario.idle();
        scenario.client();
        scenario.initialData();
        scenario.slowestCommand();
        scenario.controlApi();
    }

    private static void firstScript() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            InlineCommand.expect(redis.initialMaster().socketAddress(), "SET k v", "+OK");
            long startNs = System.nanoTime();
            InlineCommand.expect(
                    redis.initialMaster().socketAddress(), "EVAL \"return redis.call('del','k')\" 0", ":1");
            report("First `EVAL` of a JVM, in ms", (System.nanoTime() - startNs) / 1e6);
        }
    }

    private void idle() throws InterruptedException {
        long beforeBytes = UsedHeap.usedBytes();
        try (EmbeddedCluster cluster = WaitScenarios.cluster(3)) {
            cluster.await().converged();
            report("Heap of an empty 3+3 cluster, in MB", (UsedHeap.usedBytes() - beforeBytes) / 1e6);
            long cpuNs = LoopThreads.cpuNs();
            Thread.sleep(rounds * 1000L);
            report("CPU of an idle 3+3 cluster, in % of a core", (LoopThreads.cpuNs() - cpuNs) / 1e7 / rounds);
        }
    }

    private void client() {
        try (EmbeddedCluster cluster = WaitScenarios.cluster(3);
                LocalClient client = cluster.client()) {
            client.set("k", "v");
            Samples times = new Samples();
            for (int round = 0; round <= rounds; round++) {
                long startNs = System.nanoTime();
                for (int i = 0; i < keys; i++) {
                    client.get("k");
                }
                times.addTimeSince(startNs);
            }
            report("`GET` per second of the in-process client", keys * 1e3 / times.medianAfter(1));
        }
    }

    private void initialData() throws IOException {
        Path file = Path.of("initial.rdb");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            new BulkLoad(keys, DataSection::creation).sendTo(redis.port());
            redis.exportData(file);
        }
        long startNs = System.nanoTime();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .initialData(file)
                .start()) {
            report("Start of a 3+3 cluster with initial data, in ms", (System.nanoTime() - startNs) / 1e6);
            if (cluster.nodes().stream().mapToLong(ClusterNode::keyCount).sum() != 2L * keys) {
                throw new IllegalStateException("Keys are missing:\n" + cluster.describe());
            }
        }
    }

    private void slowestCommand() {
        SplittableRandom random = new SplittableRandom(1);
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            long loop = LoopThreads.all().stream()
                    .filter(thread -> thread.getName().contains("-loop-"))
                    .findAny()
                    .orElseThrow()
                    .threadId();
            long addNs = slowestNs(loop, i -> client.set("key:" + i, "value"));
            long overwriteNs =
                    slowestNs(loop, _ -> client.set("key:" + random.nextInt(keys), "x".repeat(random.nextInt(64))));
            long deleteNs = slowestNs(loop, i -> client.del("key:" + i));
            report("Slowest command, in ms", Math.max(addNs, Math.max(overwriteNs, deleteNs)) / 1e6);
        }
    }

    /** Includes the node's work between commands. An in-process command runs on the loop or on the caller's thread. */
    private long slowestNs(long loop, IntConsumer command) {
        long slowestNs = 0;
        long beforeNs = THREADS.getCurrentThreadCpuTime() + THREADS.getThreadCpuTime(loop);
        for (int i = 0; i < keys; i++) {
            command.accept(i);
            long nowNs = THREADS.getCurrentThreadCpuTime() + THREADS.getThreadCpuTime(loop);
            slowestNs = Math.max(slowestNs, nowNs - beforeNs);
            beforeNs = nowNs;
        }
        return slowestNs;
    }

    private void controlApi() throws IOException {
        try (EmbeddedCluster plain = recordingCluster(3);
                EmbeddedCluster polled = recordingCluster(3);
                ControlServer server = ControlServer.start(polled)) {
            Samples ratios = new Samples();
            for (int round = 0; round < 6 * rounds; round++) {
                ratios.add(cpuNsPerRequest(polled, server) / cpuNsPerRequest(plain, null));
            }
            report("CPU per request with a polled control API, relative to none", ratios.medianAfter(2 * rounds));
        }
        try (EmbeddedCluster cluster = recordingCluster(50);
                ControlServer server = ControlServer.start(cluster)) {
            cluster.clock().freeze(); // so that gossip does not count as the cost of a poll
            Samples cpuMs = new Samples();
            for (int i = 0; i < 20 * rounds; i++) {
                long beforeNs = otherThreadsCpuNs();
                poll(server);
                cpuMs.add((otherThreadsCpuNs() - beforeNs) / 1e6);
            }
            report("CPU per poll of 100 nodes, in ms", cpuMs.medianAfter(10 * rounds));
            report("Size of the reply to that poll, in kB", poll(server) / 1e3);
        }
    }

    private static EmbeddedCluster recordingCluster(int masters) {
        return EmbeddedCluster.builder()
                .masters(masters)
                .replicas(1)
                .recordRequests(true)
                .start();
    }

    private static double cpuNsPerRequest(EmbeddedCluster cluster, @Nullable ControlServer server) throws IOException {
        try (Jedis jedis = RedisProcesses.connect(cluster.masterOf("b").port());
                Pipeline pipeline = jedis.pipelined()) {
            long beforeNs = otherThreadsCpuNs();
            long startNs = System.nanoTime();
            long requests = 0;
            do {
                for (int i = 0; i < PIPELINE / 2; i++) {
                    pipeline.set("{b}" + i, "value");
                    pipeline.get("{b}" + i);
                }
                pipeline.sync();
                requests += PIPELINE;
            } while (System.nanoTime() - startNs < POLL_INTERVAL_NS);
            if (server != null) {
                poll(server);
            }
            return (double) (otherThreadsCpuNs() - beforeNs) / requests;
        }
    }

    /** Reads the state, and returns its length in bytes. */
    private static int poll(ControlServer server) throws IOException {
        URLConnection connection = server.uri().resolve("/v1/state").toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Authorization", "Bearer " + server.token());
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes().length;
        }
    }

    private static long otherThreadsCpuNs() {
        return Arrays.stream(THREADS.getAllThreadIds())
                .filter(id -> id != Thread.currentThread().threadId())
                .map(id -> Math.max(0, THREADS.getThreadCpuTime(id)))
                .sum();
    }
}
