package io.clusterjar.edge.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Machines;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.TlsDirectory;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** An outbox whose deliveries keep failing. The test replaces the forwarder's thread, to skip its back-off. */
@Tag("slow")
class OutboxEnduranceTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @TieredSource(
            value = "RESET, false",
            addsLong = {"REFUSED, false", "REJECTED, false", "REFUSED, true", "REJECTED, true"})
    void shouldNotGrowWhenDeliveriesFail(Failure failure, boolean tls) throws Exception {
        try (BrokenPeer peer = new BrokenPeer(failure);
                EdgeRedis edge = EdgeRedis.builder(directory.resolve("data")).start()) {
            Upstream upstream = Upstream.at("127.0.0.1", peer.port()).password("secret");
            Forwarder forwarder = forwarderWithEvent(
                    Machines.of(edge),
                    tls
                            ? upstream.tls(TlsDirectory.create(directory.resolve("tls"))
                                    .ca())
                            : upstream);

            new Endurance(directory)
                    .firstRound(tls ? 250 : 1000)
                    .assertNoGrowth(peer.counting(
                            1, () -> assertThat(forwarder.attempt()).isPositive()));
            assertThat(edge.health().reasonCodes()).contains("OUTBOX_UNDELIVERED");
        }
    }

    private static Forwarder forwarderWithEvent(Machine machine, Upstream upstream) {
        OutboxSettings settings = new OutboxSettings(EdgeHandles.settings(upstream), "events", 10, 1000, 0, false);
        EventQueue queue =
                new EventQueue(machine.closeLater(new OutboxStorage(machine.settings(), machine.monitor())), settings);
        queue.open();
        assertThat(queue.addAll(List.of(EventQueue.words("sale", "1")))).isEmpty();
        CentralStream central = new CentralStream(settings, new CentralNodes(settings), machine.names());
        Delivery delivery =
                new QueueDelivery(queue, MemoryLogs.create(() -> 0), central, 0, () -> 0, warning -> {}, () -> {});
        return new Forwarder("outbox", delivery, central, machine.monitor(), () -> {});
    }
}
