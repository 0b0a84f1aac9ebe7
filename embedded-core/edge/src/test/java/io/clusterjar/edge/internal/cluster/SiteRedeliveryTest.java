package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.outbox.KeyEvent;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** A site changes between the delivery of events and their loss on the central server. */
@Tag("slow")
class SiteRedeliveryTest {
    private static final int MACHINES = 4;
    private static final int KEYS = 12;

    private final List<String> acknowledged = new ArrayList<>();

    enum Change {
        FAILOVER,
        LOST_DISK,
        RESIZE
    }

    @ParameterizedTest
    @TieredSource(
            value = "LOST_DISK",
            addsLong = {"FAILOVER", "RESIZE"})
    void shouldSendLostEventsAgainOnceAndInTheOrderOfEachKey(Change change) {
        try (SimulatedSite site = start(Long.getLong("clusterjar.test.eventSeed", 0) + change.ordinal());
                SimulatedOutbox outbox = new SimulatedOutbox(site)) {
            SiteClients clients = new SiteClients(site);
            outbox.stalls = false;
            IntStream.range(0, MACHINES).forEach(outbox::startForwarder);
            write(site, clients, outbox);
            site.run(5_000);

            if (change == Change.RESIZE) {
                site.resize(1, 0, false);
            }
            site.crash(0, CrashMode.POWER_LOSS);
            site.run(20_000);
            if (change == Change.LOST_DISK) {
                outbox.loseDisk(0);
                site.start(0, true);
                site.awaitPlacement(MACHINES);
            }
            write(site, clients, outbox);
            outbox.emptyCentralServer();
            write(site, clients, outbox);
            site.cluster
                    .await()
                    .until("all have arrived", () -> outbox.delivered().size() >= acknowledged.size());
            if (change == Change.FAILOVER) {
                site.run(120_000); // the central server forgets released IDs
                site.start(0, false);
            }
            site.run(30_000);

            List<String> delivered = outbox.delivered();
            assertThat(delivered).containsExactlyInAnyOrderElementsOf(acknowledged);
            for (int key = 0; key < KEYS; key++) {
                String prefix = "stock:" + key + " ";
                assertThat(delivered)
                        .filteredOn(event -> event.startsWith(prefix))
                        .isEqualTo(acknowledged.stream()
                                .filter(event -> event.startsWith(prefix))
                                .toList());
            }
            assertThat(outbox.warnings).noneMatch(warning -> warning.contains("no longer has them"));
        }
    }

    private static SimulatedSite start(long seed) {
        SimulatedSite site = new SimulatedSite(
                seed,
                MACHINES,
                MACHINES,
                2,
                false,
                builder -> Handles.settings(builder)
                        .addCompletion(resolved ->
                                SiteSettings.outboxLimits(resolved.config(), new QueueLimits(1000, 1 << 20))));
        IntStream.range(0, MACHINES).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(MACHINES);
        return site;
    }

    private void write(SimulatedSite site, SiteClients clients, SimulatedOutbox outbox) {
        for (int i = 0; i < 2 * KEYS; i++) {
            String key = "stock:" + i % KEYS;
            String value = key + " " + acknowledged.size();
            CallOptions options = CallOptions.DEFAULT
                    .withMajority()
                    .withEvent(() -> KeyEvent.encode(List.of(Bytes.utf8("value"), Bytes.utf8(value))));
            assertThat(clients.call(1, options, "DECR", key).failure()).isEmpty();
            acknowledged.add(value);
        }
        site.cluster
                .await()
                .until("the queues are empty", () -> outbox.findUndelivered().isEmpty());
    }
}
