package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Prints the cost of an idle cluster and the request rates, and compares with redis-server if it is installed. On a busy
 * machine, rely on the ratios and CPU times, not the rates. {@link FamiliesBesideRedis} covers all command families,
 * and {@link Benchmarks} start-up, CPU time and memory.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.CompareWithRedis}
 */
public final class CompareWithRedis {
    private static final int ROUNDS = 3;
    private static final int CLIENT_GETS = 2_000_000;

    private CompareWithRedis() {}

    /** Prints the results. Takes about a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        boolean installed = RedisProcesses.isInstalled();
        if (!installed) {
            System.out.println("redis-server is unavailable; measuring clusterjar only");
        }
        CompareWithRedis all = new CompareWithRedis();
        System.out.printf(
                Locale.ROOT,
                "JDK %s, %d processors, load %.1f%n",
                Runtime.version(),
                Runtime.getRuntime().availableProcessors(),
                load());
        row("benchmark", "clusterjar", "redis-server", "ratio or limit");
        all.idle();
        all.leaks();
        all.client();
        if (installed) {
            all.benchmark(1, 200_000);
            all.benchmark(16, 1_000_000);
        }
        System.out.printf(Locale.ROOT, "load at the end %.1f%n", load());
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    private static EmbeddedCluster cluster() {
        return EmbeddedCluster.builder().masters(3).replicas(1).name("bench").start();
    }

    private void idle() throws InterruptedException {
        long before = UsedHeap.usedBytes();
        try (EmbeddedCluster cluster = cluster()) {
            long used = UsedHeap.usedBytes() - before;
            row("heap of an empty 3+3", text("%.1f MB", used / 1048576.0), "", "< 16 MB");
            Thread.sleep(500);
            long cpuNs = LoopThreads.cpuNs();
            Thread.sleep(10_000);
            double share = (LoopThreads.cpuNs() - cpuNs) / 1e10;
            row("CPU of an idle 3+3", text("%.2f %% of a core", share * 100), "", "< 1 %");
            if (cluster.masters().size() != 3) {
                throw new IllegalStateException("not idle: " + cluster.describe());
            }
        }
    }

    private void leaks() throws IOException {
        List<Integer> ports = new ArrayList<>();
        long files = openFiles();
        try (EmbeddedCluster cluster = cluster()) {
            cluster.nodes().forEach(node -> ports.add(node.port()));
        }
        for (int port : ports) {
            new java.net.ServerSocket(port).close();
        }
        row(
                "leaked after close",
                LoopThreads.all().size() + " threads, " + Math.max(0, openFiles() - files) + " files, 0 ports",
                "",
                "none");
    }

    private static long openFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : 0;
    }

    private void client() {
        try (EmbeddedCluster cluster = cluster();
                LocalClient client = cluster.client()) {
            client.set("k", "v");
            double best = 0;
            for (int i = 0; i < ROUNDS + 2; i++) {
                long startNs = System.nanoTime();
                for (int n = 0; n < CLIENT_GETS; n++) {
                    client.get("k");
                }
                best = Math.max(best, CLIENT_GETS * 1e9 / (System.nanoTime() - startNs));
            }
            row("client in the JVM, one thread", text("%.2f M GET/s", best / 1e6), "", "> 1 M/s");
        }
    }

    private void benchmark(int pipeline, int requests) throws IOException, InterruptedException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().name("bench").start();
                RedisProcesses redis = new RedisProcesses()) {
            int reference = redis.start(false);
            redis.awaitPongs();
            List<RedisBenchmark> tests = List.of(
                    new RedisBenchmark("set", pipeline, requests), new RedisBenchmark("get", pipeline, requests));
            for (RedisBenchmark test : tests) {
                test.runEmbedded(embedded.port()); // JIT warm-up
            }
            for (RedisBenchmark test : tests) {
                List<Result> own = new ArrayList<>();
                List<Result> real = new ArrayList<>();
                for (int i = 0; i < ROUNDS; i++) {
                    real.add(test.runProcess(redis, reference));
                    own.add(test.runEmbedded(embedded.port()));
                }
                row(
                        RedisBenchmark.TITLE + pipeline + " " + test.test(),
                        text(own),
                        text(real),
                        text("%.2f; >= 0.7", Result.ratio(own, real, Result::rate)));
            }
        }
    }

    private static String text(List<Result> results) {
        return text(
                "%.0f k/s, %.2f us CPU",
                Result.median(results, Result::rate) / 1e3, Result.median(results, Result::cpuUs));
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    private static void row(String what, String embedded, String reference, String note) {
        System.out.printf(Locale.ROOT, "%-38s %-28s %-28s %s%n", what, embedded, reference, note);
    }
}
