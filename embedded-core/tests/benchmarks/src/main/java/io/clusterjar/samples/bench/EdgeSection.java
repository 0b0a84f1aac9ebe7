package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/** Measures an edge application beside a Redis sidecar that also fsyncs before it replies. */
final class EdgeSection {
    private static final int MAX_RECOVERIES = 3;
    private static final double MIB = 1 << 20;

    private final ChildJvms jvms;
    private final Sizes sizes;
    private final List<Path> classPath;
    private final List<List<String>> rows = new ArrayList<>();

    EdgeSection(ChildJvms jvms, Sizes sizes) throws IOException {
        this.jvms = jvms;
        this.sizes = sizes;
        classPath = ChildJvms.concat(
                jvms.builds().get(0).classPath(), ChildJvms.locate(List.of("io.clusterjar.edge.EdgeRedis")));
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Edge application");
        if (!Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        report.paragraph("""
                `EdgeRedis` with its in-process client, beside a sidecar with `appendfsync always` that Jedis reaches
                over loopback TCP. Both use one disk, and rewrite the AOF only on request. A latency is the median of
                the means of alternating blocks. A recovery
                follows `kill -9` with %s string keys, and lasts from the launch of the process to the first reply. The
                idle figures are taken with those keys after a limited wait for the JIT, and include the whole JVM.
                """.formatted(Report.count(sizes.keys())));
        rows.add(List.of("Measurement", "clusterjar", Servers.nameOf(Servers.REDIS), "Ratio"));
        latencies();
        try (Application application = new Application(jvms.newDirectory());
                Sidecar sidecar = new Sidecar(jvms.newDirectory())) {
            recovery("Start without keys", 0, application, sidecar);
            BulkLoad data =
                    new BulkLoad(sizes.keys(), i -> List.of("SET", "key:" + i, "value:" + BulkLoad.digits(i, 14)));
            for (Store store : List.of(application, sidecar)) {
                data.sendTo(store.port());
            }
            recovery("Recovery from an AOF of commands", sizes.keys(), application, sidecar);
            rewriteAof(application.port());
            rewriteAof(sidecar.port());
            recovery("Recovery from a rewritten AOF", sizes.keys(), application, sidecar);
            idle(application, sidecar);
        }
        report.table(rows);
    }

    private void latencies() throws IOException, InterruptedException {
        try (Sidecar sidecar = new Sidecar(jvms.newDirectory())) {
            ChildJvms.Outcome outcome = jvms.run(
                    ChildJvms.concat(classPath, ChildJvms.locate(ChildJvms.JEDIS)),
                    EdgeScenario.class,
                    "latency",
                    jvms.newDirectory(),
                    sidecar.restart(),
                    sizes.rounds());
            add(
                    EdgeScenario.READ,
                    "%.1f µs",
                    outcome.figure(EdgeScenario.READ + EdgeScenario.EMBEDDED),
                    outcome.figure(EdgeScenario.READ + EdgeScenario.SIDECAR));
        }
    }

    private void recovery(String title, int keys, Store application, Store sidecar)
            throws IOException, InterruptedException {
        Samples applicationMs = new Samples();
        Samples sidecarMs = new Samples();
        for (int round = 0; round < Math.min(MAX_RECOVERIES, sizes.rounds()); round++) {
            application.close();
            sidecar.close();
            recover(sidecar, keys, sidecarMs);
            recover(application, keys, applicationMs);
        }
        add(title, "%.0f ms", applicationMs.median(), sidecarMs.median());
    }

    private void recover(Store store, int expectedKeys, Samples durations) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        try (Jedis client = RedisProcesses.connect(store.restart())) {
            long keys = client.dbSize();
            durations.addTimeSince(startNs);
            if (keys != expectedKeys) {
                throw new IllegalStateException("Recovered " + keys + " keys instead of " + expectedKeys);
            }
        }
    }

    private static void rewriteAof(int port) {
        try (Jedis client = RedisProcesses.connect(port)) {
            client.bgrewriteaof();
            DataSection.awaitAofRewrite(client);
        }
    }

    private void idle(Application application, Store sidecar) throws IOException, InterruptedException {
        IdleCost idle = IdleCost.measure(application.running(), List.of(sidecar.process()), sizes);
        add(
                idle.cpuTitle(),
                "%.1f ms",
                idle.application().cpuMs(),
                idle.servers().cpuMs());
        add("Resident memory", "%.0f MiB", residentBytes(application) / MIB, residentBytes(sidecar) / MIB);
        add("Live heap, or `used_memory`", "%.0f MiB", application.usedBytes() / MIB, sidecar.usedBytes() / MIB);
    }

    /** Returns NaN on systems other than Linux. */
    private static double residentBytes(Store store) throws IOException {
        Path status = Path.of("/proc", Long.toString(store.process().pid()), "status");
        if (!Files.isReadable(status)) {
            return Double.NaN;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToDouble(line -> 1024.0 * Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(Double.NaN);
    }

    private void add(String title, String format, double application, double sidecar) {
        rows.add(List.of(
                title,
                Report.format(format, application),
                Report.format(format, sidecar),
                Report.ratio(application, sidecar)));
    }

    /** A process whose directory outlives it. */
    private interface Store extends AutoCloseable {
        /** Kills the process if it runs, starts another, and returns its port once the data is loaded. */
        int restart() throws IOException, InterruptedException;

        int port();

        Process process();

        long usedBytes() throws IOException;

        /** Kills the process if it runs. */
        @Override
        void close() throws IOException;
    }

    private final class Application implements Store {
        private final Path directory;
        private @Nullable EdgeProcess running;
        private int port;

        Application(Path directory) {
            this.directory = directory;
        }

        @Override
        public int restart() throws IOException {
            close();
            running = new EdgeProcess(
                    jvms.command(
                            classPath, List.of(), EdgeScenario.class, "serve", directory, RedisProcesses.freePort()),
                    directory.resolve("log"));
            port = (int) running.readNumber();
            return port;
        }

        EdgeProcess running() {
            return Objects.requireNonNull(running);
        }

        @Override
        public int port() {
            return port;
        }

        @Override
        public Process process() {
            return running().process();
        }

        @Override
        public long usedBytes() throws IOException {
            return running().ask("heap");
        }

        @Override
        public void close() {
            if (running != null) {
                running.close();
            }
        }
    }

    private static final class Sidecar implements Store {
        private final Path directory;
        private @Nullable RedisProcesses running;
        private int port;

        Sidecar(Path directory) {
            this.directory = directory;
        }

        @Override
        public int restart() throws IOException, InterruptedException {
            close();
            RedisProcesses started = new RedisProcesses();
            running = started;
            port = started.start(
                    Servers.REDIS,
                    "--dir",
                    directory.toString(),
                    "--appendonly",
                    "yes",
                    "--appendfsync",
                    "always",
                    "--auto-aof-rewrite-percentage",
                    "0");
            started.awaitPongs();
            return port;
        }

        @Override
        public int port() {
            return port;
        }

        @Override
        public Process process() {
            return Objects.requireNonNull(running).first();
        }

        @Override
        public long usedBytes() {
            try (Jedis client = RedisProcesses.connect(port)) {
                return Servers.usedMemory(client);
            }
        }

        @Override
        public void close() throws IOException {
            RedisProcesses stopped = running;
            running = null;
            if (stopped != null) {
                stopped.close();
            }
        }
    }
}
