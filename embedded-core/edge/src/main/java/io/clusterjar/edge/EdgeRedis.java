package io.clusterjar.edge;

import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.machine.Machine;
import java.nio.file.Path;
import java.util.Objects;

/**
 * An embedded Redis with production defaults, on one machine. Thread-safe.
 *
 * <pre>{@code
 * try (EdgeRedis edge = EdgeRedis.builder(Path.of("data")).start()) {
 *     edge.client().set("greeting", "hello");
 * }
 * }</pre>
 *
 * @since 0.2.0
 */
public final class EdgeRedis implements AutoCloseable {
    private final Machine machine;
    private final EdgeClient client;

    /** Starts the subsystems. If one fails, it closes the machine. */
    EdgeRedis(Machine machine) {
        this.machine = machine;
        try {
            client = new EdgeClient(machine.closeLater(new SessionPool(machine.name(), machine.nodes())));
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
    }

    /**
     * Returns a builder.
     *
     * @param directory holds the data. It is created if needed, and only one process can use it at a time.
     */
    public static EdgeRedisBuilder builder(Path directory) {
        return new EdgeRedisBuilder(Objects.requireNonNull(directory, "directory"));
    }

    /** Returns the in-process client, which all threads can share. It is closed with this instance. */
    public EdgeClient client() {
        return client;
    }

    /** Returns the port for clients. */
    public int port() {
        return machine.nodes().get(0).clientAddress().port();
    }

    Machine machine() {
        return machine;
    }

    /**
     * Flushes the data to disk, stops the nodes and releases the directory. A shutdown hook calls it when the JVM
     * exits, as on SIGTERM. Further calls have no effect.
     */
    @Override
    public void close() {
        machine.close();
    }

    /** Returns the name and the directory. */
    @Override
    public String toString() {
        return machine.toString();
    }
}
