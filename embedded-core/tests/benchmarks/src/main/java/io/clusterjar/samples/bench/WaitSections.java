package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import io.clusterjar.samples.bench.ChildJvms.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The sections on what a test waits for: warm starts, failovers, clock jumps, resharding and sweeps. */
final class WaitSections {
    private final ChildJvms jvms;
    private final Sizes sizes;

    WaitSections(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void writeWarm(Report report) throws IOException, InterruptedException {
        report.heading("Warm JVM");
        report.method("""
                Medians after a warm-up, for a 3+3 cluster. A failover is fast-forwarded through the 15 s node timeout,
                and ends with the first write to the new master.""");
        List<Outcome> outcomes = run("warm", _ -> List.of());
        report.table(List.of(
                header(),
                times("Start", outcomes, "start"),
                times("Failover", outcomes, "failover"),
                times("First failover of a JVM", outcomes, "first failover")));
        if (Servers.isInstalled(Servers.REDIS, report) && Servers.isInstalled("redis-cli", report)) {
            double realMs = realClusterMs();
            report.paragraph("Six processes of %s and `redis-cli --cluster create` take %s."
                    .formatted(Servers.nameOf(Servers.REDIS), Report.time(realMs)));
        }
    }

    private static double realClusterMs() throws IOException, InterruptedException {
        try (RedisProcesses redis = new RedisProcesses()) {
            long startNs = System.nanoTime();
            for (int i = 0; i < 6; i++) {
                redis.start(Servers.REDIS, "--cluster-enabled", "yes");
            }
            redis.awaitPongs();
            redis.createCluster(1);
            return (System.nanoTime() - startNs) / 1e6;
        }
    }

    void writeClock(Report report) throws IOException, InterruptedException {
        report.heading("Clock jumps");
        report.method("""
                The time of `clock().advance(..)` on a new, healthy deployment in a warm JVM. Each figure is the median
                of %d runs, or of as many as start within 2 s. A year is measured only if a day takes at most 1 s%s.
                """.formatted(
                        sizes.rounds(),
                        jvms.builds().size() > 1
                                ? ", and never for " + jvms.builds().get(1).name()
                                : ""));
        List<Outcome> outcomes = run("clock", build -> List.of(sizes.jumpHours(), !build.baseline()));
        String hours = sizes.jumpHours() + " h";
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Deployment", "Version", "10 min", hours, "1 year", hours + " / 10 min", "1 year / " + hours));
        addJumps(rows, "3+3 cluster", "cluster", outcomes);
        addJumps(rows, "Sentinel", "sentinel", outcomes);
        addJumps(rows, "Standalone with a replica", "standalone", outcomes);
        report.table(rows);

        List<List<String>> bySize = new ArrayList<>();
        bySize.add(List.of("10 min in a cluster", "6 nodes", "60 nodes", "60 nodes / 6 nodes"));
        for (int i = 0; i < outcomes.size(); i++) {
            double smallMs = outcomes.get(i).figure("small");
            double largeMs = outcomes.get(i).figure("large");
            bySize.add(List.of(
                    jvms.builds().get(i).name(),
                    Report.time(smallMs),
                    Report.time(largeMs),
                    Report.ratio(largeMs, smallMs)));
        }
        report.table(bySize);
    }

    private void addJumps(List<List<String>> rows, String title, String kind, List<Outcome> outcomes) {
        for (int i = 0; i < outcomes.size(); i++) {
            double shortMs = outcomes.get(i).figure(kind + " short");
            double longMs = outcomes.get(i).figure(kind + " long");
            double yearMs = outcomes.get(i).figure(kind + " year");
            rows.add(List.of(
                    title,
                    jvms.builds().get(i).name(),
                    Report.time(shortMs),
                    Report.time(longMs),
                    Report.time(yearMs),
                    Report.ratio(longMs, shortMs),
                    Report.ratio(yearMs, longMs)));
        }
    }

    void writeResharding(Report report) throws IOException, InterruptedException {
        report.heading("Resharding");
        report.method("The time of `addMaster()` and `rebalance()` on a 3+3 cluster with %s keys."
                .formatted(Report.count(sizes.reshardedKeys())));
        List<Outcome> outcomes = run("reshard", _ -> List.of(sizes.reshardedKeys()));
        report.table(List.of(
                header(),
                times("First in a JVM", outcomes, "first"),
                times("Median of the next " + sizes.rounds(), outcomes, "later")));
    }

    void writeSweep(Report report) throws IOException, InterruptedException {
        report.heading("Simulation sweep");
        report.method("""
                One sweep in a new JVM: %d seeds of 5 minutes on a 3+3 cluster, with the standard fault mix, all
                invariants and the default parallelism.""".formatted(sizes.seeds()));
        List<Outcome> outcomes = run("sweep", _ -> List.of(sizes.seeds()));
        report.table(List.of(header(), times("Elapsed time", outcomes, "wall"), times("CPU time", outcomes, "cpu")));
    }

    /** Runs a scenario on each build. */
    private List<Outcome> run(String scenario, Function<Build, List<Object>> arguments)
            throws IOException, InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        for (Build build : jvms.builds()) {
            List<Object> args = ChildJvms.concat(List.of(scenario, sizes.rounds()), arguments.apply(build));
            outcomes.add(jvms.run(build.classPath(), WaitScenarios.class, args.toArray()));
        }
        return outcomes;
    }

    private List<String> header() {
        List<String> cells = new ArrayList<>(List.of("Measurement"));
        jvms.builds().forEach(build -> cells.add(build.name()));
        if (jvms.builds().size() > 1) {
            cells.add("Ratio");
        }
        return cells;
    }

    private static List<String> times(String title, List<Outcome> outcomes, String figure) {
        List<String> cells = new ArrayList<>(List.of(title));
        outcomes.forEach(outcome -> cells.add(Report.time(outcome.figure(figure))));
        if (outcomes.size() > 1) {
            cells.add(
                    Report.ratio(outcomes.get(0).figure(figure), outcomes.get(1).figure(figure)));
        }
        return cells;
    }
}
