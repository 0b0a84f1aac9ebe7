package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.ExternalData;
import io.clusterjar.FailureReport;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.Tier;
import java.lang.reflect.Method;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

/** The state that each test inherits from the previous one. The application's client must work after each clean-up. */
class BetweenTestsTest {
    private static final String KEY = "cart:42";
    /** 1,000 take about a minute: {@code -Dclusterjar.test.methods=1000}. */
    private static final int METHODS = Integer.getInteger("clusterjar.test.methods", Tier.select(4, 20));

    static IntStream methods() {
        return IntStream.rangeClosed(1, METHODS);
    }

    /** Every invocation crashes a master. No request of the next invocation may fail or block. */
    @Nested
    @SpringBootTest(classes = SampleApplication.class, properties = "spring.data.redis.timeout=20s")
    @EmbeddedRedisCluster(masters = 3, replicas = 1, betweenTests = BetweenTests.RESET)
    class WithReset {
        @Autowired
        private EmbeddedCluster cluster;

        @Autowired
        private StringRedisTemplate redis;

        @ParameterizedTest
        @MethodSource("io.clusterjar.spring.BetweenTestsTest#methods")
        void shouldResetAndReconnectWhenThePreviousTestCrashedAMaster(int ignored) {
            assertThat(cluster.faults()).isEmpty();
            assertThat(redis.opsForValue().get(KEY)).isNull();
            redis.opsForValue().set(KEY, "book");
            assertThat(redis.opsForValue().get(KEY)).isEqualTo("book");

            ClusterNode master = cluster.masterOf(KEY);
            assertThat(master.index()).isLessThan(3); // one of the initial masters
            master.crash();
            cluster.await().fastForward().masterOf(KEY).isNot(master);
        }
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, failOnFaultsLeft = true)
    static class Emptied {
        @Autowired
        EmbeddedRedis server;

        void test() {}
    }

    @Test
    void shouldFlushHealAndReportLeftoverFaults() throws Exception {
        TestContextManager manager = new TestContextManager(Emptied.class);
        Emptied instance = new Emptied();
        Method test = Emptied.class.getDeclaredMethod("test");
        manager.beforeTestClass();
        manager.prepareTestInstance(instance);
        instance.server.node(0).execute("SET", KEY, "book");
        instance.server.node(0).execute("CONFIG", "SET", "hz", "50");
        instance.server.network().isolate(instance.server.node(0));
        instance.server.node(0).execute("DEBUG", "SLEEP", "60");

        manager.beforeTestMethod(instance, test);

        assertThat(instance.server.faults()).isEmpty();
        assertThat(instance.server.node(0).keyCount()).isZero();
        assertThat(instance.server.node(0).execute("CONFIG", "GET", "hz").toString())
                .contains("50");
        instance.server.network().isolate(instance.server.node(0));
        assertThatThrownBy(() -> manager.afterTestMethod(instance, test, null))
                .hasMessageContaining("test ended with active faults")
                .hasMessageContaining("node-1");
        assertThat(instance.server.faults()).isEmpty();

        instance.server.network().isolate(instance.server.node(0));
        manager.afterTestMethod(instance, test, new AssertionError("of its own"));
        assertThat(instance.server.faults()).isEmpty();
        manager.afterTestClass();
    }

    @Test
    void shouldDiscardTheFindingsOfEarlierTestsWhenEmptied() throws Exception {
        TestContextManager manager = new TestContextManager(Emptied.class);
        Emptied instance = new Emptied();
        manager.prepareTestInstance(instance);
        EmbeddedRedis server = instance.server;
        loseAWrite(server);
        server.chaos(ChaosSpec.of("@0+1000 skew node-1 by=5")).close();
        assertThat(report(server)).contains("lost", "crash node-1", "seed");

        manager.beforeTestMethod(instance, Emptied.class.getDeclaredMethod("test"));

        assertThat(server.lostWrites()).isEmpty();
        assertThat(server.lostWrites().isComplete()).isTrue();
        assertThat(report(server)).contains("faults: none").doesNotContain("lost", "crash node-1", "seed");
        loseAWrite(server);
        assertThat(server.lostWrites()).hasSize(1);
    }

