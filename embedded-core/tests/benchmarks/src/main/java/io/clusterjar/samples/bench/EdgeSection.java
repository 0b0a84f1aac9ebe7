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
    private static final String EDGE = "embedded-core/edge";
    private static final double MIB = 1 << 20;

    private final ChildJvms jvms;
    private final Sizes sizes;
    private final List<Path> classPath;
    private final List<List<String>> rows = new ArrayList<>();

    EdgeSection(ChildJvms jvms, Sizes sizes) throws IOException {
        this.jvms = jvms;
        this.sizes = sizes;
        classPath = jvms.builds().getFirst().classPath(EDGE);
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Edge application");
        if (!Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        report.method("""
                `EdgeRedis` without JVM flags, or the tool as [deployed](../guides/edge/edge-deployment.md), beside a
                sidecar with `appendfsync always`. `GET` uses the in-process client, and Jedis for the sidecar. The AOF
                is rewritten only on request. The idle figures follow a limited wait for the JIT. A start lasts from the launch to
                the first reply, and a recovery follows `kill -9` with %s string keys. Median of %d turns.
                """.formatted(Report.count(sizes.keys()), sizes.rounds()));
        rows.add(List.of("Measurement", "clusterjar", Servers.nameOf(Servers.REDIS), "Ratio"));
        latencies();
        Path directory = jvms.newDirectory();
        try (Application application = new Application(classPath, directory);
                Sidecar sidecar = new Sidecar(jvms.newDirectory())) {
            emptyStart(application, sidecar);
            deployed(directory, sidecar);
            recovery("Recovery from a rewritten AOF", sizes.keys(), application, sidecar);
            idle(application, sidecar);
        }
        report.table(rows);
    }

    /** Leaves the keys in the directory and in the sidecar. */
    private void deployed(Path directory, Sidecar sidecar) throws IOException, InterruptedException {
        try (DeployedMachine deployed = new DeployedMachine(jvms, directory)) {
            recovery("Start without keys, deployed", 0, deployed, sidecar);
            BulkLoad data =
                    new BulkLoad(sizes.keys(), i -> List.of("SET", "key:" + i, "value:" + BulkLoad.digits(i, 14)));
            for (EdgeStore store : List.of(deployed, sidecar)) {
                data.sendTo(store.port());
            }
            recovery("Recovery from an AOF of commands, deployed", sizes.keys(), deployed, sidecar);
            rewriteAof(deployed.port());
            rewriteAof(sidecar.port());
            recovery("Recovery from a rewritten AOF, deployed", sizes.keys(), deployed, sidecar);
            add("Resident memory, deployed", "%.0f MiB", residentBytes(deployed) / MIB, residentBytes(sidecar) / MIB);
        }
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

    private void emptyStart(Application application, EdgeStore sidecar) throws IOException, InterruptedException {
        Build baseline = jvms.baseline();
        if (baseline == null) {
            recovery("Start without keys", 0, application, sidecar);
        } else {
            try (Application older = new Application(baseline.classPath(EDGE), jvms.newDirectory())) {
                List<Samples> times = recover(0, List.of(sidecar, older, application));
                add(
                        "Start without keys",
                        "%.0f ms",
                        times.get(2).median(),
                        times.get(0).median());
                add(
                        "The same with " + baseline.name(),
                        "%.0f ms",
                        times.get(1).median(),
                        times.get(0).median());
            }
        }
        application.close();
    }

    private void recovery(String title, int keys, EdgeStore application, EdgeStore sidecar)
            throws IOException, InterruptedException {
        List<Samples> times = recover(keys, List.of(sidecar, application));
        add(title, "%.0f ms", times.get(1).median(), times.get(0).median());
    }

    /** Restarts the stores in turns, and leaves the first and the last running. */
    private List<Samples> recover(int keys, List<EdgeStore> stores) throws IOException, InterruptedException {
        List<Samples> times = stores.stream().map(_ -> new Samples()).toList();
        for (int round = 0; round < sizes.rounds(); round++) {
            for (int i = 0; i < stores.size(); i++) {
                for (EdgeStore store : stores) {
                    store.close(); // its JIT would still use a core
                }
                recover(stores.get(i), keys, times.get(i));
            }
        }
        stores.getFirst().restart();
        return times;
    }

    private void recover(EdgeStore store, int expectedKeys, Samples durations)
            throws IOException, InterruptedException {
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

    private void idle(Application application, Sidecar sidecar) throws IOException, InterruptedException {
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
    private static double residentBytes(EdgeStore store) throws IOException {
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

    private final class Application implements EdgeStore {
        private final List<Path> jars;
        private final Path directory;
        private @Nullable EdgeProcess running;
        private int port;

        Application(List<Path> jars, Path directory) {
            this.jars = jars;
            this.directory = directory;
        }

        @Override
        public int restart() throws IOException {
            close();
            running = new EdgeProcess(
                    jvms.command(jars, List.of(), EdgeScenario.class, "serve", directory, RedisProcesses.freePort()),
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

        long usedBytes() throws IOException {
            return running().ask("heap");
        }

        @Override
        public void close() {
            if (running != null) {
                running.close();
            }
        }
    }

    private static final class Sidecar implements EdgeStore {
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

        long usedBytes() {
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
