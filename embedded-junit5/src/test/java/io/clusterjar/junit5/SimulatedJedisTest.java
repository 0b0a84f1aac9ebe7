package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.Operation;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisClusterOperationException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

class SimulatedJedisTest {
    /** Typical application code, which takes a client and does not depend on the simulation API. */
    private static final class Visits {
        private final UnifiedJedis jedis;

        Visits(UnifiedJedis jedis) {
            this.jedis = jedis;
        }

        long count(String page) {
            return jedis.incr("visits:" + page);
        }
    }

    private static EmbeddedCluster stepped() {
        return EmbeddedCluster.builder().masters(3).replicas(1).startStepped(5);
    }

    @Tag("slow")
    @Test
    void shouldRunAnApplicationThroughAFailoverTheSameWayWhenTheSeedIsTheSame() {
        List<List<Operation>> histories = new ArrayList<>();
        List<List<String>> logs = new ArrayList<>();
        List<Long> hashes = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            List<String> lines = new ArrayList<>();
            SeedResult result = Simulation.of(
                            EmbeddedCluster.builder().masters(3).replicas(1))
                    .duration(Duration.ofMinutes(2))
                    .endsWithThreads()
                    .workload(run -> {
                        run.thread("visitors", () -> visits(run, lines));
                        run.thread("operator", () -> crash(run, lines));
                        run.schedule(
                                Duration.ofSeconds(70),
                                () -> histories.add(run.history().operations()));
                    })
                    .runSeed(17);
            result.violation().ifPresent(broken -> {
                throw broken;
            });
            logs.add(lines);
            hashes.add(result.traceHash());
        }
        assertThat(logs.get(0)).anyMatch(line -> line.contains("took over"));
        assertThat(logs.get(0)).anyMatch(line -> line.contains("JedisClusterOperationException"));
        assertThat(logs.get(0).get(logs.get(0).size() - 1)).startsWith("80");
        assertThat(logs.get(1)).isEqualTo(logs.get(0));
        assertThat(histories.get(0))
                .filteredOn(operation -> operation.returnedNs() != Operation.NEVER)
                .hasSizeGreaterThan(50);
        assertThat(histories.get(1)).isEqualTo(histories.get(0));
        assertThat(hashes.get(1)).isEqualTo(hashes.get(0));
    }

    private static void visits(Run run, List<String> lines) {
        try (RedisClusterClient jedis = SimulatedJedis.cluster(run)) {
            Visits visits = new Visits(jedis);
            while (run.nowMs() < 80_000) {
                History.Pending pending = run.history().invoke("jedis", Kind.INCREMENT, "visits:home", "1");
                try {
                    pending.ok(Long.toString(visits.count("home")));
                } catch (JedisException e) {
                    pending.unknown();
                    lines.add(run.nowMs() + " " + e.getClass().getSimpleName() + " " + e.getMessage());
                }
                run.sleep(Duration.ofMillis(500));
            }
            lines.add(run.nowMs() + " " + visits.count("home"));
        }
    }

    private static void crash(Run run, List<String> lines) {
        run.sleep(Duration.ofSeconds(10));
        ClusterNode old = run.cluster().masterOf("visits:home");
        old.crash();
        ClusterNode promoted = run.cluster().await().masterOf("visits:home").isNot(old);
        lines.add(run.nowMs() + " " + promoted.name() + " took over");
        run.sleep(Duration.ofSeconds(10));
        old.restart();
        run.cluster().await().converged();
    }

    @Test
    void shouldGiveUpInVirtualTimeWhenRetriesTakeTooLong() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis = SimulatedJedis.in(cluster)
                        .attempts(1000)
                        .maxTotalRetriesDuration(Duration.ofSeconds(10))
                        .clusterClient()) {
            jedis.set("k", "1");
            cluster.masterOf("k").crash();
            Instant began = cluster.clock().now();

            assertThatThrownBy(() -> jedis.set("k", "2"))
                    .isInstanceOf(JedisClusterOperationException.class)
                    .hasMessageContaining("deadline exceeded");

            assertThat(Duration.between(began, cluster.clock().now()))
                    .isBetween(Duration.ofSeconds(10), Duration.ofSeconds(11));
            cluster.clock().advance(Duration.ofSeconds(6));
            assertThat(jedis.set("k", "3")).isEqualTo("OK"); // a new 10 s deadline, within which the failover completes
        }
    }

    @Tag("slow")
    @Test
    void shouldGiveUpInVirtualTimeWhenACommandHasNoKey() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis = SimulatedJedis.in(cluster)
                        .attempts(1000)
                        .maxTotalRetriesDuration(Duration.ofSeconds(10))
                        .clusterClient()) {
            cluster.network().isolate(cluster.clientView("jedis"));
            for (int i = 0; i < 2; i++) {
                Instant began = cluster.clock().now();

                assertThatThrownBy(() -> jedis.publish("news", "hello"))
                        .isInstanceOf(JedisClusterOperationException.class);

                assertThat(Duration.between(began, cluster.clock().now()))
                        .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(30));
            }
        }
    }

    @Test
    void shouldRejectOutOfRangeDurations() {
        Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
        try (EmbeddedCluster cluster = stepped()) {
            SimulatedJedis jedis = SimulatedJedis.in(cluster);

            assertThatThrownBy(() -> jedis.pause(endless))
                    .hasMessageContaining("length=")
                    .hasMessageContaining("at most 50 years");
            assertThatThrownBy(() -> jedis.maxTotalRetriesDuration(endless))
                    .hasMessageContaining("longest=")
                    .hasMessageContaining("at most 50 years");
            assertThatThrownBy(() -> jedis.pause(Duration.ofMillis(-1))).hasMessage("length=-1ms must not be negative");
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepRetryingWithoutADeadline() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis =
                        SimulatedJedis.in(cluster).attempts(1000).clusterClient()) {
            jedis.set("k", "1");
            cluster.masterOf("k").crash();

            assertThat(jedis.set("k", "2")).isEqualTo("OK");
        }
    }

    @Test
    void shouldWriteToAnIsolatedMasterWhenPlacedWithIt() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis =
                        SimulatedJedis.in(cluster).named("z1").clusterClient()) {
            jedis.set("k", "1");
            ClusterNode master = cluster.masterOf("k");
            cluster.clientView("z1").placeWith(master);
            try (Fault cut = cluster.network().isolate(master)) {
                cluster.clock().advance(Duration.ofSeconds(1));
                jedis.set("k", "2"); // the minority still accepts writes
                assertThat(cut.isActive()).isTrue();
            }
        }
    }

    @Test
    void shouldTimeOutInVirtualTimeWhenANodeIsSilent() {
        try (EmbeddedCluster cluster = stepped()) {
            ClusterNode node = cluster.masterOf("k");
            try (Jedis jedis = SimulatedJedis.in(cluster)
                    .config(DefaultJedisClientConfig.builder()
                            .socketTimeoutMillis(700)
                            .build())
                    .jedis(node)) {
                jedis.set("k", "v");
                try (Fault pause = node.pause()) {
                    long before = cluster.clock().now().toEpochMilli();
                    assertThatThrownBy(() -> jedis.get("k"))
                            .isInstanceOf(JedisConnectionException.class)
                            .hasMessageContaining("timed out");
                    assertThat(cluster.clock().now().toEpochMilli() - before).isEqualTo(700);
                    assertThat(pause.isActive()).isTrue();
                }
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldReportResetAndRefusedConnections() {
        try (EmbeddedCluster cluster = stepped()) {
            ClusterNode node = cluster.masterOf("k");
            Jedis jedis = SimulatedJedis.in(cluster).jedis(node);
            jedis.set("k", "v");
            cluster.network().partition(cluster.clientView("jedis"), node, Cut.RESET);
            assertThatThrownBy(() -> jedis.get("k"))
                    .isInstanceOf(JedisConnectionException.class)
                    .hasMessageContaining("Connection reset");
            assertThatThrownBy(() -> SimulatedJedis.in(cluster).jedis(node))
                    .isInstanceOf(JedisConnectionException.class)
                    .hasRootCauseMessage("Connection refused");
            jedis.close();
        }
    }

    /** Jedis' own sockets discard unsent data when they close. */
    @Tag("slow")
    @Test
    void shouldDiscardUnsentCommandsWhenJedisCloses() {
        try (EmbeddedCluster cluster = stepped()) {
            ClusterNode node = cluster.masterOf("k");
            Jedis jedis = SimulatedJedis.in(cluster).jedis(node);
            Fault cut = cluster.network().partition(cluster.clientView("jedis"), node);
            assertThatThrownBy(() -> jedis.incr("k")).isInstanceOf(JedisConnectionException.class);
            jedis.close();

            cut.close();
            cluster.clock().advance(Duration.ofMinutes(5));

            assertThat(node.execute("GET", "k")).isNull();
        }
    }

    @Tag("slow")
    @Test
    void shouldDropANodeThatLeftTheTopology() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis = SimulatedJedis.in(cluster).clusterClient()) {
            ClusterNode old = cluster.masterOf("k");
            old.crash();
            cluster.await().masterOf("k").isNot(old);

            jedis.set("k", "v"); // refreshes the topology

            assertThat(jedis.getClusterNodes()).hasSize(5).doesNotContainKey(old.host() + ":" + old.port());
            assertThat(jedis.scriptLoad("return 1", "k")).isNotEmpty();
        }
    }

    @Test
    void shouldFallBackToSeedNodesWhenKnownNodesAreDown() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(1).replicas(1).startStepped(5);
                RedisClusterClient jedis = SimulatedJedis.in(cluster).clusterClient()) {
            ClusterNode first = cluster.node(0);
            first.crash();
            ClusterNode second = cluster.node(1);
            second.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.await().masterOf("k").isNot(first);
            jedis.set("k", "v");
            first.restart();
            cluster.await().converged();
            first.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.await().masterOf("k").isNot(second);
            second.crash();

            assertThat(jedis.get("k")).isEqualTo("v");
        }
    }

    @Test
    void shouldUseTheClusterPasswordUnlessOverridden() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(1).password("secret").startStepped(5);
                RedisClusterClient jedis = SimulatedJedis.in(cluster).clusterClient()) {
            assertThat(jedis.set("k", "v")).isEqualTo("OK");
            assertThatThrownBy(() -> SimulatedJedis.in(cluster)
                            .config(DefaultJedisClientConfig.builder()
                                    .password("wrong")
                                    .build())
                            .jedis(cluster.node(0)))
                    .hasMessageContaining("WRONGPASS");
        }
    }

    @Test
    void shouldApplyTheHostAndPortMapper() {
        try (EmbeddedCluster cluster = stepped()) {
            ClusterNode node = cluster.node(0);
            SimulatedJedis mapped = SimulatedJedis.in(cluster)
                    .config(DefaultJedisClientConfig.builder()
                            .hostAndPortMapper(outside -> new HostAndPort(node.host(), node.port()))
                            .build());
            try (Jedis jedis = new Jedis(mapped.sockets(new HostAndPort("outside", 1)))) {
                assertThat(jedis.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void shouldUseResp3WhenConfigured() {
        try (EmbeddedCluster cluster = stepped();
                RedisClusterClient jedis = SimulatedJedis.in(cluster)
                        .config(DefaultJedisClientConfig.builder()
                                .protocol(RedisProtocol.RESP3)
                                .build())
                        .clusterClient()) {
            jedis.hset("h", "f", "v");
            assertThat(jedis.hgetAll("h")).containsEntry("f", "v");
        }
    }

    @Tag("slow")
    @Test
    @SuppressWarnings("deprecation")
    void shouldServeTheOlderClusterClientToo() {
        try (EmbeddedCluster cluster = stepped();
                redis.clients.jedis.JedisCluster jedis =
                        SimulatedJedis.in(cluster).jedisCluster()) {
            jedis.set("k", "v");
            assertThat(jedis.get("k")).isEqualTo("v");
            assertThat(jedis.ping()).isEqualTo("PONG");
        }
    }

    @Test
    void shouldShareOneClientWhenSeveralThreadsUseIt() {
        List<String> seen = new ArrayList<>();
        SeedResult result = Simulation.of(EmbeddedCluster.builder().masters(3))
                .endsWithThreads()
                .workload(run -> run.thread("all", () -> {
                    run.cluster().network().allLinks().latency(Duration.ofMillis(3));
                    RedisClusterClient jedis = SimulatedJedis.cluster(run);
                    for (int i = 0; i < 10; i++) {
                        run.thread("t" + i, () -> seen.add(run.nowMs() + " " + jedis.incr("n")));
                    }
                    run.await(() -> seen.size() == 10, Duration.ofSeconds(10));
                    jedis.close();
                }))
                .runSeed(3);
        assertThat(result.violation()).isEmpty();
        assertThat(seen)
                .hasSize(10)
                .allMatch(line -> line.startsWith(seen.get(0).split(" ")[0]));
    }

    @Test
    void shouldReceiveMessagesWhenSubscribed() {
        List<String> received = new ArrayList<>();
        SeedResult result = Simulation.of(EmbeddedCluster.builder().masters(3))
                .endsWithThreads()
                .workload(run -> {
                    JedisPubSub listener = new JedisPubSub() {
                        @Override
                        public void onMessage(String channel, String message) {
                            received.add(message);
                            unsubscribe();
                        }
                    };
                    run.thread("listener", () -> {
                        try (Jedis jedis =
                                SimulatedJedis.node(run, run.cluster().node(0))) {
                            jedis.subscribe(listener, "news");
                        }
                    });
                    run.thread("speaker", () -> {
                        run.sleep(Duration.ofSeconds(30));
                        try (Jedis jedis =
                                SimulatedJedis.node(run, run.cluster().node(1))) {
                            jedis.publish("news", "hello");
                        }
                    });
                })
                .runSeed(3);
        assertThat(result.violation()).isEmpty();
        assertThat(received).containsExactly("hello");
    }
}
