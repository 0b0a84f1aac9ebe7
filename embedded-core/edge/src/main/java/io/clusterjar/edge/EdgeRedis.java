package io.clusterjar.edge;

import io.clusterjar.edge.internal.backup.Backup;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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
    private final @Nullable Outbox outbox;

    /** Starts the subsystems. If one fails, it closes the machine. */
    EdgeRedis(Machine machine, @Nullable OutboxSettings outboxSettings) {
        this.machine = machine;
        try {
            machine.startMonitoring();
            client = new EdgeClient(machine.closeLater(new SessionPool(machine.name(), machine.nodes())));
            outbox = outboxSettings == null ? null : new Outbox(OutboxService.start(machine, outboxSettings));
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

    /**
     * Writes the keys and functions of one moment as an RDB file, while clients continue. The node may be a replica,
     * even one whose link is down. The outbox, the configuration and the ACL users are not included.
     *
     * <p>The data is streamed to {@code temp-*.rdb} beside {@code file}, which is synced, verified and renamed. After a
     * failure or a kill an existing {@code file} is unchanged, but a kill leaves the temporary file. The backup waits
     * for a running AOF rewrite or save, and delays the next one.
     *
     * @throws io.clusterjar.ClusterjarException if the node is down or loading, stops, or writes no key for 60 seconds,
     *     or if it is a replica that has no keys and is not in sync
     * @throws java.io.UncheckedIOException if the file cannot be written, or the thread is interrupted
     * @throws IllegalArgumentException if the file is inside the directory of a node
     * @throws IllegalStateException on a machine of a cluster
     * @see EdgeRedisBuilder#restoreFrom
     */
    public void backup(Path file) {
        Backup.write(machine, Objects.requireNonNull(file, "file"));
    }

    /**
     * Returns the current health. It never waits for a node or a disk, and also works after {@link #close()}. The nodes
     * are sampled four times a second, and the disk space once a second.
     */
    public EdgeHealth health() {
        return machine.monitor().health();
    }

    /**
     * Returns the outbox.
     *
     * @throws IllegalStateException if {@link EdgeRedisBuilder#outbox} was not called
     */
    public Outbox outbox() {
        if (outbox == null) {
            throw new IllegalStateException(machine.name() + " has no outbox. Call outbox(..) on the builder");
        }
        return outbox;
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
