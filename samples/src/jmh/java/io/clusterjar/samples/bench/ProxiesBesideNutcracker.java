package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ProxyNode;
import io.clusterjar.Twemproxy;
import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares the twemproxy emulation with nutcracker. Both use the same two redis-server processes and are measured
 * alternately.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.ProxiesBesideNutcracker}
 */
public final class ProxiesBesideNutcracker {
    private static final int ROUNDS = 5;
    private static final int WARM_UP = 3;
    private static final int SERVERS = 2;

    private ProxiesBesideNutcracker() {}

    /** Prints the results. Takes about a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        try (RedisProcesses servers = new RedisProcesses();
                RedisProcesses nutcracker = new RedisProcesses();
                EmbeddedRedis deployment = EmbeddedRedis.builder().name("bench").start()) {
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < SERVERS; i++) {
                lines.append("    - 127.0.0.1:").append(servers.start(false)).append(":1\n");
            }
            servers.awaitPongs();
            ProxyNode embedded =
                    deployment.proxy(Twemproxy.config(file(0, lines)).asWritten());
            int port = RedisProcesses.freePort();
            nutcracker.startNutcracker(port, file(port, lines));
            System.out.printf(
                    Locale.ROOT,
                    "%-38s %-28s %-28s %s%n",
                    "benchmark",
                    "clusterjar",
                    "nutcracker",
                    "rate ratio, CPU ratio");
            compare(1, 100_000, embedded, nutcracker, port);
            compare(16, 500_000, embedded, nutcracker, port);
        }
    }

    private static String file(int port, StringBuilder servers) {
        return "pool:\n  listen: 127.0.0.1:" + port + "\n  redis: true\n  servers:\n" + servers;
    }

    private static void compare(int pipeline, int requests, ProxyNode embedded, RedisProcesses nutcracker, int port)
            throws IOException, InterruptedException {
        for (String name : List.of("set", "get")) {
            RedisBenchmark test = new RedisBenchmark(name, pipeline, requests);
            for (int i = 0; i < WARM_UP; i++) {
                test.runEmbedded(embedded.port());
            }
            List<Result> own = new ArrayList<>();
            List<Result> reference = new ArrayList<>();
            for (int i = 0; i < ROUNDS; i++) {
                reference.add(test.runProcess(nutcracker, port));
                own.add(test.runEmbedded(embedded.port()));
            }
            System.out.printf(
                    Locale.ROOT,
                    "%-38s %-28s %-28s %.2f, %.2f%n",
                    RedisBenchmark.TITLE + pipeline + " " + name,
                    text(own),
                    text(reference),
                    Result.ratio(own, reference, Result::rate),
                    Result.ratio(reference, own, Result::cpuUs));
        }
    }

    private static String text(List<Result> results) {
        return String.format(
                Locale.ROOT,
                "%.0f k/s, %.2f us CPU",
                Result.median(results, Result::rate) / 1e3,
                Result.median(results, Result::cpuUs));
    }
}
