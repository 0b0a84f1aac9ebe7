package io.clusterjar.compatibility.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.Main;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Edge machines and the command-line tool on loopback, each in a JVM with a limited heap. */
final class Machines implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("clusterjar.test.heap.timeout", 180));
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int MAX_MACHINES = 4;
    /** Up to three nodes, and HTTP. */
    private static final int PORTS_PER_MACHINE = 4;

    private static final int LOG_LINES = 25;
    private static final String NO_KEY = "+" + "0".repeat(40);
    private static final String COMMON_OPTIONS = "-XX:+ExitOnOutOfMemoryError"
            + " --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED"
            + " --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED";

    private final Path directory;
    private final String machineOptions;
    private final String toolOptions;
    private final String flags;
    private final int firstPort = FreePorts.consecutive(MAX_MACHINES * PORTS_PER_MACHINE);
    private final Map<Integer, Process> running = new TreeMap<>();
    private int nodesPerMachine = 1;
    private long machinePeakKb;
    private long toolPeakKb;

    /** Takes the options of the JVMs and the flags of every machine, each separated by spaces. */
    Machines(Path directory, String machineOptions, String toolOptions, String flags) {
        this.directory = directory;
        this.machineOptions = machineOptions;
        this.toolOptions = toolOptions;
        this.flags = flags;
    }

    private int port(int machine) {
        return firstPort + machine * PORTS_PER_MACHINE;
    }

    private int httpPort(int machine) {
        return port(machine + 1) - 1;
    }

    String address(int machine) {
        return "127.0.0.1:" + port(machine);
    }

    void start(int machine, String ownFlags) throws IOException {
        String words = "--directory data-" + machine + " --port " + port(machine) + " --http 127.0.0.1:"
                + httpPort(machine) + " --config enable-debug-command=yes " + flags + " " + ownFlags;
        running.put(machine, launch(machineOptions, words, "machine-" + machine));
    }

    void startInSite(int machine, int machines, int replicas) throws IOException {
        nodesPerMachine = 1 + replicas;
        String peers = IntStream.range(0, machines).mapToObj(this::address).collect(Collectors.joining(","));
        start(machine, "--peers " + peers + " --replicas " + replicas + " --confirm-replies");
    }

    private Process launch(String options, String words, String log) throws IOException {
        List<String> command = OtherJvm.command(
                System.getProperty("java.home"),
                List.of((options + " " + COMMON_OPTIONS).split(" ", -1)),
                Main.class,
                ("edge " + words).trim().split(" +", -1));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log + ".log").toFile())
                .start();
    }

    void kill(int machine) throws IOException {
        checkProcesses();
        running.remove(machine).destroyForcibly().onExit().join();
    }

    void loseDisk(int machine) throws IOException {
        kill(machine);
        Files.move(directory.resolve("data-" + machine), directory.resolve("lost-" + machine));
    }

    /** Runs a subcommand against the first machine, and returns its output. */
    String tool(int exitCode, String words) throws Exception {
        Process tool = launch(toolOptions, words + " --member " + address(0), "tool");
        try {
            await(words + " ends", () -> {
                toolPeakKb = Math.max(toolPeakKb, peakKb(tool));
                return tool.waitFor(1, TimeUnit.MILLISECONDS);
            });
        } finally {
            tool.destroyForcibly().onExit().join();
        }
        String output = tail("tool");
        assertThat(tool.exitValue()).as("%s%n%s%s", words, output, logs()).isEqualTo(exitCode);
        return output;
    }

    String call(int machine, String... command) throws IOException {
        try (RespClient client = connect(port(machine))) {
            return client.call(command);
        }
    }

    int masterPortOf(String key) throws IOException {
        String reply = call(0, "EXISTS", key).trim();
        return reply.startsWith("-MOVED") ? Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1)) : port(0);
    }

    RespClient connectToMasterOf(String key) throws IOException {
        return connect(masterPortOf(key));
    }

    private static RespClient connect(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    boolean areHealthy() throws IOException {
        for (int machine : running.keySet()) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort(machine))) {
                socket.setSoTimeout((int) LIMIT.toMillis());
                socket.getOutputStream().write("GET /metrics HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                String metrics = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (metrics.lines().noneMatch(line -> line.matches("clusterjar_reasons\\b.* 0(\\.0)?"))) {
                    return false;
                }
            }
        }
        return true;
    }

    void awaitHealth() throws Exception {
        await("every machine is healthy", this::areHealthy);
    }

    /** Waits until each key has this many equal copies, and returns their digests. */
    Map<String, List<String>> awaitCopies(List<String> keys, int copies) throws Exception {
        Map<String, List<String>> digests = new TreeMap<>();
        await("each key has " + copies + " equal copies on healthy machines", () -> {
            if (!areHealthy()) {
                return false;
            }
            keys.forEach(key -> digests.put(key, new ArrayList<>()));
            for (int machine : running.keySet()) {
                for (int node = 0; node < nodesPerMachine; node++) {
                    addDigests(port(machine) + node, digests);
                }
            }
            return digests.values().stream()
                    .allMatch(each ->
                            each.size() == copies && each.stream().distinct().count() == 1);
        });
        return digests;
    }

    private static void addDigests(int port, Map<String, List<String>> digests) throws IOException {
        try (RespClient client = connect(port)) {
            for (Map.Entry<String, List<String>> key : digests.entrySet()) {
                String reply = client.call("DEBUG", "DIGEST-VALUE", key.getKey());
                if (reply.startsWith("-")) {
                    throw new IOException(reply);
                } else if (!reply.contains(NO_KEY)) {
                    key.getValue().add(reply);
                }
            }
        }
    }

    /** Polls, because other processes send no events. Fails at once if a machine has ended. */
    void await(String description, Callable<Boolean> condition) throws Exception {
        Exception unreachable = null;
        for (long endNs = System.nanoTime() + LIMIT.toNanos(); System.nanoTime() - endNs < 0; ) {
            checkProcesses();
            try {
                if (condition.call()) {
                    return;
                }
            } catch (IOException | UncheckedIOException e) {
                unreachable = e;
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        throw new AssertionError("Timed out waiting until " + description + logs(), unreachable);
    }

    private void checkProcesses() throws IOException {
        for (Process process : running.values()) {
            machinePeakKb = Math.max(machinePeakKb, peakKb(process));
            if (!process.isAlive()) {
                throw new AssertionError("A machine has ended with code " + process.exitValue() + logs());
            }
        }
    }

    /** Returns the largest resident set of any machine since the start, and of the tool since the last call. */
    String takePeaks() {
        String peaks = "machine " + machinePeakKb / 1024 + " MB, tool " + toolPeakKb / 1024 + " MB";
        toolPeakKb = 0;
        return peaks;
    }

    private static long peakKb(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException endedOrNotLinux) {
            return 0;
        }
    }

    private String logs() throws IOException {
        StringBuilder logs = new StringBuilder();
        for (int machine : running.keySet()) {
            logs.append("\n--- machine ").append(machine).append('\n').append(tail("machine-" + machine));
        }
        return logs.toString();
    }

    private String tail(String log) throws IOException {
        List<String> lines = Files.readAllLines(directory.resolve(log + ".log"), StandardCharsets.ISO_8859_1);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }

    @Override
    public void close() {
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
