package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.MigrateParams;

/** Measures snapshots, the AOF, full synchronisation, migration and eviction, beside Redis and Valkey. */
final class DataSection {
    private static final String EMBEDDED = "clusterjar";
    private static final int MAX_ROUNDS = 3;
    private static final int MIGRATION_BATCH = 100;
    private static final int PIPELINE = 200;
    private static final long POLL_NS = 2_000_000;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final String CACHED_VALUE = "x".repeat(100);

    private final int keys;
    private final int rounds;

    /** The times of each server, by the title of their row. */
    private final Map<String, Map<String, Samples>> times = new LinkedHashMap<>();

    DataSection(Sizes sizes) {
        keys = sizes.keys();
        rounds = Math.min(MAX_ROUNDS, sizes.rounds());
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Large data sets");
        report.method("""
                New standalone processes with %s keys: half of them strings, the others small hashes,
                lists, sets, sorted sets and streams. The times are the medians of %d turns, except for `MIGRATE`.
                During `BGSAVE`, one client alternates `SET` and `INFO`. The cache has room for %s of %s keys, and four in five requests
                go to a fifth of the keys.
                """.formatted(
                        Report.count(keys), rounds, Report.count(cacheCapacity()), Report.count(3 * cacheCapacity())));
        BulkLoad data = new BulkLoad(keys, DataSection::creation);
        List<String> binaries = ChildJvms.concat(List.of(EMBEDDED), Servers.installedPeers(report));
        for (int round = 0; round < rounds; round++) {
            for (String binary : binaries) {
                measure(binary, data, round == 0);
            }
        }
        List<String> header = new ArrayList<>(List.of("Measurement"));
        for (String binary : binaries) {
            header.add(binary.equals(EMBEDDED) ? EMBEDDED : Servers.nameOf(binary));
        }
        List<List<String>> rows = new ArrayList<>(List.of(header));
        times.forEach((title, servers) -> rows.add(ChildJvms.concat(
                List.of(title),
                servers.values().stream().map(it -> Report.time(it.median())).toList())));
        for (String policy : List.of("allkeys-lru", "allkeys-lfu")) {
            List<String> row = new ArrayList<>(List.of("Cache hits with `" + policy + "`"));
            for (String binary : binaries) {
                row.add(Report.format("%.1f%%", 100 * hitRate(binary, policy)));
            }
            rows.add(row);
        }
        report.table(rows);
    }

    private void measure(String binary, BulkLoad data, boolean migrates) throws IOException, InterruptedException {
        try (RedisProcesses servers = new RedisProcesses()) {
            int port = start(servers, binary);
            int otherPort = start(servers, binary);
            servers.awaitPongs();
            data.sendTo(port);
            try (Jedis server = RedisProcesses.connect(port);
                    Jedis other = RedisProcesses.connect(otherPort)) {
                persistence(binary, server);
                fullSync(binary, server, port, other);
                if (migrates) {
                    migration(binary, server, other, otherPort);
                }
            }
        }
    }

    private static int start(RedisProcesses servers, String binary) throws IOException, InterruptedException {
        return binary.equals(EMBEDDED)
                ? servers.startEmbedded("--enable-debug-command", "yes")
                : servers.start(binary, "--enable-debug-command", "yes");
    }

    static List<String> creation(int number) {
        String key = "key:" + number;
        String value = "value:" + number;
        return switch (number % 10) {
            case 0 -> List.of("HSET", key, "name", value, "count", "7", "state", "open");
            case 1 -> List.of("RPUSH", key, value, "second", "3");
            case 2 -> List.of("SADD", key, value, "second", "third");
            case 3 -> List.of("ZADD", key, "1", value, "2.5", "second");
            case 4 -> List.of("XADD", key, "*", "name", value);
            default -> List.of("SET", key, value);
        };
    }

    private void persistence(String binary, Jedis server) {
        Samples latencies = new Samples();
        time(binary, "`BGSAVE`", () -> {
            server.bgsave();
            await(() -> {
                long startNs = System.nanoTime();
                server.set("key:5", "another");
                latencies.addTimeSince(startNs);
                startNs = System.nanoTime();
                String info = server.info("persistence");
                latencies.addTimeSince(startNs);
                return info.contains("rdb_bgsave_in_progress:0");
            });
        });
        samples(binary, "Slowest request during it").add(latencies.max());
        time(binary, "Loading the RDB file", () -> debug(server, "RELOAD", "NOSAVE"));
        server.configSet("aof-use-rdb-preamble", "no");
        time(binary, "Rewriting the AOF, without an RDB preamble", () -> {
            server.configSet("appendonly", "yes");
            awaitAofRewrite(server);
        });
        time(binary, "Loading that AOF", () -> debug(server, "LOADAOF"));
        server.configSet("appendonly", "no");
        requireAllKeys(server);
    }

