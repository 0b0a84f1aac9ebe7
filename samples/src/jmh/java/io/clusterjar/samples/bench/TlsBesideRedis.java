package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Tls;
import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares TLS throughput with a redis-server that uses the same certificates, and measures what TLS adds to start-up
 * in a warm JVM.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.TlsBesideRedis}
 */
public final class TlsBesideRedis {
    private static final int ROUNDS = 5;
    private static final int STARTS = 60;

    private TlsBesideRedis() {}

    /** Prints the results. Takes about a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT, "%-38s %-28s %-28s %s%n", "benchmark", "clusterjar", "redis-server", "ratio");
        if (RedisProcesses.isInstalled()) {
            benchmark(1, 100_000);
            benchmark(16, 400_000);
        }
        System.out.printf(Locale.ROOT, "%-38s %.1f ms%n", "start of 3+3, warm JVM, without TLS", start(false));
        System.out.printf(Locale.ROOT, "%-38s %.1f ms%n", "start of 3+3, warm JVM, with TLS", start(true));
    }

    private static void benchmark(int pipeline, int requests) throws IOException, InterruptedException {
        try (EmbeddedRedis embedded =
                        EmbeddedRedis.builder().name("bench").tls().start();
                RedisProcesses redis = new RedisProcesses()) {
            Tls tls = embedded.tls();
            String ca = tls.caCertificate().toString();
            String certificate = tls.clientCertificate().toString();
            String key = tls.clientKey().toString();
            int redisPort = RedisProcesses.freePort();
            redis.start(
                    false,
                    "--tls-port",
                    "" + redisPort,
                    "--tls-cert-file",
                    certificate,
                    "--tls-key-file",
                    key,
                    "--tls-ca-cert-file",
                    ca);
            redis.awaitPongs();
            List<String> options = List.of("--tls", "--cacert", ca, "--cert", certificate, "--key", key);
            for (String name : List.of("set", "get")) {
                RedisBenchmark test = new RedisBenchmark(name, List.of(), pipeline, requests, options);
                test.runEmbedded(embedded.port()); // JIT warm-up
                List<Result> own = new ArrayList<>();
                List<Result> real = new ArrayList<>();
                for (int i = 0; i < ROUNDS; i++) {
                    real.add(test.runProcess(redis, redisPort));
                    own.add(test.runEmbedded(embedded.port()));
                }
                System.out.printf(
                        Locale.ROOT,
                        "%-38s %-28s %-28s %.2f%n",
                        RedisBenchmark.TITLE + pipeline + " --tls " + name,
                        text(own),
                        text(real),
                        Result.ratio(own, real, Result::rate));
            }
        }
    }

    private static String text(List<Result> results) {
        return String.format(
                Locale.ROOT,
                "%.0f k/s, %.2f us CPU",
                Result.median(results, Result::rate) / 1e3,
                Result.median(results, Result::cpuUs));
    }

    /** Returns the median start-up time, ignoring the first half of the starts as warm-up. */
    private static double start(boolean tls) {
        List<Double> waits = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            long startNs = System.nanoTime();
            var builder = EmbeddedCluster.builder().replicas(1).name("bench");
            try (EmbeddedCluster cluster = (tls ? builder.tls() : builder).start()) {
                waits.add((System.nanoTime() - startNs) / 1e6);
                cluster.await().clusterOk();
            }
        }
        return waits.stream()
                .skip(STARTS / 2)
                .sorted()
                .skip(STARTS / 4)
                .findFirst()
                .orElseThrow();
    }
}