    private static void loseAWrite(EmbeddedRedis server) {
        server.client().set(KEY, "book");
        server.node(0).crash();
        server.node(0).restart();
    }

    private static String report(EmbeddedRedis server) {
        Throwable failure = FailureReport.attach(new AssertionError(), Emptied.class, "test", server);
        return failure.getSuppressed()[0].getMessage().replaceFirst("Full timeline: .*", "");
    }

    @Tag("slow")
    @Test
    void shouldResetWhenATestLeftANodeThatRejectsWrites() throws Exception {
        TestContextManager manager = new TestContextManager(Emptied.class);
        Emptied instance = new Emptied();
        manager.prepareTestInstance(instance);
        ClusterNode node = instance.server.node(0);
        node.execute("SET", KEY, "book");
        node.execute("CONFIG", "SET", "min-replicas-to-write", "1");

        manager.beforeTestMethod(instance, Emptied.class.getDeclaredMethod("test"));

        assertThat(node.keyCount()).isZero();
        assertThat(node.execute("SET", KEY, "pen")).isEqualTo("OK");
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, config = "rename-command=FLUSHALL \"\"")
    static class WithoutFlushAll {
        @Autowired
        EmbeddedRedis server;

        void test() {}
    }

    @Tag("slow")
    @Test
    void shouldFlushWhenFlushAllIsDisabled() throws Exception {
        TestContextManager manager = new TestContextManager(WithoutFlushAll.class);
        WithoutFlushAll instance = new WithoutFlushAll();
        manager.prepareTestInstance(instance);
        instance.server.node(0).execute("SET", KEY, "book");

        manager.beforeTestMethod(instance, WithoutFlushAll.class.getDeclaredMethod("test"));

        assertThat(instance.server.node(0).keyCount()).isZero();
    }

    static class WithCart implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.replicas(1).initialData("classpath:between-tests.redis");
        }
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, customizer = WithCart.class)
    static class WithInitialData {
        @Autowired
        EmbeddedRedis server;

        @Autowired
        StringRedisTemplate redis;

        void test() {}
    }

    @Test
    void shouldRestoreTheInitialDataWhenEmptied() throws Exception {
        TestContextManager manager = new TestContextManager(WithInitialData.class);
        WithInitialData instance = new WithInitialData();
        manager.prepareTestInstance(instance);
        instance.redis.opsForValue().set(KEY, "pen");
        instance.redis.opsForValue().set("other", "pen");

        manager.beforeTestMethod(instance, WithInitialData.class.getDeclaredMethod("test"));

        assertThat(instance.redis.keys("*")).containsExactly(KEY);
        assertThat(instance.server.node(1).execute("GET", KEY)).isEqualTo("book");
        manager.afterTestClass();
    }

    static class ExternalServer implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        private static String address = "";

        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.external(address).externalData(ExternalData.KEEP);
        }
    }

    @DirtiesContext
    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY, customizer = ExternalServer.class)
    static class WithExternalServer {
        void test() {}
    }

    @Tag("slow")
    @Test
    void shouldKeepTheKeysOfExternalServersUnlessFlushIsAllowed() throws Exception {
        try (EmbeddedRedis external =
                EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start()) {
            external.initialMaster().execute("SET", KEY, "theirs");
            ExternalServer.address = external.node(0).address();
            TestContextManager manager = new TestContextManager(WithExternalServer.class);
            WithExternalServer instance = new WithExternalServer();
            manager.beforeTestClass();
            manager.prepareTestInstance(instance);

            manager.beforeTestMethod(instance, WithExternalServer.class.getDeclaredMethod("test"));

            assertThat(external.initialMaster().execute("GET", KEY)).isEqualTo("theirs");
            manager.afterTestClass(); // closes the context before the external server
        }
    }
}
