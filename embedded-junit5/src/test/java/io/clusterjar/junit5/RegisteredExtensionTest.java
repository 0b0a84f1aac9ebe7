package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.UnifiedJedis;

/** Deployments that are declared in {@code @RegisterExtension} fields. */
class RegisteredExtensionTest {
    @Nested
    class WithStaticField {
        @TempDir
        private static Path directory;

        @RegisterExtension
        private static final RedisClusterExtension REDIS = RedisClusterExtension.builder()
                .masters(2)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(2))
                .password("secret")
                .config("hz", "30")
                .customize(cluster -> cluster.directory(directory))
                .build();

        private static final Set<EmbeddedCluster> SEEN = new HashSet<>();

        @BeforeAll
        static void shouldRunBeforeTheFirstTest(EmbeddedCluster cluster) {
            SEEN.clear();
            assertThat(REDIS.cluster()).isSameAs(cluster);
            cluster.masterOf("k").execute("SET", "k", "early");
        }

        @RepeatedTest(2)
        void shouldShareOneClusterAndResetItBeforeEachTest(
                EmbeddedCluster cluster, @Master("k") ClusterNode master, UnifiedJedis jedis) {
            SEEN.add(cluster);

            assertThat(SEEN).containsExactly(REDIS.cluster());
            assertThat(jedis.get("k")).isNull();
            assertThat(jedis.set("k", "v")).isEqualTo("OK");
            assertThat(master.keyCount()).isEqualTo(1);
            assertThat(cluster.nodes()).hasSize(4);
            assertThat(cluster.node(0).execute("CONFIG", "GET", "hz")).isEqualTo(List.of("hz", "30"));
            assertThat(cluster.node(0).execute("CONFIG", "GET", "cluster-node-timeout"))
                    .isEqualTo(List.of("cluster-node-timeout", "2000"));
            assertThat(directory.resolve("node-1")).isNotEmptyDirectory();
        }

        @Nested
        class WithAnAnnotation {
            @Test
            @RedisStandalone
            void shouldResolveParametersFromTheNearerAnnotation(EmbeddedRedis redis) {
                assertThat(redis.nodes()).hasSize(1);
                assertThat(REDIS.cluster().nodes()).hasSize(4);
            }

