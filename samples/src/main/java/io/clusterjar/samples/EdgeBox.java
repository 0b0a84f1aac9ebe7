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
 * What an application on a small machine far away embeds: the data of a central Redis to read, whatever becomes of the
 * link, and a box for what it has to tell, which goes to the centre when the link is up.
 *
 * <ul>
 *   <li>{@link #read}: a replica of the centre with the Chronicle store. Without the link it shows what it had last, and
 *       is the same after the machine was switched off.
 *   <li>{@link #tell}: returns when the event lasts on this machine's disk. Each event comes to the centre once and in
 *       order, in the stream {@code events:NAME}, under the id that it has here: see {@link Courier}.
 * </ul>
 *
 * <p>Any thread may call.
 */
final class EdgeBox implements AutoCloseable {
    static final String EVENTS = "events";

    private final EmbeddedRedis copy;
    private final EmbeddedRedis box;
    private final Courier courier;

    /**
     * Takes up what {@code directory} has, and follows {@code centre} from now on.
     *
     * @param name of this box, which no other has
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

    /** What the centre had under {@code key} when the link was up last, or null. */
    @Nullable
    String read(String key) {
        return (String) copy.initialMaster().execute("GET", key);
    }

    /** Whether the link is up and the copy complete. */
    boolean isInSync() {
        return String.valueOf(copy.initialMaster().execute("INFO", "replication"))
                .contains("master_link_status:up");
    }

    /** Notes an event; its id. Should the machine lose its power now, it is sent all the same. */
    String tell(Map<String, String> event) {
        List<String> words = new ArrayList<>(List.of("XADD", EVENTS, "*"));
        event.forEach((field, value) -> words.addAll(List.of(field, value)));
        return Objects.toString(box.initialMaster().execute(words.toArray(String[]::new)));
    }

    /** How many events are not at the centre yet. */
    long waiting() {
        return box.initialMaster().execute("XLEN", EVENTS) instanceof Long count ? count : 0;
    }

    /** Where others on this machine find the copy. */
    int copyPort() {
        return copy.port();
    }

    /** Where others on this machine can add events. */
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
