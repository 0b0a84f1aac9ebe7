package io.clusterjar.samples;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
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
 * <p>{@link #tell} appends to the outbox. {@link Courier} delivers each event once and in order, with its local ID, to
 * the central stream {@code events:NAME}.
 *
 * <p>This class is thread-safe.
 */
final class EdgeBox implements AutoCloseable {
    static final String EVENTS = "events";

    private final EmbeddedRedis copy;
    private final EmbeddedRedis box;
    private final Courier courier;

    /**
     * Opens the data in {@code directory} and starts replicating from {@code server}.
     *
     * @param name a name that is unique among all edge stores
     */
    EdgeBox(Path directory, String name, HostAndPort centre) {
        copy = EmbeddedRedis.builder()
                .name("copy")
                .storage(ChronicleStorage.at(directory.resolve("copy")).expecting(1_000_000, 200))
                .start();
        try {
            copy.initialMaster().execute("REPLICAOF", centre.getHost(), Integer.toString(centre.getPort()));
            box = EmbeddedRedis.builder()
                    .name("box")
                    .storage(ChronicleStorage.at(directory.resolve("box")).expecting(100_000, 200))
                    .config("appendfsync", "always")
                    .start();
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
        courier = new Courier(box.initialMaster().client(), centre, EVENTS + ":" + name);
        courier.start();
    }

    /** Returns the last replicated value of {@code key}, or null. */
    @Nullable
    String read(String key) {
        return (String) copy.initialMaster().execute("GET", key);
    }

    /** Returns true if the replication link is up and the initial synchronisation has finished. */
    boolean isInSync() {
        return String.valueOf(copy.initialMaster().execute("INFO", "replication"))
                .contains("master_link_status:up");
    }

    /** Queues an event and returns its ID. The event is on disk when this method returns. */
    String tell(Map<String, String> event) {
        List<String> words = new ArrayList<>(List.of("XADD", EVENTS, "*"));
        event.forEach((field, value) -> words.addAll(List.of(field, value)));
        return Objects.toString(box.initialMaster().execute(words.toArray(String[]::new)));
    }

    /** Returns the number of undelivered events. */
    long waiting() {
        return box.initialMaster().execute("XLEN", EVENTS) instanceof Long count ? count : 0;
    }

    /** Returns the local port of the replica. */
    int copyPort() {
        return copy.port();
    }

    /** Returns the local port of the outbox. */
    int boxPort() {
        return box.port();
    }

    @Override
    public void close() {
        courier.close();
        copy.close();
        box.close();
    }
}
