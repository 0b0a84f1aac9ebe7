package io.clusterjar.api.clock;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.ClusterTime;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** The runtime's part of skipping idle time: clocks, faults, sockets and timers. Cost is measured as played time. */
class IdleSkippingTest {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Advances the clock, and returns the part of the duration in which heartbeats ran. */
    private static Duration play(RedisDeployment deployment, Duration duration) {
        ClusterTime time = Handles.deployment(deployment).launcher().runtime().time();
        long skippedNs = time.skippedNs();
        deployment.clock().advance(duration);
        return duration.minusNanos(time.skippedNs() - skippedNs);
    }

    private static EmbeddedRedisBuilder replicated() {
        return EmbeddedRedis.builder().replicas(1);
    }

    private static EmbeddedRedis frozen(EmbeddedRedisBuilder builder) {
        EmbeddedRedis redis = builder.start();
        redis.clock().freeze();
        return redis;
    }

    private static String info(ClusterNode node, String section) {
        return String.valueOf(node.execute("INFO", section));
    }

    /** Returns the time of the first timeline event that contains {@code text}. */
    private static Duration timeOf(RedisDeployment deployment, String text) {
        String event = deployment
                .timeline()
                .jsonLines()
                .lines()
                .filter(line -> line.contains(text))
                .findFirst()
                .orElseThrow();
        return Duration.ofNanos(Long.parseLong(event.replaceAll(".*\"t\":(\\d+).*", "$1")));
    }

    private static long pingsSent(ClusterNode node) {
        String info = String.valueOf(node.execute("CLUSTER", "INFO"));
        return Long.parseLong(info.replaceAll("(?s).*cluster_stats_messages_ping_sent:(\\d+).*", "$1"));
    }

