package io.clusterjar.engine.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests predixy clients with connection state: transactions, subscriptions and blocking commands. */
class PredixyClientsTest {
    private static final String OK = "+OK\r\n";
    private static final String LOST = "-ERR server connection close\r\n";

    private static RespClient connect(ProxyNode proxy) throws IOException {
        return new RespClient(new Socket(proxy.host(), proxy.port()));
    }

    private static void send(RespClient client, String... requests) {
        for (String request : requests) {
            client.send(RespText.splitArgs(request));
        }
    }

    private static String read(RespClient client) {
        return new String(client.read(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldStayInATransactionAfterANestedMulti() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy);
                    RespClient other = connect(proxy)) {
                assertThat(client.call("MULTI")).isEqualTo(OK);
                assertThat(client.call("MULTI")).isEqualTo("-ERR MULTI calls can not be nested\r\n");
                assertThat(client.call("SET", "a", "1")).isEqualTo("+QUEUED\r\n");
                other.call("RPUSH", "list", "x");
                assertThat(other.call("BLPOP", "list", "1")).isEqualTo("*2\r\n$4\r\nlist\r\n$1\r\nx\r\n");
                assertThat(client.call("EXEC")).isEqualTo("*1\r\n" + OK);
            }
        }
    }

    @Test
    void shouldWatchKeysAfterAFailedWatch() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ProxyNode proxy = redis.proxy(Predixy.defaults().with("ServerFailureLimit", "1"));
            try (LocalClient client = proxy.client();
                    LocalClient other = proxy.client()) {
                client.set("a", "1");
                redis.node(0).crash();
                redis.clock().advance(Duration.ofMillis(100));
                assertThatExceptionOfType(RedisErrorException.class)
                        .isThrownBy(() -> client.execute("WATCH", "a"))
                        .withMessage("ERR no server connection avaliable");
                redis.node(0).restart();
                redis.clock().advance(Duration.ofSeconds(2));

                client.execute("WATCH", "a");
                other.execute("MULTI");
                other.execute("SET", "a", "2");
                other.execute("EXEC");
                client.execute("MULTI");
                client.execute("GET", "a");

                assertThat(client.execute("EXEC")).isNull();
            }
        }
    }

    @Test
    void shouldDisconnectAClientWhenItsTransactionServerIsLost() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy)) {
                assertThat(client.call("WATCH", "a")).isEqualTo(OK);
                redis.node(0).pause();
                send(client, "UNWATCH", "GET a");
                redis.await().until("it asks the server", () -> proxy.stats().contains("TotalRequests:2"));
                redis.node(0).crash();

                assertThat(read(client)).isEqualTo(LOST);
                assertThatThrownBy(client::read).hasRootCauseInstanceOf(EOFException.class);
            }
        }
    }

    @Test
    void shouldRouteByKeyAgainAfterUnsubscribing() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(2).start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy);
                    RespClient other = connect(proxy)) {
                client.call("SUBSCRIBE", "a");
                client.call("SUBSCRIBE", "b");
                client.call("PSUBSCRIBE", "c*");

                send(client, "UNSUBSCRIBE", "PUNSUBSCRIBE");
                for (int i = 0; i < 10; i++) {
                    send(client, "SET k" + i + " v");
                }

                assertThat(read(client))
                        .startsWith("*3\r\n$11\r\nunsubscribe\r\n")
                        .endsWith(":2\r\n");
                assertThat(read(client))
                        .startsWith("*3\r\n$11\r\nunsubscribe\r\n")
                        .endsWith(":1\r\n");
                assertThat(read(client)).isEqualTo("*3\r\n$12\r\npunsubscribe\r\n$2\r\nc*\r\n:0\r\n");
                for (int i = 0; i < 10; i++) {
                    assertThat(read(client)).isEqualTo(OK);
                    assertThat(other.call("GET", "k" + i)).isEqualTo("$1\r\nv\r\n");
                }
            }
        }
    }

    @Test
    void shouldDisconnectABlockedClientWhenItsServerIsLost() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy)) {
                send(client, "BLPOP list 0");
                redis.await()
                        .until(
                                "he waits",
                                () -> String.valueOf(redis.node(0).execute("INFO", "clients"))
                                        .contains("blocked_clients:1"));
                redis.node(0).crash();

                assertThat(read(client)).isEqualTo(LOST);
                assertThatThrownBy(client::read).hasRootCauseInstanceOf(EOFException.class);
            }
        }
    }

    @Test
    void shouldReuseConnectionsForRedirectedBlockingCommands() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(2).startStepped(1)) {
            ProxyNode proxy = cluster.proxy(Predixy.defaults());
            String slot = Integer.toString(EmbeddedCluster.slotOf("k"));
            ClusterNode source = cluster.masterOf("k");
            ClusterNode target = cluster.node(source == cluster.node(0) ? 1 : 0);
            target.execute("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id());
            source.execute("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id());
            try (LocalClient client = proxy.client()) {
                assertThatThrownBy(() -> client.execute("BLPOP", "k", "1")).hasMessageStartingWith("ASK ");
                long connected = connections(source);
                for (int i = 0; i < 3; i++) {
                    assertThatThrownBy(() -> client.execute("BLPOP", "k", "1")).hasMessageStartingWith("ASK ");
                }
                assertThat(connections(source)).isEqualTo(connected);
            }
        }
    }

    private static long connections(ClusterNode node) {
        return String.valueOf(node.execute("CLIENT", "LIST")).lines().count();
    }

    @Test
    void shouldForwardScriptErrorsThatResembleRedirects() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).start()) {
            ProxyNode proxy = cluster.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy)) {
                for (String error : new String[] {"ASK me", "ASK me later", "MOVED 1 nowhere:70000"}) {
                    assertThat(client.call("EVAL", "return redis.error_reply('" + error + "')", "1", "k"))
                            .isEqualTo("-" + error + "\r\n");
                }
            }
        }
    }

    @Test
    void shouldRestartTheIdleTimeoutAfterAReply() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ProxyNode proxy = redis.proxy(Predixy.defaults().and("ClientTimeout 2"));
            try (LocalClient client = proxy.client()) {
                client.execute("SELECT", "1"); // A new connection would use database 0.
                client.set("k", "v");
                assertThat(client.execute("BLPOP", "list", "5")).isNull();
                redis.clock().advance(Duration.ofMillis(1500));

                assertThat(client.get("k")).isEqualTo("v");
            }
        }
    }

    @Test
    void shouldRefuseInATransactionWhatItRefusesOtherwise() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults());
            try (RespClient client = connect(proxy)) {
                client.call("SET", "k", "v");
                assertThat(client.call("WATCH", "k")).isEqualTo(OK);
                assertThat(client.call("FLUSHALL")).isEqualTo("-ERR unknown command 'flushall'\r\n");
                assertThat(client.call("MULTI")).isEqualTo(OK);
                assertThat(client.call("HELLO", "3")).isEqualTo("-ERR unknown command 'hello'\r\n");
                assertThat(client.call("GET")).isEqualTo("-ERR wrong number of arguments for 'get' command\r\n");
                assertThat(client.call("EXEC")).startsWith("-EXECABORT ");
                assertThat(client.call("GET", "k")).isEqualTo("$1\r\nv\r\n");
                assertThat(client.call("a\r\nb")).isEqualTo("-ERR unknown command 'a  b'\r\n");
            }
        }
    }

    @Test
    void shouldKeepNonAsciiLettersWhenACommandIsUnknown() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = connect(redis.proxy(Predixy.defaults()))) {
            assertThat(client.call("L\u00d6SCHEN")).isEqualTo("-ERR unknown command 'l\u00d6schen'\r\n");
        }
    }

    @Test
    void shouldForwardALaterCommandWhenItIsDeclaredAsCustom() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client = redis.proxy(Predixy.defaults().and("CustomCommand {\ngetdel {\nMode write\n}\n}"))
                        .client()) {
            client.set("k", "v");

            assertThat(client.execute("GETDEL", "k")).isEqualTo("v");
            assertThat(String.valueOf(client.execute("INFO"))).contains("Version:1.0.5\n");
        }
    }

    @Test
    void shouldMapAGroupWithReplicasToOneNode() {
        String file = "StandaloneServerPool {\nGroup a {\n+ 10.0.0.1:6379\n+ 10.0.0.2:6379\n+ 10.0.0.3:6379\n}\n}\n";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client = redis.proxy(Predixy.config(file).port(0)).client()) {
            client.set("k", "v");
            assertThat(client.get("k")).isEqualTo("v");
        }
    }

    /** Returns the keys that {@code SCAN} finds from {@code cursor} on. */
    private static Set<Object> scan(LocalClient client, String cursor) {
        Set<Object> found = new HashSet<>();
        String next = cursor;
        for (int calls = 0; calls == 0 || !next.equals("0"); calls++) {
            assertThat(calls).isLessThan(1000);
            List<?> reply = (List<?>) client.execute("SCAN", next);
            next = (String) reply.get(0);
            found.addAll((List<?>) reply.get(1));
        }
        return found;
    }

    @Test
    void shouldFindAllKeysWhenAMasterIsReplacedMeanwhile() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(2).replicas(1).startStepped(1);
                LocalClient client = cluster.proxy(Predixy.defaults()).client()) {
            cluster.clock().advance(Duration.ofSeconds(2)); // Lets the proxy discover the topology.
            for (int i = 0; i < 200; i++) {
                client.set("k" + i, "v");
            }
            List<?> reply = (List<?>) client.execute("SCAN", "0", "COUNT", "50");
            Set<Object> found = new HashSet<>((List<?>) reply.get(1));
            ClusterNode first = cluster.masterOf((String) found.iterator().next());
            cluster.await().replicated();
            cluster.replicasOf(first).get(0).execute("CLUSTER", "FAILOVER");
            cluster.clock().advance(Duration.ofSeconds(5));
            assertThat(first.isMaster()).isFalse();

            found.addAll(scan(client, (String) reply.get(0)));

            assertThat(found).hasSize(200);
        }
    }

    @Test
    void shouldCompleteAScanWhileWatching() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client = redis.proxy(Predixy.defaults()).client()) {
            for (int i = 0; i < 100; i++) {
                client.set("k" + i, "v");
            }
            client.execute("WATCH", "k1");
            assertThat(scan(client, "0")).hasSize(100);
        }
    }

    @Test
    void shouldReportANonAsciiName() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client =
                        redis.proxy(Predixy.defaults().and("Name K\u00f6ln")).client()) {
            assertThat(String.valueOf(client.execute("INFO"))).contains("Name:K\u00f6ln\n");
            assertThat(client.execute("CONFIG", "GET", "Name")).isEqualTo(List.of("Name", "K\u00f6ln"));
        }
    }
}
