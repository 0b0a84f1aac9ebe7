package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.cluster.SimulatedBus.FakeNode;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.profile.ServerProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rate at which a node dials a peer that refuses its bus connections. */
class ReconnectBackoffTest {
    private static SimulatedBus withCrashedPeer(boolean site) {
        SimulatedBus bus = new SimulatedBus();
        bus.site = site;
        bus.formCluster(3, 0);
        bus.nodes.get(2).crash();
        return bus;
    }

    private static KnownNode peer(SimulatedBus bus) {
        return bus.nodes.get(0).lookup(bus.nodes.get(2));
    }

    private static long timeUntilFlaggedMs(boolean site, int flags) {
        SimulatedBus bus = withCrashedPeer(site);
        long crashedMs = bus.nowMs;
        assertThat(bus.runUntil(10_000, () -> peer(bus).hasFlag(flags))).isTrue();
        return bus.nowMs - crashedMs;
    }

    @ParameterizedTest
    @CsvSource({"false, 600", "true, 60"})
    void shouldBackOffOnlyOnASiteAndAfterTheNodeTimeout(boolean site, int dialsPerMinute) {
        SimulatedBus bus = withCrashedPeer(site);
        FakeNode survivor = bus.nodes.get(0);
        survivor.dials = 0;
        bus.run(bus.nodeTimeoutMs);
        assertThat(survivor.dials).isEqualTo(20);

        survivor.dials = 0;
        bus.run(60_000);
        assertThat(survivor.dials).isEqualTo(dialsPerMinute);
    }

    @Test
    void shouldStartTheNodeTimeoutOnASiteWhenTheLinkCloses() {
        assertThat(timeUntilFlaggedMs(true, NodeFlag.PFAIL | NodeFlag.FAIL)).isBetween(2000L, 2200L);
        assertThat(timeUntilFlaggedMs(true, NodeFlag.FAIL))
                .isLessThanOrEqualTo(timeUntilFlaggedMs(false, NodeFlag.FAIL));
    }

    /** The counts are those of the real servers. */
    @ParameterizedTest
    @CsvSource({"REDIS_8_8, 15000, 240", "VALKEY_9_1, 15000, 30", "VALKEY_9_1, 5000, 80", "VALKEY_9_1, 2000, 240"})
    void shouldDialByVersionWhenAPeerHasCrashed(ServerProfile profile, long nodeTimeoutMs, int dials) {
        SimulatedBus bus = withCrashedPeer(false);
        bus.profile = profile;
        bus.nodeTimeoutMs = nodeTimeoutMs;
        bus.nodes.get(0).dials = 0;

        bus.run(24_000);

        assertThat(bus.nodes.get(0).dials).isEqualTo(dials);
    }

    /** A paused node answers, but opens no link of its own. */
    @ParameterizedTest
    @CsvSource({"false, 210", "true, 1010"})
    void shouldGetAPongSoonWhenThePeerReturns(boolean paused, long limitMs) {
        for (long downMs = 60_000; downMs < 61_000; downMs += 100) {
            SimulatedBus bus = withCrashedPeer(true);
            bus.run(downMs);
            bus.nodes.get(2).paused = paused;
            bus.nodes.get(2).restart();

            assertThat(bus.runUntil(limitMs, () -> peer(bus).pingSentMs() == 0))
                    .as("after %d ms", downMs)
                    .isTrue();
        }
    }
}
