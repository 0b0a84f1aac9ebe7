package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ReplicatedStore.MEMBERS;
import static io.clusterjar.samples.bench.ReplicatedStore.TIMEOUT_MS;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import io.clusterjar.samples.bench.ReplicatedStore.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures a site that confirms its replies beside three etcd members. */
final class QuorumSection {
    private static final List<String> KEYS =
            IntStream.range(0, 30).mapToObj(i -> "key:" + i).toList();
    private static final String VALUE = "x".repeat(100);
    private static final int CLIENTS = 16;
    private static final long BLOCK_MS = 1500;
    private static final long WARM_UP_MS = 3000;
    private static final int MAX_KILLS = 3;
    private static final int PROBE_TIMEOUT_MS = 100;
    private static final long PROBE_INTERVAL_MS = 10;

    private record Result(String title, String format, double site, double etcd) {
        List<String> cells() {
            return List.of(title, Report.format(format, site), Report.format(format, etcd), Report.ratio(site, etcd));
        }
    }

    private record Load(String title, int clients, boolean writes) {}

    private interface Measurement {
        double of(ReplicatedStore store) throws IOException, InterruptedException;
    }

    private static final List<Load> LOADS = List.of(
            new Load("Confirmed writes per second, 1 client", 1, true),
            new Load("Confirmed writes per second, " + CLIENTS + " clients", CLIENTS, true),
            new Load("Linearizable reads per second, " + CLIENTS + " clients", CLIENTS, false));

    private final ChildJvms jvms;
    private final Sizes sizes;

    QuorumSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Confirmed replies");
        if (!Servers.isInstalled(EtcdStore.PROGRAM, report)) {
            return;
        }
        report.method("""
                Three machines beside three etcd members, all with their defaults, on one host
                and one disk. Each client is a thread with blocking connections:
                Jedis to the three masters, or gRPC to etcd's leader. It picks one of 30 keys with values of 100 bytes.
                The stores take turns after a warm-up, and each figure is a median. An outage lasts from `kill -9` of a
                key's master, or of etcd's leader, until a client has written that key through another member.
                """);
        measure(report, Transport.plain());
    }

    void writeTls(Report report) throws IOException, InterruptedException {
        report.heading("Confirmed replies over TLS");
        if (!Servers.isInstalled(EtcdStore.PROGRAM, report)) {
            return;
        }
        report.method("""
                The measurements of "Confirmed replies", with the certificates of `clusterjar edge certificates`. Both
                the site and etcd use mutual TLS, for their clients and between their members. The rates exclude the
                handshakes. An outage includes them, because each attempt to write opens a new connection.
                """);
        measure(report, Transport.tls(jvms));
    }

    private static String etcdName() throws IOException, InterruptedException {
        return RedisProcesses.run(EtcdStore.PROGRAM, "--version")
                .lines()
                .findFirst()
                .orElseThrow()
                .replace(" Version:", "");
    }

    private void measure(Report report, Transport transport) throws IOException, InterruptedException {
        List<Result> results = new ArrayList<>();
        List<Integer> ports = new ArrayList<>();
        SiteSection.addFreePorts(ports, 2 * MEMBERS);
        try (ReplicatedStore site = new SiteStore(jvms, ports.subList(0, MEMBERS), transport);
                ReplicatedStore etcd =
                        new EtcdStore(jvms.newDirectory(), ports.subList(MEMBERS, 2 * MEMBERS), transport)) {
            prepare(etcd, 1);
            prepare(site, MEMBERS * sizes.rounds()); // three JITs share the cores
            for (Load load : LOADS) {
                results.add(compare(
                        load.title(), "%,.0f", sizes.rounds(), site, etcd, store -> rate(store, load, BLOCK_MS)));
            }
            int kills = Math.min(MAX_KILLS, sizes.rounds());
            results.add(compare("Outage after `kill -9`", "%.2f s", kills, site, etcd, QuorumSection::outageSeconds));
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Measurement", "clusterjar", etcdName(), "Ratio"));
        results.forEach(result -> rows.add(result.cells()));
        report.table(rows);
    }

    private static void prepare(ReplicatedStore store, int warmUps) throws IOException, InterruptedException {
        for (int member = 0; member < MEMBERS; member++) {
            store.start(member);
        }
        store.settle();
        for (int i = 0; i < warmUps; i++) {
            for (Load load : LOADS) {
                rate(store, load, WARM_UP_MS);
            }
        }
    }

    private static Result compare(
            String title,
            String format,
            int rounds,
            ReplicatedStore site,
            ReplicatedStore etcd,
            Measurement measurement)
            throws IOException, InterruptedException {
        Samples ours = new Samples();
        Samples theirs = new Samples();
        for (int round = 0; round < rounds; round++) {
            theirs.add(measurement.of(etcd));
            ours.add(measurement.of(site));
        }
        return new Result(title, format, ours.median(), theirs.median());
    }

    /** Returns the operations per second of all clients. */
    private static double rate(ReplicatedStore store, Load load, long durationMs)
            throws IOException, InterruptedException {
        int leader = store.leaderOf(KEYS.get(0));
        Callable<Double> task = () -> {
            try (Client client = store.connect(leader, TIMEOUT_MS)) {
                return run(client, load, durationMs);
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(load.clients());
        try {
            double total = 0;
            for (Future<Double> result : threads.invokeAll(Collections.nCopies(load.clients(), task))) {
                total += result.get();
            }
            return total;
        } catch (ExecutionException e) {
            throw new IOException("A client failed during \"" + load.title() + "\"", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private static double run(Client client, Load load, long durationMs) throws IOException {
        for (String key : KEYS) { // opens the connections
            execute(client, load, key);
        }
        long startNs = System.nanoTime();
        long count = 0;
        while (System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(durationMs)) {
            execute(client, load, KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size())));
            count++;
        }
        return count * 1e9 / (System.nanoTime() - startNs);
    }

    private static void execute(Client client, Load load, String key) throws IOException {
        if (load.writes()) {
            client.put(key, VALUE);
        } else if (!client.has(key, VALUE)) {
            throw new IOException("A read of " + key + " did not return its value");
        }
    }

    private static double outageSeconds(ReplicatedStore store) throws IOException, InterruptedException {
        int leader = store.leaderOf(KEYS.get(0));
        long startNs = System.nanoTime();
        store.kill(leader);
        awaitWrite(store, List.of((leader + 1) % MEMBERS, (leader + 2) % MEMBERS));
        double seconds = (System.nanoTime() - startNs) / 1e9;
        store.start(leader);
        store.settle();
        return seconds;
    }

    /** Tries the members in turn until a write succeeds. */
    static void awaitWrite(ReplicatedStore store, List<Integer> members) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        for (int attempt = 0; ; attempt++) {
            try (Client client = store.connect(members.get(attempt % members.size()), PROBE_TIMEOUT_MS)) {
                client.put(KEYS.get(0), VALUE);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS)) {
                    throw new IOException("No write succeeded within " + TIMEOUT_MS + " ms", e);
                }
            }
            Thread.sleep(PROBE_INTERVAL_MS);
        }
    }
}
