package io.clusterjar.api.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisErrorException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests {@code ClusterNode.execute}, which obeys the node's rules but needs no connection or authentication. */
class ExecuteTest {
    private static void assertRejected(ClusterNode node, String error, String... args) {
        assertThatThrownBy(() -> node.execute(args))
                .as(String.join(" ", args))
                .isInstanceOf(RedisErrorException.class)
                .hasMessageStartingWith(error);
    }

    @Test
    void shouldWriteOnlyWhereAClientMayWhenThereIsACluster() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            ClusterNode master = cluster.masterOf("key");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            ClusterNode other = cluster.masters().stream()
                    .filter(node -> node != master)
                    .findFirst()
                    .orElseThrow();
            master.execute("SET", "key", "v");
            cluster.await().converged();

            assertRejected(replica, "MOVED 12539 " + master.address(), "SET", "key", "lost");
            assertRejected(replica, "READONLY You can't write against a read only replica.", "FLUSHALL");
            assertRejected(other, "MOVED 12539 " + master.address(), "SET", "key", "lost");
            assertRejected(other, "MOVED 12539 " + master.address(), "GET", "key");
            assertThat(replica.execute("GET", "key")).isEqualTo("v");
            assertThat(replica.execute("DBSIZE")).isEqualTo(1L);
            assertThat(other.execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldAnswerLikeRedisWhenARequestIsWrong() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            assertRejected(node, "ERR unknown command 'NONSENSE', with args beginning with: 'a' ", "NONSENSE", "a");
            assertRejected(node, "ERR wrong number of arguments for 'get' command", "GET");
            assertThatThrownBy(node::execute).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldReturnImmediatelyWhenAClientWouldBlock() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("BLPOP", "queue", "0")).isNull();
            assertThat(node.execute("WAIT", "1", "0")).isEqualTo(0L);
            node.execute("CLIENT", "PAUSE", "100000", "ALL");
            assertThat(node.execute("GET", "k")).isNull();
            assertRejected(node, "ERR clients are paused", "SET", "k", "v");
            node.execute("CLIENT", "UNPAUSE");
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");
        }
    }

    @Test
    void shouldKeepNoConnectionStateBetweenCalls() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            for (String[] args : List.of(
                    new String[] {"MULTI"},
                    new String[] {"WATCH", "k"},
                    new String[] {"SUBSCRIBE", "news"},
                    new String[] {"MONITOR"},
                    new String[] {"CLIENT", "REPLY", "OFF"},
                    new String[] {"CLIENT", "TRACKING", "ON"})) {
                assertRejected(node, "ERR '" + args[0].toLowerCase(Locale.ROOT), args);
            }
            node.execute("SELECT", "3");
            node.execute("SET", "k", "v");
            assertThat(String.valueOf(node.execute("INFO", "keyspace"))).contains("db0:keys=1");
        }
    }

    @Test
    void shouldBypassPasswordAndDebugRestrictions() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .password("secret")
                .config("enable-debug-command", "no")
                .start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");
            assertThat(String.valueOf(node.execute("DEBUG", "DIGEST"))).hasSize(40);
        }
    }
}
