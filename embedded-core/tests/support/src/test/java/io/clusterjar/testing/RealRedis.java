package io.clusterjar.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A reference server process on a free loopback port, with a temporary directory and no persistence. If the binary is
 * missing, the test is skipped or fails (see {@link RealServer}).
 */
public final class RealRedis implements AutoCloseable {
    private static final long START_TIMEOUT_MS = 60_000;
    private static final int ATTEMPTS = 5;

    private final RealServer server;
    private final List<String> command;
    private final Path directory;
    private final int port;
    private volatile Process process;
    private boolean crashed;

    private RealRedis(RealServer server, List<String> command, Path directory, int port) throws IOException {
        this.server = server;
        this.command = command;
        this.directory = directory;
        this.port = port;
        this.process = spawn();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> process.destroyForcibly()));
    }

    private Process spawn() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /**
     * Starts Redis 7.2 and waits until it responds.
     *
     * @param options additional arguments, such as {@code "--hash-max-listpack-entries", "4"}
     */
    public static RealRedis start(String... options) {
        return start(RealServer.REDIS_7_2, options);
    }

    /** Starts the given server with additional arguments and waits until it responds. */
    public static RealRedis start(RealServer server, String... options) {
        Path binary = require(server);
        for (int attempt = 1; ; attempt++) {
            try {
                return tryStart(server, binary, FreePorts.next(), options);
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new UncheckedIOException(server + " does not start", e);
                }
            }
        }
    }

    /** Starts the given server on a port that the caller has chosen, and waits until it responds. */
    public static RealRedis startOnPort(RealServer server, int port, String... options) {
        try {
            return tryStart(server, require(server), port, options);
        } catch (IOException e) {
            throw new UncheckedIOException(server + " does not start", e);
        }
    }

    /** Returns the server's binary. If it is missing, skips the test, or fails it if servers are required. */
    public static Path require(RealServer server) {
        return OptionalProgram.require(server.toString(), server.binary());
    }

    private static RealRedis tryStart(RealServer server, Path binary, int port, String... options) throws IOException {
        Path directory = Files.createTempDirectory("real-redis");
        List<String> args = new ArrayList<>(List.of(binary.toString(), "--port", Integer.toString(port)));
        args.addAll(List.of("--bind", "127.0.0.1", "--save", "", "--appendonly", "no", "--dir", directory.toString()));
        args.addAll(List.of("--logfile", directory.resolve("redis.log").toString()));
        args.addAll(List.of(options));
        RealRedis redis = new RealRedis(server, args, directory, port);
        try {
            redis.awaitReady();
        } catch (IOException e) {
            try {
                redis.close();
            } catch (IllegalStateException ended) { // the port was taken; the next attempt uses another
                e.addSuppressed(ended);
            }
            throw e;
        }
        return redis;
    }

    private void awaitReady() throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS);
        while (true) {
            try (RespClient client = connect()) {
                requireSameProcess(process, client, port);
                return;
            } catch (UncheckedIOException notYet) {
                if (!process.isAlive() || System.nanoTime() > deadlineNs) {
                    throw new IOException("no answer on port=" + port + ": " + log(), notYet);
                }
                java.util.concurrent.locks.LockSupport.parkNanos(2_000_000);
            }
        }
    }

    /** Fails if another server bound the port before {@code process} did. */
    static void requireSameProcess(Process process, RespClient client, int port) throws IOException {
        String info = client.call("INFO", "server");
        if (info.contains("process_id:") && !info.contains("process_id:" + process.pid() + "\r\n")) {
            throw new IOException("port=" + port + " is another's by now");
        }
    }

    private String log() throws IOException {
        Path file = directory.resolve("redis.log");
        return Files.exists(file) ? Files.readString(file) : "(no log)";
    }

    public RealServer server() {
        return server;
    }

    /** Returns the directory of the server's files, which include {@code redis.log}. */
    public Path directory() {
        return directory;
    }

    public int port() {
        return port;
    }

    /** Returns the version, such as {@code 7.0.15}. */
    public String version() {
        try (RespClient client = connect()) {
            String info = client.call("INFO", "server");
            int at = info.indexOf("redis_version:") + "redis_version:".length();
            return info.substring(at, info.indexOf('\r', at));
        }
    }

    /** Kills the server with SIGKILL and keeps its files. */
    public void crash() {
        crashed = true;
        process.destroyForcibly();
        try {
            process.waitFor(START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restarts a crashed server with the same command line and files, and waits until it responds. */
    public void restart() {
        try {
            process = spawn();
            crashed = false;
            awaitReady();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RespClient connect() {
        try {
            return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Stops the server and deletes its directory. Throws with the log if the server exited unexpectedly. Idempotent.
     */
    @Override
    public void close() {
        if (!Files.exists(directory)) {
            return;
        }
        boolean ended = !crashed && !process.isAlive();
        // A forked child would otherwise keep writing to the directory while it is deleted.
        List<ProcessHandle> processes = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        try {
            String log = ended ? log() : "";
            processes.forEach(ProcessExit::await);
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                    Files.deleteIfExists(file);
                }
            }
            if (ended) {
                throw new IllegalStateException(this + " has ended by itself: " + log);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return server + " on port " + port;
    }
}
