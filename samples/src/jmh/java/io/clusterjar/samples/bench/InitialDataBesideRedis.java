package io.clusterjar.samples.bench;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares the time until a deployment with initial data is ready with the time until redis-server answers with the
 * same RDB or AOF. CPU time is that of the server process, and that of this JVM including its compiler and collector.
 * The first round runs in a JVM that has not decoded an RDB yet.
 *
 * <p>Arguments: the number of keys (1,000,000), of rounds (3), and the server executable ({@code redis-server}), which
 * must be Redis 7.2 or later.
 */
public final class InitialDataBesideRedis {
    private InitialDataBesideRedis() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000;
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        String server = args.length > 2 ? args[2] : "redis-server";
        Path directory = Files.createTempDirectory("initial-data");
        try {
            Path aof = writeAof(directory, keys);
            Path rdb = directory.resolve("dump.rdb");
            try (EmbeddedRedis redis = EmbeddedRedis.builder().initialData(aof).start()) {
                redis.exportData(rdb);
            }
            for (int round = 1; round <= rounds; round++) {
                for (Path file : new Path[] {rdb, aof}) {
                    System.out.printf(Locale.ROOT, "round %d, %,d keys, %s%n", round, keys, file.getFileName());
                    long baselineNs = measureServer(server, directory, file.equals(aof));
                    measure("standalone", EmbeddedRedis.builder().replicas(0), file, keys, baselineNs);
                    measure("3 masters", EmbeddedCluster.builder().masters(3).replicas(0), file, keys, baselineNs);
                    measure(
                            "3 masters, 3 replicas",
                            EmbeddedCluster.builder().masters(3).replicas(1),
                            file,
                            keys,
                            baselineNs);
                }
            }
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Writes strings, of which every tenth has a TTL, and a hash for every ninth string. */
    private static Path writeAof(Path directory, int keys) throws IOException {
        Path aof = Files.createDirectory(directory.resolve("appendonlydir"));
        Files.writeString(aof.resolve("appendonly.aof.manifest"), "file appendonly.aof.1.incr.aof seq 1 type i\n");
        try (Writer out = Files.newBufferedWriter(aof.resolve("appendonly.aof.1.incr.aof"))) {
            write(out, "SELECT", "0");
            for (int i = 0; i < keys; i++) {
                switch (i % 10) {
                    case 0 -> write(out, "HSET", "user:" + i, "name", "user-" + i, "visits", "" + i % 97);
                    case 1 -> write(out, "SET", "session:" + i, "token-" + i, "PXAT", "4102444800000");
                    default -> write(out, "SET", "key:" + i, "value-" + i);
                }
            }
        }
        return aof;
    }

    private static void write(Writer out, String... args) throws IOException {
        out.write("*" + args.length + "\r\n");
        for (String arg : args) {
            out.write("$" + arg.length() + "\r\n" + arg + "\r\n");
        }
    }

    private static long measureServer(String server, Path directory, boolean aof)
            throws IOException, InterruptedException {
        try (RedisProcesses processes = new RedisProcesses()) {
            long startNs = System.nanoTime();
            processes.start(server, "--dir", directory.toString(), "--appendonly", aof ? "yes" : "no");
            processes.awaitPongs();
            long elapsedNs = System.nanoTime() - startNs;
            print("redis-server", elapsedNs, processes.cpuNs(), elapsedNs);
            return elapsedNs;
        }
    }

    private static void measure(String name, DeploymentBuilder<?> builder, Path file, int keys, long baselineNs) {
        long startCpuNs = cpuNs();
        long startNs = System.nanoTime();
        try (RedisDeployment deployment = builder.initialData(file).spec().start()) {
            print(name, System.nanoTime() - startNs, cpuNs() - startCpuNs, baselineNs);
            long loaded =
                    deployment.nodes().stream().mapToLong(ClusterNode::keyCount).sum();
            if (loaded
                    != (long) keys
                            * deployment.nodes().size()
                            / deployment.masters().size()) {
                throw new IllegalStateException(name + " has " + loaded + " keys");
            }
        }
    }

    private static long cpuNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static void print(String name, long elapsedNs, long cpuNs, long baselineNs) {
        System.out.printf(
                Locale.ROOT,
                "  %-22s %,6d ms  %,6d ms CPU  %.2f x redis-server%n",
                name,
                elapsedNs / 1_000_000,
                cpuNs / 1_000_000,
                (double) elapsedNs / baselineNs);
    }
}
