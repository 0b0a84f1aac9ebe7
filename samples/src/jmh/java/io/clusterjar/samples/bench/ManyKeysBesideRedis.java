package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures server CPU time per request and throughput with a million keys, fields or members. The embedded node runs in
 * a separate JVM with the default collector and heap. It is compared with redis-server, and with valkey-server if its
 * path is given. Each test populates its data, then measures the servers alternately.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.ManyKeysBesideRedis [keys] [path
 * of valkey-server] [pipeline] [test]}, where the last two arguments select one pipeline depth and one test.
 */
public final class ManyKeysBesideRedis {
    private static final int MILLION = 1_000_000;
    private static final int ROUNDS = 3;
    private static final int REQUESTS_UNPIPELINED = 100_000;
    private static final int POPULATE_PIPELINE = 16;

    private static final Map<String, List<String>> TESTS = tests();

    private ManyKeysBesideRedis() {}

    private static Map<String, List<String>> tests() {
        Map<String, List<String>> tests = new LinkedHashMap<>();
        for (String own : List.of("set", "get", "incr", "hset", "sadd", "lpush", "zadd", "mset")) {
            tests.put(own, List.of());
        }
        tests.put("zadd with scores", List.of("ZADD", "z", "__rand_int__", "member:__rand_int__"));
        tests.put("zrangebyscore", List.of("ZRANGEBYSCORE", "z", "__rand_int__", "+inf", "LIMIT", "0", "10"));
        return tests;
    }

    /** Prints the results. Takes several minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : MILLION;
        Map<String, RedisProcesses> servers = new LinkedHashMap<>();
        try {
            List<Integer> ports = new ArrayList<>();
            servers.put("clusterjar", new RedisProcesses());
            ports.add(servers.get("clusterjar").startEmbedded());
            servers.put("redis-server", new RedisProcesses());
            ports.add(servers.get("redis-server").start("redis-server"));
            if (args.length > 1) {
                servers.put("valkey-server", new RedisProcesses());
                ports.add(servers.get("valkey-server").start(args[1]));
            }
            for (RedisProcesses server : servers.values()) {
                server.awaitPongs();
            }
            System.out.printf(Locale.ROOT, "%d keys: us of CPU (k/s)%n%-24s", keys, "");
            servers.keySet().forEach(name -> System.out.printf(Locale.ROOT, "%22s", name));
            System.out.println("   ratio to best");
            for (int pipeline : args.length > 2 ? new int[] {Integer.parseInt(args[2])} : new int[] {16, 1}) {
                for (Map.Entry<String, List<String>> test : TESTS.entrySet()) {
                    if (args.length > 3 && !test.getKey().equals(args[3])) {
                        continue;
                    }
                    int requests = pipeline == 1 ? REQUESTS_UNPIPELINED : keys;
                    List<String> range = List.of("-r", "" + keys);
                    compare(
                            new RedisBenchmark(test.getKey(), test.getValue(), POPULATE_PIPELINE, keys, range),
                            new RedisBenchmark(test.getKey(), test.getValue(), pipeline, requests, range),
                            List.copyOf(servers.values()),
                            ports);
                }
            }
        } finally {
            for (RedisProcesses server : servers.values()) {
                server.close();
            }
        }
    }

    private static void compare(
            RedisBenchmark filling, RedisBenchmark test, List<RedisProcesses> servers, List<Integer> ports)
            throws IOException, InterruptedException {
        List<List<Result>> results = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            results.add(new ArrayList<>());
            filling.runProcess(servers.get(i), ports.get(i));
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < servers.size(); i++) {
                results.get(i).add(test.runProcess(servers.get(i), ports.get(i)));
            }
        }
        System.out.printf(Locale.ROOT, "%-24s", test.test() + " -P " + test.pipeline());
        double best = Double.MAX_VALUE;
        for (int i = 0; i < servers.size(); i++) {
            double cpuUs = Result.median(results.get(i), Result::cpuUs);
            double rate = Result.median(results.get(i), Result::rate) / 1e3;
            best = i == 0 ? best : Math.min(best, cpuUs);
            System.out.printf(Locale.ROOT, "%22s", String.format(Locale.ROOT, "%.2f (%.0f)", cpuUs, rate));
        }
        System.out.printf(Locale.ROOT, "%16.2f%n", Result.median(results.get(0), Result::cpuUs) / best);
    }
}
