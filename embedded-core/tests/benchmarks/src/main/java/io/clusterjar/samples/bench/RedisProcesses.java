package io.clusterjar.samples.bench;

import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Server processes for comparisons, on loopback and by default without persistence. Closing kills them and deletes
 * their files.
 */
final class RedisProcesses implements AutoCloseable {
    private static final long TIMEOUT_NS = 60_000_000_000L;

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    private interface Condition {
        boolean holds() throws IOException;
    }

    RedisProcesses() throws IOException {
        directory = Files.createTempDirectory("redis");
    }

    /** Connects to a loopback port, with a timeout that allows for operations on large data sets. */
    static Jedis connect(int port) {
        return new Jedis("127.0.0.1", port, (int) (TIMEOUT_NS / 1_000_000));
    }

    /** Starts the given server binary with additional options and returns its port. */
    int start(String binary, String... options) throws IOException, InterruptedException {
        return start(List.of(binary), options);
    }

    /**
     * Starts {@code clusterjar server} in a new JVM without flags, with additional options, and returns its port. Unlike
     * {@code up}, that command records no requests.
     */
    int startEmbedded(String... options) throws IOException, InterruptedException {
        String classes = ChildJvms.join(ChildJvms.ownClassPath());
        return start(
                List.of(ChildJvms.JAVA, "-cp", classes, io.clusterjar.cli.Main.class.getName(), "server"), options);
    }

    private int start(List<String> program, String... options) throws IOException {
        int port = freePort();
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1", "--save", "", "--appendonly", "no"));
        command.addAll(List.of(options));
        return start(port, command);
    }

    /** Starts nutcracker with the given configuration, which must listen on {@code port}. */
    void startNutcracker(int port, String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("nutcracker-" + port + ".yml"), yaml);
        start(port, List.of("nutcracker", "-c", file.toString(), "-a", "127.0.0.1", "-s", "" + freePort()));
    }

    private int start(int port, List<String> command) throws IOException {
        Path home = Files.createTempDirectory(directory, "port-" + port + "-"); // a port number may be reused
        processes.add(new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
        ports.add(port);
        return port;
    }

    /** Waits until every server replies to {@code PING}. */
    void awaitPongs() throws IOException, InterruptedException {
        for (int port : ports) {
            awaitReply(port, "+PONG", "*1\r\n$4\r\nPING"); // nutcracker has no inline commands
        }
    }

    /**
     * Forms a cluster with {@code replicas} for each master, and waits until all nodes report {@code cluster_state:ok}.
     */
    void createCluster(int replicas) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("redis-cli", "--cluster", "create"));
        ports.forEach(port -> command.add("127.0.0.1:" + port));
        command.addAll(List.of("--cluster-replicas", "" + replicas, "--cluster-yes"));
        run(command.toArray(String[]::new));
        for (int port : ports) {
            awaitReply(port, "cluster_state:ok", "CLUSTER INFO");
        }
    }

    /** Waits until this number of replicas has synchronised, and every node knows their roles. */
    void awaitReplicas(int replicas) throws IOException, InterruptedException {
        for (int port : ports) {
            try (Jedis client = connect(port)) {
                await(
                        "port " + port + " to see " + replicas + " synchronised replicas",
                        () -> !client.info("replication").contains("master_link_status:down")
                                && client.clusterNodes().split("slave ", -1).length == replicas + 1);
            }
        }
    }

    static void awaitReply(int port, String expected, String request) throws IOException, InterruptedException {
        await("port " + port + " to reply with " + expected, () -> repliesWith(port, expected, request));
    }

    private static boolean repliesWith(int port, String expected, String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] reply = new byte[2048];
            int length = socket.getInputStream().read(reply);
            return new String(reply, 0, Math.max(0, length), StandardCharsets.US_ASCII).contains(expected);
        } catch (ConnectException _) {
            return false; // not yet listening
        }
    }

    private static void await(String description, Condition condition) throws IOException, InterruptedException {
        long endNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() - endNs < 0) {
            if (condition.holds()) {
                return;
            }
            Thread.sleep(1);
        }
        throw new IllegalStateException("Timed out waiting for " + description);
    }

    /** Returns the process that was started first. */
    Process first() {
        return processes.get(0);
    }

    /** Returns the process that listens on a port. */
    Process at(int port) {
        return processes.get(ports.lastIndexOf(port));
    }

    /** Returns the total CPU time of the processes. */
    long cpuNs() {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    /** Runs a command to completion and returns its output. */
    static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output;
        try (InputStream in = process.getInputStream()) {
            output = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        if (process.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ":\n" + output);
        }
        return output;
    }

    /** Returns a free port whose cluster bus port is also free. */
    static int freePort() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        while (true) {
            try (ServerSocket probe = new ServerSocket(0, 0, loopback)) {
                if (probe.getLocalPort() > Address.MAX_PORT - Address.BUS_PORT_OFFSET) {
                    continue;
                }
                try (ServerSocket bus = new ServerSocket(probe.getLocalPort() + Address.BUS_PORT_OFFSET, 0, loopback)) {
                    return bus.getLocalPort() - Address.BUS_PORT_OFFSET;
                }
            } catch (java.net.BindException _) {
                Thread.onSpinWait(); // the bus port is in use; try another port
            }
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(Process::destroyForcibly);
        for (Process process : processes) {
            process.onExit().join();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
