package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each kind of simulated deployment has one accessor, and the other accessors name it. */
class SceneAccessorsTest {
    private static Run runOf(Simulation simulation) {
        List<Run> runs = new ArrayList<>();
        simulation.duration(Duration.ofSeconds(1)).workload(runs::add).runSeed(1);
        return runs.get(0);
    }

    @Test
    void shouldOfferSentinelWhenTheSimulationHasSentinels() {
        Run run = runOf(Simulation.of(EmbeddedSentinel.builder()));

        assertThat(run.sentinel()).isSameAs(run.deployment());
        assertThatThrownBy(run::cluster).hasMessageEndingWith("a Sentinel deployment; use sentinel()");
        assertThatThrownBy(run::redis).hasMessageEndingWith("a Sentinel deployment; use sentinel()");
    }

    @Test
    void shouldNameTheRightAccessorWhenThereAreNoSentinels() {
        assertThatThrownBy(runOf(Simulation.of(EmbeddedCluster.builder()))::sentinel)
                .hasMessage("sentinel() is not available because this is a cluster; use cluster()");
        assertThatThrownBy(runOf(Simulation.of(EmbeddedRedis.builder()))::sentinel)
                .hasMessageEndingWith("a standalone deployment; use redis()");
    }
}
