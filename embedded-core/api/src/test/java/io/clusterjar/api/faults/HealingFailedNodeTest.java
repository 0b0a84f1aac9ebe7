package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.launch.Launcher;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk error stops a node at the end of the event loop's iteration. These tests act before that iteration ends. */
class HealingFailedNodeTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1);
    private final Launcher launcher = Handles.deployment(cluster).launcher();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@0s+1s fail-fsync node-1",
                "@0s+1s full-disk node-1",
                "@0s+1s fail-fsync node-1; @0s+9s skew node-2 offset=1s" // the plan outlasts the step
            })
    void shouldRestartTheNodeWhenItsStepEnds(String plan) {
        launcher.after(SECOND, this::failNode);
        cluster.chaos(ChaosSpec.of(plan));

        cluster.clock().advance(SECOND.multipliedBy(2));

        assertRestarted();
    }

    @Test
    void shouldRestartTheNodeWhenThePlanIsClosed() {
        Chaos chaos = cluster.chaos(ChaosSpec.of("@0s+9s fail-fsync node-1"));
        cluster.clock().advance(SECOND);

        launcher.atSafepoint(() -> {
            failNode();
            chaos.close();
        });
        cluster.clock().advance(SECOND);

        assertRestarted();
    }

    @Test
    void shouldRestartTheNodeWhenAllFaultsAreHealed() {
        cluster.node(0).disk().failFsync();

        launcher.atSafepoint(() -> {
            failNode();
            cluster.healAll();
        });
        cluster.clock().advance(SECOND);

        assertRestarted();
    }

    @Test
    void shouldKeepRunningWhenRestarted() {
        healAfterFailure(() -> cluster.node(0).restart());

        assertRestarted();
    }

    @Test
    void shouldKeepRunningWhenCrashedAndRestarted() {
        healAfterFailure(() -> {
            cluster.node(0).crash();
            cluster.node(0).restart();
        });

        assertRestarted();
    }

    /** The reset clears the events. */
    @Test
    void shouldRestartTheNodeWhenReset() {
        healAfterFailure(cluster::reset);

        assertThat(cluster.node(0).state()).isEqualTo(NodeState.RUNNING);
        assertThat(cluster.isConverged()).isTrue();
    }

    private void healAfterFailure(Runnable nextAction) {
        Fault disk = cluster.node(0).disk().failFsync();
        launcher.atSafepoint(() -> {
            failNode();
            disk.close();
            nextAction.run();
        });
        cluster.clock().advance(SECOND);
    }

    private void failNode() {
        assertThatThrownBy(() -> cluster.node(0).execute("CLUSTER", "BUMPEPOCH"))
                .hasMessageContaining("nodes.conf");
    }

    private void assertRestarted() {
        assertThat(cluster.recentEvents()).anyMatch(event -> event.contains("node-1: stopped after an error"));
        assertThat(cluster.node(0).state()).isEqualTo(NodeState.RUNNING);
    }
}
