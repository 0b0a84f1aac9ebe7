package io.clusterjar.api.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.LocalClient;
import io.clusterjar.Plane;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RequestPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalClientTest {
    @Test
    void shouldReadWhatItWroteWhenKeysAreOnDifferentNodes() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
                LocalClient client = cluster.client()) {
            for (int i = 0; i < 100; i++) {
                client.set("key:" + i, "value " + i);
            }
            for (int i = 0; i < 100; i++) {
                assertThat(client.get("key:" + i)).isEqualTo("value " + i);
            }
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.keyCount()).isPositive());
            assertThat(client.incr("counter")).isEqualTo(1);
            assertThat(client.exists("counter")).isTrue();
            assertThat(client.del("counter")).isTrue();
            assertThat(client.get("counter")).isNull();
        }
    }

    @Test
    void shouldDecodeErrorsAndStatusRepliesAsUtf8() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            String text = "ERR Größe 日本";

            assertThat(client.eval("return {ok = ARGV[1]}", List.of(), text)).isEqualTo(text);
            assertThatThrownBy(() -> client.eval("return {err = ARGV[1]}", List.of(), text))
                    .hasMessage(text);
        }
    }

    @Test
    void shouldConvertRepliesToJavaTypes() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            assertThat(client.execute("RPUSH", "list", "a", "b")).isEqualTo(2L);
            assertThat(client.execute("LRANGE", "list", "0", "-1")).isEqualTo(List.of("a", "b"));
            client.execute("HELLO", "3");
            client.execute("HSET", "hash", "field", "1");
            assertThat(client.execute("HGETALL", "hash")).isEqualTo(Map.of("field", "1"));
            client.execute("ZADD", "zset", "1.5", "m");
            assertThat(client.execute("ZSCORE", "zset", "m")).isEqualTo(1.5);
            assertThat(client.eval("return {KEYS[1], ARGV[1], ARGV[2]}", List.of("k"), "a", "b"))
                    .isEqualTo(List.of("k", "a", "b"));
            assertThatThrownBy(() -> client.execute("INCR", "list"))
                    .isInstanceOfSatisfying(
                            RedisErrorException.class,
                            error -> assertThat(error.code()).isEqualTo("WRONGTYPE"));
            assertThatThrownBy(client::execute).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldUseTheNewMasterAfterAFailover() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).start();
                LocalClient client = cluster.client()) {
            client.set("cart:42", "book");
            cluster.await().replicated();
            ClusterNode old = cluster.masterOf("cart:42");
            old.crash();
            cluster.await().fastForward().masterOf("cart:42").isNot(old);
            assertThat(client.get("cart:42")).isEqualTo("book");
            old.restart();
            cluster.await().fastForward().converged();
            assertThat(client.get("cart:42")).isEqualTo("book");
        }
    }

    @Test
    void shouldApplyTheAclRulesOfItsUser() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
                LocalClient reader = cluster.client("ann", "secret")) {
            for (ClusterNode node : cluster.nodes()) {
                node.execute("ACL", "SETUSER", "ann", "on", ">secret", "~cart:*", "+@read");
            }
            cluster.masterOf("cart:42").execute("SET", "cart:42", "book");

            assertThat(reader.get("cart:42")).isEqualTo("book");
            assertThatThrownBy(() -> reader.set("cart:42", "none")).hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> reader.get("stock")).hasMessageContaining("NOPERM");
            try (LocalClient unauthorised = cluster.client("ann", "wrong")) {
                assertThatThrownBy(() -> unauthorised.get("cart:42"))
                        .isInstanceOfSatisfying(
                                RedisErrorException.class,
                                error -> assertThat(error.code()).isEqualTo("WRONGPASS"));
            }
        }
    }

    @Test
    void shouldNotReconnectWhenClosed() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            LocalClient client = redis.client();
            client.set("k", "v");
            client.close();
            assertThatThrownBy(() -> client.get("k"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("The client is closed");
            assertThat(redis.initialMaster().execute("CLIENT", "LIST")).isEqualTo("");
        }
    }

    @Test
    void shouldWaitForItsReplyWhenTheCommandBlocks() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client();
                LocalClient other = redis.client()) {
            CompletableFuture<Object> popped =
                    CompletableFuture.supplyAsync(() -> client.execute("BLPOP", "queue", "0"));
            redis.await()
                    .until(
                            "a client is blocked",
                            () -> String.valueOf(redis.initialMaster().execute("INFO", "clients"))
                                    .contains("blocked_clients:1"));
            other.execute("RPUSH", "queue", "job");
            assertThat(popped.join()).isEqualTo(List.of("queue", "job"));
        }
    }

    @Test
    void shouldNameTheNodeThatIsNotRunning() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            client.set("a", "b");
            try (Fault paused = redis.initialMaster().pause()) {
                assertThat(paused.isActive()).isTrue();
                assertThatThrownBy(() -> client.get("a"))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("node-1 is not running");
            }
            assertThat(client.get("a")).isEqualTo("b");
        }
    }

    @Test
    void shouldRouteWithoutRedirectsForAnyKeyPosition() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
                LocalClient client = cluster.client()) {
            for (int i = 0; i < 20; i++) {
                String key = "key:" + i;
                client.execute("XGROUP", "CREATE", key, "group", "$", "MKSTREAM");
                client.execute("XADD", key, "1-1", "field", "value");
                client.execute("XREADGROUP", "GROUP", "group", "me", "COUNT", "1", "STREAMS", key, ">");
                client.execute("XINFO", "STREAM", key);
                client.execute("OBJECT", "ENCODING", key);
                client.execute("object", "freq", "other:" + i);
                client.execute("BITOP", "NOT", "{" + key + "}:not", "{" + key + "}:bits");
                client.execute("ZUNIONSTORE", "{" + key + "}:sum", "1", "{" + key + "}:set");
                client.execute("LMPOP", "1", "list:" + i, "LEFT");
                client.execute("MEMORY", "USAGE", key);
            }

            assertThat(cluster.nodes())
                    .extracting(node -> String.valueOf(node.execute("INFO", "errorstats")))
                    .noneMatch(errors -> errors.contains("MOVED"));
        }
    }

    @Test
    void shouldRouteKeylessCommandsToAMaster() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(1).replicas(1).start();
                LocalClient client = cluster.client()) {
            client.set("a", "1");
            cluster.await().replicated();
            cluster.node(1).execute("CLUSTER", "FAILOVER");
            cluster.await().node(cluster.node(0)).isReplicaOf(cluster.node(1));

            assertThat(client.execute("FLUSHALL")).isEqualTo("OK");
            assertThat(client.get("a")).isNull();
        }
    }

    @Test
    void shouldFindTheNewMasterWhenTheOldOneIsCutOffFromIt() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start();
                LocalClient client = cluster.client()) {
            client.set("a", "1");
            cluster.await().replicated();
            ClusterNode old = cluster.masterOf("a");
            cluster.network().isolate(old);
            cluster.await().fastForward().node(old).isClusterDown();
            cluster.await().fastForward().masterOf("a").isNot(old);

            assertThat(client.get("a")).isEqualTo("1");
        }
    }

    @Test
    void shouldRunATransactionWhenItHasOneNodeAndRefuseItWhenItHasMany() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
                LocalClient many = cluster.client();
                LocalClient one = cluster.masterOf("a").client()) {
            assertThatThrownBy(() -> many.execute("MULTI"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("words[0]=MULTI needs a single connection, but a cluster client has one per node;"
                            + " use masterOf(key).client()");

            assertThat(one.execute("WATCH", "a")).isEqualTo("OK");
            assertThat(one.execute("MULTI")).isEqualTo("OK");
            assertThat(one.execute("SET", "a", "1")).isEqualTo("QUEUED");
            assertThat(many.get("a")).isNull();
            assertThat(one.execute("EXEC")).isEqualTo(List.of("OK"));
            assertThat(many.get("a")).isEqualTo("1");
        }
    }

    /**
     * {@code WAIT} covers only its own connection's writes. On another connection it would confirm unreplicated data.
     */
    @ParameterizedTest
    @ValueSource(strings = {"WAIT 1 100", "waitaof 0 1 100"})
    void shouldWaitForReplicasOnlyWhereItHasWritten(String line) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .config("appendonly", "yes")
                        .start();
                LocalClient many = cluster.client();
                LocalClient one = cluster.masterOf("a").client()) {
            cluster.network().isolate(cluster.replicaOf("a"), Cut.BLACKHOLE.on(Plane.REPLICATION));
            one.set("a", "1");

            assertThatThrownBy(() -> many.execute(line.split(" ")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("use masterOf(key).client()");
            assertThat(one.execute(line.split(" "))).isIn(0L, List.of(0L, 0L), List.of(1L, 0L));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hostname", "unknown-endpoint"})
    void shouldFollowRedirectsThatNameNoAddress(String endpoint) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .config("cluster-announce-hostname", "localhost")
                        .config("cluster-preferred-endpoint-type", endpoint)
                        .start();
                Journal journal = cluster.journal();
                LocalClient client = cluster.client()) {
            client.set("a", "1");
            ClusterNode old = cluster.masterOf("a");
            ClusterNode next = cluster.node((cluster.nodes().indexOf(old) + 1) % 3);
            cluster.reshard("a").to(next);

            assertThat(client.get("a")).isEqualTo("1");
            assertThat(client.get("a")).isEqualTo("1");
            assertThat(journal.requests(RequestPattern.command("GET")))
                    .extracting(JournalEntry::redirectedTo)
                    .containsExactly(Optional.of(next), Optional.empty(), Optional.empty());
        }
    }

    @Test
    void shouldNotDoHalfOfATransactionWhenItsConnectionIsLost() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            client.execute("MULTI");
            client.execute("SET", "a", "1");
            redis.initialMaster().restart();

            assertThatThrownBy(() -> client.execute("SET", "b", "2"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("node-1 closed the connection during the transaction");
            assertThat(client.execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldRestoreConnectionStateAfterReconnecting() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .password("secret")
                        .config("user", "alice on >pw ~* +@all -client|setname")
                        .start();
                LocalClient client = redis.client()) {
            client.execute("SELECT", "7");
            client.execute("CLIENT", "SETINFO", "LIB-NAME", "till");
            client.execute("HELLO", "3", "AUTH", "alice", "pw", "SETNAME", "shop");
            client.execute("MULTI");
            client.execute("PING");
            client.execute("SELECT", "5");
            client.execute("SELECT", "99");
            assertThat(client.execute("EXEC")).asString().contains("PONG, OK, ", "out of range");
            String expected = "name=shop .* db=5 .* user=alice .* resp=3 lib-name=till ";
            assertThat(info(client)).containsPattern(expected);

            redis.initialMaster().restart();
            assertThat(info(client)).containsPattern(expected);
            redis.initialMaster().execute("CLIENT", "KILL", "TYPE", "normal");
            pauseAll(redis);
            assertThat(info(client)).containsPattern(expected);

            redis.initialMaster().execute("ACL", "SETUSER", "alice", "resetpass", ">other");
            redis.initialMaster().execute("CLIENT", "KILL", "TYPE", "normal");
            assertThatThrownBy(() -> client.set("a", "1")).hasMessageStartingWith("WRONGPASS");
            assertThat(redis.initialMaster().keyCount()).isZero();
        }
    }

    private static String info(LocalClient client) {
        return String.valueOf(client.execute("CLIENT", "INFO"));
    }

    @Test
    void shouldForgetConnectionStateAfterReset() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            client.execute("SELECT", "5");
            client.execute("RESET");
            redis.initialMaster().restart();

            assertThat(info(client)).contains(" db=0 ");
        }
    }

    @Test
    void shouldNameANullArgumentAndStayUsable() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            byte[] word = {'k'};
            assertThatThrownBy(() -> client.executeBytes(word, word, null)).hasMessage("words[2]=null");
            assertThatThrownBy(() -> client.execute("GET", null)).hasMessage("words[1]=null");
            assertThatThrownBy(() -> client.eval("return 1", List.of(), "a", null))
                    .hasMessage("arguments[1]=null");
            assertThatThrownBy(() -> redis.initialMaster().execute("GET", null)).hasMessage("words[1]=null");

            assertThat(client.get("k")).isNull();
        }
    }

    @Test
    void shouldNotMistakeADelayedAuthReplyForACommandReply() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .password("secret")
                        .config("user", "alice on >pw ~a* +get")
                        .start();
                LocalClient holder = redis.client();
                LocalClient alice = redis.client("alice", "pw");
                LocalClient unauthorised = redis.client("alice", "wrong")) {
            redis.initialMaster().execute("SET", "a", "1");
            pauseAll(redis); // The pause also delays AUTH.
            assertThat(holder.get("a")).isEqualTo("1");
            pauseAll(redis);
            assertThat(alice.get("a")).isEqualTo("1");
            assertThatThrownBy(() -> alice.get("b")).hasMessageStartingWith("NOPERM");
            pauseAll(redis);
            assertThatThrownBy(() -> unauthorised.get("a")).hasMessageStartingWith("WRONGPASS");
        }
    }

    private static void pauseAll(EmbeddedRedis redis) {
        redis.initialMaster().execute("CLIENT", "PAUSE", "30", "ALL");
    }

    @Test
    void shouldRejectStreamingCommandsAndStayUsable() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().password("secret").start();
                LocalClient client = redis.client()) {
            for (String[] command : new String[][] {{"subscribe", "news"}, {"MONITOR"}, {"CLIENT", "REPLY", "OFF"}}) {
                assertThatThrownBy(() -> client.execute(command))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("does not support commands that stream messages");
            }
            client.execute("HELLO", "3");
            client.execute("CLIENT", "TRACKING", "ON");
            client.set("a", "1");
            client.get("a");
            redis.initialMaster().execute("SET", "a", "2");

            assertThat(client.get("a")).isEqualTo("2");
        }
    }

    @Test
    void shouldAuthenticateWithNonAsciiCredentials() {
        String password = "p\u00e4ssword \u2602";
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .replicas(1)
                        .password(password)
                        .config("user", "jos\u00e9 on >contrase\u00f1a ~* +@all")
                        .start();
                LocalClient client = redis.client();
                LocalClient other = redis.client("jos\u00e9", "contrase\u00f1a")) {
            client.set("a", "1");
            redis.await().replicated();

            assertThat(redis.replicas().get(0).keyCount()).isEqualTo(1);
            assertThat(other.get("a")).isEqualTo("1");
            assertThat(redis.password()).isEqualTo(password);
        }
    }
}
