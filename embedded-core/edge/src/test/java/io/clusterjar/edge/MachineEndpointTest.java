package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.internal.machine.MachineEndpoint;
import io.clusterjar.engine.config.MachineLink;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds events to an outbox whose fsync ends only when the test lets it. */
class MachineEndpointTest {
    private static final int MAX_WAITING_EVENTS = 64;

    private final BlockingQueue<String> begun = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> fsync = new CompletableFuture<>();
    private EdgeRedis edge;

    @BeforeEach
    void start(@TempDir Path directory) {
        edge = EdgeRedis.builder(directory).start();
        MachineEndpoint.start(edge.machine(), List.of(), 1, fields -> {
            begun.add(new String(fields.get(1), UTF_8));
            fsync.join();
        });
    }

    @AfterEach
    void close() {
        fsync.complete(true);
        edge.close();
    }

    private Socket send(String value) throws IOException {
        Socket client = new Socket("127.0.0.1", edge.port());
        client.setSoTimeout(60_000);
        client.getOutputStream()
                .write(("REPLCONF clusterjar-machine ADD-EVENT item " + value + "\r\n").getBytes(UTF_8));
        return client;
    }

    private Future<?> add(String value) {
        MachineLink link = edge.machine()
                .nodes()
                .get(0)
                .managedNode()
                .definition()
                .config()
                .machineLink();
        return Objects.requireNonNull(Objects.requireNonNull(link).handler())
                .addEvent(List.of("item".getBytes(UTF_8), value.getBytes(UTF_8)));
    }

    @Test
    void shouldServeOtherClientsAndReplyOnlyAfterTheFsync() throws IOException, InterruptedException {
        try (Socket client = send("tea")) {
            assertThat(begun.take()).isEqualTo("tea");
            assertThat(edge.client().execute("INFO", "clients")).asString().contains("blocked_clients:1");
            assertThat(client.getInputStream().available()).isZero();

            fsync.complete(true);

            assertThat(client.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("+OK\r\n");
        }
    }

    @Test
    void shouldLimitTheWaitingEventsAndDropThoseWithoutAClient() throws Exception {
        Future<?> current = add("first");
        assertThat(begun.take()).isEqualTo("first");
        List<Future<?>> waiting = Stream.<Future<?>>generate(() -> add("abandoned"))
                .limit(MAX_WAITING_EVENTS)
                .toList();
        assertThatThrownBy(add("refused")::get).hasMessageContaining("64 events that wait for the disk");

        waiting.forEach(event -> event.cancel(false));
        Future<?> last = add("last");
        fsync.complete(true);

        assertThat(last.get()).isEqualTo(current.get());
        assertThat(begun).containsExactly("last");
    }

    @Test
    @Tag("slow")
    void shouldReplyWithAnErrorWhenTheFsyncHangs() throws IOException {
        try (Socket client = send("tea")) {
            assertThat(client.getInputStream().readNBytes(31))
                    .asString(UTF_8)
                    .isEqualTo("-ERR The outbox has not fsynced");
        }
    }
}
