package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures the writes of a single edge machine beside a Redis that fsyncs before it replies. */
final class DurableSection {
    private static final int BLOCKS_PER_ROUND = 3;

    private final ChildJvms jvms;
    private final Sizes sizes;

    DurableSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Durable writes");
        if (!Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        ChildJvms.Outcome outcome;
        try (RedisProcesses sidecar = new RedisProcesses()) {
            String directory = jvms.newDirectory().toString();
            int port =
                    sidecar.start(Servers.REDIS, "--dir", directory, "--appendonly", "yes", "--appendfsync", "always");
            sidecar.awaitPongs();
            outcome = jvms.run(
                    SiteSection.classPath(jvms),
                    DurableScenario.class,
                    jvms.newDirectory(),
                    port,
                    BLOCKS_PER_ROUND * sizes.rounds());
        }
        writeRates(report, outcome);
        writeBatch(report, outcome);
    }

    private static void writeRates(Report report, ChildJvms.Outcome outcome) throws IOException, InterruptedException {
        String redis = Servers.nameOf(Servers.REDIS);
        report.method("""
                `SET`s per second on a single machine with its defaults, beside a sidecar with `appendfsync always` on
                the same disk. Each thread waits for its reply, and writes to 1,000 keys. A socket is a Jedis connection
                over loopback TCP. Each figure is the median of alternating blocks of 200 ms, after a warm-up.
                """);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Value in bytes", "Threads", redis, "`edge.client()`", "Ratio", "Socket", "Ratio"));
        for (int lengthBytes : DurableScenario.VALUE_BYTES) {
            for (int threads : DurableScenario.THREADS) {
                String name = DurableScenario.nameOf(threads, lengthBytes);
                double sidecar = outcome.figure(name + DurableScenario.SIDECAR);
                double inProcess = outcome.figure(name + DurableScenario.IN_PROCESS);
                double socket = outcome.figure(name + DurableScenario.SOCKET);
                rows.add(List.of(
                        Report.count(lengthBytes),
                        Report.count(threads),
                        Report.rounded(sidecar),
                        Report.rounded(inProcess),
                        Report.ratio(inProcess, sidecar),
                        Report.rounded(socket),
                        Report.ratio(socket, sidecar)));
            }
        }
        report.table(rows);
    }

    private static void writeBatch(Report report, ChildJvms.Outcome outcome) throws IOException, InterruptedException {
        report.table(List.of(
                List.of(Report.count(DurableScenario.BATCH) + " `SET`s of 100 bytes from one thread", "Time"),
                List.of("`executeAll`", Report.time(outcome.figure(DurableScenario.CONFIRMED_BATCH))),
                List.of(
                        "One call each, with `confirmReplies(false)`",
                        Report.time(outcome.figure(DurableScenario.UNCONFIRMED_LOOP))),
                List.of(
                        "One pipeline to " + Servers.nameOf(Servers.REDIS),
                        Report.time(outcome.figure(DurableScenario.SIDECAR_PIPELINE)))));
    }
}
