package io.clusterjar.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.LinkCut;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.replication.ReplicationWorld.Client;
import io.clusterjar.replication.ReplicationWorld.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@code FAILOVER} and {@code SHUTDOWN} while the replica is unreachable or still synchronising. */
class LeavingMasterTest {
    private final ReplicationWorld world = new ReplicationWorld();
    private final Node master = world.node("master", "rdb-key-save-delay=5000");
    private final Node replica = world.node("replica");

    @AfterEach
    void close() {
        world.close();
    }

    private void handOverToNobody() {
        replica.follow(master);
        InjectedFault silence = world.world.network().cut(Links.between("master", "replica"), LinkCut.BLACKHOLE);
        master.call("SET a 1");
        master.call("FAILOVER TO 127.0.0.1 " + replica.address.port() + " FORCE TIMEOUT 300");
        world.pass(1200);
        InjectedFault refusal = world.world.network().cut(Links.between("master", "replica"), LinkCut.RESET);
        silence.close();
        world.pass(1200);
        assertThat(master.info("role")).isEqualTo("slave");
        assertThat(master.info("master_failover_state")).isEqualTo("failover-in-progress");
        assertThat(master.call("SET a 2")).startsWith("-READONLY");
        refusal.close();
    }

    @Test
    void shouldHandOverAsSoonAsTheReplicaCanBeReached() {
        handOverToNobody();
        world.pass(200);
        assertThat(replica.info("role")).isEqualTo("master");
        assertThat(master.info("master_failover_state")).isEqualTo("no-failover");
    }

    @Test
    void shouldBeMasterAgainWhenTheFailoverIsCalledOff() {
        handOverToNobody();
        assertThat(master.call("FAILOVER ABORT")).isEqualTo("+OK\r\n");
        assertThat(master.call("SET a 2")).isEqualTo("+OK\r\n");
        world.pass(2000);
        assertThat(master.info("role")).isEqualTo("master");
        assertThat(replica.info("role")).isEqualTo("slave");
    }

    @Test
    void shouldLetItsClientsWriteAgainAsSoonAsTimeIsUp() {
        replica.follow(master);
        world.world.network().cut(Links.between("master", "replica"), LinkCut.BLACKHOLE);
        master.call("SET a 1");
        for (int i = 0; i < 3; i++) {
            master.call("FAILOVER TIMEOUT 200");
            Client writer = master.client();
            assertThat(writer.call("SET a 2")).isEmpty();
            world.pass(300);
            assertThat(writer.text()).isEqualTo("+OK\r\n");
        }
    }

    @Test
    void shouldNotEndBeforeAReplicaHasAllThatIsStillBeingSynchronised() {
        master.call("DEBUG POPULATE 1000");
        replica.call("REPLICAOF 127.0.0.1 " + master.address.port());
        world.pass(1500);
        Client operator = master.client();
        operator.call("SHUTDOWN NOSAVE");
        world.pass(1000);
        assertThat(operator.closed).isFalse();

        world.pass(8000);

        assertThat(operator.closed).isTrue();
        assertThat(replica.call("DBSIZE")).isEqualTo(":1000\r\n");
    }
}
