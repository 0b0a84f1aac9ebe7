package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.RedisErrorException;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The JUnit tutorial's test of {@code min-replicas-to-write}. */
class MinReplicasTest {
    @Test
    @RedisCluster(replicas = 1, minReplicasToWrite = 1, nodeTimeout = "60s")
    void shouldRefuseWritesWithoutAReplica(EmbeddedCluster cluster, @Master("cart:42") ClusterNode oldMaster) {
        Fault partition = cluster.network().isolate(oldMaster);
        assertEquals("OK", oldMaster.execute("SET", "cart:42", "lost"));
        cluster.clock().advance(Duration.ofSeconds(15));
        assertRefusesWrites(oldMaster);

        ClusterNode newMaster =
                cluster.await().fastForward().masterOf("cart:42").isNot(oldMaster);
        assertRefusesWrites(newMaster);

        partition.close();
        cluster.await().fastForward().converged();
        assertNull(newMaster.execute("GET", "cart:42"));
        assertEquals("OK", newMaster.execute("SET", "cart:42", "book"));
    }

    static void assertRefusesWrites(ClusterNode master) {
        var error = assertThrows(RedisErrorException.class, () -> master.execute("SET", "cart:42", "pen"));
        assertEquals("NOREPLICAS Not enough good replicas to write.", error.getMessage());
    }
}
