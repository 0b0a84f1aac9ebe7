package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares the cost of the AOF with redis-server, and with valkey-server if its path is given. Measures {@code SET}
 * without an AOF and with {@code appendfsync} {@code everysec} and {@code always}, then the time to load and rewrite a
 * million keys. Each server is a separate process with its own directory on the same disk. They are measured
 * alternately.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.AofBesideRedis [keys] [path of
 * valkey-server]}
 */
public final class AofBesideRedis {
    private static final int MILLION = 1_000_000;
    private static final int ROUNDS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private AofBesideRedis() {}

    /** Prints the results. Takes several minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : MILLION;
        Map<String, RedisProcesses> servers = new LinkedHashMap<>();
        Map<String, Integer> ports = new LinkedHashMap<>();
        try {
            RedisProcesses embedded = new RedisProcesses();
            servers.put("clusterjar", embedded);
            ports.put("clusterjar", embedded.startEmbedded("--directory", "."));
            RedisProcesses redis = new RedisProcesses();
            servers.put("redis-server", redis);
            ports.put("redis-server", redis.start("redis-server", "--enable-debug-command", "yes"));
            if (args.length > 1) {
                RedisProcesses valkey = new RedisProcesses();
                servers.put("valkey-server", valkey);
                ports.put("valkey-server", valkey.start(args[1], "--enable-debug-command", "yes"));
            }
            for (RedisProcesses server : servers.values()) {
                server.awaitPongs();
            }
            System.out.printf(Locale.ROOT, "%d keys, k/s%n%-24s", keys, "");
            servers.keySet().forEach(name -> System.out.printf(Locale.ROOT, "%16s", name));
            System.out.println();
            for (String policy : List.of("off", "everysec", "always")) {
                for (int port : ports.values()) {
                    configureAof(port, policy);
                }
                for (int pipeline : new int[] {16, 1}) {
                    int requests = policy.equals("always") || pipeline == 1 ? keys / 10 : keys;
                    compare(
                            policy,
                            new RedisBenchmark("set", List.of(), pipeline, requests, range(keys)),
                            servers,
                            ports);
                }
            }
            for (int port : ports.values()) {
                configureAof(port, "everysec");
                new RedisBenchmark("set", List.of(), 16, 3 * keys, range(keys)).runProcess(redis, port);
            }
            time("AOF load, s", ports, port -> cli(port, "DEBUG", "LOADAOF"));
            time("rewriting, s", ports, port -> {
                cli(port, "BGREWRITEAOF");
                awaitRewriting(port);
            });
            time("load after rewrite, s", ports, port -> cli(port, "DEBUG", "LOADAOF"));
        } finally {
            for (RedisProcesses server : servers.values()) {
                server.close();
            }
        }
    }

    private static List<String> range(int keys) {
        return List.of("-r", "" + keys);
    }

    private static void configureAof(int port, String policy) throws IOException, InterruptedException {
        cli(port, "CONFIG", "SET", "appendonly", policy.equals("off") ? "no" : "yes");
        if (!policy.equals("off")) {
            cli(port, "CONFIG", "SET", "appendfsync", policy);
        }
        awaitRewriting(port);
    }

    private static void awaitRewriting(int port) throws IOException, InterruptedException {
        String info = "";
        while (!info.contains("aof_rewrite_in_progress:0") || !info.contains("aof_rewrite_scheduled:0")) {
            Thread.sleep(5);
            info = cli(port, "INFO", "persistence");
        }
    }

    private static String cli(int port, String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-e", "-p", "" + port));
        command.addAll(List.of(args));
        return RedisProcesses.run(command.toArray(String[]::new));
    }

    private static void compare(
            String policy, RedisBenchmark test, Map<String, RedisProcesses> servers, Map<String, Integer> ports)
            throws IOException, InterruptedException {
        Map<String, List<Result>> results = new LinkedHashMap<>();
        for (int round = 0; round <= ROUNDS; round++) {
            for (Map.Entry<String, RedisProcesses> server : servers.entrySet()) {
                Result result = test.runProcess(server.getValue(), ports.getOrDefault(server.getKey(), 0));
                if (round > 0) { // round 0 is the warm-up
                    results.computeIfAbsent(server.getKey(), name -> new ArrayList<>())
                            .add(result);
                }
            }
        }
        System.out.printf(Locale.ROOT, "%-24s", "SET, " + policy + ", -P " + test.pipeline());
        results.values().forEach(of -> System.out.printf(Locale.ROOT, "%16.0f", Result.median(of, Result::rate) / 1e3));
        System.out.println();
    }

    private interface ServerAction {
        void run(int port) throws IOException, InterruptedException;
    }

    private static void time(String what, Map<String, Integer> ports, ServerAction action)
            throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT, "%-24s", what);
        for (int port : ports.values()) {
            long beganNs = System.nanoTime();
            action.run(port);
            System.out.printf(Locale.ROOT, "%16.2f", (System.nanoTime() - beganNs) / NANOS_PER_SECOND);
        }
        System.out.println();
    }
}
