package io.clusterjar.edge.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several deliveries for one queue, as after a failover. The machine's own outbox is offline. */
class KeyEventDeliveryTest {
    private static final String IDS = "{events}:outbox:ids";

    private final EmbeddedRedis central =
            EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();
    private final ClusterNode master = central.initialMaster();
    private final InProcessConnections connection =
            InProcessConnections.administrative(Handles.deployment(central).launcher());
    private EdgeRedis edge;
    private long nowMs;

    @BeforeEach
    void start(@TempDir Path directory) {
        edge = EdgeRedis.builder(directory)
                .outbox(Upstream.at("127.0.0.1", 1), "events")
                .start();
        write();
    }

    @AfterEach
    void close() {
        edge.close();
        central.close();
    }

    private void write() {
        edge.client().withEvent(Map.of("sold", "tea")).incr("sales");
    }

    private void advance(Duration time) {
        nowMs += time.toMillis();
        central.clock().advance(time);
    }

    private Reply send(List<byte[]> command) {
        return new Reply(connection.call(
                Handles.server(master).managedNode(), Duration.ofMinutes(1), command.toArray(byte[][]::new)));
    }

    private static boolean hasEvents(List<byte[]> command) {
        return new String(command.getLast(), StandardCharsets.UTF_8).equals("tea");
    }

    private KeyEventDelivery delivery(KeyEventDelivery.Central link) {
        KeyQueue queue =
                new KeyQueue(Handles.server(EdgeHandles.deployment(edge).node(0)));
        return new KeyEventDelivery(
                List.of(queue), MemoryLogs.create(() -> nowMs), "events", link, () -> nowMs, warning -> {});
    }

    private void deliverAndRelease() throws IOException {
        KeyEventDelivery delivery = delivery(this::send);
        delivery.deliverBatch();
        delivery.deliverBatch();
    }

    @Test
    void shouldRefuseABatchThatHasStalledUntilItsIdsWereForgotten() throws IOException {
        delivery(command -> {
                    if (hasEvents(command)) {
                        deliverAndRelease();
                        advance(Duration.ofSeconds(CentralIds.WINDOW_SECONDS + 2));
                    }
                    return send(command);
                })
                .deliverBatch();

        assertThat(master.execute("XLEN", "events")).isEqualTo(1L);
        assertThat(((List<?>) master.execute("ZRANGE", IDS, "0", "-1"))
                        .stream().map(member -> member.toString().replaceAll(":.*", "")))
                .containsExactly("clock", "wall", "sender");
    }

    @Test
    void shouldRememberAnUnreleasedIdThroughStepsOfTheCentralClock() throws IOException {
        KeyEventDelivery unanswered = delivery(command -> {
            Reply reply = send(command);
            if (hasEvents(command)) {
                throw new IOException("lost reply");
            }
            return reply;
        });
        assertThatThrownBy(unanswered::deliverBatch).hasMessage("lost reply");

        var step = central.inject(FaultSpec.parse("skew " + master.name() + " offset=800d"));
        assertThatThrownBy(unanswered::deliverBatch).hasMessage("lost reply");
        step.close();
        deliverAndRelease();

        assertThat(master.execute("XLEN", "events")).isEqualTo(1L);
        assertThat(edge.client().execute("KEYS", "clusterjar:*")).isEqualTo(List.of());
    }

    @Test
    void shouldSendTheLastBatchAgainWhenTheCentralServerHasLostIt() throws IOException {
        write();
        KeyEventDelivery delivery = delivery(this::send);
        delivery.deliverBatch();
        master.execute("FLUSHALL");

        delivery.deliverBatch();

        assertThat(master.execute("XLEN", "events")).isEqualTo(2L);
        assertThat(delivery.lost()).isZero();
    }

    @Test
    void shouldKeepDeliveredEventsForTwoHoursAndThroughALongerOutage() throws IOException {
        AtomicBoolean down = new AtomicBoolean();
        KeyEventDelivery delivery = delivery(command -> {
            if (down.get()) {
                throw new IOException("down");
            }
            return send(command);
        });
        delivery.deliverBatch();
        nowMs += DeliveredLog.KEEP_MS - 1;
        delivery.deliverBatch();
        down.set(true);
        nowMs += DeliveredLog.KEEP_MS;
        delivery.deliverBatch();

        master.execute("FLUSHALL");
        down.set(false);
        nowMs += Redelivery.MAX_CHECK_MS;
        delivery.deliverBatch();
        assertThat(master.execute("XLEN", "events")).isEqualTo(1L);

        master.execute("FLUSHALL");
        write();
        delivery.deliverBatch();
        delivery.deliverBatch();
        assertThat(master.execute("XLEN", "events")).isEqualTo(1L);
        assertThat(delivery.lost()).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void shouldNotFailWhenTheNodeBecomesAReplicaDuringABatch() throws IOException {
        KeyEventDelivery delivery = delivery(command -> {
            if (hasEvents(command)) {
                edge.client().execute("REPLICAOF", "127.0.0.1", String.valueOf(master.port()));
                central.await()
                        .untilAsserted(() -> assertThat((String) edge.client().execute("INFO", "replication"))
                                .contains("master_link_status:up"));
            }
            return send(command);
        });

        assertThat(delivery.deliverBatch()).isEqualTo(Delivery.Result.NOTHING_QUEUED);
    }
}
