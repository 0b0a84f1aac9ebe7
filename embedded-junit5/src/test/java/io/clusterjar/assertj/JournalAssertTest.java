package io.clusterjar.assertj;

import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.RequestPattern.reads;
import static io.clusterjar.RequestPattern.writes;
import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Journal;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import io.clusterjar.junit5.View;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

@RedisCluster(replicas = 1)
class JournalAssertTest {
    private static final String KEY = "cart:42";

    private static void assertFails(ThrowingCallable assertion, String... parts) {
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(assertion)
                .withMessageContainingAll(parts)
                .withMessageContaining("Redis state at assertion failure:");
    }

    @Test
    void shouldPassWhenRequestsMatch(
            Journal journal,
            RedisClusterClient jedis,
            @View("z1") RedisClusterClient viewClient,
            @View("z1") ClientView z1,
            @Master(KEY) ClusterNode master) {
        jedis.set(KEY, "book");
        jedis.get(KEY);
        viewClient.get(KEY);
        jedis.eval("return redis.call('INCR', KEYS[1])", 1, "{cart:42}:count");

        assertThat(journal).node(master).received("GET").onKey("cart:*").times(2);
        assertThat(journal).received("GET").from(z1).once().answered("\"book\"");
        assertThat(journal).received(writes()).atLeast(1).atMost(1);
        assertThat(journal).ran("INCR").onKey("{cart:42}:count").once();
        assertThat(journal)
                .inOrder("SET", "GET", "GET", "EVAL")
                .inOrder(writes().key(KEY), reads())
                .didNotReceive("DEL")
                .didNotReceive(command("GET").key("other"))
                .hasNoRedirects()
                .hasNoErrors();
    }

    @Test
    void shouldSeeRedirectsAndReadsOfReplicas(Journal journal, @Replica(KEY) ClusterNode replica) {
        try (Jedis jedis = new Jedis(replica.host(), replica.port(), 60_000)) {
            assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> jedis.get(KEY));
            jedis.readonly();
            jedis.get(KEY);
        }

        assertThat(journal).redirects().onKey(KEY).once();
        assertThat(journal).readsServedByReplicas().once();
        assertFails(() -> assertThat(journal).hasNoRedirects(), "GET cart:42 -> MOVED ");
        assertFails(() -> assertThat(journal).hasNoErrors(), "to have replied without errors:");
    }

    @Test
    void shouldListRecordedRequestsOnFailure(
            Journal journal, RedisClusterClient jedis, @Master(KEY) ClusterNode master, EmbeddedCluster cluster) {
        assertFails(() -> assertThat(journal).received("DEL"), "the nodes to have received DEL\n", "recorded requests");
        jedis.get(KEY);

        assertFails(
                () -> assertThat(journal)
                        .as("lookups")
                        .node(master)
                        .received("GET")
                        .onKey(KEY)
                        .times(2),
                "[lookups]",
                "Expecting " + master.name() + " to have received GET cart:42 2 times, but it was once:\n",
                " > " + master.name() + ": GET cart:42 -> nil\nrecorded requests, the last 4 of ");
        assertFails(() -> assertThat(journal).received("GET").onKey("cart:43"), "GET cart:43", "GET cart:42 -> nil");
        assertFails(() -> assertThat(journal).didNotReceive("GET"), "the nodes not to have received GET:\n");
        assertFails(
                () -> assertThat(journal).inOrder("GET", "SET"),
                "after 1 matches there was no SET",
                "GET cart:42 -> nil");
        ClusterNode other = cluster.masterOf("{b}");
        assertFails(() -> assertThat(journal).node(other).received("GET"), other.name() + " to have received GET");
    }

    @Test
    void shouldCountPendingRequests(Journal journal, EmbeddedCluster cluster, @Master(KEY) ClusterNode master)
            throws Exception {
        try (Jedis jedis = new Jedis(master.host(), master.port(), 60_000)) {
            CompletableFuture<?> popped = CompletableFuture.supplyAsync(() -> jedis.blpop(0, KEY));
            cluster.await().until("it waits", () -> !journal.waiting().isEmpty());

            assertThat(journal).received("BLPOP").onKey(KEY).once();
            assertThat(journal).inOrder("BLPOP").hasNoErrors();
            assertFails(() -> assertThat(journal).didNotReceive("BLPOP"), "BLPOP cart:42 0 -> pending for ");
            assertFails(() -> assertThat(journal).received("GET"), "\npending requests:\n", "BLPOP cart:42 0");

            journal.clear(); // the pending request arrived before this call
            assertThat(journal).didNotReceive("BLPOP");
            try (Journal later = cluster.journal()) {
                assertThat(later).didNotReceive("BLPOP");
            }
            master.execute("RPUSH", KEY, "book");
            popped.get(10, TimeUnit.SECONDS);
            assertThat(journal).didNotReceive("BLPOP");
            assertThat(journal.requests(command("BLPOP"))).hasSize(1);
        }
    }

    @Test
    void shouldCountOrdinalsAmongAllMatchesOfThePattern(Journal journal, RedisClusterClient jedis) {
        jedis.set(KEY, "book");
        jedis.set("cart:43", "pen");
        jedis.set(KEY, "lamp");

        assertThat(journal).received(command("SET").nth(2)).onKey("cart:43").once();
        assertThat(journal).received(command("SET").first(2)).onKey(KEY).once();
        assertFails(
                () -> assertThat(journal).received(command("SET").nth(2)).onKey(KEY), "received SET cart:42, number 2");
        assertThat(journal).inOrder(command("SET").nth(2), command("SET").key(KEY));
        assertFails(() -> assertThat(journal).inOrder(command("SET").nth(4)), "there was no SET, number 4");
        assertFails(
                () -> assertThat(journal)
                        .inOrder(command("SET").nth(2), command("SET").first(2)),
                "after 1 matches");
    }

    @Tag("slow")
    @Test
    void shouldRefuseToCountWhenEntriesWereDropped(Journal journal, RedisClusterClient jedis) {
        String large = "x".repeat(1000);
        String[] many = new String[101];
        java.util.Arrays.fill(many, large);
        for (int i = 0; i < 400 && journal.droppedCount() == 0; i++) {
            jedis.del(many);
        }

        assertThat(journal.droppedCount()).isPositive();
        assertFailsToCount(() -> assertThat(journal).received("DEL").times(1));
        assertFailsToCount(() -> assertThat(journal).didNotReceive("GET"));
        journal.clear();
        assertThat(journal).didNotReceive("GET");
    }

    private static void assertFailsToCount(ThrowingCallable assertion) {
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(assertion)
                .withMessageContaining("it dropped the first");
    }

    @Tag("slow")
    @Test
    void shouldCollectFailuresWhenSoft(Journal journal, RedisClusterClient jedis) {
        jedis.get(KEY);
        ClusterSoftAssertions softly = new ClusterSoftAssertions();
        softly.assertThat(journal).received("GET").times(2).onKey("cart:43");
        softly.assertThat(journal).didNotReceive("GET").received("DEL");

        assertThat(softly.errorsCollected()).hasSize(4);
    }

    @Test
    @RedisCluster(journal = true)
    void shouldDescribeTheLastRequestsWhenTheJournalIsEnabled(EmbeddedCluster cluster, RedisClusterClient jedis) {
        jedis.set(KEY, "book");

        assertThat(cluster.journal()).received("SET");
        assertThat(cluster.describe()).containsPattern("last requests:\n(.*\n)*.*SET cart:42 book -> OK\n");
    }
}
