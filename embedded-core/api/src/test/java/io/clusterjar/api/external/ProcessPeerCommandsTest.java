package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.RealServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The event loop must keep relaying while a server process waits for another node. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ProcessPeerCommandsTest {
    @Tag("slow")
    @Test
    void shouldMoveASlotWhenTheServersWaitForTheirReplicasAndForEachOther() {
        try (EmbeddedCluster cluster = ProcessCrashTest.startWith(
                RealServer.VALKEY_9_1,
                () -> EmbeddedCluster.builder()
                        .masters(2)
                        .replicas(1)
                        .engine(NodeEngine.PROCESS)
                        .start())) {
            ClusterNode source = cluster.masterOf("a");
            ClusterNode target = cluster.masterOf("b");
            String slot = Integer.toString(EmbeddedCluster.slotOf("a"));
            source.execute("SET", "a", "moved");

            target.execute("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id(), "TIMEOUT", "9000");
            source.execute("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id(), "TIMEOUT", "9000");
            source.execute("MIGRATE", target.host(), Integer.toString(target.port()), "a", "0", "9000");
            target.execute("cluster", "setslot", slot, "node", target.id(), "TIMEOUT", "9000");

            assertThat(cluster.masterOf("a")).isEqualTo(target);
            assertThat(target.execute("GET", "a")).isEqualTo("moved");
            assertThatThrownBy(() -> source.execute("CLUSTER", "SETSLOT", slot))
                    .isInstanceOf(RedisErrorException.class);

            assertThatThrownBy(() -> target.execute("SHUTDOWN")).hasMessageContaining("did not reply");
            cluster.await().until("the node is down", () -> !target.isRunning());
        }
    }
}
