package io.clusterjar.api.skipping;

import static io.clusterjar.RequestPattern.command;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.Journal;
import io.clusterjar.LocalClient;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestFault;
import io.clusterjar.ServerNode;
import io.clusterjar.Twemproxy;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.protocol.RespWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** Verifies that clients, request faults and journals observe the same whether idle time is skipped or played. */
class ClientSkippingTest {
    @ParameterizedTest
    @CsvSource({"twemproxy, GET key", "predixy, GET key", "predixy, BLPOP key 0"})
    void shouldFailAProxiedRequestWhenTheConnectTimesOut(String kind, String request) throws IOException {
        for (boolean skips : List.of(false, true)) {
            try (EmbeddedRedis redis =
                    EmbeddedRedis.builder().skipIdleTime(skips).start()) {
                ProxyNode proxy = redis.proxy(kind.equals("predixy") ? Predixy.defaults() : Twemproxy.defaults());
                redis.clock().freeze();
                redis.network().partition(proxy, redis.node(0));
                redis.node(0).restart();
                try (Socket client = send(proxy, request)) {
                    redis.clock().advance(ofMinutes(20));

                    assertThat(lines(client).readLine()).startsWith("-ERR");
                    assertSkipped(redis, skips);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT PAUSE 200000 ALL", "ACL SETUSER default -ping"})
    void shouldMarkTheMasterDownWhenACommandRunsDuringTheAdvance(String command) throws IOException {
        for (boolean skips : List.of(false, true)) {
            try (EmbeddedSentinel deployment = sentinel(skips).start()) {
                ClusterNode master = deployment.masters().get(0);
                deployment.clock().freeze();
                Duration start = deployment.timeline().now();
                long cursor = deployment.timeline().cursor();
                try (Socket client = send(master, "BLPOP nothing 120", command)) {
                    deployment
                            .await()
                            .until("the client blocks", () -> info(master).contains("blocked_clients:1"));

                    deployment.clock().advance(ofMinutes(7));

                    assertThat(lines(client).lines().limit(2)).containsExactly("*-1", "+OK");
                    assertThat(deployment
                                    .timeline()
                                    .eventsAfter(cursor, Integer.MAX_VALUE)
                                    .events())
                            .filteredOn(event -> event.text().contains("+sdown"))
                            .singleElement()
                            .satisfies(event ->
                                    assertThat(event.time().minus(start)).isBetween(ofSeconds(128), ofSeconds(133)));
                    assertSkipped(deployment, skips);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepAConnectionOfPredixyWhenRefreshesPreventItsTimeout(boolean skips) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(0)
                .nodeTimeout(ofSeconds(4))
                .config("timeout", "200")
                .skipIdleTime(skips)
                .startStepped(1)) {
            cluster.proxy(Predixy.defaults().with("RefreshInterval", "10"));
            cluster.clock().advance(ofMinutes(2));
            List<String> before = connectionCounts(cluster);

            cluster.clock().advance(ofMinutes(20));

            assertThat(connectionCounts(cluster)).isEqualTo(before);
            assertThat(cluster.masters()).allMatch(node -> info(node).contains("connected_clients:1"));
            assertSkipped(cluster, false);
        }
    }

    @Test
    void shouldMatchEveryHeartbeatWhenAFaultTargetsIt() {
        assertSameCount(deployment -> {
            RequestFault fault = deployment.when(command("PING").nth(150)).answerError("ERR injected");
            deployment.clock().advance(ofMinutes(4));
            assertThat(fault.acted()).isOne();
            return fault.matched();
        });
    }

    @Test
    void shouldRecordEveryHeartbeatWhenAJournalIsOpen() {
        assertSameCount(deployment -> {
            try (Journal journal = deployment.journal()) {
                deployment.clock().advance(ofMinutes(4));
                return (long) journal.requests(command("INFO")).size();
            }
        });
    }

    @Test
    void shouldSkipWhenAFaultMatchesNoHeartbeat() {
        try (EmbeddedSentinel deployment = sentinel(true).startStepped(1)) {
            deployment.when(command("GET")).answerError("ERR injected");
            deployment.clock().advance(ofMinutes(4));
            assertSkipped(deployment, true);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDecayTheAccessFrequencyWhenAKeyIsUnused(boolean skips) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("maxmemory-policy", "allkeys-lfu")
                        .config("lfu-log-factor", "0")
                        .skipIdleTime(skips)
                        .startStepped(1);
                LocalClient client = redis.client()) {
            for (int i = 0; i < 21; i++) {
                client.incr("key");
            }
            assertThat(client.execute("OBJECT", "FREQ", "key")).isEqualTo(25L);

            redis.clock().advance(ofMinutes(10));

            assertThat(client.execute("OBJECT", "FREQ", "key")).isEqualTo(15L);
            assertSkipped(redis, skips);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldInvalidateATrackedKeyWhenItExpires(boolean skips) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().skipIdleTime(skips).start()) {
            redis.clock().freeze();
            redis.node(0).execute("SET", "key", "cached", "EX", "300");
            try (Socket client = send(redis.node(0), "HELLO 3", "CLIENT TRACKING ON", "GET key")) {
                BufferedReader replies = lines(client);
                assertThat(replies.lines().anyMatch("cached"::equals)).isTrue();

                redis.clock().advance(ofMinutes(10));

                assertThat(replies.lines().limit(6)).containsExactly(">2", "$10", "invalidate", "*1", "$3", "key");
                assertSkipped(redis, skips);
            }
        }
    }

    @Test
    void shouldServeBlockedAndSubscribedJedisClientsWhenAMonthIsSkipped() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("notify-keyspace-events", "Ex")
                        .start();
                Jedis blocked = new Jedis(redis.node(0).host(), redis.port(), 60_000);
                Jedis subscribed = new Jedis(redis.node(0).host(), redis.port(), 60_000)) {
            ClusterNode node = redis.node(0);
            node.execute("SET", "session", "v", "EX", Long.toString(ofDays(10).toSeconds()));
            CompletableFuture<String> expired = new CompletableFuture<>();
            JedisPubSub listener = new JedisPubSub() {
                @Override
                public void onMessage(String channel, String key) {
                    expired.complete(key);
                    unsubscribe();
                }
            };
            CompletableFuture<Void> subscription = CompletableFuture.runAsync(
                    () -> subscribed.subscribe(listener, "__keyevent@0__:expired"), ClientSkippingTest::startThread);
            CompletableFuture<Boolean> timedOut = CompletableFuture.supplyAsync(
                    () -> blocked.blpop((int) ofDays(20).toSeconds(), "queue") == null,
                    ClientSkippingTest::startThread);
            redis.await()
                    .untilAsserted(() -> assertThat(info(node)).contains("blocked_clients:1", "pubsub_channels:1"));

            redis.clock().advance(ofDays(30));

            assertThat(redis.await().resultOf(expired)).isEqualTo("session");
            assertThat(redis.await().resultOf(timedOut)).isTrue();
            assertThat(subscription).succeedsWithin(ofMinutes(1));
            assertSkipped(redis, true);
        }
    }

    private static void startThread(Runnable task) {
        new Thread(task, "jedis-client").start();
    }

    private static void assertSameCount(Function<EmbeddedSentinel, Long> scenario) {
        try (EmbeddedSentinel skipping = sentinel(true).startStepped(1);
                EmbeddedSentinel playing = sentinel(false).startStepped(1)) {
            assertThat(scenario.apply(skipping)).isPositive().isEqualTo(scenario.apply(playing));
        }
    }

    private static EmbeddedSentinelBuilder sentinel(boolean skips) {
        return EmbeddedSentinel.builder()
                .replicas(0)
                .sentinels(1)
                .quorum(1)
                .downAfter(ofSeconds(10))
                .skipIdleTime(skips);
    }

    private static void assertSkipped(RedisDeployment deployment, boolean expected) {
        assertThat(Handles.deployment(deployment).launcher().runtime().time().skippedNs() > 0)
                .as("time was skipped")
                .isEqualTo(expected);
    }

    private static List<String> connectionCounts(EmbeddedCluster cluster) {
        return cluster.masters().stream()
                .flatMap(node -> info(node).lines())
                .filter(line -> line.startsWith("total_connections_received:"))
                .toList();
    }

    private static String info(ClusterNode node) {
        return String.valueOf(node.execute("INFO"));
    }

    /** Connects and pipelines commands whose arguments are separated by spaces. */
    private static Socket send(ServerNode node, String... commands) throws IOException {
        Socket socket = new Socket(node.host(), node.port());
        socket.setSoTimeout(10_000);
        socket.setTcpNoDelay(true);
        for (String command : commands) {
            socket.getOutputStream().write(RespWriter.request(command.split(" ", -1)));
        }
        return socket;
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }
}
