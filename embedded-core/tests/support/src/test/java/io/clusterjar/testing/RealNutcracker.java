package io.clusterjar.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A twemproxy process on free loopback ports. If the binary is missing, the test is skipped or fails (see
 * {@link OptionalProgram}).
 */
public final class RealNutcracker implements AutoCloseable {
    private static final long START_TIMEOUT_MS = 60_000;
    private static final int ATTEMPTS = 10;

    private final Process process;
    private final Path directory;
    private final int[] ports;
    private final int statsPort;

    private RealNutcracker(Process process, Path directory, int[] ports, int statsPort) {
        this.process = process;
        this.directory = directory;
        this.ports = ports;
        this.statsPort = statsPort;
    }

    /**
     * Starts the process and waits until every pool accepts connections.
     *
     * @param pools the YAML directives of each pool, without {@code listen}
     */
    public static RealNutcracker start(List<String> pools) {
        Path binary = OptionalProgram.NUTCRACKER.require();
        for (int attempt = 1; ; attempt++) {
            try {
                return start(binary, pools);
            } catch (IOException e) {
                boolean taken = String.valueOf(e.getMessage()).contains("Address already in use");
                if (!taken || attempt == ATTEMPTS) { // another process may have taken a port
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private static RealNutcracker start(Path binary, List<String> pools) throws IOException {
        int firstPort = FreePorts.consecutive(pools.size() + 1);
        int[] ports = IntStream.rangeClosed(firstPort, firstPort + pools.size()).toArray();
        Path directory = Files.createTempDirectory("real-nutcracker");
        StringBuilder file = new StringBuilder();
        for (int i = 0; i < pools.size(); i++) {
            file.append("pool")
                    .append(i)
                    .append(":\n  listen: 127.0.0.1:")
                    .append(ports[i])
                    .append('\n');
            pools.get(i).lines().forEach(line -> file.append("  ").append(line).append('\n'));
        }
        Path config = Files.writeString(directory.resolve("nutcracker.yml"), file);
        int statsPort = ports[pools.size()];
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        binary.toString(),
                        "-c",
                        config.toString(),
                        "-a",
                        "127.0.0.1",
                        "-s",
                        Integer.toString(statsPort),
                        "-i",
                        "10",
                        "-o",
                        log.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("out").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        RealNutcracker nutcracker = new RealNutcracker(process, directory, ports, statsPort);
        nutcracker.awaitListening(pools.size());
        return nutcracker;
    }

    private void awaitListening(int pools) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS);
        for (int pool = 0; pool < pools; ) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports[pool])) {
                pool += socket.isConnected() ? 1 : 0;
            } catch (IOException notYet) {
                if (!process.isAlive() || System.nanoTime() > deadlineNs) {
                    String log =
                            Files.readString(directory.resolve("out")) + Files.readString(directory.resolve("log"));
                    close();
                    throw new IOException("nutcracker does not start: " + log, notYet);
                }
                LockSupport.parkNanos(2_000_000);
            }
        }
    }

    /** Returns the port of the pool with the given zero-based index. */
    public int port(int pool) {
        return ports[pool];
    }

    public RespClient connect(int pool) {
        try {
            return new RespClient(new Socket(InetAddress.getLoopbackAddress(), ports[pool]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the output of the statistics port. */
    public String stats() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), statsPort)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
