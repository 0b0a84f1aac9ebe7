package io.clusterjar.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A Sentinel process on a free loopback port, with its configuration file in a temporary directory. */
public final class RealSentinel implements AutoCloseable {
    private static final long START_TIMEOUT_MS = 60_000;
    private static final int ATTEMPTS = 5;

    private final Process process;
    private final Path directory;
    private final int port;

    private RealSentinel(Process process, Path directory, int port) {
        this.process = process;
        this.directory = directory;
        this.port = port;
    }

    /**
     * Starts a Sentinel and waits until it responds. Skips the test if the server's binary is missing.
     *
     * @param lines configuration directives, such as {@code "sentinel monitor mymaster 127.0.0.1 6379 2"}
     */
    public static RealSentinel start(RealServer server, String... lines) {
        Path binary = RealRedis.require(server);
        for (int attempt = 1; ; attempt++) {
            try {
                return tryStart(binary, lines);
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new UncheckedIOException(server + " does not start as a sentinel", e);
                }
            }
        }
    }

    private static RealSentinel tryStart(Path binary, String... lines) throws IOException {
        int port = FreePorts.next();
        Path directory = Files.createTempDirectory("real-sentinel");
        String text = "port " + port + "\ndir " + directory + "\nbind 127.0.0.1\n" + String.join("\n", lines) + "\n";
        Path file = Files.writeString(directory.resolve("sentinel.conf"), text);
        Process process = new ProcessBuilder(List.of(binary.toString(), file.toString(), "--sentinel"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        RealSentinel sentinel = new RealSentinel(process, directory, port);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        try {
            sentinel.awaitReady();
        } catch (IOException e) { // the port was taken; the next attempt uses another
            sentinel.close();
            throw e;
        }
        return sentinel;
    }

    private void awaitReady() throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS);
        while (true) {
            try (RespClient client = connect()) {
                RealRedis.requireSameProcess(process, client, port);
                return;
            } catch (UncheckedIOException notYet) {
                if (!process.isAlive() || System.nanoTime() > deadlineNs) {
                    throw new IOException(
                            "no answer on port=" + port + ": " + Files.readString(directory.resolve("log")), notYet);
                }
                LockSupport.parkNanos(2_000_000);
            }
        }
    }

    public int port() {
        return port;
    }

    public RespClient connect() {
        try {
            return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the current content of the configuration file. */
    public String file() {
        try {
            return Files.readString(directory.resolve("sentinel.conf"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process and deletes its directory. Idempotent. */
    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            if (Files.exists(directory)) {
                try (Stream<Path> files = Files.walk(directory)) {
                    for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
