package io.clusterjar.samples.bench;

import io.clusterjar.ServerVersion;
import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import io.clusterjar.samples.bench.Servers.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Measures the CPU time per request, beside Redis and Valkey. */
final class CpuSection {
    private static final int PIPELINE = 16;
    private static final int ROUNDS = 3;
    private static final int MAX_WARM_UP_TURNS_PER_ROUND = 4;

    /** A server is warm once the JVM's own threads use at most this share of its CPU time in a turn. */
    private static final double WARM_JVM_SHARE = 0.1;

    /** The placeholder that redis-benchmark replaces with a random number of {@link #RANDOM_DIGITS} digits. */
    private static final String RANDOM = "__rand_int__";

    private static final int RANDOM_DIGITS = 12;
    private static final String SUM_LOOP = "local s=0 for i=1,200 do s=s+i end return s";
    private static final String TABLE_LOOP = "local t={} local s=0 for i=1,200 do t[i]=i*2 s=s+t[i]%7 end return s";

    private final ChildJvms jvms;
    private final Sizes sizes;

    /** A column of the table. If {@code preloaded}, the request is first sent once for every key. */
    private record Workload(String title, boolean preloaded, int requestsPerRound, List<String> request) {}

    CpuSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void writeCommands(Report report) throws IOException, InterruptedException {
        int requests = sizes.keys() / 5;
        report.heading("CPU per request");
        report.method("""
                Microseconds of server CPU time per request, and in parentheses the ratio to the better real server.
                Each server is a standalone process without persistence. The time is the user and system time of the
                whole process, so it includes garbage collection and JIT compilation. The servers hold %s strings,
                and a hash, a sorted set and a stream of that size. After a warm-up that lasts until the JIT is quiet,
                they take %d turns of %s requests from `redis-benchmark -c 50 -P %d`.
                """.formatted(Report.count(sizes.keys()), ROUNDS, Report.count(requests), PIPELINE));
        write(
                report,
                List.of(ServerVersion.values()),
                List.of(
                        new Workload("`SET`", true, requests, List.of("SET", "key:" + RANDOM, "xxx")),
                        new Workload("`GET`", false, requests, List.of("GET", "key:" + RANDOM)),
                        new Workload("`HSET`", true, requests, List.of("HSET", "h", "field:" + RANDOM, "xxx")),
                        new Workload("`ZADD`", true, requests, List.of("ZADD", "z", RANDOM, "member:" + RANDOM)),
                        new Workload("`XADD`", true, requests, List.of("XADD", "x", "*", "field", RANDOM))));
    }

    void writeEval(Report report) throws IOException, InterruptedException {
        int requests = sizes.keys() / 16;
        report.heading("CPU per script");
        report.method("""
                Microseconds of server CPU time per `EVAL` of a loop with 200 iterations, measured like the CPU per
                request in %d turns of %s requests. One loop runs `s=s+i`, the other `t[i]=i*2 s=s+t[i]%%7`.
                """.formatted(ROUNDS, Report.count(requests)));
        write(
                report,
                List.of(ServerVersion.REDIS_7_2),
                List.of(
                        new Workload("Sum", false, requests, List.of("EVAL", SUM_LOOP, "0")),
                        new Workload("Table", false, requests, List.of("EVAL", TABLE_LOOP, "0"))));
    }

    private void write(Report report, List<ServerVersion> versions, List<Workload> workloads)
            throws IOException, InterruptedException {
        if (!Servers.isInstalled(RedisBenchmark.PROGRAM, report)) {
            return;
        }
        try (Servers servers = new Servers()) {
            servers.startPeers(Servers.installedPeers(report));
            for (Build build : jvms.builds()) {
                if (build.baseline()) {
                    servers.startEmbedded(jvms, build);
                } else {
                    for (ServerVersion version : versions) {
                        servers.startEmbedded(jvms, build, version);
                    }
                }
            }
            List<List<String>> rows = new ArrayList<>();
            Stream.concat(Stream.of("Server"), servers.all().stream().map(Server::name))
                    .forEach(title -> rows.add(new ArrayList<>(List.of(title))));
            for (Workload workload : workloads) {
                rows.get(0).add(workload.title());
                double[] cpuUs = measure(servers, workload);
                for (int i = 0; i < cpuUs.length; i++) {
                    String ratio = " (" + Report.ratio(cpuUs[i], servers.bestReal(cpuUs)) + ")";
                    boolean real = Servers.isReal(servers.all().get(i));
                    rows.get(i + 1).add(Report.format("%.2f", cpuUs[i]) + (real ? "" : ratio));
                }
            }
            report.table(rows);
        }
    }

    /** Reads each CPU clock only before and after all turns, so that background work between turns counts too. */
    private double[] measure(Servers servers, Workload workload) throws IOException, InterruptedException {
        if (workload.preloaded()) {
            servers.load(new BulkLoad(sizes.keys(), key -> withKey(workload.request(), key)));
        }
        List<Server> all = servers.all();
        RedisBenchmark turn =
                new RedisBenchmark(PIPELINE, workload.requestsPerRound(), sizes.keys(), workload.request());
        for (Server server : all) {
            warmUp(server, turn);
        }
        long[] beforeNs = all.stream().mapToLong(Server::cpuNs).toArray();
        for (int round = 0; round < ROUNDS; round++) {
            for (Server server : all) {
                turn.rate(server.port());
            }
        }
        double[] cpuUs = new double[all.size()];
        for (int i = 0; i < cpuUs.length; i++) {
            cpuUs[i] = (all.get(i).cpuNs() - beforeNs[i]) / 1e3 / ROUNDS / workload.requestsPerRound();
        }
        return cpuUs;
    }

    /** Sends turns without a break, because the JIT drops queued methods that are no longer called. */
    private void warmUp(Server server, RedisBenchmark turn) throws IOException, InterruptedException {
        for (int i = 0; i < sizes.rounds() * MAX_WARM_UP_TURNS_PER_ROUND; i++) {
            long jvmNs = server.jvmCpuNs();
            long totalNs = server.cpuNs();
            turn.rate(server.port());
            if (server.jvmCpuNs() - jvmNs <= WARM_JVM_SHARE * (server.cpuNs() - totalNs)) {
                return;
            }
        }
    }

    private static List<String> withKey(List<String> request, int key) {
        String digits = BulkLoad.digits(key, RANDOM_DIGITS);
        return request.stream().map(arg -> arg.replace(RANDOM, digits)).toList();
    }
}
