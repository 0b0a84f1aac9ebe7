package io.clusterjar.api.versions;

import static io.clusterjar.ServerVersion.REDIS_7_2;
import static io.clusterjar.ServerVersion.REDIS_7_4;
import static io.clusterjar.ServerVersion.REDIS_8_8;
import static io.clusterjar.ServerVersion.VALKEY_8_1;
import static io.clusterjar.ServerVersion.VALKEY_9_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/** Selecting a version, and changing that of one node. Isolated, because it sets system properties. */
@Isolated
class ServerVersionTest {
    private static void withProperty(String name, String value, Runnable test) {
        String previous = System.setProperty(name, value);
        try {
            test.run();
        } finally {
            if (previous == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, previous);
            }
        }
    }

    private static Object parameter(ClusterNode node, String name) {
        return ((List<?>) node.execute("CONFIG", "GET", name)).get(1);
    }

    @Test
    void shouldParseTheNameOfEveryProfile() {
        assertThat(Stream.of(ServerProfile.values()).map(profile -> ServerVersion.parse(profile.id())))
                .containsExactly(ServerVersion.values());
        assertThat(ServerVersion.parse("VALKEY_9_1")).isEqualTo(VALKEY_9_1);
        assertThatThrownBy(() -> ServerVersion.parse("redis-9"))
                .hasMessage("version=redis-9 is not one of [redis-7.2, redis-7.4, redis-8.8, valkey-8.1, valkey-9.1]");
    }

    @Test
    void shouldStartTheSelectedVersion() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(ServerVersion.VALKEY_9_1)
                .config("availability-zone", "eu-west-1a")
                .start()) {
            assertThat(cluster.node(0).version()).isEqualTo(ServerVersion.VALKEY_9_1);
        }
    }

    @Test
    void shouldApplyTheVersionToSentinelsAndKeepItAcrossRestarts() {
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().version(VALKEY_8_1).startStepped(1)) {
            assertThat(redis.servers()).extracting(ServerNode::version).containsOnly(VALKEY_8_1);
            ServerNode sentinel = redis.sentinels().get(0);

            sentinel.restartAs(VALKEY_9_1);
            sentinel.restart();

            assertThat(sentinel.version()).isEqualTo(VALKEY_9_1);
            redis.reset();
            assertThat(redis.servers()).extracting(ServerNode::version).containsOnly(VALKEY_8_1);
        }
    }

    @Test
    void shouldAcceptParametersBeforeOrAfterTheVersion() {
        EmbeddedRedisBuilder before = EmbeddedRedis.builder().config("availability-zone", "a");

        assertThatThrownBy(before::spec)
                .hasMessage("availability-zone is not a parameter of redis-7.2. Remove it, or set the version to one"
                        + " of [valkey-8.1, valkey-9.1]");
        assertThat(before.version(VALKEY_8_1).spec())
                .isEqualTo(EmbeddedRedis.builder()
                        .version(VALKEY_8_1)
                        .config("availability-zone", "a")
                        .spec())
                .hasToString("standalone replicas=0 version=valkey-8.1 availability-zone=a");
        assertThat(EmbeddedRedis.builder().version(REDIS_7_2).spec()).hasToString("standalone replicas=0");
    }

    @Test
    void shouldUseTheSystemPropertyUnlessTheBuilderSetsAVersion() {
        withProperty(ServerVersion.PROPERTY, "redis-8.8", () -> {
            assertThat(EmbeddedCluster.builder().spec().version()).isEqualTo(REDIS_8_8);
            assertThat(EmbeddedCluster.builder().version(REDIS_7_2).spec().version())
                    .isEqualTo(REDIS_7_2);
        });
        withProperty(
                ServerVersion.PROPERTY,
                "8",
                () -> assertThatThrownBy(EmbeddedCluster.builder()::spec)
                        .hasMessageStartingWith("clusterjar.version=8 is not one of [redis-7.2, "));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldCheckTheExecutableOnlyWhenAVersionIsRequested() {
        withProperty(
                NodeEngine.BINARY_PROPERTY,
                RealRedis.require(RealServer.VALKEY_9_1).toString(),
                () -> {
                    EmbeddedRedisBuilder builder = EmbeddedRedis.builder().engine(NodeEngine.PROCESS);
                    try (EmbeddedRedis unchecked = builder.start();
                            EmbeddedRedis checked = builder.version(VALKEY_9_1).start()) {
                        assertThat(List.of(
                                        unchecked.node(0).version(),
                                        checked.node(0).version()))
                                .containsOnly(VALKEY_9_1);
                    }
                    assertThatThrownBy(builder.version(REDIS_7_2)::start)
                            .isInstanceOf(StartFailedException.class)
                            .hasMessageContainingAll("version=redis-7.2 was requested", "is valkey 9.1.");
                });
    }

    @Test
    void shouldRefuseExternalServersOfAnotherVersion() {
        try (EmbeddedRedis running = EmbeddedRedis.builder().version(REDIS_7_2).start()) {
            EmbeddedRedisBuilder builder =
                    EmbeddedRedis.builder().external(running.node(0).address());

            assertThatThrownBy(builder.version(REDIS_8_8)::start)
                    .isInstanceOf(EngineLimitException.class)
                    .hasMessageContainingAll(
                            "needs version=redis-8.8", "is redis 7.2.8", "select it with -Dclusterjar.version");
        }
    }

    @Test
    void shouldKeepDataAndExplicitParametersWhenRestartedAsAnotherVersion() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("appendonly", "yes")
                .config("lazyfree-lazy-expire", "no")
                .password("gehéim")
                .startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "cart:42", "book");
            Object password = parameter(node, "requirepass");

            node.restartAs(ServerVersion.VALKEY_9_1);

            assertThat(node.execute("GET", "cart:42")).isEqualTo("book");
            assertThat(parameter(node, "requirepass")).isEqualTo(password);
            assertThat(parameter(node, "lazyfree-lazy-expire")).isEqualTo("no");
            assertThat(parameter(node, "lazyfree-lazy-eviction")).isEqualTo("yes");
            redis.reset();
            assertThat(node.version()).isEqualTo(REDIS_7_2);
            assertThat(parameter(node, "lazyfree-lazy-eviction")).isEqualTo("no");
            node.restart();
            assertThat(node.keyCount()).isZero();
        }
    }

    @Test
    void shouldKeepFilesAndVersionWhenTheNewVersionCannotReadThem() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(REDIS_8_8)
                .config("save", "3600 1")
                .startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "cart:42", "book");

            assertThatThrownBy(() -> node.restartAs(REDIS_7_4))
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageContaining("RDB format version");
            node.restart();

            assertThat(node.version()).isEqualTo(REDIS_8_8);
            assertThat(node.execute("GET", "cart:42")).isEqualTo("book");
        }
    }

    @Test
    void shouldKeepRunningWhenTheNewVersionLacksAParameter() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(VALKEY_8_1)
                .config("availability-zone", "a")
                .startStepped(1)) {
            assertThatThrownBy(() -> redis.node(0).restartAs(REDIS_8_8))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("version=redis-8.8", "availability-zone");

            assertThat(redis.node(0).isRunning()).isTrue();
        }
    }
}
