package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts and functions while a test advances, speeds up or freezes the clock. */
@SuppressWarnings("try") // some connections only keep their script running
class BusyScriptClockTest {
    private static final String THRESHOLD = "busy-reply-threshold";
    private static final String ENDLESS = "while true do end";
    private static final String ENDLESS_WITH_CALLS = "while true do redis.call('GET', 'k') end";
    /** Needs several slices, but much less than the work after which a script counts as stuck. */
    private static final String ORDINARY = "for i = 1, 5e6 do end return redis.call('INCR', 'k')";

    private static final String WAITS_BY_TIME = "local start = redis.call('TIME')[1] "
            + "redis.call('SET', 'k', 1, 'PX', 100) "
            + "repeat until redis.call('TIME')[1] - start >= tonumber(ARGV[1]) "
            + "return redis.call('PTTL', 'k')";

    /** Sends a request and returns once the node has read it. */
    private static RespClient start(RedisDeployment deployment, ClusterNode node, String... request)
            throws IOException {
        Journal journal = deployment.journal();
        RespClient client = new RespClient(new Socket(node.host(), node.port()));
        client.send(RequestArgs.utf8(request));
        deployment
                .await()
                .until(
                        "the script starts",
                        () -> Stream.concat(journal.waiting().stream(), journal.entries().stream())
                                .anyMatch(entry -> entry.arguments().get(0).equals(request[0])));
        return client;
    }

