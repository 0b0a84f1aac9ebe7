package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.replication.ReplicationFixture.Client;
import io.clusterjar.engine.replication.ReplicationFixture.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when {@code WAIT} blocks and when it returns. */
class AcknowledgementsTest {
    private final ReplicationFixture fixture = new ReplicationFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldAnswerWaitersWhenReplicasAcknowledge() {
        Node master = fixture.node("master");
        fixture.node("replica").replicateFrom(master);
        Client client = master.client();
        client.call("SET a 1");
        assertThat(client.call("WAIT 1 0")).isEqualTo(":1\r\n");
        assertThat(client.call("WAIT 2 100")).isEmpty();
        fixture.advance(100);
        assertThat(client.text()).isEqualTo(":1\r\n");
        client.call("MULTI");
        client.call("WAIT 5 0");
        assertThat(client.call("EXEC")).isEqualTo("*1\r\n:1\r\n");
        assertThat(client.call("WAITAOF 1 0 0")).startsWith("-ERR WAITAOF cannot be used when numlocal is set");
    }

    @Test
    void shouldAcknowledgeAFullSyncAsFsyncedWhenAppendfsyncIsNo() {
        Node master = fixture.node("master");
        fixture.node("first").replicateFrom(master);
        Node replica = fixture.node("second");
        assertThat(replica.call("CONFIG SET appendonly yes appendfsync no")).isEqualTo("+OK\r\n");
        Client client = master.client();
        client.call("SET a 1");
        assertThat(client.call("WAITAOF 0 1 0")).isEmpty();

        replica.replicateFrom(master);
        fixture.advance(3000);
        assertThat(client.text()).isEqualTo("*2\r\n:0\r\n:1\r\n");

        client.call("SET a 2");
        assertThat(client.call("WAITAOF 0 1 3000")).isEmpty();
        fixture.advance(3000);
        assertThat(client.text()).isEqualTo("*2\r\n:0\r\n:0\r\n");
    }

    /** A deletion by active expiry does not count as a write of the next client. */
    @Test
    void shouldWaitForNoDeletionsButItsOwn() {
        Node master = fixture.node("master");
        fixture.node("replica").replicateFrom(master);
        fixture.runtime.network().isolate("replica", LinkCut.BLACKHOLE);
        master.call("SET short 1 PX 300");
        fixture.advance(1000);
        Client reader = master.client();
        reader.call("GET a");
        assertThat(reader.call("WAIT 1 500")).isEqualTo(":1\r\n");

        master.call("DEBUG SET-ACTIVE-EXPIRE 0");
        master.call("SET short 1 PX 300");
        fixture.advance(1000);
        reader.call("GET short"); // lazy expiry deletes the key
        assertThat(reader.call("WAIT 1 500")).isEmpty();
    }

    /** The deletion of a migrated key counts as a write of the client that sent {@code MIGRATE}. */
    @Test
    void shouldWaitForTheDeletionOfAMigratedKey() {
        Node master = fixture.node("master");
        Node target = fixture.node("target");
        fixture.node("replica").replicateFrom(master);
        master.call("SET k v");
        fixture.advance(1000);
        fixture.runtime.network().isolate("replica", LinkCut.BLACKHOLE);
        Client mover = master.client();
        assertThat(mover.call("MIGRATE 127.0.0.1 " + target.address.port() + " k 0 1000"))
                .isEqualTo("+OK\r\n");
        assertThat(mover.call("WAIT 1 500")).isEmpty();
    }

    @Test
    void shouldRejectATimeoutOutOfRange() {
        Node master = fixture.node("master");
        assertThat(master.call("WAIT 1 9223372036854775807")).isEqualTo("-ERR timeout is out of range\r\n");
        assertThat(master.call("WAIT 1 -1")).isEqualTo("-ERR timeout is negative\r\n");
        assertThat(master.info("blocked_clients")).isEqualTo("0");
    }

    @Test
    void shouldForgetAWaiterWhenItIsUnblocked() {
        Node master = fixture.node("master");
        Client client = master.client();
        String id = client.call("CLIENT ID").substring(1).strip();
        client.call("SET a 1");
        assertThat(client.call("WAIT 1 0")).isEmpty();
        master.call("CLIENT UNBLOCK " + id + " ERROR");
        assertThat(client.text()).startsWith("-UNBLOCKED");
        assertThat(client.call("WAIT 2 0")).isEmpty();
        Client gone = master.client();
        gone.call("WAIT 1 0");
        gone.close();

        fixture.node("replica").replicateFrom(master);
        assertThat(client.text()).isEmpty(); // the current WAIT needs two replicas; the earlier ones no longer apply
        master.call("CLIENT UNBLOCK " + id);
        assertThat(client.text()).isEqualTo(":1\r\n");
    }

    @Test
    void shouldUnblockClientsWhenTheMasterBecomesAReplica() {
        Node master = fixture.node("master");
        Node other = fixture.node("other");
        Client waiter = master.client();
        waiter.call("WAIT 1 0");
        Client popper = master.client();
        popper.call("BLPOP l 0");

        master.replicateFrom(other);

        assertThat(waiter.text()).startsWith("-UNBLOCKED");
        assertThat(popper.text()).startsWith("-UNBLOCKED");
        assertThat(waiter.closed).isTrue();
        assertThat(master.call("WAIT 0 0")).startsWith("-ERR WAIT cannot be used with replica instances.");
    }

    /** A manual failover waits until a replica has exactly the offset that the master had when the pause began. */
    @Test
    void shouldDeferGetackUntilThePauseEnds() {
        Node master = fixture.node("master");
        Client raw = master.client();
        raw.call("PSYNC ? -1");
        raw.call("REPLCONF ACK 0");
        master.call("CLIENT PAUSE 500 WRITE");
        long offset = master.offset();
        Client waiter = master.client();
        assertThat(waiter.call("WAIT 2 0")).isEmpty();
        assertThat(master.offset()).isEqualTo(offset);
        assertThat(raw.text()).isEmpty();

        fixture.advance(600);
        assertThat(raw.text()).contains("GETACK");
        master.call("FAILOVER"); // requests the replica offsets immediately
        assertThat(raw.text()).contains("GETACK");
    }
}