    @Test
    void shouldSendAsFewPingsInAYearAsInMinutesWhenClusterRunsOnSeveralLoops() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).eventLoops(3).start()) {
            cluster.clock().freeze();
            Instant start = cluster.clock().now();
            cluster.clock().advance(TEN_MINUTES);
            long pings = pingsSent(cluster.node(0));

            cluster.clock().advance(Duration.ofDays(365));

            assertThat(pingsSent(cluster.node(0)) - pings).isBetween(1L, 2 * pings);
            assertThat(cluster.clock().now()).isEqualTo(start.plus(TEN_MINUTES).plus(Duration.ofDays(365)));
            assertThat(cluster.isConverged()).isTrue();
        }
    }

    @Test
    void shouldFailOverAndThenSkipWhenMasterIsUnavailable() {
        List<Function<ClusterNode, Fault>> faults = List.of(
                ClusterNode::crash,
                ClusterNode::pause,
                node -> node.crash(CrashMode.POWER_LOSS),
                node -> node.deployment().network().isolate(node));
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            for (Function<ClusterNode, Fault> inject : faults) {
                ClusterNode master = cluster.masterOf("key");
                Fault fault = inject.apply(master);

                assertThat(play(cluster, MONTH)).isLessThan(TEN_MINUTES);

                assertThat(cluster.masterOf("key")).isNotEqualTo(master);
                fault.close();
                cluster.await().node(master).isReplicaOf(cluster.masterOf("key"));
                cluster.await().converged();
            }
        }
    }

    @Test
    void shouldPlayEverythingWhenSkippingIsOffOrAConditionIsGiven() {
        try (EmbeddedRedis off = replicated().skipIdleTime(false).startStepped(1);
                EmbeddedRedis on = replicated().startStepped(1)) {
            assertThat(play(off, TEN_MINUTES)).isEqualTo(TEN_MINUTES);

            Instant end = on.clock().now().plus(TEN_MINUTES);
            assertThat(on.clock().advanceUntil(() -> !on.clock().now().isBefore(end), MONTH))
                    .isTrue();
            assertThat(on.clock().now()).isBetween(end, end.plusMillis(100));
        }
    }

    @Test
    void shouldExpireOnTheNodesOwnClockWhenItIsSkewedAndDrifts() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            ClusterNode master = redis.initialMaster();
            master.clock().skew(Duration.ofDays(-3));
            master.clock().drift(1.5);
            master.execute("SET", "key", "value", "EX", Long.toString(MONTH.toSeconds()));

            assertThat(play(redis, Duration.ofDays(20).minus(SECOND))).isLessThan(TEN_MINUTES);
            assertThat(master.keyCount()).isOne();
            redis.clock().advance(SECOND.multipliedBy(2));

            assertThat(redis.nodes()).allMatch(node -> node.keyCount() == 0);
            assertThat(info(master, "stats")).contains("sync_partial_ok:0");
        }
    }

    @Test
    void shouldDeliverAnExpiryBeforeTheNextSkipWhenTheLinkIsSlow() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            redis.initialMaster().execute("SET", "key", "value", "EX", "3600");
            redis.network().allLinks().latency(Duration.ofSeconds(20));

            assertThat(play(redis, MONTH)).isLessThan(TEN_MINUTES);

            assertThat(redis.replicas().get(0).keyCount()).isZero();
        }
    }

    @Test
    void shouldSkipAndThenRecoverWhenReconnectsFailOverAOneWayCut() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            Fault cut = redis.network()
                    .link(redis.initialMaster(), replica)
                    .oneWay()
                    .cut(CutMode.BLACKHOLE);
            redis.initialMaster().execute("SET", "key", "value");

            assertThat(play(redis, MONTH)).isLessThan(TEN_MINUTES);
            assertThat(replica.keyCount()).isZero();
            cut.close();
            redis.clock().advance(Duration.ofMinutes(2));

            assertThat(replica.keyCount()).isOne();
        }
    }

    @Test
    void shouldPlayEverythingWhenAFaultDependsOnChanceOrTraffic() {
        List<Function<Network.Link, Fault>> faults = List.of(
                links -> links.latency(Duration.ofMillis(1), Duration.ofMillis(1)),
                links -> links.loss(0.01),
                links -> links.flaky(HOUR, SECOND),
                links -> links.bandwidth(1_000_000),
                links -> links.slice(1000, Duration.ofMillis(1)),
                links -> links.closeAfter(1_000_000));
        Duration duration = Duration.ofMinutes(3);
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            for (Function<Network.Link, Fault> inject : faults) {
                Fault fault = inject.apply(redis.network().allLinks());
                assertThat(play(redis, duration)).as(fault.toString()).isEqualTo(duration);
                fault.close();
            }
            assertThat(play(redis, duration)).isLessThan(duration);
        }
    }

    @Test
    void shouldKeepTheDutyCycleOfAFlakyLinkWhenItStartsAfterASkip() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            redis.clock().advance(MONTH.plusSeconds(7));
            redis.network().allLinks().flaky(Duration.ofSeconds(5), HOUR);

            redis.initialMaster().execute("SET", "up", "value");
            redis.clock().advance(Duration.ofSeconds(6));
            redis.initialMaster().execute("SET", "down", "value");
            redis.clock().advance(SECOND);

            assertThat(redis.replicas().get(0).keyCount()).isOne();
        }
    }

    @Test
    void shouldEndAScheduledFaultWhenItIsDue() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            replica.pause(Duration.ofDays(10));
            redis.initialMaster().execute("SET", "key", "value");

            assertThat(play(redis, MONTH)).isLessThan(TEN_MINUTES);

            assertThat(replica.isLinkedTo(redis.initialMaster())).isTrue();
            assertThat(replica.keyCount()).isOne();
        }
    }

    @Test
    void shouldRunTheStepsOfAChaosPlanWhenTheyAreDue() {
        try (EmbeddedRedis redis = frozen(replicated())) {
            Duration start = redis.timeline().now();
            redis.chaos(ChaosSpec.of("@3600000+3600000 pause node-1").duration(HOUR.multipliedBy(3)));

            assertThat(play(redis, MONTH)).isLessThan(TEN_MINUTES);

            assertThat(timeOf(redis, "paused").minus(start)).isEqualTo(HOUR);
            assertThat(timeOf(redis, "resumed").minus(start)).isEqualTo(HOUR.multipliedBy(2));
            assertThat(redis.chaos().isActive()).isFalse();
        }
    }

    @Test
    void shouldPromoteWhenTheDetectionTimeOfAManagedFailoverHasPassed() {
        try (EmbeddedRedis redis = frozen(replicated().managedFailover(HOUR))) {
            ClusterNode replica = redis.replicas().get(0);
            Duration crashedAt = redis.timeline().now();
            redis.initialMaster().crash();

            assertThat(play(redis, HOUR.plus(TEN_MINUTES))).isLessThan(TEN_MINUTES);

            assertThat(replica.isMaster()).isTrue();
            assertThat(timeOf(redis, "is promoted").minus(crashedAt)).isBetween(HOUR, HOUR.plusMillis(100));
            assertThat(play(redis, MONTH)).isLessThan(TEN_MINUTES);
        }
    }

    @Test
    void shouldTimeOutAClientWhenTheNetworkDropsItsIdleConnection() {
        assertClientTimesOutAt(
                Duration.ofSeconds(600 + 7200),
                redis -> redis.network().allLinks().dropIdle(TEN_MINUTES));
    }

    @Test
    void shouldKeepAnIdleClientWhenKeepaliveProbesPassTheIdleTimeout() {
        try (EmbeddedRedis redis = frozen(EmbeddedRedis.builder());
                Jedis jedis = new Jedis(redis.initialMaster().host(), redis.port(), 60_000)) {
            long id = jedis.clientId();
            redis.network().allLinks().dropIdle(Duration.ofSeconds(350));

            assertThat(play(redis, MONTH)).isLessThan(HOUR);

            assertThat(jedis.clientId()).isEqualTo(id);
        }
    }

    @Test
    void shouldTimeOutAClientByKeepaliveWhenTheNodeIsIsolated() {
        assertClientTimesOutAt(
                Duration.ofSeconds(7200), redis -> redis.network().isolate(redis.initialMaster()));
    }

    @Test
    void shouldTimeOutAClientByRetransmissionWhenDataIsUnacknowledged() {
        assertClientTimesOutAt(Duration.ofMillis(924_600), redis -> {
            redis.network().isolate(redis.initialMaster());
            redis.initialMaster().execute("PUBLISH", "news", "lost");
        });
    }

    /** Keepalive ends a silent connection after two hours: one idle hour, and three probes 20 minutes apart. */
    private static void assertClientTimesOutAt(Duration timeout, Consumer<EmbeddedRedis> fault) {
        try (EmbeddedRedis redis = frozen(EmbeddedRedis.builder().config("tcp-keepalive", "3600"));
                Jedis jedis = new Jedis(redis.initialMaster().host(), redis.port(), 60_000)) {
            jedis.clientSetname("idle");
            jedis.sendCommand(Protocol.Command.SUBSCRIBE, "news");
            fault.accept(redis);

            assertThat(play(redis, timeout.minus(SECOND))).isLessThan(HOUR);
            assertThat(redis.initialMaster().execute("CLIENT", "LIST"))
                    .asString()
                    .contains("name=idle");
            redis.clock().advance(SECOND.multipliedBy(2));

            assertThat(redis.initialMaster().execute("CLIENT", "LIST"))
                    .asString()
                    .doesNotContain("name=idle");
        }
    }

    @Test
    void shouldServeARealClientWhenItsRequestIsPendingAtTheStart() throws IOException {
        try (EmbeddedRedis redis = frozen(EmbeddedRedis.builder());
                Socket socket = new Socket(redis.initialMaster().host(), redis.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("BLPOP queue 86400\r\nSET key value EX 86400\r\n".getBytes(US_ASCII));
            redis.await()
                    .until(
                            "the client is blocked",
                            () -> info(redis.initialMaster(), "clients").contains("blocked_clients:1"));

            assertThat(play(redis, Duration.ofHours(36))).isLessThan(TEN_MINUTES);

            assertThat(new String(socket.getInputStream().readNBytes(10), US_ASCII))
                    .isEqualTo("*-1\r\n+OK\r\n");
            assertThat((Long) redis.initialMaster().execute("TTL", "key")).isBetween(43_199L, 43_201L);
        }
    }

    @Test
    void shouldPlayEverythingWhenAPeerIsOutsideTheDeployment() {
        Duration duration = Duration.ofMinutes(3);
        try (EmbeddedRedis master = frozen(EmbeddedRedis.builder());
                EmbeddedRedis replica = EmbeddedRedis.builder().start()) {
            master.initialMaster().execute("CONFIG", "SET", "repl-timeout", "1000", "repl-diskless-sync-delay", "0");
            replica.node(0).execute("CONFIG", "SET", "repl-timeout", "1000");
            master.clock().unfreeze();
            replica.node(0).execute("REPLICAOF", master.initialMaster().host(), Integer.toString(master.port()));
            replica.await()
                    .until(
                            "the link is up",
                            () -> info(replica.node(0), "replication").contains("master_link_status:up"));

            assertThat(play(replica, duration)).isEqualTo(duration);
            assertThat(play(master, duration)).isEqualTo(duration);
        }
    }

    @Test
    void shouldRecordTheTimeThatHasPassedWhenRealTimeIsLimited() {
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            Instant start = redis.clock().now();

            assertThat(redis.clock().tryAdvance(MONTH, Duration.ZERO)).isFalse();
            assertThat(redis.clock().now()).isEqualTo(start);
            assertThat(redis.clock().tryAdvance(MONTH, HOUR)).isTrue();

            assertThat(redis.clock().now()).isEqualTo(start.plus(MONTH));
            assertThat(redis.timeline().jsonLines())
                    .containsOnlyOnce("clock-advanced")
                    .contains("\"byMs\":" + MONTH.toMillis());
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> redis.clock().tryAdvance(MONTH, SECOND.negated()))
                    .withMessage("realTimeLimit=-1s must not be negative");
        }
    }

    @Test
    void shouldRejectAnAdvanceWhenAClockWouldOverflow() {
        Duration fiftyYears = Duration.ofDays(50 * 365);
        try (EmbeddedRedis redis = replicated().startStepped(1)) {
            Fault drift = redis.initialMaster().clock().drift(100);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> redis.clock().advance(Duration.ofDays(730)))
                    .withMessageContaining(
                            "duration=730d would take " + redis.initialMaster().name() + " more than 120 years");
            drift.close();

            redis.clock().advance(fiftyYears);
            redis.clock().advance(fiftyYears);

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> redis.clock().advance(fiftyYears))
                    .withMessageContaining("the cluster clock more than 120 years");
            assertThat(redis.isReplicated()).isTrue();
        }
    }
}
