package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests {@code ClusterNode.execute}, which obeys the node's rules but needs no connection or authentication. */
class ExecuteTest {
    private static void refuses(ClusterNode node, String error, String... words) {
        assertThatThrownBy(() -> node.execute(words))
                .as(String.join(" ", words))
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

            refuses(replica, "MOVED 12539 " + master.address(), "SET", "key", "lost");
            refuses(replica, "READONLY You can't write against a read only replica.", "FLUSHALL");
            refuses(other, "MOVED 12539 " + master.address(), "SET", "key", "lost");
            refuses(other, "MOVED 12539 " + master.address(), "GET", "key");
            assertThat(replica.execute("GET", "key")).isEqualTo("v");
            assertThat(replica.execute("DBSIZE")).isEqualTo(1L);
            assertThat(other.execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldAnswerLikeRedisWhenARequestIsWrong() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            refuses(node, "ERR unknown command 'NONSENSE', with args beginning with: 'a' ", "NONSENSE", "a");
            refuses(node, "ERR wrong number of arguments for 'get' command", "GET");
            assertThatThrownBy(node::execute).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldAnswerAtOnceWhenAClientWouldWait() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("BLPOP", "queue", "0")).isNull();
            assertThat(node.execute("WAIT", "1", "0")).isEqualTo(0L);
            node.execute("CLIENT", "PAUSE", "100000", "ALL");
            assertThat(node.execute("GET", "k")).isNull();
            refuses(node, "ERR clients are paused", "SET", "k", "v");
            node.execute("CLIENT", "UNPAUSE");
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");
        }
    }

    @Test
    void shouldRefuseWhatHoldsForLaterCommandsAndForgetTheRest() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            for (String[] words : List.of(
                    new String[] {"MULTI"},
                    new String[] {"WATCH", "k"},
                    new String[] {"SUBSCRIBE", "news"},
                    new String[] {"MONITOR"},
                    new String[] {"CLIENT", "REPLY", "OFF"},
                    new String[] {"CLIENT", "TRACKING", "ON"})) {
                refuses(node, "ERR '" + words[0].toLowerCase(Locale.ROOT), words);
            }
            node.execute("SELECT", "3");
            node.execute("SET", "k", "v");
            assertThat(String.valueOf(node.execute("INFO", "keyspace"))).contains("db0:keys=1");
        }
    }

    @Test
    void shouldAskForNoPasswordAndAllowDebugWhenClientsNeedBoth() {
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
