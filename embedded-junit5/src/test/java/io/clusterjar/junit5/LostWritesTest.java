package io.clusterjar.junit5;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LostWrite;
import io.clusterjar.Moment;
import io.clusterjar.RequestPattern;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.findings.Findings;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisException;

class LostWritesTest {
    private static Jedis connect(ClusterNode node) {
        return new Jedis("127.0.0.1", node.port(), 60_000);
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1)
    void shouldReportTheWriteWhenAnIsolatedMasterResynchronizes(EmbeddedCluster cluster) {
        ClusterNode old = cluster.masterOf("cart:42");
        try (Jedis jedis = connect(old)) {
            jedis.clientSetname("shop");
            jedis.set("cart:42", "book");
            cluster.await().replicated();
            var cut = cluster.network()
                    .partition(
                            List.of(old),
                            cluster.nodes().stream()
                                    .filter(node -> !node.equals(old))
                                    .toList());
            jedis.set("{cart:42}:gift", "pen");
            jedis.del("{cart:42}:missing");
            assertThat(cluster).hasNoLostWrites();
            cluster.await()
                    .fastForward()
                    .until("a failover", () -> cluster.masters().size() == 4);
            assertThat(cluster.lostWrites()).extracting(LostWrite::cause).containsExactly(LostWrite.Cause.FAILOVER);
            cut.close();
        }
        cluster.await()
                .fastForward()
                .until("the demotion", () -> cluster.masters().size() == 3);
        cluster.await().replicated();

        assertThat(cluster.lostWrites().toString())
                .matches(
                        "1 acknowledged write was lost:\n  SET \\{cart:42}:gift  from shop, acknowledged by node-\\d at"
                                + " \\d+\\.\\ds during \".+\";\n {22}discarded at .+s when node-\\d resynchronized from node-\\d"
                                + " \\(permitted: node-\\d took over before it had received the write\\)");
        cluster.reset();
        assertThat(cluster).hasNoLostWrites();
    }

    @Test
    @RedisStandalone
    void shouldReportWritesAfterTheLastSaveWhenTheNodeCrashes(EmbeddedRedis redis) {
        try (Jedis jedis = connect(redis.initialMaster())) {
            jedis.set("saved", "1");
            jedis.save();
            Transaction transaction = jedis.multi();
            transaction.incr("a");
            transaction.del("missing");
            transaction.exec();
            jedis.eval("return redis.call('rpush', KEYS[1], 'x')", 1, "b");
            jedis.blpop(1, "b");
            jedis.set("c", "v".repeat(1000));
        }
        redis.initialMaster().crash();
        redis.initialMaster().restart();

        assertThat(redis.lostWrites())
                .extracting(LostWrite::request)
                .containsExactly("INCR a", "RPUSH b x", "BLPOP b 1", "SET c " + "v".repeat(64) + "...");
    }

    @Test
    @RedisStandalone(config = {"appendonly=yes"})
    void shouldReportNothingWhenTheAofHasTheWrite(EmbeddedRedis redis) {
        try (Jedis jedis = connect(redis.initialMaster())) {
            jedis.set("a", "1");
        }
        redis.initialMaster().crash();
        redis.initialMaster().restart();
        assertThat(redis).hasNoLostWrites();
    }

    @Test
    @RedisSentinel
    void shouldReportOnlyTheUnreplicatedWriteWhenSentinelsFailOver(EmbeddedSentinel sentinel) {
        ClusterNode old = sentinel.masters().get(0);
        try (Jedis jedis = connect(old)) {
            jedis.set("kept", "1");
            sentinel.await().replicated();
            sentinel.network().partition(List.of(old), sentinel.replicas());
            jedis.set("lost", "1");
        }
        old.crash();
        sentinel.await()
                .fastForward()
                .until("a failover", () -> sentinel.masters().size() == 1);
        assertThat(sentinel).hasLostWriteTo("lost");
        assertThat(sentinel.lostWrites()).hasSize(1);
    }

    @Test
    @RedisStandalone
    void shouldFindDuplicatesAndErrorsWhenAReplyIsLost(EmbeddedRedis redis) {
        redis.when(RequestPattern.command("INCR").nth(1)).dropConnection(Moment.BEFORE_REPLY);
        try (Jedis first = connect(redis.initialMaster());
                Jedis retry = connect(redis.initialMaster())) {
            assertThatThrownBy(() -> first.incr("n")).isInstanceOf(JedisException.class);
            retry.incr("n");
            retry.incr("n");
            retry.aclSetUser("bob", ">hunter2");
            assertThatThrownBy(() -> retry.aclSetUser("bob", "hunter2")).isInstanceOf(JedisException.class);
            retry.configSet("masterauth", "hunter2");
        }
        Findings findings = Findings.of(Handles.deployment(redis)).orElseThrow();
        assertThat(findings.duplicates()).hasSize(1);
        assertThat(findings.errors()).hasSize(1);
        assertThat(findings.toString()).contains("masterauth").doesNotContain("hunter2");
    }

    @Test
    @RedisCluster(masters = 2, replicas = 0)
    void shouldFollowTheKeyWhenItsSlotHasMigrated(EmbeddedCluster cluster) {
        ClusterNode source = cluster.masterOf("k");
        ClusterNode target = cluster.masters().stream()
                .filter(node -> !node.equals(source))
                .findFirst()
                .orElseThrow();
        try (Jedis from = connect(source);
                Jedis to = connect(target)) {
            int slot = (int) from.clusterKeySlot("k");
            from.set("k", "1");
            from.set("{k}deleted", "1");
            from.del("{k}deleted");
            to.clusterSetSlotImporting(slot, from.clusterMyId());
            from.clusterSetSlotMigrating(slot, to.clusterMyId());
            from.migrate("127.0.0.1", target.port(), "k", 0, 60_000);
            to.clusterSetSlotNode(slot, to.clusterMyId());
            from.clusterSetSlotNode(slot, to.clusterMyId());
        }
        source.crash();
        assertThat(cluster).hasNoLostWrites();
        target.crash();
        assertThat(cluster.lostWrites()).extracting(LostWrite::request).containsExactly("SET k 1");
        assertThat(cluster.lostWrites().get(0).reason()).isEqualTo(target.name() + " crashed");
    }
}
