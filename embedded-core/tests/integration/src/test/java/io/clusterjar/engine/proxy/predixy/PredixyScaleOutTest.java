package io.clusterjar.engine.proxy.predixy;

import static io.clusterjar.engine.proxy.predixy.ProxyClient.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** predixy when nodes are added. A real master takes no keys for two seconds, in which predixy can refresh. */
class PredixyScaleOutTest extends ProxyScenario {
    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void shouldFollowRedirectsToAnAddedMasterWhenTheIntervalIsShort(String interval) {
        EmbeddedCluster cluster = startWithKeys("RefreshInterval " + interval);
        Resharding migration = cluster.reshard("b").to(cluster.addMaster(), ReshardStep.ALL_MOVED);

        assertThat(client.calls("GET b", "MGET a b")).containsExactly("B", "[A, B]");
        migration.close();
    }

    @Test
    void shouldPassOnRedirectsToAnAddedMasterWhenTheIntervalIsLong() {
        EmbeddedCluster cluster = startWithKeys("RefreshInterval 2001ms");
        ClusterNode added = cluster.addMaster();
        cluster.reshard("b").to(added);

        assertThat(client.call("GET b")).isEqualTo("-MOVED 3300 " + added.address());
    }

    @Test
    void shouldScanAnAddedMaster() {
        EmbeddedCluster cluster = startWithKeys();
        cluster.reshard("b").to(cluster.addMaster());

        // The low bits of a cursor select the group.
        assertThat(client.call("SCAN 3")).isEqualTo("[0, [b]]");
    }

    @Test
    void shouldFollowRedirectsToAnAddedReplicaWhenItIsPromoted() {
        EmbeddedCluster cluster = startWithKeys("RefreshInterval 2");
        ClusterNode added = cluster.addReplica(master);
        added.execute("CLUSTER", "FAILOVER", "TAKEOVER");
        cluster.await().until("the old master is a replica", () -> !master.isMaster());

        assertThat(client.call("SET b C")).isEqualTo(OK);
    }

    /** The second round follows a reset, which removes the node. Peers list a node under its announced address. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", "localhost"})
    void shouldHideARebalanceWhenTheClockIsFrozen(String announcedIp) {
        var builder = cluster().replicas(0);
        EmbeddedCluster cluster =
                (announcedIp.isEmpty() ? builder : builder.config("cluster-announce-ip", announcedIp)).start();
        deployment = cluster;
        try (LocalClient local = cluster.proxy(predixy()).client()) {
            for (int round = 0; round < 2; round++) {
                cluster.reset();
                local.execute("MSET", "b", "B", "{06S}", "first slot");
                cluster.clock().freeze();
                ClusterNode added = cluster.addMaster();
                cluster.rebalance();

                assertThat(cluster.masterOf("{06S}")).isEqualTo(added);
                assertThat(local.get("{06S}")).isEqualTo("first slot");
            }
        }
    }

    @Test
    void shouldAddANodeWhenTheProxyIsDown() {
        EmbeddedCluster cluster = startWithKeys();
        proxy.crash();
        cluster.reshard("b").to(cluster.addMaster());
        proxy.restart();

        assertThat(connect().call("GET b")).isEqualTo("B");
    }

    private EmbeddedCluster startWithKeys(String... directives) {
        EmbeddedCluster cluster = cluster().replicas(0).startStepped(1);
        deployment = cluster;
        master = currentMaster();
        proxy = cluster.proxy(predixy(directives));
        client = connect();
        assertThat(client.call("MSET a A b B")).isEqualTo(OK);
        advanceMs(10);
        return cluster;
    }
}
