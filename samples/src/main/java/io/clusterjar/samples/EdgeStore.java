package io.clusterjar.samples;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.ServerVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;

/**
 * Local storage for an edge application: a replica of a central Redis server, and an outbox for events.
 *
 * <p>{@link #read} uses the replica. It returns the last replicated data while the link is down, also after a restart.
 *
 * <p>{@link #enqueue} appends to the outbox. {@link OutboxForwarder} delivers each event once and in order, with its
 * local ID, to the central stream {@code events:NAME}.
 *
 * <p>This class is thread-safe.
 */
final class EdgeStore implements AutoCloseable {
    static final String EVENTS = "events";

    private final EmbeddedRedis replica;
    private final EmbeddedRedis outbox;
    private final OutboxForwarder forwarder;

    /** Opens a store with the default server version. */
    EdgeStore(Path directory, String name, HostAndPort server) {
        this(directory, name, server, null);
    }

    /**
     * Opens the data in {@code directory} and starts replicating from {@code server}.
     *
     * @param name a name that is unique among all edge stores
     * @param version a version that can replicate from {@code server}, or null for the default
     */
    EdgeStore(Path directory, String name, HostAndPort server, @Nullable ServerVersion version) {
        replica = builder(version)
                .name("copy")
                .storage(ChronicleStorage.at(directory.resolve("copy")).expecting(1_000_000, 200))
                .start();
        try {
            replica.initialMaster().execute("REPLICAOF", server.getHost(), Integer.toString(server.getPort()));
            outbox = builder(version)
                    .name("box")
                    .storage(ChronicleStorage.at(directory.resolve("box")).expecting(100_000, 200))
                    .config("appendfsync", "always")
                    .start();
        } catch (RuntimeException e) {
            replica.close();
            throw e;
        }
        forwarder = new OutboxForwarder(outbox.initialMaster().client(), server, EVENTS + ":" + name);
        forwarder.start();
    }

    private static EmbeddedRedisBuilder builder(@Nullable ServerVersion version) {
        return version == null
                ? EmbeddedRedis.builder()
                : EmbeddedRedis.builder().version(version);
    }

    /** Returns the last replicated value of {@code key}, or null. */
    @Nullable
    String read(String key) {
        return (String) replica.initialMaster().execute("GET", key);
    }

    /** Returns true if the replication link is up and the initial synchronisation has finished. */
    boolean isInSync() {
        return String.valueOf(replica.initialMaster().execute("INFO", "replication"))
                .contains("master_link_status:up");
    }

    /** Queues an event and returns its ID. The event is on disk when this method returns. */
    String enqueue(Map<String, String> event) {
        List<String> args = new ArrayList<>(List.of("XADD", EVENTS, "*"));
        event.forEach((field, value) -> args.addAll(List.of(field, value)));
        return Objects.toString(outbox.initialMaster().execute(args.toArray(String[]::new)));
    }

    /** Returns the number of undelivered events. */
    long pendingEvents() {
        return outbox.initialMaster().execute("XLEN", EVENTS) instanceof Long count ? count : 0;
    }

    /** Returns the local port of the replica. */
    int replicaPort() {
        return replica.port();
    }

    /** Returns the local port of the outbox. */
    int outboxPort() {
        return outbox.port();
    }

    @Override
    public void close() {
        forwarder.close();
        replica.close();
        outbox.close();
    }
}
