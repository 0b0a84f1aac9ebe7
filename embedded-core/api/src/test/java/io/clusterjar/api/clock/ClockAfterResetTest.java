package io.clusterjar.api.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reset returns the wall clock to the JVM's, and that nothing remembers the later time. */
class ClockAfterResetTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration FORTY_YEARS = Duration.ofDays(40 * 365);
    /** The two clocks are read one after the other when they are joined. */
    private static final long TOLERANCE_MS = 100;

    private static void assertShowsJvmTime(RedisDeployment deployment) {
        for (ClusterNode node : deployment.nodes()) {
            long beforeMs = System.currentTimeMillis();
            List<?> time = (List<?>) Objects.requireNonNull(node.execute("TIME"));
            long clusterMs = deployment.clock().now().toEpochMilli();
            long afterMs = System.currentTimeMillis();
            long nodeMs = Long.parseLong((String) time.get(0)) * 1000 + Long.parseLong((String) time.get(1)) / 1000;
            assertThat(List.of(nodeMs, clusterMs))
                    .allSatisfy(ms -> assertThat(ms).isBetween(beforeMs - TOLERANCE_MS, afterMs + TOLERANCE_MS));
        }
    }

    private static void assertFailsOverInTime(RedisDeployment deployment) {
        ClusterNode master = deployment.masters().get(0);
        ClusterNode replica = deployment.replicasOf(master).get(0);
        master.pause();
        assertThat(deployment.clock().advanceUntil(replica::isMaster, Duration.ofMinutes(1)))
                .isTrue();
    }

    @Test
    void shouldShowTheJvmTimeWhenAnyChangeOfTheClockIsReset() {
        List<Consumer<EmbeddedRedis>> changes = List.of(
                redis -> redis.clock().advance(DAY),
                redis -> {
                    Instant frozenAt = redis.clock().now();
                    redis.clock().freeze();
                    redis.await()
                            .until(
                                    "the clock is behind",
                                    () -> Instant.now().isAfter(frozenAt.plusMillis(3 * TOLERANCE_MS)));
                },
                redis -> {
                    redis.clock().speed(1000);
                    redis.await()
                            .until(
                                    "the clock is ahead",
                                    () -> redis.clock()
                                            .now()
                                            .isAfter(Instant.now().plusSeconds(5)));
                },
                redis -> redis.node(0).clock().skew(DAY),
                redis -> {
                    redis.node(1).clock().drift(2);
                    redis.clock().advance(Duration.ofMinutes(1));
                    redis.node(1).crash();
                });
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            for (Consumer<EmbeddedRedis> change : changes) {
                change.accept(redis);
                assertThat(redis.describe()).contains(" the JVM's clock");

                redis.reset();

                assertShowsJvmTime(redis);
                assertThat(redis.describe()).doesNotContain(" the JVM's clock");
            }
        }
    }

    @Test
    void shouldRestoreInitialDataWhenItsAbsoluteTtlHadPassed(@TempDir Path directory) throws IOException {
        long expiryMs = System.currentTimeMillis() + DAY.toMillis();
        Path seed = Files.writeString(directory.resolve("seed.redis"), "SET k v PXAT " + expiryMs + "\n");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().initialData(seed).start()) {
            redis.clock().advance(DAY.multipliedBy(2));
            assertThat(redis.client().get("k")).isNull();

            redis.reset();

            assertThat(redis.client().get("k")).isEqualTo("v");
        }
    }

    @Test
    void shouldShowNoLaterTimeWhenAConnectionSurvivesTheReset() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            redis.clock().advance(DAY);
            redis.node(0).clock().skew(DAY);
            try (LocalClient client = redis.node(0).client()) {
                client.execute("XADD", "stream", "*", "f", "v");
                client.execute("SAVE");

                redis.reset();

                assertThat((String) redis.node(0).execute("CLIENT", "LIST")).doesNotContain("age=-", "idle=-");
                String id = (String) Objects.requireNonNull(client.execute("XADD", "stream", "*", "f", "v"));
                long soonMs = System.currentTimeMillis() + TOLERANCE_MS;
                assertThat(Long.parseLong(id.substring(0, id.indexOf('-')))).isLessThan(soonMs);
                assertThat((Long) client.execute("LASTSAVE")).isLessThanOrEqualTo(soonMs / 1000);
            }
        }
    }

    @Test
    void shouldShowNoStatisticsOfTheEarlierTimeWhenReset() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            assertThatThrownBy(() -> redis.client().execute("AUTH", "nobody", "wrong"))
                    .hasMessageContaining("WRONGPASS");
            for (int i = 0; i < 10; i++) {
                redis.client().execute("SET", "k" + i, "v", "PX", "1");
            }
            redis.clock().advance(Duration.ofMillis(500));

            redis.reset();

            assertThat((String) redis.node(0).execute("INFO", "stats"))
                    .contains(
                            "acl_access_denied_auth:0\r", "expired_stale_perc:0.00\r", "instantaneous_ops_per_sec:0\r");
        }
    }

    @Test
    void shouldKeepTheTimeOfAJournalEntryWhenTheClockIsSetBack() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Journal journal = redis.journal()) {
            redis.clock().advance(DAY);
            redis.client().set("k", "v");
            JournalEntry entry = journal.entries().get(0);
            Instant before = entry.time();

            redis.reset();

            assertThat(entry.time()).isEqualTo(before);
        }
    }

    @Tag("slow")
    @Test
    void shouldFailOverAsUsualWhenDecadesWereReset() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start();
                EmbeddedSentinel sentinel = EmbeddedSentinel.builder().start()) {
            for (RedisDeployment deployment : List.of(cluster, sentinel)) {
                for (int i = 0; i < 2; i++) {
                    deployment.clock().advance(FORTY_YEARS);
                    deployment.reset();
                }
                assertShowsJvmTime(deployment);
                assertFailsOverInTime(deployment);
            }
            assertThat(sentinel.sentinels()).noneMatch(SentinelNode::isTilted);
            assertThatThrownBy(() -> cluster.clock().advance(FORTY_YEARS)).hasMessageContaining("before resets");
        }
    }

    @Test
    void shouldFailOverAsUsualWhenOnlyTheClocksAreRestored() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start();
                EmbeddedSentinel sentinel = EmbeddedSentinel.builder().start()) {
            for (RedisDeployment deployment : List.of(cluster, sentinel)) {
                deployment.replicas().forEach(replica -> replica.clock().skew(Duration.ofHours(1)));
                deployment.clock().advance(DAY);

                Deployment internal = Handles.deployment(deployment);
                internal.atSafepoint(internal.launcher()::restoreClocks);

                assertShowsJvmTime(deployment);
                assertFailsOverInTime(deployment);
            }
            assertThat(sentinel.sentinels()).noneMatch(SentinelNode::isTilted);
        }
    }

    @Test
    void shouldKeepAndNameTheOffsetWhenAskedTo() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().keepClockOnReset(true).start()) {
            redis.clock().advance(DAY);

            redis.reset();

            assertThat(redis.clock().now()).isCloseTo(Instant.now().plus(DAY), within(1, ChronoUnit.HOURS));
            assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(1)).until("never", () -> false))
                    .message()
                    .containsPattern("\nclock: cluster time is .+ ahead of the JVM's clock\n");
        }
    }

    @Test
    void shouldNotSetTheClockBackWhenInVirtualTime() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            redis.clock().advance(DAY);
            Instant before = redis.clock().now();

            redis.reset();

            assertThat(redis.clock().now()).isAfterOrEqualTo(before);
        }
    }
}
