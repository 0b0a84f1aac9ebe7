package io.clusterjar.junit5;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ReshardStep;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.findings.Findings;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** {@code lostWrites()} in combination with other features, in virtual time unless sockets are needed. */
class LostWritesScenariosTest {
    private static final Duration DETECTION = Duration.ofSeconds(3);

    private static EmbeddedRedisBuilder recorded() {
        return EmbeddedRedis.builder().recordRequests(true);
    }

    private static List<String> lostRequests(RedisDeployment deployment) {
        return deployment.lostWrites().stream().map(LostWrite::request).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTheWriteWhenAManagedFailoverReplacesALiveMaster(boolean paused) {
        try (EmbeddedRedis redis = recorded()
                .replicas(1)
                .stableEndpoints(Duration.ofSeconds(1))
                .managedFailover(DETECTION)
                .startStepped(1)) {
            ClusterNode old = redis.node(0);
            old.execute("SET", "kept", "1");
            redis.await().replicated();
            if (paused) {
                redis.network().partition(old, redis.node(1));
            } else {
                redis.network().isolate(old);
            }
            old.execute("SET", "lost", "1");
            if (paused) {
                old.pause();
            }
            assertThat(redis).hasNoLostWrites();

            redis.clock().advance(DETECTION.plusSeconds(1));
            redis.node(1).execute("SET", "later", "1");

            assertThat(lostRequests(redis)).containsExactly("SET lost 1");
            assertThat(redis.lostWrites().get(0).reason()).isEqualTo("node-2 replaced node-1");
            redis.healAll();
            redis.await().converged();
            assertThat(lostRequests(redis)).containsExactly("SET lost 1");
        }
    }

    @Tag("slow")
    @Test
    @RedisStandalone(tls = true)
    void shouldCountEarlierRepliesAsDeliveredWhenATlsRecordIsCutOff(
            EmbeddedRedis redis, Jedis jedis, RedisCommands<String, String> lettuce) {
        jedis.incr("n");
        Fault cut = redis.network().repliesToClients().closeAfter(10);
        assertThatThrownBy(() -> jedis.set("unanswered", "1")).isInstanceOf(JedisConnectionException.class);
        cut.close();
        lettuce.incr("n");

        assertThat(lettuce.get("unanswered")).isEqualTo("1");
        assertThat(Findings.of(Handles.deployment(redis)).orElseThrow().duplicates())
                .isEmpty();
        redis.node(0).crash();
        assertThat(lostRequests(redis)).containsExactly("INCR n", "INCR n");
    }

    @Test
    void shouldMatchTheKeyWhenItsTextIsTruncatedOrEscaped() {
        List<String> keys = List.of("k".repeat(65), "k".repeat(300), "line\nbreak", "gr\u00fc\u00df", "");
        try (EmbeddedRedis redis = recorded().startStepped(1);
                LocalClient client = redis.client()) {
            keys.forEach(key -> client.set(key, "1"));
            redis.node(0).crash();

            keys.forEach(key -> assertThat(redis).hasLostWriteTo(key));
            for (String other : List.of("k".repeat(64), "k".repeat(299) + "x", "line\\x0abreak")) {
                assertThat(redis.lostWrites()).noneMatch(write -> write.hasKey(other));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ReshardStep.class)
    void shouldFollowTheKeysWhenAReshardRollsBackAnotherMigration(ReshardStep step) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(0)
                        .recordRequests(true)
                        .startStepped(1);
                LocalClient client = cluster.client()) {
            ClusterNode owner = cluster.masterOf("k");
            List<ClusterNode> others = cluster.masters().stream()
                    .filter(node -> !node.equals(owner))
                    .toList();
            List.of("{k}1", "{k}2", "{k}deleted").forEach(key -> client.set(key, "before"));
            cluster.reshard("k").to(others.get(0), step);
            List.of("{k}1", "{k}new").forEach(key -> client.set(key, "during"));
            client.del("{k}deleted");

            cluster.reshard("k").to(others.get(1));

            assertThat(others.get(1).keyCount()).isEqualTo(3);
            assertThat(cluster).hasNoLostWrites();
            owner.crash();
            others.get(0).crash();
            assertThat(cluster).hasNoLostWrites();
            others.get(1).crash();
            assertThat(lostRequests(cluster)).contains("SET {k}2 before", "SET {k}1 during", "SET {k}new during");
        }
    }

    @Test
    void shouldReportNothingWhenAMasterGivesUpItsLastSlotAfterADeletion() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(1)
                .replicas(0)
                .recordRequests(true)
                .startStepped(1)) {
            ClusterNode added = cluster.addMaster();
            cluster.reshard("k").to(added);
            cluster.await().converged();
            added.execute("SET", "k", "1");
            added.execute("DEL", "k");

            cluster.reshard("k").to(cluster.node(0));
            cluster.await().converged();
            added.crash();

            assertThat(cluster).hasNoLostWrites();
        }
    }

    @Test
    void shouldReportNothingWhenTheKeyHasMigratedToAnotherDeployment() {
        try (EmbeddedRedis source = recorded().start();
                EmbeddedRedis target = recorded().start();
                Jedis jedis = new Jedis("127.0.0.1", source.port(), 60_000)) {
            jedis.set("k", "1");
            jedis.migrate("127.0.0.1", target.port(), "k", 0, 60_000);

            assertThat(target.node(0).execute("GET", "k")).isEqualTo("1");
            assertThat(source).hasNoLostWrites();
            source.node(0).crash();
            assertThat(source).hasNoLostWrites();
            assertThat(target).hasNoLostWrites();
        }
    }

    @Test
    void shouldReportOnlyTheWritesOfClientsWhenInitialDataIsReloaded(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("data.redis"), "SET initial 1\n");
        try (EmbeddedRedis redis = recorded().replicas(1).initialData(file).startStepped(1)) {
            assertThat(redis).hasNoLostWrites();
            for (int i = 0; i < 2; i++) {
                redis.node(0).execute("SET", "discarded", "1");
                redis.reset();
                assertThat(redis.node(0).execute("GET", "initial")).isEqualTo("1");
                assertThat(redis).hasNoLostWrites();

                redis.node(1).crash();
                redis.node(0).execute("SET", "lost", "1");
                redis.node(0).restartWithoutData();
                assertThat(lostRequests(redis)).containsExactly("SET lost 1");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec", "no"})
    void shouldReportExactlyTheMissingKeysWhenTheNodeLosesPower(String fsync) {
        try (EmbeddedRedis redis = recorded()
                .config("appendonly", "yes")
                .config("appendfsync", fsync)
                .startStepped(1)) {
            ClusterNode node = redis.node(0);
            node.execute("SET", "old", "1");
            redis.clock().advance(Duration.ofMillis(2500));
            node.execute("SET", "recent", "1");
            node.execute("SET", "last", "1");
            node.crash(CrashMode.POWER_LOSS);
            List<String> whileDown = lostRequests(redis);
            node.restart();

            List<String> missing = List.of("old", "recent", "last").stream()
                    .filter(key -> node.execute("GET", key) == null)
                    .map(key -> "SET " + key + " 1")
                    .toList();
            assertThat(missing.isEmpty()).isEqualTo(fsync.equals("always"));
            assertThat(lostRequests(redis)).isEqualTo(missing).isEqualTo(whileDown);
            assertThat(redis.lostWrites()).allMatch(write -> write.reason().contains("lost power"));
        }
    }
}
