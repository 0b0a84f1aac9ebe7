package io.clusterjar.samples.bench;

import io.clusterjar.ServerVersion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/** Standalone servers that are measured side by side, each in its own process. Closing stops them. */
final class Servers implements AutoCloseable {
    static final String REDIS = "redis-server-8.8";
    static final String VALKEY = "valkey-server-9.1";

    private static final Pattern VERSION = Pattern.compile("v=(\\S+)");
    private static final Pattern USED_MEMORY = Pattern.compile("used_memory:(\\d+)");

    /** A running server. */
    sealed interface Server {
        String name();

        int port();

        /** Returns the user and system time of all threads of the process. */
        long cpuNs();

        /** Returns the part of {@link #cpuNs()} that a JVM spent on itself, mostly on JIT compilation. */
        long jvmCpuNs() throws IOException;

        /** Returns the live heap of a JVM, or {@code used_memory} of a real server. */
        long usedBytes() throws IOException;

        void stop() throws IOException;
    }

    private record Embedded(String name, int port, Process process, BufferedReader output) implements Server {
        @Override
        public long cpuNs() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }

        @Override
        public long jvmCpuNs() throws IOException {
            return cpuNs() - ask(ServerScenario.NODE_CPU);
        }

        @Override
        public long usedBytes() throws IOException {
            return ask(ServerScenario.HEAP);
        }

        private long ask(int query) throws IOException {
            process.getOutputStream().write(query);
            process.getOutputStream().flush();
            return readNumber(name, output);
        }

        @Override
        public void stop() {
            process.destroyForcibly().onExit().join();
        }
    }

    private record Real(String name, int port, RedisProcesses process) implements Server {
        @Override
        public long cpuNs() {
            return process.cpuNs();
        }

        @Override
        public long jvmCpuNs() {
            return 0;
        }

        @Override
        public long usedBytes() {
            try (Jedis jedis = RedisProcesses.connect(port)) {
                return usedMemory(jedis);
            }
        }

        @Override
        public void stop() throws IOException {
            process.close();
        }
    }

    private final List<Server> all = new ArrayList<>();

    /** Returns the servers in the order in which they were started. */
    List<Server> all() {
        return List.copyOf(all);
    }

    /** Returns the lowest of the real servers' figures, or NaN. The figures are in the order of {@link #all()}. */
    double bestReal(double[] figures) {
        double best = Double.NaN;
        for (int i = 0; i < figures.length; i++) {
            if (isReal(all.get(i)) && (Double.isNaN(best) || figures[i] < best)) {
                best = figures[i];
            }
        }
        return best;
    }

    static long usedMemory(Jedis server) {
        return Long.parseLong(find(USED_MEMORY, server.info("memory")));
    }

    static boolean isReal(Server server) {
        return server instanceof Real;
    }

    /** Returns the real servers that are installed, and reports the others. */
    static List<String> installedPeers(Report report) throws InterruptedException {
        List<String> peers = new ArrayList<>();
        for (String binary : List.of(REDIS, VALKEY)) {
            if (isInstalled(binary, report)) {
                peers.add(binary);
            }
        }
        return peers;
    }

    /** Returns true if the program is on the PATH, and reports it if not. */
    static boolean isInstalled(String program, Report report) throws InterruptedException {
        try {
            RedisProcesses.run(program, "--version");
            return true;
        } catch (IOException notFound) {
            report.omission("`" + program + "` is not on the `PATH`, so the figures that need it are missing.");
            return false;
        }
    }

    /** Returns the product and the exact version of a server binary. */
    static String nameOf(String binary) throws IOException, InterruptedException {
        return (binary.equals(VALKEY) ? "Valkey " : "Redis ") + find(VERSION, RedisProcesses.run(binary, "--version"));
    }

    void startPeers(List<String> binaries) throws IOException, InterruptedException {
        for (String binary : binaries) {
            String name = nameOf(binary);
            RedisProcesses process = new RedisProcesses();
            all.add(new Real(name, process.start(binary), process));
            process.awaitPongs();
        }
    }

    /** Starts a node that emulates the given server version. */
    void startEmbedded(ChildJvms jvms, Build build, ServerVersion version) throws IOException {
        start(
                jvms,
                build,
                build.name() + " as `" + version.id() + "`",
                List.of("-D" + ServerVersion.PROPERTY + "=" + version.id()));
    }

    /** Starts a node with the build's default server version. */
    void startEmbedded(ChildJvms jvms, Build build) throws IOException {
        start(jvms, build, build.name(), List.of());
    }

    private void start(ChildJvms jvms, Build build, String name, List<String> flags) throws IOException {
        Process process = new ProcessBuilder(jvms.command(build.classPath(), flags, ServerScenario.class))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader output = process.inputReader(StandardCharsets.US_ASCII);
        all.add(new Embedded(name, (int) readNumber(name, output), process, output));
    }

    /** Loads the same data into all servers concurrently. */
    void load(BulkLoad data) {
        all.parallelStream().forEach(server -> {
            try {
                data.sendTo(server.port());
            } catch (IOException e) {
                throw new UncheckedIOException("Could not load " + server.name(), e);
            }
        });
    }

    private static long readNumber(String name, BufferedReader output) throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw new IOException("The JVM of " + name + " exited unexpectedly");
        }
        return Long.parseLong(line);
    }

    private static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalStateException("Expected " + pattern + " in: " + text);
        }
        return matcher.group(1);
    }

    @Override
    public void close() throws IOException {
        for (Server server : all) {
            server.stop();
        }
    }
}
