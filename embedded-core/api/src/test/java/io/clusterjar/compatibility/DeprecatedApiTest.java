package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClientView;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.HeldMessages;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import io.clusterjar.check.Succession;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Source code that was written against early snapshots compiles and does what it did. */
@SuppressWarnings("deprecation")
class DeprecatedApiTest {
    private final Simulation simulation = Simulation.of(EmbeddedRedis.builder()).duration(Duration.ofMillis(10));

    @Test
    void shouldRunThatManySeedsWhenGivenACount() {
        List<Long> seeds = new ArrayList<>();
        Simulation recording = simulation.workload(run -> seeds.add(run.seed()));

        recording.seeds(5, 3).run().assertPassed();
        recording.seeds(Long.MAX_VALUE, 1).run().assertPassed();

        assertThat(seeds).containsExactly(5L, 6L, 7L, Long.MAX_VALUE);
    }

    @Test
    void shouldRejectTheCountWhenItIsOutOfRange() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> simulation.seeds(1, 0))
                .withMessageContaining("count=0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> simulation.seeds(Long.MAX_VALUE, 2))
                .withMessageContaining("count=2");
    }

    @Test
    void shouldFreeThePortsAndTheNameWhenAViewIsClosed() throws IOException {
        ClientView second;
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClientView first;
            try (ClientView view = redis.clientView("application")) {
                first = view;
            }
            second = redis.clientView("application");
            first.close();

            assertThat(second).isNotSameAs(first).isSameAs(redis.clientView("application"));
        }
        second.close();

        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClientView view = redis.clientView("application");
            int port = view.portOf(redis.master());
            new Socket(redis.master().host(), port).close();

            view.close();

            assertThatThrownBy(() -> new Socket(redis.master().host(), port).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void shouldDiscardHeldMessagesWhenTheyAreDropped() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1);
                HeldMessages pings =
                        cluster.network().messages(BusMessageType.PING).hold()) {
            cluster.await().fastForward().until("a ping is held", () -> pings.held() > 0);

            pings.drop();

            assertThat(pings.held()).isZero();
            assertThat(pings.isActive()).isTrue();
        }
    }

    @Test
    void shouldRestrictALinkWhenItsPlanesAreGiven() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            Network.Link link = redis.network().link(redis.node(0), redis.node(1));
            Duration latency = Duration.ofSeconds(1);

            assertThat(link.planes(Plane.BUS, Plane.REPLICATION)
                            .latency(latency)
                            .description())
                    .isEqualTo(link.on(Plane.BUS, Plane.REPLICATION)
                            .latency(latency)
                            .description())
                    .isNotEqualTo(link.latency(latency).description());
            assertThatIllegalArgumentException().isThrownBy(link::planes);
        }
    }

    @Test
    void shouldDefaultTheNewComponentWhenAnOldRecordConstructorIsCalled() {
        SeedResult result = simulation.runSeed(1);

        assertThat(new Succession(1, "node-1", "node-2", 7, "", Duration.ZERO))
                .isEqualTo(Succession.promotion(1, "node-1", "node-2", 7));
        assertThat(new SeedResult(
                        result.seed(),
                        result.plan(),
                        result.violation(),
                        result.violatedAt(),
                        result.replayLine(),
                        result.traceHash(),
                        result.probes(),
                        result.events()))
                .isEqualTo(result);
    }
}
