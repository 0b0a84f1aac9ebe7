package io.clusterjar.clients.typed;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A {@code redis-server} process on loopback, without persistence. */
public final class RedisProcess implements AutoCloseable {
    private static final int START_ATTEMPTS = 5;
    private static final int START_TIMEOUT_MS = 30_000;
    private static final long RETRY_DELAY_NS = 5_000_000;

    private final Process process;
    private final Path directory;
    private final int port;

    private RedisProcess(Process process, Path directory, int port) {
        this.process = process;
        this.directory = directory;
        this.port = port;
    }

    /** Returns true if a server is installed or required. If it is required but missing, {@link #start} fails. */
    public static boolean available() {
        if ("required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"))) {
            return true;
        }
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of(path.split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "redis-server")));
    }

    static RedisProcess start() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return tryStart();
            } catch (IOException e) {
                if (attempt == START_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Fails if another process binds the port between the probe and the start. */
    private static RedisProcess tryStart() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path directory = Files.createTempDirectory("real-redis");
        Process process = new ProcessBuilder(
                        "redis-server",
                        "--port",
                        Integer.toString(port),
                        "--bind",
                        "127.0.0.1",
                        "--save",
                        "",
                        "--appendonly",
                        "no",
                        "--dir",
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        RedisProcess server = new RedisProcess(process, directory, port);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        server.awaitReady();
        return server;
    }

    private void awaitReady() throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS);
        while (true) {
            try (Jedis client = new Jedis("127.0.0.1", port, START_TIMEOUT_MS)) {
                if (client.info("server").contains("process_id:" + process.pid() + "\r\n")) {
                    return;
                }
                close();
                throw new IOException("port=" + port + " is another server's by now");
            } catch (JedisException notYet) {
                if (!process.isAlive() || System.nanoTime() > deadlineNs) {
                    close();
                    throw new IOException("no answer on port=" + port, notYet);
                }
                LockSupport.parkNanos(RETRY_DELAY_NS);
            }
        }
    }

    int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        try {
            process.waitFor(START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Files.deleteIfExists(directory);
    }
}
