package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** When deployments are started, reset and closed. */
class LifecycleTest {
    /** The deployments that the cases received. The cases run sequentially. */
    private static final List<RedisDeployment> SEEN = Collections.synchronizedList(new ArrayList<>());

    @BeforeEach
    void clearSeen() {
        SEEN.clear();
    }

    private static List<RedisDeployment> run(int tests, Class<?>... cases) {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .selectors(Stream.of(cases)
                        .map(type -> selectClass(type))
                        .toList()
                        .toArray(new org.junit.platform.engine.DiscoverySelector[0]))
                .execute();
        results.testEvents().failed().stream().findFirst().ifPresent(event -> {
            throw new AssertionError("case failed: " + event);
        });
        results.containerEvents().assertStatistics(statistics -> statistics.failed(0));
        results.testEvents().assertStatistics(statistics -> statistics.succeeded(tests));
        return SEEN.stream().distinct().toList();
    }

    private static void assertClosed(RedisDeployment deployment) {
        for (ClusterNode node : deployment.nodes()) {
            assertThat(isListening(node.port())).as("port of %s", node).isFalse();
        }
    }

    private static boolean isListening(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 60_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    // ---- Per class

    @RedisCluster(replicas = 1)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class SharedCase {
        @BeforeAll
        static void load(EmbeddedCluster cluster) {
            cluster.masterOf("early").execute("SET", "early", "1");
        }

        @Test
        void a(EmbeddedCluster cluster, ClusterClock clock, @Master("k") ClusterNode master) {
            SEEN.add(cluster);
            assertFresh(cluster);
            master.execute("SET", "k", "1");
            master.crash();
            cluster.await().fastForward().masterOf("k").isNot(master);
            cluster.network().isolate(cluster.masterOf("k"));
            clock.freeze();
        }

        @Test
        void b(EmbeddedCluster cluster) {
            SEEN.add(cluster);
            assertFresh(cluster);
            cluster.masterOf("k").execute("SET", "k", "2");
            cluster.nodes().forEach(ClusterNode::pause);
        }

        @RepeatedTest(2)
        void c(EmbeddedCluster cluster) {
            SEEN.add(cluster);
            assertFresh(cluster);
            cluster.masterOf("k").execute("SET", "k", "3");
        }

        static void assertFresh(EmbeddedCluster cluster) {
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.keyCount()).isZero());
            assertThat(cluster.masters()).isEqualTo(cluster.nodes().subList(0, 3));
            assertThat(cluster.faults()).isEmpty();
        }
    }

    @Test
    void shouldShareOneClusterAndResetItBetweenTests() {
        List<RedisDeployment> seen = run(4, SharedCase.class);
        assertThat(seen).hasSize(1);
        assertClosed(seen.get(0));
    }

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_CLASS_WITHOUT_RESET)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class WithoutResetCase {
        @BeforeAll
        static void load(EmbeddedRedis redis) {
            redis.initialMaster().execute("SET", "chapter", "1");
        }

        @Test
        void a(EmbeddedRedis redis) {
            assertThat(redis.initialMaster().execute("INCR", "chapter")).isEqualTo(2L);
        }

        @Test
        void b(EmbeddedRedis redis) {
            SEEN.add(redis);
            assertThat(redis.initialMaster().execute("INCR", "chapter")).isEqualTo(3L);
        }
    }

    @Test
    void shouldKeepDataWhenResetIsDisabled() {
        assertThat(run(2, WithoutResetCase.class)).hasSize(1);
    }

    // ---- Per method

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_METHOD)
    static class PerMethodCase {
        private final EmbeddedRedis fromConstructor;

        PerMethodCase(EmbeddedRedis redis) {
            fromConstructor = redis;
        }

        @BeforeEach
        @AfterEach
        void same(EmbeddedRedis redis) {
            assertThat(redis).isSameAs(fromConstructor);
        }

        @Test
        void a(EmbeddedRedis redis) {
            same(redis);
            SEEN.add(redis);
        }

        @RepeatedTest(2)
        void b(EmbeddedRedis redis) {
            same(redis);
            SEEN.add(redis);
        }
    }

    @Test
    void shouldStartOneDeploymentPerMethodWhenConfigured() {
        List<RedisDeployment> seen = run(3, PerMethodCase.class);
        assertThat(seen).hasSize(3).allSatisfy(LifecycleTest::assertClosed);
    }

    static class OnMethodCase {
        @BeforeEach
        void handles(EmbeddedRedis redis) {
            SEEN.add(redis);
        }

        @Test
        @RedisStandalone
        void a(EmbeddedRedis redis) {
            SEEN.add(redis);
        }
    }

    @Test
    void shouldServeLifecycleMethodsFromTheMethodsAnnotation() {
        assertThat(run(1, OnMethodCase.class)).hasSize(1);
    }

    // ---- Nested, inherited and composed annotations

    @RedisCluster(masters = 1)
    static class OuterCase {
        @Test
        void outer(EmbeddedCluster cluster) {
            SEEN.add(cluster);
        }

        @Nested
        class Inner {
            @Test
            void inner(EmbeddedCluster cluster) {
                SEEN.add(cluster);
                assertThat(cluster.nodes()).hasSize(1);
            }

            @Nested
            @RedisCluster(masters = 2)
            class Other {
                @Test
                void other(EmbeddedCluster cluster) {
                    SEEN.add(cluster);
                    assertThat(cluster.nodes()).hasSize(2);
                }

                @Nested
                class Deep {
                    @Test
                    void deep(EmbeddedCluster cluster) {
                        SEEN.add(cluster);
                        assertThat(cluster.nodes()).hasSize(2);
                    }
                }
            }
        }
    }

    @Test
    void shouldShareTheOuterClusterUnlessANestedClassDeclaresOne() {
        assertThat(run(4, OuterCase.class)).hasSize(2).allSatisfy(LifecycleTest::assertClosed);
    }

    @RedisCluster(masters = 2)
    interface Contract {
        @Test
        default void two(EmbeddedCluster cluster) {
            SEEN.add(cluster);
            assertThat(cluster.nodes()).hasSize(2);
        }
    }

    static class ContractCase implements Contract {}

    @Retention(RetentionPolicy.RUNTIME)
    @RedisCluster(masters = 1, replicas = 1)
    @interface LikeProduction {}

    @LikeProduction
    static class ParentCase {
        @Test
        void any(RedisDeployment deployment) {
            SEEN.add(deployment);
            assertThat(deployment.nodes()).hasSize(2);
        }
    }

    static class ChildCase extends ParentCase {}

    @RedisStandalone(replicas = 1)
    static class OverridingCase extends ParentCase {}

    @Test
    void shouldInheritAnnotationsAndOverrideThem() {
        List<RedisDeployment> seen =
                run(4, ContractCase.class, ParentCase.class, ChildCase.class, OverridingCase.class);
        assertThat(seen).hasSize(4).allSatisfy(LifecycleTest::assertClosed);
        assertThat(seen.stream().filter(EmbeddedRedis.class::isInstance)).hasSize(1);
    }

    // ---- Class templates

    @ParameterizedClass
    @ValueSource(strings = {"a", "b"})
    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_CLASS_WITHOUT_RESET)
    static class TemplateCase {
        private final String key;

        TemplateCase(String key) {
            this.key = key;
        }

        @BeforeAll
        static void load(EmbeddedRedis redis) {
            SEEN.add(redis);
            redis.initialMaster().execute("MSET", "a", "1", "b", "1");
        }

        @Test
        void reads(EmbeddedRedis redis) {
            SEEN.add(redis);
            assertThat(redis.initialMaster().execute("INCR", key)).isEqualTo(2L);
        }
    }

    @Test
    void shouldShareOneAmongAllInvocationsOfAClass() {
        assertThat(run(2, TemplateCase.class)).hasSize(1).allSatisfy(LifecycleTest::assertClosed);
    }

    // ---- One test instance per class, and dynamic tests

    @RedisStandalone
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class InstanceCase {
        private final EmbeddedRedis redis;

        InstanceCase(EmbeddedRedis redis) {
            this.redis = redis;
        }

        @BeforeAll
        @AfterAll
        void same(EmbeddedRedis same) {
            assertThat(same).isSameAs(redis);
        }

        @Test
        void a() {
            SEEN.add(redis);
            redis.initialMaster().execute("SET", "a", "1");
        }

        @Test
        void b() {
            SEEN.add(redis);
            redis.initialMaster().execute("SET", "b", "1");
            assertThat(redis.initialMaster().keyCount()).isOne();
        }

        @TestFactory
        Stream<DynamicTest> dynamic(EmbeddedRedis same) {
            return Stream.of("x", "y")
                    .map(key -> DynamicTest.dynamicTest(key, () -> {
                        SEEN.add(same);
                        same.initialMaster().execute("SET", key, "1");
                    }));
        }
    }

    @Test
    void shouldServeOneInstancePerClassAndDynamicTests() {
        assertThat(run(4, InstanceCase.class)).hasSize(1).allSatisfy(LifecycleTest::assertClosed);
    }
}
