package io.clusterjar.junit5;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.UpgradeStep;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lostWrites()} when a replica has failed to apply a write, or has accepted one from a client. */
class DivergedReplicaTest {
    /** A replica logs a warning for each command that it fails to apply. */
    private final Logger logger = Logger.getLogger("io.clusterjar.node");

    private final Level level = logger.getLevel();

    @BeforeEach
    void silenceWarnings() {
        logger.setLevel(Level.SEVERE);
    }

    @AfterEach
    void restoreLevel() {
        logger.setLevel(level);
    }

    private static EmbeddedRedisBuilder writableReplica() {
        return EmbeddedRedis.builder()
                .replicas(1)
                .config("replica-read-only", "no")
                .recordRequests(true);
    }

    private static List<String> lostKeys(RedisDeployment deployment) {
        return deployment.lostWrites().stream()
                .map(write -> write.key().orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldListTheWritesThatAnOldReplicaSkippedWhenItIsPromoted(boolean crash) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .replicas(1)
                        .nodeTimeout(Duration.ofSeconds(1))
                        .recordRequests(true)
                        .startStepped(1);
                LocalClient client = cluster.client()) {
            cluster.rollingUpgrade(ServerVersion.VALKEY_9_1, UpgradeStep.ALL_FAILED_OVER);
            ClusterNode master = cluster.masterOf("a");
            ClusterNode old = cluster.replicaOf("a");
            client.set("{a}before", "1");
            client.execute("HSETEX", "{a}skipped", "EX", "900", "FIELDS", "1", "f", "v");
            client.set("{a}between", "1");
            client.execute(
                    "EVAL",
                    "redis.call('SET', KEYS[1], 1) redis.call('HSETEX', KEYS[2], 'EX', 900, 'FIELDS', 1, 'f', 'v')",
                    "2",
                    "{a}aborted",
                    "{a}unknown");
            client.set("{a}after", "1");
            cluster.await().replicated();
            assertThat(cluster).hasNoLostWrites();

            if (crash) {
                master.crash();
            } else {
                old.execute("CLUSTER", "FAILOVER");
            }
            cluster.await().masterOf("a").isNot(master);
            cluster.await().converged();

            assertThat(old.keyCount()).isEqualTo(3);
            assertThat(lostKeys(cluster)).containsExactly("{a}skipped", "{a}aborted", "{a}unknown");
            assertThat(cluster.lostWrites().get(0).reason())
                    .endsWith(old.name() + " had failed to apply it as a replica");
        }
    }

    @Test
    void shouldListOnlyTheFailedCommandOfATransactionWhileTheMasterLacksIt() {
        try (EmbeddedRedis redis =
                writableReplica().managedFailover(Duration.ofSeconds(1)).startStepped(1)) {
            redis.node(1).execute("SET", "list", "text");
            redis.node(0).execute("EVAL", "redis.call('SET', 'kept', 1) redis.call('RPUSH', 'list', 1)", "0");

            redis.failover();
            redis.await().converged();
            assertThat(redis.lostWrites()).extracting(LostWrite::request).containsExactly("RPUSH list 1");

            redis.failover();
            redis.await().converged();
            assertThat(redis.node(0).execute("LLEN", "list")).isEqualTo(1L);
            assertThat(redis).hasNoLostWrites();
        }
    }

    @Test
    void shouldListNothingWhenAFullResyncHasRepairedTheReplica() {
        try (EmbeddedRedis redis =
                writableReplica().managedFailover(Duration.ofSeconds(1)).startStepped(1)) {
            redis.node(1).execute("SET", "list", "text");
            redis.node(0).execute("RPUSH", "list", "1");
            redis.await().replicated();
            redis.node(1).restartWithoutData();
            redis.await().converged();
            redis.failover();

            assertThat(redis.lostWrites()).extracting(LostWrite::request).containsExactly("SET list text");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CRASH", "RESTART", "RESYNC"})
    void shouldListAWriteToAReplicaOnceItIsDiscarded(LostWrite.Cause cause) {
        try (EmbeddedRedis redis = writableReplica().startStepped(1)) {
            ClusterNode replica = redis.node(1);
            redis.node(0).execute("SET", "replicated", "1");
            replica.execute("SET", "local", "1");
            redis.node(0).execute("CLIENT", "KILL", "TYPE", "replica");
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(redis).hasNoLostWrites();

            switch (cause) {
                case CRASH -> replica.crash();
                case RESTART -> replica.restart();
                default -> {
                    redis.node(0).execute("DEBUG", "CHANGE-REPL-ID");
                    redis.node(0).execute("CLIENT", "KILL", "TYPE", "replica");
                }
            }
            redis.clock().advance(Duration.ofSeconds(10));

            assertThat(lostKeys(redis)).containsExactly("local");
            assertThat(redis.lostWrites().get(0).cause()).isEqualTo(cause);
            assertThat(redis.lostWrites().get(0).node()).isEqualTo(replica.name());
        }
    }

    @Test
    void shouldNotListAWriteToAReplicaThatSavesItAndIsPromoted() {
        try (EmbeddedRedis redis = writableReplica()
                .config("save", "3600 1")
                .managedFailover(Duration.ofSeconds(1))
                .startStepped(1)) {
            redis.node(1).execute("SET", "local", "1");
            redis.node(1).restart();
            redis.await().converged();
            redis.failover();

            assertThat(redis.node(1).execute("GET", "local")).isEqualTo("1");
            assertThat(redis).hasNoLostWrites();
        }
    }

    @Tag("slow")
    @Test
    void shouldBeIncompleteWhenAReplicaHasSkippedTooManySeparateWrites() {
        try (EmbeddedRedis redis = writableReplica().startStepped(1)) {
            redis.node(1).execute("SET", "list", "text");
            for (int i = 0; i < 1024; i++) {
                redis.node(0).execute("RPUSH", "list", "1");
                redis.node(0).execute("INCR", "n");
            }
            redis.await().replicated();
            assertThat(redis.lostWrites().isComplete()).isFalse();

            redis.reset();
            assertThat(redis).hasNoLostWrites();
        }
    }
}
