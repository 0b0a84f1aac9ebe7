package io.clusterjar.samples;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Empty cluster-mode server processes on free loopback ports. Closing kills them and deletes their files. */
final class RedisProcesses implements AutoCloseable {
    private static final long START_TIMEOUT_NS = 20_000_000_000L;
    private static final long POLL_MS = 5;

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    private RedisProcesses(Path directory) {
        this.directory = directory;
    }

    /**
     * Starts the servers and waits until they reply to PING.
     *
     * @param binary name or path of {@code redis-server} or {@code valkey-server}
     * @throws UsageException if a server cannot be started
     */
    static RedisProcesses start(String binary, int count, long nodeTimeoutMs) throws IOException, InterruptedException {
        RedisProcesses servers = new RedisProcesses(Files.createTempDirectory("clusterjar-graduate"));
        try {
            for (int i = 0; i < count; i++) {
                servers.start(binary, nodeTimeoutMs);
            }
            for (int i = 0; i < count; i++) {
                servers.awaitReady(i);
            }
            return servers;
        } catch (IOException | InterruptedException | RuntimeException e) {
            servers.close();
            throw e;
        }
    }

    private void start(String binary, long nodeTimeoutMs) throws IOException {
        int port = freePort();
        Path workDirectory = Files.createDirectory(directory.resolve(Integer.toString(port)));
        List<String> command = new ArrayList<>(List.of(binary, "--port", "" + port, "--cluster-port", "" + freePort()));
        command.addAll(List.of("--bind", "127.0.0.1", "--cluster-enabled", "yes", "--save", ""));
        command.addAll(List.of("--cluster-node-timeout", "" + nodeTimeoutMs, "--repl-diskless-sync-delay", "0"));
        try {
            processes.add(new ProcessBuilder(command)
                    .directory(workDirectory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(workDirectory.resolve("log").toFile())
                    .start());
        } catch (IOException e) {
            throw new UsageException(binary + " cannot be started: " + e.getMessage());
        }
        ports.add(port);
    }

    private void awaitReady(int index) throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + START_TIMEOUT_NS;
        while (true) {
            try (Jedis jedis = new Jedis("127.0.0.1", ports.get(index))) {
                jedis.ping();
                return;
            } catch (JedisConnectionException e) {
                if (!processes.get(index).isAlive() || System.nanoTime() - deadlineNs > 0) {
                    Path log = directory.resolve(ports.get(index) + "/log");
                    throw new UsageException("the server on port " + ports.get(index) + " did not start; its log: "
                            + Files.readString(log));
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    /** Returns the client ports. */
    List<Integer> ports() {
        return List.copyOf(ports);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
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