    static void awaitAofRewrite(Jedis server) {
        await(() -> {
            String info = server.info("persistence");
            return info.contains("aof_rewrite_in_progress:0") && info.contains("aof_rewrite_scheduled:0");
        });
    }

    private static void debug(Jedis server, String... args) {
        server.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.US_ASCII), args);
    }

    private void fullSync(String binary, Jedis master, int port, Jedis replica) {
        master.configSet("repl-diskless-sync-delay", "0"); // the default waits five seconds for more replicas
        time(binary, "Full synchronisation of a replica", () -> {
            replica.replicaof("127.0.0.1", port);
            await(() -> replica.info("replication").contains("master_link_status:up"));
        });
        requireAllKeys(replica);
        replica.replicaofNoOne();
        replica.flushAll();
    }

    private void migration(String binary, Jedis source, Jedis target, int targetPort) {
        time(binary, "`MIGRATE`, " + MIGRATION_BATCH + " keys per command", () -> {
            for (int first = 0; first < keys; first += MIGRATION_BATCH) {
                String[] batch = IntStream.range(first, first + MIGRATION_BATCH)
                        .mapToObj(number -> "key:" + number)
                        .toArray(String[]::new);
                source.migrate("127.0.0.1", targetPort, 0, 60_000, new MigrateParams(), batch);
            }
        });
        requireAllKeys(target);
    }

    private int cacheCapacity() {
        return keys / 10;
    }

    /** Fills the cache, limits it to that size, and returns the hit rate in the second half of a workload. */
    private double hitRate(String binary, String policy) throws IOException, InterruptedException {
        try (RedisProcesses servers = new RedisProcesses()) {
            int port = start(servers, binary);
            servers.awaitPongs();
            new BulkLoad(cacheCapacity(), number -> List.of("SET", "key:" + number, CACHED_VALUE)).sendTo(port);
            try (Jedis server = RedisProcesses.connect(port)) {
                server.configSet("maxmemory-policy", policy);
                server.configSet("maxmemory", "" + Servers.usedMemory(server));
                return hitRate(server);
            }
        }
    }

    private double hitRate(Jedis server) {
        Random random = new Random(1);
        int batches = keys / PIPELINE;
        long hits = 0;
        for (int batch = 0; batch < 2 * batches; batch++) {
            int found = lookUp(server, random);
            hits += batch < batches ? 0 : found;
        }
        return (double) hits / batches / PIPELINE;
    }

    /** Reads a pipeline of keys, stores those that are missing, and returns the number of hits. */
    private int lookUp(Jedis server, Random random) {
        int range = 3 * cacheCapacity();
        List<Map.Entry<String, Response<String>>> reads = new ArrayList<>();
        int hits = 0;
        try (Pipeline pipeline = server.pipelined()) {
            for (int i = 0; i < PIPELINE; i++) {
                String key = "key:" + (random.nextInt(5) > 0 ? random.nextInt(range / 5) * 5 : random.nextInt(range));
                reads.add(Map.entry(key, pipeline.get(key)));
            }
            pipeline.sync();
            for (Map.Entry<String, Response<String>> read : reads) {
                if (read.getValue().get() == null) {
                    pipeline.set(read.getKey(), CACHED_VALUE);
                } else {
                    hits++;
                }
            }
        }
        return hits;
    }

    private void requireAllKeys(Jedis server) {
        if (server.dbSize() != keys) {
            throw new IllegalStateException("The server has " + server.dbSize() + " keys instead of " + keys);
        }
    }

    private static void await(BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException("Timed out after 5m waiting for a background operation");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void time(String binary, String title, Runnable operation) {
        long startNs = System.nanoTime();
        operation.run();
        samples(binary, title).addTimeSince(startNs);
    }

    private Samples samples(String binary, String title) {
        return times.computeIfAbsent(title, _ -> new LinkedHashMap<>()).computeIfAbsent(binary, _ -> new Samples());
    }
}
