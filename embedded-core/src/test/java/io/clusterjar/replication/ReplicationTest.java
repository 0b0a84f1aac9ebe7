package io.clusterjar.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.LinkCut;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.replication.ReplicationWorld.Client;
import io.clusterjar.replication.ReplicationWorld.Node;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationTest {
    private final ReplicationWorld world = new ReplicationWorld();

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void shouldPassTheSameBytesOnWhenReplicasAreChained() {
        Node top = world.node("top");
        top.call("SET before 1");
        Client writer = top.client();
        writer.call("SELECT 3");
        writer.call("SET in-three 1");
        Node middle = world.node("middle").follow(top);
        writer.call("SET selected 1"); // the stream has database 3 selected when the last replica connects
        Node last = world.node("last").follow(middle);
        writer.call("SET after 2");
        writer.call("MULTI");
        writer.call("INCR n");
        writer.call("INCR n");
        writer.call("EXEC");
        world.pass(2000);

        for (Node node : new Node[] {middle, last}) {
            assertThat(node.offset()).isEqualTo(top.offset());
            assertThat(node.info("master_replid")).isEqualTo(top.info("master_replid"));
            assertThat(node.call("DEBUG DIGEST")).isEqualTo(top.call("DEBUG DIGEST"));
        }
        assertThat(top.info("connected_slaves")).isEqualTo("1");
        assertThat(middle.info("connected_slaves")).isEqualTo("1");
    }

    @Test
    void shouldGoOnWithThePromotedReplicaWhenTheMasterIsGone() {
        Node master = world.node("master");
        Node first = world.node("first").follow(master);
        Node second = world.node("second").follow(master);
        master.call("SET a 1");
        world.pass(1000);
        String id = master.info("master_replid");
        long offset = master.offset();

        first.call("REPLICAOF NO ONE");
        second.follow(first);
        first.call("SET a 2");
        master.follow(first);

        assertThat(first.info("sync_full")).isEqualTo("0");
        assertThat(first.info("sync_partial_ok")).isEqualTo("2");
        for (Node node : new Node[] {first, second, master}) {
            assertThat(node.call("GET a")).isEqualTo("$1\r\n2\r\n");
            assertThat(node.info("master_replid2")).isEqualTo(id);
            assertThat(node.info("second_repl_offset")).isEqualTo(Long.toString(offset + 1));
        }
    }

    @Test
    void shouldSynchroniseInFullWhenTheOldMasterWentOnAlone() {
        Node master = world.node("master");
        Node replica = world.node("replica").follow(master);
        replica.call("REPLICAOF NO ONE");
        master.call("SET lost 1");
        replica.call("SET kept 1");

        master.follow(replica);

        assertThat(replica.info("sync_full")).isEqualTo("1");
        assertThat(replica.info("sync_partial_err")).isEqualTo("1");
        assertThat(master.call("EXISTS lost kept")).isEqualTo(":1\r\n");
    }

    @Test
    void shouldKeepReplicasOfItsOwnWhenItsMasterChangesWithinOneHistory() {
        Node top = world.node("top");
        Node other = world.node("other").follow(top);
        Node middle = world.node("middle").follow(top);
        Node last = world.node("last").follow(middle);

        middle.follow(other);
        top.call("SET a 1");
        world.pass(1000);

        assertThat(last.call("GET a")).isEqualTo("$1\r\n1\r\n");
        assertThat(middle.info("sync_full")).isEqualTo("1");
        assertThat(middle.info("sync_partial_ok")).isEqualTo("0"); // the last replica stayed connected
    }

    @Test
    void shouldRefuseWritesWhenTooFewReplicasAreGood() {
        Node master = world.node("master", "min-replicas-to-write=1", "min-replicas-max-lag=3");
        assertThat(master.call("SET a 1")).isEqualTo("-NOREPLICAS Not enough good replicas to write.\r\n");
        world.node("replica").follow(master);
        assertThat(master.call("SET a 1")).isEqualTo("+OK\r\n");
        assertThat(master.info("min_slaves_good_slaves")).isEqualTo("1");

        world.world.network().isolate("replica", LinkCut.BLACKHOLE);
        world.pass(5000);

        assertThat(master.call("SET a 2")).startsWith("-NOREPLICAS");
        master.call("CONFIG SET min-replicas-max-lag 0");
        assertThat(master.call("SET a 2")).isEqualTo("+OK\r\n");
    }

    @Test
    void shouldDropEachOtherWhenNothingComesForTheTimeout() {
        Node master = world.node("master", "repl-timeout=12");
        Node replica = world.node("replica", "repl-timeout=12", "replica-serve-stale-data=no")
                .follow(master);
        world.pass(60_000);
        // pings and acknowledgements keep the link alive
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        InjectedFault cut = world.world.network().cut(Links.between("master", "replica"), LinkCut.BLACKHOLE);
        world.pass(15_000);
        assertThat(master.info("connected_slaves")).isEqualTo("0");
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        assertThat(replica.call("GET a")).startsWith("-MASTERDOWN Link with MASTER is down");
        master.call("SET a 1");
        cut.close();
        world.pass(20_000);
        assertThat(replica.call("GET a")).isEqualTo("$1\r\n1\r\n");
        assertThat(master.info("sync_partial_ok")).isEqualTo("1");
    }

    @Test
    void shouldPingByItsOwnPeriodWheneverReplicasCome() {
        Node master = world.node("master", "repl-ping-replica-period=3", "repl-timeout=7200");
        world.pass(4500);
        Client raw = master.client();
        raw.call("PSYNC ? -1");
        raw.text();
        world.pass(1300);
        assertThat(raw.text()).isEmpty();
        world.pass(300);
        assertThat(raw.text()).isEqualTo("*1\r\n$4\r\nping\r\n");
        master.call("CONFIG SET repl-ping-replica-period 3600");
        world.pass(3_500_000);
        assertThat(raw.text()).isEmpty();
        world.pass(100_000);
        assertThat(raw.text()).isEqualTo("*1\r\n$4\r\nping\r\n");
    }

    @Test
    void shouldPingThroughAClientPause() {
        Node master = world.node("master");
        Client raw = master.client();
        raw.call("PSYNC ? -1");
        raw.text();
        master.call("CLIENT PAUSE 100000 WRITE");
        world.pass(21_000);
        assertThat(raw.text()).contains("*1\r\n$4\r\nping\r\n");
    }

    @Test
    void shouldSendEmptyLinesWhileTheSnapshotIsDelayed() {
        Node master = world.node("master", "repl-diskless-sync-delay=5");
        Client raw = master.client();
        raw.call("REPLCONF capa eof");
        assertThat(raw.call("PSYNC ? -1")).isEmpty();
        assertThat(master.info("slave0")).contains("state=wait_bgsave");
        world.pass(3000);
        assertThat(raw.text()).matches("\n{2,4}");
        master.call("SET a 1");
        world.pass(3000);
        assertThat(raw.text()).containsPattern("^\n+\\+FULLRESYNC [0-9a-f]{40} \\d+\r\n\\$EOF:[0-9a-f]{40}\r\nREDIS");
        master.call("SET a 2");
        assertThat(raw.text()).isEmpty(); // no stream before the first acknowledgement
        assertThat(raw.call("REPLCONF ACK 0")).contains("SELECT", "SET");
    }

    @Test
    void shouldForgetItsHistoryWhenNoReplicaCameForLong() {
        Node master = world.node("master", "repl-backlog-ttl=10");
        Client raw = master.client();
        raw.call("PSYNC ? -1");
        master.call("SET a 1");
        String id = master.info("master_replid");
        raw.close();
        world.pass(5000);
        assertThat(master.info("repl_backlog_active")).isEqualTo("1");
        world.pass(10_000);
        assertThat(master.info("repl_backlog_active")).isEqualTo("0");
        assertThat(master.info("master_replid")).isNotEqualTo(id);
    }

    @Test
    void shouldDropAReplicaWhoseUnreadStreamIsTooLong() {
        Node master = world.node("master", "client-output-buffer-limit=replica 20000 0 0", "repl-backlog-size=16384");
        Client raw = master.client();
        raw.call("REPLCONF capa eof");
        raw.call("PSYNC ? -1"); // never acknowledges
        assertThat(master.info("connected_slaves")).isEqualTo("1");
        master.call("SET a " + "x".repeat(15_000));
        assertThat(master.info("connected_slaves")).isEqualTo("1");
        master.call("SET a " + "x".repeat(15_000));
        assertThat(master.info("connected_slaves")).isEqualTo("0");
    }

    @Test
    void shouldKeepItsMasterWhenTheClientsOfAUserAreKilled() {
        Node master = world.node("master");
        Node replica = world.node("replica").follow(master);
        replica.call("CLIENT KILL USER default");
        world.pass(2000);
        assertThat(master.info("sync_partial_ok")).isEqualTo("0");
        assertThat(replica.info("master_link_status")).isEqualTo("up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "REPLCONF ACK 1", "nosuch"})
    void shouldDropAReplicaThatWouldFindAReplyInItsStream(String request) {
        Node master = world.node("master");
        Client replica = master.client();
        replica.call("PSYNC ? -1");
        world.pass(100);
        replica.call("REPLCONF ACK 0");
        assertThat(replica.closed).isFalse();
        master.call("ACL SETUSER default -replconf");
        replica.text();

        assertThat(replica.call(request)).isEmpty();

        assertThat(replica.closed).isTrue();
    }

    @Test
    void shouldRefusePsyncWhileItsOwnMasterIsAway() {
        Node replica = world.node("replica");
        replica.call("REPLICAOF 127.0.0.1 1");
        assertThat(replica.call("PSYNC ? -1"))
                .isEqualTo("-NOMASTERLINK Can't SYNC while not connected with my master\r\n");
        assertThat(replica.call("ROLE")).contains("$7\r\nconnect").endsWith(":-1\r\n");
    }

    @Test
    void shouldTryAgainEachSecondWhenTheSnapshotIsDamaged() {
        ReplicationWorld.FalseMaster master = world.falseMaster("REDIS0011 and then nonsense");
        Node replica = world.node("replica");
        replica.call("SET a 1");
        replica.call("REPLICAOF 127.0.0.1 " + master.address.port());
        world.pass(4500);
        assertThat(master.asked).isBetween(4, 6);
        assertThat(replica.info("master_link_status")).isEqualTo("down");
        assertThat(replica.call("DBSIZE")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldLetNoReplicaKeepTheDataThatItHasLostWithADamagedSnapshot() {
        Node top = world.node("top");
        Node middle = world.node("middle").follow(top);
        Node last = world.node("last").follow(middle);
        top.call("SET a 1");
        middle.call(
                "REPLICAOF 127.0.0.1 " + world.falseMaster("REDIS0099").address.port());
        world.pass(2000);
        middle.call("REPLICAOF NO ONE");
        world.pass(2000);
        assertThat(middle.call("DBSIZE")).isEqualTo(":0\r\n");
        assertThat(last.info("master_link_status")).isEqualTo("up");
        assertThat(last.call("DBSIZE")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldLogNoDataThatItHasLostWithADamagedSnapshot() {
        Node node = world.node("node", "appendonly=yes");
        node.call("SET old 1");
        node.call(
                "REPLICAOF 127.0.0.1 " + world.falseMaster("REDIS0099").address.port());
        world.pass(2000);
        node.call("REPLICAOF NO ONE");
        node.call("SET new 1");
        world.pass(2000);
        assertThat(node.call("DEBUG LOADAOF")).isEqualTo("+OK\r\n");
        assertThat(node.call("KEYS *")).isEqualTo("*1\r\n$3\r\nnew\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"9223372036854775807", "9223372036854775808", "-7", "x"})
    void shouldKeepItsDataWhenTheMasterGivesAnOffsetThatCannotBeCountedOn(String offset) {
        ReplicationWorld.FalseMaster master = world.falseMaster(offset, "REDIS0011");
        Node replica = world.node("replica");
        replica.call("SET a 1");
        replica.call("REPLICAOF 127.0.0.1 " + master.address.port());
        world.pass(4500);
        assertThat(master.asked).isGreaterThan(1);
        assertThat(replica.call("DBSIZE")).isEqualTo(":1\r\n");
        assertThat(replica.offset()).isNotNegative();
    }

    @Test
    void shouldHandOverWhenTheMasterSaysSoInItsPsync() {
        Node master = world.node("master");
        Node replica = world.node("replica").follow(master);
        String id = replica.info("master_replid");
        assertThat(replica.call("PSYNC " + "0".repeat(40) + " 1 FAILOVER"))
                .isEqualTo("-ERR PSYNC FAILOVER replid must match my replid.\r\n");
        long next = replica.offset() + 1;
        assertThat(replica.call("PSYNC " + id + " " + next + " FAILOVER")).startsWith("+CONTINUE");
        assertThat(replica.info("role")).isEqualTo("master");
    }

    @Test
    void shouldKeepLocalWritesToItselfWhenAReplicaIsWritable() {
        Node top = world.node("top");
        Node middle = world.node("middle", "replica-read-only=no").follow(top);
        Node last = world.node("last").follow(middle);
        assertThat(middle.call("SET local 1")).isEqualTo("+OK\r\n");
        world.pass(1000);
        assertThat(last.call("EXISTS local")).isEqualTo(":0\r\n");
        assertThat(last.offset()).isEqualTo(top.offset());
        assertThat(last.call("SET a 1")).startsWith("-READONLY");
    }

    @Test
    void shouldRemoveOnlyWhatItsOwnClientsLetExpireWhenAReplicaIsWritable() {
        Node master = world.node("master");
        Node replica = world.node("replica", "replica-read-only=no").follow(master);
        master.call("DEBUG SET-ACTIVE-EXPIRE 0");
        master.call("SET theirs 1 PX 100");
        replica.call("SET own 1 PX 100");
        replica.call("SET lasting 1");
        replica.call("EVAL \"redis.call('SET', KEYS[1], 1, 'PX', 100)\" 1 scripted");
        assertThat(replica.call("DBSIZE")).isEqualTo(":4\r\n");
        world.pass(1000);
        assertThat(replica.call("DBSIZE")).isEqualTo(":2\r\n");
        assertThat(replica.call("EXISTS lasting")).isEqualTo(":1\r\n");
        assertThat(replica.info("expired_keys")).isEqualTo("2");
    }

    @Test
    void shouldHideExpiredKeysUntilTheMasterDeletesThem() {
        Node master = world.node("master");
        Node replica = world.node("replica").follow(master);
        master.call("DEBUG SET-ACTIVE-EXPIRE 0");
        master.call("SET a 1 PX 100");
        world.pass(1000);
        assertThat(replica.call("GET a")).isEqualTo("$-1\r\n");
        assertThat(replica.call("DBSIZE")).isEqualTo(":1\r\n");
        assertThat(master.call("GET a")).isEqualTo("$-1\r\n");
        world.pass(1000);
        assertThat(replica.call("DBSIZE")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldFailOverToNobodyAtAPortThatThereIsNot() {
        Node master = world.node("master");
        assertThat(master.call("FAILOVER TO 127.0.0.1 70000"))
                .isEqualTo("-ERR FAILOVER requires connected replicas.\r\n");
        Client raw = master.client();
        raw.call("REPLCONF listening-port 70000");
        raw.call("PSYNC ? -1");
        for (String port : new String[] {"70000", "-1"}) {
            assertThat(master.call("FAILOVER TO 127.0.0.1 " + port))
                    .isEqualTo("-ERR FAILOVER target HOST and PORT is not a replica.\r\n");
        }
        assertThat(master.call("FAILOVER")).isEqualTo("+OK\r\n");
        raw.call("REPLCONF ACK " + master.offset());
        assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
        assertThat(master.call("FAILOVER ABORT")).isEqualTo("+OK\r\n");
    }

    @Test
    void shouldGoOnWithItsMasterWhenTheSnapshotOfAnotherHasNotCome() {
        Node master = world.node("master");
        Node replica = world.node("replica").follow(master);
        master.call("SET a 1");
        replica.call("REPLICAOF 127.0.0.1 " + world.slowMaster().address.port());
        world.pass(1200);
        assertThat(replica.info("master_sync_in_progress")).isEqualTo("1");

        replica.follow(master);

        assertThat(replica.info("master_link_status")).isEqualTo("up");
        assertThat(replica.call("GET a")).isEqualTo("$1\r\n1\r\n");
        assertThat(master.info("sync_full")).isEqualTo("1");
        assertThat(master.info("sync_partial_ok")).isEqualTo("1");
    }

    /** Acknowledgements are sent once per second, so each arrives slightly more than a second after the last. */
    @Test
    void shouldCountTheLagOfReplicasInWholeSeconds() {
        Node master = world.node("master", "min-replicas-to-write=1", "min-replicas-max-lag=1");
        world.node("replica").follow(master);
        world.world.network().isolate("replica", LinkCut.BLACKHOLE);
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < 40; i++) {
            String before = master.info("slave0").replaceAll(".*lag=", "");
            String reply = master.call("SET a 1");
            if (master.info("slave0").endsWith("lag=" + before)) {
                seen.add(before);
                assertThat(reply.startsWith("+OK")).as("lag=%s", before).isEqualTo(Integer.parseInt(before) <= 1);
            }
            world.pass(70);
        }
        assertThat(seen).contains("1", "2");
    }
}