            @Test
            void shouldShareTheClusterOfTheEnclosingClass(EmbeddedCluster cluster) {
                assertThat(cluster).isSameAs(REDIS.cluster());
            }
        }
    }

    @Test
    void shouldStartOneDeploymentPerTestWhenTheFieldIsNotStatic() {
        InstanceField.SEEN.clear();
        assertThat(CaseRunner.failures(InstanceField.class)).isEmpty();
        assertThat(InstanceField.SEEN).hasSize(3).doesNotHaveDuplicates();
    }

    static class InstanceField {
        static final List<EmbeddedRedis> SEEN = new ArrayList<>();

        @RegisterExtension
        private final RedisStandaloneExtension redis =
                RedisStandaloneExtension.builder().replicas(1).build();

        @BeforeEach
        void prepare(UnifiedJedis jedis) {
            jedis.set("prepared", "yes");
        }

        @RepeatedTest(2)
        void repeated(EmbeddedRedis parameter, UnifiedJedis jedis) {
            check(parameter, jedis);
        }

        @Test
        void single(EmbeddedRedis parameter, UnifiedJedis jedis) {
            check(parameter, jedis);
        }

        private void check(EmbeddedRedis parameter, UnifiedJedis jedis) {
            SEEN.add(parameter);
            assertThat(redis.redis()).isSameAs(parameter);
            assertThat(parameter.replicas()).hasSize(1);
            assertThat(jedis.get("prepared")).isEqualTo("yes");
        }
    }

    @Test
    void shouldShareOneDeploymentWhenTheTestInstanceIsPerClass() {
        PerClassInstanceField.SEEN.clear();
        assertThat(CaseRunner.failures(PerClassInstanceField.class)).isEmpty();
        assertThat(PerClassInstanceField.SEEN).hasSize(1);
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PerClassInstanceField {
        static final Set<EmbeddedRedis> SEEN = new HashSet<>();

        @RegisterExtension
        private final RedisStandaloneExtension redis =
                RedisStandaloneExtension.builder().build();

        @BeforeAll
        void load(EmbeddedRedis parameter) {
            SEEN.add(parameter);
        }

        @RepeatedTest(2)
        void repeated(EmbeddedRedis parameter) {
            SEEN.add(parameter);
            assertThat(redis.redis()).isSameAs(parameter);
            assertThat(parameter.initialMaster().execute("INCR", "k")).isEqualTo(1L);
        }
    }

    @Test
    void shouldInjectIntoTheConstructorOfAPerClassInstance() {
        assertThat(CaseRunner.failures(WithConstructor.class)).isEmpty();
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class WithConstructor {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS =
                RedisStandaloneExtension.builder().build();

        private final EmbeddedRedis fromConstructor;

        WithConstructor(EmbeddedRedis redis) {
            fromConstructor = redis;
        }

        @Test
        void test(EmbeddedRedis redis) {
            assertThat(fromConstructor).isSameAs(redis).isSameAs(REDIS.redis());
        }
    }

    @Test
    void shouldResetBeforeTheFirstTestWhenDataAlreadyExists(@TempDir Path directory) {
        assertThat(CaseRunner.failures(LoadedByTheField.class)).isEmpty();
        OnDisk.directory = directory;
        assertThat(CaseRunner.failures(OnDisk.class)).isEmpty();
        assertThat(CaseRunner.failures(OnDisk.class)).isEmpty(); // the directory now has the data of the first run
    }

    static class LoadedByTheField {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS =
                RedisStandaloneExtension.builder().build();

        @BeforeAll
        static void load() {
            REDIS.redis().initialMaster().execute("SET", "k", "41");
        }

        @RepeatedTest(2)
        void counts() {
            assertThat(REDIS.redis().initialMaster().execute("INCR", "k")).isEqualTo(1L);
        }
    }

    static class OnDisk {
        static Path directory;

        @RegisterExtension
        static final RedisStandaloneExtension REDIS = RedisStandaloneExtension.builder()
                .config("appendonly", "yes")
                .customize(redis -> redis.directory(directory))
                .build();

        @Test
        void counts() {
            assertThat(REDIS.redis().initialMaster().execute("INCR", "k")).isEqualTo(1L);
        }
    }

    static class Two {
        static EmbeddedCluster cluster;

        @RegisterExtension
        static final RedisClusterExtension ORDERS =
                RedisClusterExtension.builder().masters(1).build();

        @RegisterExtension
        static final RedisStandaloneExtension SESSIONS =
                RedisStandaloneExtension.builder().build();

        @Test
        void asksForAParameter(EmbeddedCluster cluster) {}

        @Test
        void fails() {
            cluster = ORDERS.cluster();
            ORDERS.cluster().node(0).execute("SET", "order", "1");
            throw new AssertionError(
                    "on purpose, keys " + SESSIONS.redis().initialMaster().keyCount());
        }

        @AfterAll
        static void stillThere() {
            assertThat(ORDERS.cluster()).isSameAs(cluster);
        }
    }

    @Test
    void shouldGiveEachFieldItsOwnWhenAClassHasSeveral() {
        List<String> messages = CaseRunner.messages(Two.class);

        assertThat(messages).hasSize(2);
        assertThat(messages)
                .anySatisfy(message -> assertThat(message)
                        .contains(
                                "ambiguous between",
                                "RedisClusterExtension Two.ORDERS",
                                "RedisStandaloneExtension Two.SESSIONS",
                                "get the deployment from the extension field"))
                .anySatisfy(message -> assertThat(message)
                        .contains(
                                "on purpose, keys 0",
                                "--- RedisClusterExtension Two.ORDERS\nnodes:\n",
                                "--- RedisStandaloneExtension Two.SESSIONS\nnodes:\n",
                                "fails.html",
                                "fails-deployment-2.html"));
        assertThatIllegalStateException()
                .isThrownBy(Two.ORDERS::cluster)
                .withMessageContaining("No deployment is running");
        assertThatIllegalStateException().isThrownBy(Two.cluster::masters);
    }

    static class Base {
        @RegisterExtension
        static final RedisStandaloneExtension SHARED =
                RedisStandaloneExtension.builder().build();
    }

    static class WithOneOfItsOwn extends Base {
        @RegisterExtension
        final RedisStandaloneExtension own = RedisStandaloneExtension.builder().build();

        @Test
        void test() {
            assertThat(own.redis()).isNotSameAs(SHARED.redis());
        }
    }

    @Test
    void shouldRunWhenOneFieldIsStaticAndAnotherIsNot() {
        assertThat(CaseRunner.failures(WithOneOfItsOwn.class)).isEmpty();
    }

    static class WrongLater {
        @RegisterExtension
        static final RedisClusterExtension REDIS = RedisClusterExtension.builder()
                .customize(cluster -> cluster.ports(7001, 7002))
                .build();

        @Test
        void test() {}
    }

    @Test
    void shouldRejectInvalidSettingsEarly() {
        RedisClusterExtension.Builder builder = RedisClusterExtension.builder();

        assertThatThrownBy(() -> builder.masters(0)).hasMessageContaining("masters=0 is not within 1 to 1000");
        assertThatThrownBy(() -> builder.config("cluster-node-timout", "1"))
                .hasMessageContaining("cluster-node-timeout");
        assertThat(CaseRunner.failure(WrongLater.class))
                .hasMessageContainingAll(
                        "RedisClusterExtension WrongLater.REDIS", "ports=[7001, 7002] has 2 ports for 3 nodes");
    }

    @Test
    void shouldKeepDataWhenResetIsDisabled() {
        assertThat(CaseRunner.failures(Kept.class)).isEmpty();
    }

    static class Kept {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS = RedisStandaloneExtension.builder()
                .lifecycle(DeploymentLifecycle.PER_CLASS_WITHOUT_RESET)
                .build();

        @BeforeAll
        static void load(UnifiedJedis jedis) {
            jedis.set("loaded", "once");
        }

        @RepeatedTest(2)
        void reads(UnifiedJedis jedis) {
            assertThat(jedis.get("loaded")).isEqualTo("once");
        }
    }
}