    private static String ping(ClusterNode node) throws IOException {
        try (RespClient other = new RespClient(new Socket(node.host(), node.port()))) {
            return other.call("PING");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {ENDLESS, ENDLESS_WITH_CALLS})
    void shouldFailOverBySentinelWhenFastForwardPassesAnUnkillableScript(String loop) throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start()) {
            ClusterNode old = redis.masterNamed("mymaster");
            try (RespClient client = start(redis, old, "EVAL", "redis.call('SET', 'k', 1) " + loop, "0")) {
                ClusterNode next =
                        redis.await().fastForward().masterNamed("mymaster").isNot(old);

                assertThat(ping(old)).startsWith("-BUSY");
                assertThat(next.execute("GET", "k")).isNull();
                old.crash();
            }
        }
    }

    @Tag("long")
    @Test
    void shouldAnswerBusyWhenTheSpeedIsRaisedDuringAFunction() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start()) {
            ClusterNode master = redis.masterNamed("mymaster");
            master.execute(
                    "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() " + ENDLESS + " end)");
            master.execute("CONFIG", "SET", THRESHOLD, "20000");
            try (RespClient client = start(redis, master, "FCALL", "f", "0");
                    RespClient other = new RespClient(new Socket(master.host(), master.port()))) {
                redis.clock().speed(50);

                assertThat(other.call("PING")).startsWith("-BUSY").contains("FUNCTION KILL");
                assertThat(other.call("FUNCTION", "KILL")).isEqualTo("+OK\r\n");
                assertThat(new String(client.read())).contains("Script killed by user");
            }
        }
    }

    @Tag("long")
    @Test
    void shouldStayBusyWhenHoursPassOnAStandaloneNode() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = start(redis, redis.node(0), "EVAL", ENDLESS_WITH_CALLS, "0")) {
            redis.clock().advance(Duration.ofHours(2));

            assertThat(ping(redis.node(0))).startsWith("-BUSY");
            assertThat(redis.node(0).execute("SCRIPT", "KILL")).isEqualTo("OK");
            assertThat(new String(client.read())).contains("Script killed by user");
        }
    }

    @Tag("slow")
    @Test
    void shouldBecomeBusyWhenTheClockIsFrozen() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config(THRESHOLD, "1").start()) {
            redis.clock().freeze();
            try (RespClient client = start(redis, redis.node(0), "EVAL", ENDLESS, "0")) {
                assertThat(ping(redis.node(0))).startsWith("-BUSY");
                assertThat(redis.node(0).execute("SCRIPT", "KILL")).isEqualTo("OK");
                assertThat(new String(client.read())).contains("Script killed by user");
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldTimeOutWhenAScriptHoldsBackTheClock() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = start(redis, redis.node(0), "EVAL", ENDLESS_WITH_CALLS, "0")) {
            var await = redis.await().atMost(Duration.ofMillis(50)).fastForward();

            assertThatThrownBy(() -> await.node(redis.node(0)).isDown()).isInstanceOf(AwaitTimeoutException.class);
            assertThatThrownBy(() -> await.until("never", () -> false)).isInstanceOf(AwaitTimeoutException.class);
            assertThat(redis.journal().waiting()).as("the script still runs").hasSize(1);
        }
    }

    @Test
    void shouldNotFailOverWhenTheClockIsAdvancedDuringAnOrdinaryScript() throws IOException {
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().downAfter(Duration.ofSeconds(5)).start()) {
            ClusterNode master = redis.masterNamed("mymaster");
            try (RespClient client = start(redis, master, "EVAL", ORDINARY, "0")) {
                redis.clock().advance(Duration.ofMinutes(1));

                assertThat(new String(client.read())).isEqualTo(":1\r\n");
                assertThat(redis.masterNamed("mymaster")).isSameAs(master);
                assertThat((String) master.execute("INFO", "errorstats")).doesNotContain("BUSY");
            }
        }
    }

    @Test
    void shouldSlowTheClockToRealTimeWhenAnOrdinaryScriptRunsAtHighSpeed() {
        String script = "local start = redis.call('TIME') for i = 1, 5e6 do end local now = redis.call('TIME') "
                + "return now[1] - start[1]";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().eventLoops(2).start()) {
            redis.clock().speed(10_000);

            assertThat(redis.client().execute("EVAL", script, "0"))
                    .as("TIME moves only in a busy script")
                    .isEqualTo(0L);
            assertThat(redis.node(0).execute("EVAL", script, "0")).isEqualTo(0L);
            String library = "#!lua name=lib\nfor i = 1, 1e5 do end redis.register_function('f', function() end)";
            assertThat(redis.node(0).execute("FUNCTION", "LOAD", library)).isEqualTo("lib");
            Instant later = redis.clock().now().plus(Duration.ofMinutes(10));
            redis.await()
                    .until("the clock is fast again", () -> redis.clock().now().isAfter(later));
        }
    }

    @Test
    void shouldRestoreTheSpeedWhenANodeCrashesDuringAScript() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = start(redis, redis.node(0), "EVAL", ENDLESS, "0")) {
            redis.clock().speed(10_000);
            redis.node(0).crash();

            Instant later = redis.clock().now().plus(Duration.ofMinutes(10));
            redis.await()
                    .until("the clock is fast again", () -> redis.clock().now().isAfter(later));
            assertThat(redis.clock().now()).isAfter(later);
        }
    }

    @Test
    void shouldServeAgainWhenAClusterIsResetDuringAScript() throws IOException {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).start();
                RespClient client = start(
                        cluster, cluster.masterOf("k"), "EVAL", "redis.call('SET', 'k', 1) " + ENDLESS, "1", "k")) {
            cluster.clock().advance(Duration.ofMillis(200)); // defers the cluster cron
            cluster.reset();
            cluster.await().converged();

            assertThat(cluster.client().get("k")).isNull();
        }
    }

    @Test
    void shouldAdvanceTimeButNotExpireKeysWhenAScriptIsBusy() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config(THRESHOLD, "20").start()) {
            String script = "redis.call('SET', 'k', 1, 'PX', 10) local start = redis.call('TIME') "
                    + "repeat local now = redis.call('TIME') "
                    + "until (now[1] - start[1]) * 1e6 + now[2] - start[2] >= 50000 "
                    + "return redis.call('PTTL', 'k')";

            assertThat(redis.client().execute("EVAL", script, "0")).isEqualTo(10L);
            assertThat(redis.node(0).execute("EVAL", script, "0"))
                    .as("where the script cannot pause")
                    .isEqualTo(10L);
        }
    }

    @Tag("long")
    @Test
    void shouldEndAScriptThatWaitsByTimeWhenVirtualTimePasses() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            Instant start = redis.clock().now();
            SimulatedClient client = SimulatedClient.of(redis, "c").timeout(Duration.ofHours(1));

            assertThat(client.execute("EVAL", WAITS_BY_TIME, "0", "600")).isEqualTo(100L);
            assertThat(Duration.between(start, redis.clock().now()).toSeconds()).isBetween(599L, 631L);
        }
    }

    /** Redis is silent on the cluster bus until a script is busy, and answers pings from then on. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1_000, 30_000})
    void shouldFailOverInAClusterOnlyWhenTheThresholdExceedsTheNodeTimeout(int thresholdMs) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(5))
                .config(THRESHOLD, Integer.toString(thresholdMs))
                .startStepped(1)) {
            ClusterNode old = cluster.masterOf("k");
            CompletableFuture<?> reply = SimulatedClient.of(cluster, "c")
                    .timeout(Duration.ofHours(1))
                    .executeAsync(old, "EVAL", ENDLESS, "0");

            cluster.clock().advance(Duration.ofMinutes(1));

            assertThat(cluster.masterOf("k") != old).isEqualTo(thresholdMs > 5_000);
            assertThatThrownBy(() -> old.execute("PING")).hasMessageContaining("BUSY");
            old.execute("SCRIPT", "KILL");
            cluster.await().until("the script ends", reply::isDone);
            cluster.await().converged();
        }
    }
}
