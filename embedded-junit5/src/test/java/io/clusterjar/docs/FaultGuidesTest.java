package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.Moment;
import io.clusterjar.Plane;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.SlotRange;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import io.clusterjar.junit5.View;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;

/** Runs the examples of the guides on faults, time and resharding. */
@RedisCluster(replicas = 1)
@SuppressWarnings("try") // the faults are only closed
class FaultGuidesTest {
    @Test
    void shouldFailOverWhenMasterIsIsolated(
            EmbeddedCluster cluster, @Master("cart:42") ClusterNode master, @Replica("cart:42") ClusterNode replica) {
        try (Fault isolation = cluster.network().isolate(master)) {
            cluster.await().fastForward().masterOf("cart:42").is(replica);
            assertTrue(master.isMaster()); // split brain: the old master has not noticed
        }
        cluster.await().fastForward().node(master).isReplicaOf(replica);
    }

    @Test
    void shouldServeStaleReadsWhenReplicationIsCutOneWay(
            EmbeddedCluster cluster,
            RedisClusterClient jedis,
            @Master("cart:42") ClusterNode master,
            @Replica("cart:42") ClusterNode replica) {
        jedis.set("cart:42", "book");
        cluster.await().replicated();

        Fault cut = cluster.network()
                .partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION).oneWay());
        jedis.set("cart:42", "pen");
        cluster.clock().advance(Duration.ofSeconds(5));
        assertEquals("book", replica.execute("GET", "cart:42"));

        cut.close();
        cluster.await().fastForward().replicated();
        assertEquals("pen", replica.execute("GET", "cart:42"));
    }

    @Test
    void shouldDelayReplicationWhenLinkIsSlow(
            EmbeddedCluster cluster,
            RedisClusterClient jedis,
            @Master("cart:42") ClusterNode master,
            @Replica("cart:42") ClusterNode replica) {
        cluster.network().link(master, replica).on(Plane.REPLICATION).latency(Duration.ofSeconds(10));
        jedis.set("cart:42", "book");
        assertNull(replica.execute("GET", "cart:42"));

        cluster.clock().advance(Duration.ofSeconds(11));
        assertEquals("book", replica.execute("GET", "cart:42"));
    }

    @Test
    void shouldDelayElectionWhenVotesAreHeld(
            EmbeddedCluster cluster, @Master("cart:42") ClusterNode master, @Replica("cart:42") ClusterNode replica) {
        try (HeldMessages votes = cluster.network()
                .messages(BusMessageType.FAILOVER_AUTH_ACK)
                .to(replica)
                .hold()) {
            master.crash();
            assertTrue(cluster.clock().advanceUntil(() -> votes.held() == 2, Duration.ofMinutes(1)));
            assertFalse(replica.isMaster());
        }
        cluster.await().fastForward().masterOf("cart:42").is(replica);
    }

    @Test
    void shouldLoseWriteWhenClientIsOnMinoritySide(
            EmbeddedCluster cluster,
            @View("z1") RedisClusterClient minority,
            @Master("cart:42") ClusterNode master,
            @Replica("cart:42") ClusterNode replica) {
        cluster.clientView("z1").placeWith(master);
        try (Fault isolation = cluster.network().isolate(master)) {
            assertEquals("OK", minority.set("cart:42", "book")); // acknowledged by the isolated master
            cluster.await().fastForward().masterOf("cart:42").is(replica);
        }
        cluster.await().fastForward().converged();
        assertNull(master.execute("GET", "cart:42")); // the write is lost
    }

    @Test
    void shouldKeepDataWhenMasterCrashes(
            EmbeddedCluster cluster,
            RedisClusterClient jedis,
            @Master("cart:42") ClusterNode master,
            @Replica("cart:42") ClusterNode replica) {
        jedis.set("cart:42", "book");
        cluster.await().replicated();

        master.crash();
        cluster.await().fastForward().masterOf("cart:42").is(replica);
        assertEquals("book", jedis.get("cart:42"));

        master.restart();
        cluster.await().fastForward().node(master).isReplicaOf(replica);
    }

    @Test
    void shouldFailToSaveWhenDiskIsFull(@Master("cart:42") ClusterNode master) {
        try (Fault full = master.disk().full()) {
            assertThrows(RedisErrorException.class, () -> master.execute("SAVE"));
        }
        assertEquals("OK", master.execute("SAVE"));
    }

    @Test
    void shouldExecuteTwiceWhenReplyIsLost(EmbeddedCluster cluster, RedisClusterClient jedis) {
        cluster.when(RequestPattern.command("INCR").key("visits").nth(1)).dropConnection(Moment.BEFORE_REPLY);

        jedis.incr("visits"); // Jedis retries, so the command runs twice

        assertEquals("2", jedis.get("visits"));
    }

    @Test
    void shouldRecordRequestsWhenJournalIsOpen(
            EmbeddedCluster cluster, RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
        try (Journal journal = cluster.journal()) {
            jedis.get("cart:42");

            JournalEntry get = journal.requests(RequestPattern.command("GET")).get(0);
            assertEquals(List.of("GET", "cart:42"), get.arguments());
            assertEquals(master, get.node());
        }
    }

    @Test
    void shouldExpireKeyWhenClockAdvances(EmbeddedCluster cluster, RedisClusterClient jedis) {
        try (Fault frozen = cluster.clock().freeze()) {
            jedis.set("session:1", "alice");
            jedis.expire("session:1", 60);

            cluster.clock().advance(Duration.ofSeconds(59));
            assertEquals(1, jedis.ttl("session:1"));

            cluster.clock().advance(Duration.ofSeconds(2));
            assertNull(jedis.get("session:1"));
        }
    }

    @Test
    void shouldExpireKeyWhenAMonthHasPassed(EmbeddedCluster cluster, RedisClusterClient jedis) {
        jedis.set("session:2", "bob");
        jedis.expire("session:2", Duration.ofDays(30).toSeconds());

        cluster.clock().advance(Duration.ofDays(31));

        assertNull(jedis.get("session:2"));
    }

    @Test
    void shouldExpireKeyEarlyWhenClockIsSkewed(RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
        jedis.set("cart:42", "book");
        jedis.expire("cart:42", 600);

        master.clock().skew(Duration.ofHours(1));

        assertNull(jedis.get("cart:42")); // expired early on this node
    }

    @Test
    void shouldRetryAssertionsWhenMasterCrashes(
            EmbeddedCluster cluster, RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
        jedis.set("cart:42", "book");
        cluster.await().replicated();
        master.crash();

        cluster.await().fastForward().masterOf("cart:42").isNot(master);
        cluster.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals("book", jedis.get("cart:42")));
    }

    @Test
    void shouldRedirectWhenSlotIsHalfMigrated(EmbeddedCluster cluster, RedisClusterClient jedis) {
        ClusterNode target = cluster.addMaster();
        jedis.mset("{cart:42}:items", "book", "{cart:42}:total", "12");

        try (Resharding migration = cluster.reshard("cart:42").to(target, ReshardStep.HALF_MOVED)) {
            assertEquals("book", jedis.get("{cart:42}:items")); // Jedis follows ASK
            assertThrows(JedisDataException.class, () -> jedis.mget("{cart:42}:items", "{cart:42}:total")); // TRYAGAIN

            migration.advanceTo(ReshardStep.ALL_MOVED);
            assertEquals(List.of("book", "12"), jedis.mget("{cart:42}:items", "{cart:42}:total"));
        }
        assertEquals(target, cluster.masterOf("cart:42"));
    }

    @Tag("slow")
    @Test
    void shouldKeepDataWhenMasterIsReplaced(
            EmbeddedCluster cluster, RedisClusterClient jedis, @Master("cart:42") ClusterNode master) {
        jedis.set("cart:42", "book");

        ClusterNode added = cluster.addMaster();
        cluster.rebalance();
        assertEquals(4096, added.slots().stream().mapToInt(SlotRange::count).sum());

        cluster.removeNode(master);
        assertEquals("book", cluster.masterOf("cart:42").execute("GET", "cart:42"));
    }
}
