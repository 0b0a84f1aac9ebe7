package io.clusterjar.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.fault.FaultRegistry.Entry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FaultRegistryTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
    private final FaultRegistry registry = Handles.deployment(cluster).faultRegistry();
    private final ClusterNode replica = cluster.replicas().get(0);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Injects one fault of each group that is listed or healed separately. */
    private List<Fault> injectOneOfEach() {
        ClusterNode target = cluster.masters().stream()
                .filter(master -> master != cluster.masterOf("k"))
                .findFirst()
                .orElseThrow();
        return List.of(
                cluster.reshard("k").to(target, ReshardStep.OPENED),
                replica.crash(),
                cluster.network().tcpRetries(5),
                cluster.when(RequestPattern.command("GET")).delay(Duration.ofMillis(1)),
                cluster.network().messages().to(replica).hold(),
                cluster.network().isolate(replica));
    }

    private List<Long> ids() {
        return registry.active().stream().map(Entry::id).toList();
    }

    @Test
    void shouldListNetworkFaultsFirstAndEachGroupOldestFirst() {
        List<Fault> faults = injectOneOfEach();

        assertThat(ids()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(cluster.faults())
                .isEqualTo(Stream.of(2, 3, 4, 5, 1, 0)
                        .map(index -> faults.get(index).description())
                        .toList());
    }

    @Test
    void shouldHealOnlyThatFaultWhenItsEntryIsClosed() {
        List<Fault> faults = injectOneOfEach();

        for (int id = faults.size(); id >= 1; id--) {
            cluster.activeFaults().get(id - 1).close();
            assertThat(faults.get(id - 1).isActive()).isFalse();
            assertThat(cluster.faults()).hasSize(id - 1);
            assertThat(ids()).doesNotContain((long) id);
        }
        assertThat(replica.isRunning()).isTrue();
    }

    @Test
    void shouldKeepNodeFaultsAndMigrationsWhenNetworkIsHealed() {
        injectOneOfEach();

        cluster.network().heal();

        assertThat(ids()).containsExactly(1L, 2L);
    }

    @Test
    void shouldNotReuseIdsWhenDeploymentIsReset() {
        injectOneOfEach();

        cluster.reset();
        cluster.network().isolate(replica);

        assertThat(ids()).containsExactly(7L);
    }

    @Test
    void shouldAssignNewIdWhenNodeFaultIsReplaced() {
        replica.clock().skew(Duration.ofSeconds(1));
        replica.clock().skew(Duration.ofSeconds(2));

        assertThat(ids()).containsExactly(2L);
        assertThat(ids()).doesNotContain(1L);
        assertThat(replica.clock().skew()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void shouldDeactivateEveryFaultWhenDeploymentIsClosed() {
        List<Fault> faults = injectOneOfEach();

        cluster.close();

        assertThat(faults).noneMatch(Fault::isActive);
    }

    @Test
    void shouldListNothingWhenDeploymentIsClosed() {
        injectOneOfEach();

        cluster.close();

        assertThat(registry.active()).isEmpty();
    }
}
