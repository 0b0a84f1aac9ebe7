package io.clusterjar.engine.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.ProxySpec;
import io.clusterjar.RedisErrorException;
import io.clusterjar.Twemproxy;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tests proxies with real clients, and with faults between a proxy and its servers. */
class ProxiesTest {
    private static final String FILE = """
            alpha:
              listen: 10.1.2.3:22121
              redis: true
              auto_eject_hosts: true
              server_failure_limit: 1
              timeout: 400
              servers:
               - 10.0.0.1:6379:1
               - 10.0.0.2:6379:1
               - 10.0.0.3:6379:2
            """;

    private static Jedis withoutHandshake(String host, int port) {
        return new Jedis(new DefaultJedisSocketFactory(
                new HostAndPort(host, port),
                DefaultJedisClientConfig.builder().timeoutMillis(60_000).build()));
    }

    @Test
    void shouldDistributeKeysByTheProductionFile() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).start()) {
            redis.clock().freeze(); // Prevents ejection because of a timeout.
            ProxyNode proxy = redis.proxy(Twemproxy.config(FILE.replace("10.1.2.3:22121", "0.0.0.0:0")));
            int port = proxy.port();
            try (Jedis jedis = withoutHandshake(proxy.host(), port)) {
                for (int i = 0; i < 200; i++) {
                    jedis.set(i + ":cart:" + i, "v");
                }
                assertThat(jedis.mget("1:cart:1", "none", "2:cart:2")).containsExactly("v", null, "v");
            }
            assertThat(redis.nodes()).allMatch(node -> node.keyCount() > 0);
            assertThat(proxy.stats()).contains("\"10.0.0.3:6379\": {").contains("\"server_ejects\":0");

            proxy.crash();
            assertThat(proxy.isRunning()).isFalse();
            proxy.restart();

            assertThat(proxy.port("alpha")).isEqualTo(port);
            try (Jedis jedis = withoutHandshake(proxy.host(), port)) {
                assertThat(jedis.get("7:cart:7")).isEqualTo("v");
            }
        }
    }

    @Test
    void shouldEjectAServerThatOnlyTheProxyCannotReach() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).startStepped(5)) {
            ProxyNode proxy = redis.proxy(Twemproxy.config(FILE).port(0));
            try (LocalClient client = proxy.client();
                    LocalClient direct = redis.node(1).client()) {
                String key = "";
                for (int i = 0; redis.node(1).keyCount() == 0; i++) {
                    key = "k" + i;
                    client.set(key, "v");
                }
                String lost = key;
                try (Fault cut = redis.network().partition(proxy, redis.node(1))) {
                    assertThatExceptionOfType(RedisErrorException.class)
                            .isThrownBy(() -> client.get(lost))
                            .withMessage("ERR Connection timed out");
                    assertThat(cut.isActive()).isTrue();
                    assertThat(client.get(lost)).isNull(); // The key now maps to another server.
                    assertThat(direct.get(lost)).isEqualTo("v");
                }
                redis.clock().advance(Duration.ofSeconds(31));
                assertThat(client.get(lost)).isEqualTo("v");
            }
        }
    }

    /** Configures the clients as docs/guides/tests/proxies.md describes. */
    @Tag("slow")
    @Test
    void shouldServeTwemproxyClientsWithoutAHandshake() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ProxyNode proxy = redis.proxy(Twemproxy.defaults());
            JedisClientConfig plain = DefaultJedisClientConfig.builder()
                    .serverDefaultProtocol()
                    .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                    .build();
            try (Jedis jedis = new Jedis(new HostAndPort(proxy.host(), proxy.port()), plain)) {
                jedis.set("cart:42", "book");
            }
            RedisURI uri = RedisURI.create(proxy.host(), proxy.port());
            uri.setLibraryName("");
            uri.setLibraryVersion("");
            try (RedisClient lettuce = RedisClient.create(uri)) {
                lettuce.setOptions(ClientOptions.builder()
                        .protocolVersion(ProtocolVersion.RESP2)
                        .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                        .build());
                try (StatefulRedisConnection<String, String> connection = lettuce.connect()) {
                    assertThat(connection.sync().get("cart:42")).isEqualTo("book");
                }
            }
        }
    }

    @Test
    void shouldMapServersWithTheSameAddressToDifferentMasters() {
        String file =
                FILE.replaceAll("(?s)servers:.*", "servers:\n   - 10.0.0.1:6379:1 one\n   - 10.0.0.1:6379:1 two\n");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(2).startStepped(1)) {
            try (LocalClient client =
                    redis.proxy(Twemproxy.config(file).port(0)).client()) {
                for (int i = 0; i < 50; i++) {
                    client.set("k" + i, "v");
                }
            }
            assertThat(redis.nodes()).allMatch(node -> node.keyCount() > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void shouldKnowNothingOfFailuresAfterAReset(int laterMs) {
        for (ProxySpec spec : List.of(
                Twemproxy.config(FILE).port(0),
                Predixy.defaults().with("ServerFailureLimit", "1").with("ServerRetryTimeout", "100"))) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).startStepped(5);
                    LocalClient client = redis.proxy(spec).client()) {
                String key = "";
                for (int i = 0; redis.node(1).keyCount() == 0; i++) {
                    key = "k" + i;
                    client.set(key, "v");
                }
                redis.node(1).crash();
                // The proxy may detect the crash before or after the reset.
                redis.clock().advance(Duration.ofMillis(laterMs));

                redis.reset();

                redis.clock().advance(Duration.ofMillis(100));
                client.set(key, "v");
                assertThat(redis.node(1).keyCount()).isEqualTo(1);
            }
        }
    }

    @Test
    void shouldDiscardBlackHoledRequestsWhenReset() {
        for (ProxySpec spec : List.of(Twemproxy.defaults(), Predixy.defaults().with("ServerTimeout", "0"))) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(5)) {
                ProxyNode proxy = redis.proxy(spec);
                try (LocalClient client = proxy.client()) {
                    client.set("k", "v");
                    redis.network().partition(proxy, redis.node(0));
                    assertThatIllegalStateException()
                            .isThrownBy(() -> client.set("old", "v")); // No reply within a minute.
                }

                redis.reset();

                Instant begin = redis.clock().now();
                try (LocalClient client = proxy.client()) {
                    client.set("new", "v");
                }
                assertThat(Duration.between(begin, redis.clock().now())).isLessThan(Duration.ofSeconds(1));
                redis.clock().advance(Duration.ofMinutes(5)); // Allows for TCP retransmissions.
                assertThat(redis.node(0).keyCount()).isEqualTo(1);
            }
        }
    }

    @Test
    void shouldNotTakeAResetForAFailureOfServers() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).startStepped(5)) {
            ProxyNode proxy = redis.proxy(Twemproxy.config(FILE).port(0));
            try (LocalClient client = proxy.client()) {
                for (int i = 0; redis.nodes().stream().anyMatch(node -> node.keyCount() == 0); i++) {
                    client.set("k" + i, "v");
                }
            }
            redis.reset();
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(proxy.stats()).contains("\"server_ejects\":0");
        }
    }

    @Test
    void shouldForgetAddedNodesWhenReset() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(5)) {
            ProxyNode before = cluster.proxy(Predixy.defaults());
            cluster.addMaster();
            cluster.rebalance();
            ProxyNode after = cluster.proxy(Predixy.defaults());
            cluster.clock().advance(Duration.ofSeconds(3)); // Lets the proxies discover the new node.

            cluster.reset();

            for (ProxyNode proxy : List.of(before, after)) {
                cluster.masters().forEach(master -> master.execute("FLUSHALL"));
                try (LocalClient client = proxy.client()) {
                    for (int i = 0; i < 50; i++) {
                        client.set("k" + i, "v");
                    }
                    Set<Object> found = new TreeSet<>();
                    String cursor = "0";
                    do {
                        List<?> reply = (List<?>) client.execute("SCAN", cursor);
                        cursor = (String) reply.get(0);
                        found.addAll((List<?>) reply.get(1));
                    } while (!cursor.equals("0"));
                    assertThat(found).hasSize(50);
                    // Sent to all masters.
                    assertThat(client.execute("SCRIPT", "LOAD", "return 1")).isInstanceOf(String.class);
                }
            }
        }
    }

    @Test
    void shouldReportLoopbackForAWildcardAddress() {
        String file = "all: {listen: '0.0.0.0:22121', redis: true, servers: ['10.0.0.1:6379:1']}";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            assertThat(redis.proxy(Twemproxy.config(file)).address()).isEqualTo("127.0.0.1:22121");
        }
    }

    @Test
    void shouldReleaseItsPortForTheNextProxy() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).start()) {
            int port;
            try (ProxyNode first = redis.proxy(Twemproxy.config(FILE).port(0))) {
                port = first.port();
            }
            ProxyNode second = redis.proxy(Twemproxy.config(FILE).port(port));
            assertThat(redis.servers()).hasSize(4).endsWith(second);
            assertThat(second.name()).isEqualTo("twemproxy-2");

            second.stop();
            ProxyNode third = redis.proxy(Twemproxy.config(FILE).port(port));
            redis.reset();

            assertThat(redis.servers()).hasSize(4).endsWith(third);
            try (Jedis jedis = withoutHandshake(third.host(), port)) {
                assertThat(jedis.set("cart:42", "book")).isEqualTo("OK");
            }
        }
    }

    @Test
    void shouldAssignUniqueNamesWhenOpenedConcurrently() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            List<CompletableFuture<ProxyNode>> opened = Stream.generate(
                            () -> CompletableFuture.supplyAsync(() -> redis.proxy(Twemproxy.defaults())))
                    .limit(4)
                    .toList();
            assertThat(opened.stream().map(proxy -> proxy.join().name()))
                    .containsExactlyInAnyOrder("twemproxy-1", "twemproxy-2", "twemproxy-3", "twemproxy-4");
        }
    }

    @Test
    void shouldHideFailoversAndMovingSlotsBehindAPredixy() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            ProxyNode proxy = cluster.proxy(Predixy.defaults());
            try (Jedis jedis = new Jedis(proxy.host(), proxy.port(), 60_000)) {
                for (int i = 0; i < 100; i++) {
                    jedis.set("k" + i, "v" + i);
                }
                cluster.await().replicated();
                String slot = Integer.toString(EmbeddedCluster.slotOf("k1"));
                ClusterNode source = cluster.masterOf("k1");
                ClusterNode target = cluster.masters().stream()
                        .filter(node -> node != source)
                        .findFirst()
                        .orElseThrow();
                target.execute("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id());
                source.execute("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id());
                assertThat(jedis.get("{k1}new")).isNull(); // ASK
                jedis.set("{k1}new", "n");
                assertThat(target.execute("CLUSTER", "COUNTKEYSINSLOT", slot)).isEqualTo(1L);
                try (Jedis direct = new Jedis(source.host(), source.port(), 60_000)) {
                    direct.migrate(
                            target.host(), target.port(), 60_000, new redis.clients.jedis.params.MigrateParams(), "k1");
                }
                assertThat(jedis.get("k1")).isEqualTo("v1");
                for (ClusterNode node : cluster.masters()) {
                    node.execute("CLUSTER", "SETSLOT", slot, "NODE", target.id());
                }
                assertThat(jedis.get("k1")).isEqualTo("v1"); // MOVED

                target.crash();
                cluster.await().fastForward().masterOf("k1").isNot(target);
                Set<String> errors = new TreeSet<>();
                List<String> found = List.of();
                while (found.size() < 100) { // Retries until the proxy has discovered the new master.
                    found = new ArrayList<>();
                    for (int i = 0; i < 100; i++) {
                        try {
                            found.add(jedis.get("k" + i));
                        } catch (JedisDataException e) {
                            errors.add(e.getMessage().replaceAll("[0-9].*", ""));
                        }
                    }
                }
                assertThat(found).doesNotContainNull();
                assertThat(errors)
                        .isSubsetOf(
                                "ERR server connection close",
                                "ERR no server connection avaliable",
                                "CLUSTERDOWN The cluster is down");
                assertThat(jedis.mset("a", "1", "b", "2", "c", "3")).isEqualTo("OK");
                assertThat(jedis.mget("c", "x", "a")).containsExactly("3", null, "1");
                assertThat(jedis.del("a", "b", "c", "d")).isEqualTo(3);
                assertThatExceptionOfType(JedisDataException.class)
                        .isThrownBy(() -> jedis.sendCommand(Protocol.Command.MULTI))
                        .withMessage("ERR forbid transaction in current server pool");
            }
            assertThat(proxy.stats()).contains("RedisMode:proxy", "Role:master", "Role:slave");
        }
    }

    @Test
    void shouldDedicateConnectionsToStatefulClients() throws InterruptedException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            ProxyNode proxy = redis.proxy(Predixy.defaults().with("StaticSlaveReadPriority", "100"));
            try (Jedis jedis = new Jedis(proxy.host(), proxy.port(), 60_000);
                    Jedis other = new Jedis(proxy.host(), proxy.port(), 60_000)) {
                Transaction transaction = jedis.multi();
                transaction.set("a", "1");
                transaction.incr("a");
                assertThat(transaction.exec()).containsExactly("OK", 2L);
                redis.await().replicated();
                assertThat(jedis.get("a")).isEqualTo("2"); // Served by the replica.
                assertThat(redis.node(1).execute("INFO", "commandstats").toString())
                        .contains("cmdstat_get");

                List<String> received = new ArrayList<>();
                Thread listener = new Thread(() -> jedis.subscribe(
                        new JedisPubSub() {
                            @Override
                            public void onSubscribe(String channel, int count) {
                                if (count == 2) {
                                    other.publish("news", "hello");
                                }
                            }

                            @Override
                            public void onMessage(String channel, String message) {
                                received.add(channel + " " + message);
                                unsubscribe("news", "more");
                            }
                        },
                        "news",
                        "more"));
                listener.start();
                listener.join(60_000);
                assertThat(received).containsExactly("news hello");

                Thread waiter = new Thread(() -> received.addAll(jedis.blpop(50, "list")));
                waiter.start();
                other.lpush("list", "x");
                waiter.join(60_000);
                assertThat(received).endsWith("list", "x");
                assertThat(jedis.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void shouldFollowSentinelsAndEnforceAuthorityRules() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .masters("one", "two")
                .replicas(1)
                .sentinels(3)
                .quorum(2)
                .startStepped(3)) {
            ProxyNode proxy = redis.proxy(Predixy.defaults().and("""
                    Authority {
                        Auth {
                            Mode write
                            KeyPrefix k
                        }
                    }
                    """));
            redis.clock().advance(Duration.ofSeconds(1));
            try (LocalClient client = proxy.client()) {
                for (int i = 0; i < 50; i++) {
                    client.set("k" + i, "v");
                }
                assertThat(redis.masterNamed("one").keyCount()).isBetween(1L, 49L);
                ClusterNode old = redis.masterNamed("one");
                old.crash();
                redis.await().masterOf("one").isNot(old);
                redis.clock().advance(Duration.ofSeconds(2));
                for (int i = 0; i < 50; i++) {
                    assertThat(client.get("k" + i)).isEqualTo("v");
                }
                assertThatExceptionOfType(RedisErrorException.class)
                        .isThrownBy(() -> client.get("other"))
                        .withMessage("ERR auth permission deny");
            }
        }
    }

    @Test
    void shouldExplainAnInvalidConfiguration() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> redis.proxy(Twemproxy.config(FILE)))
                    .withMessage("pool alpha has 3 servers, but the deployment has only 1 masters");
            String two = "StandaloneServerPool {\nHash crc16\nDistribution modula\n"
                    + "Group a {\n+ 10.0.0.1:6379\n}\nGroup b {\n+ 10.0.0.2:6379\n}\n}\n";
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> redis.proxy(Predixy.config(two).port(0)))
                    .withMessage(
                            "the pool has 2 groups, but the deployment has 1 masters. Configure one master per group");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Twemproxy.defaults().with("hash", "sha1"))
                    .withMessageContaining("hash=sha1 is not a valid hash");
        }
    }
}
