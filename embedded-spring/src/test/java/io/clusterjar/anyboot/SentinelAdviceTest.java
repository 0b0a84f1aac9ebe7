package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisCommandTimeoutException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** The advice in the report of a test that fails while Lettuce uses a master that the sentinels have replaced. */
@Tag("slow")
class SentinelAdviceTest {
    private static final String PROPERTY = "spring.data.redis.lettuce.read-from=upstream";
    private static final String METHOD = "readFrom(ReadFrom.UPSTREAM)";
    private static final boolean HAS_PROPERTY = SpringBootVersion.getVersion().compareTo("3.5") > 0;

    private static final Map<String, Consumer<ClusterNode>> SILENT_FAULTS = Map.of(
            "pause", ClusterNode::pause,
            "power loss", node -> node.crash(CrashMode.POWER_LOSS),
            "isolation", node -> node.deployment().network().isolate(node));

    @SpringBootTest(classes = Application.Redis.class)
    @EmbeddedRedisSentinel
    @DirtiesContext
    static class Defaults {
        void test() {}
    }

    @EmbeddedRedisSentinel(clientDefaults = ClientDefaults.FAST_FAILOVER)
    static class FastFailover extends Defaults {}

    @TestPropertySource(properties = {"spring.redis.client-type=jedis", "spring.data.redis.client-type=jedis"})
    static class WithJedis extends Defaults {}

    @TestPropertySource(
            properties = {"spring.redis.lettuce.pool.enabled=false", "spring.data.redis.lettuce.pool.enabled=false"})
    static class Unpooled extends FastFailover {}

    @TestPropertySource(properties = PROPERTY)
    static class WithProperty extends FastFailover {}

    @ContextConfiguration(initializers = ReadFromCustomizer.class)
    static class WithCustomizer extends FastFailover {}

    static class ReadFromCustomizer implements ApplicationContextInitializer<ConfigurableApplicationContext> {
        @Override
        public void initialize(ConfigurableApplicationContext context) {
            Object customizer = Application.implement(
                    Application.bootType("LettuceClientConfigurationBuilderCustomizer"),
                    Map.of(),
                    builder -> ((LettuceClientConfigurationBuilder) builder).readFrom(ReadFrom.UPSTREAM));
            context.getBeanFactory().registerSingleton("readFromUpstream", customizer);
        }
    }

    private Defaults instance;
    private TestContextManager manager;
    private EmbeddedSentinel sentinel;
    private ClusterNode master;

    @ParameterizedTest
    @ValueSource(strings = {"pause", "power loss", "isolation"})
    void shouldNameTheRemedyOnceASilentMasterIsReplaced(String fault) throws Exception {
        start(new FastFailover());
        SILENT_FAULTS.get(fault).accept(master);
        assertThat(report()).doesNotContain("Lettuce");

        awaitFailover();

        String report = report();
        assertThat(report)
                .contains("stayed on " + master.name(), METHOD, "untilAsserted", "pool.enabled=false")
                .doesNotContain("timeout=2s");
        assertThat(report.contains(PROPERTY)).isEqualTo(HAS_PROPERTY);
    }

    /** A try-with-resources statement heals the fault before the report is built. */
    @Test
    void shouldNameTheRemedyAndTheTimeoutWhenTheFaultHasJustEnded() throws Exception {
        start(new Defaults());
        Fault isolation = sentinel.network().isolate(master);
        awaitFailover();
        isolation.close();

        assertThat(report()).contains(METHOD, Application.PREFIX + "timeout=2s");
    }

    /** A restart resets a busy connection, so the client may have left the old master before the report is built. */
    @ParameterizedTest
    @EnumSource
    void shouldExplainATimeoutAfterARestartOnlyWhenTheMasterHadLostPower(CrashMode mode) throws Exception {
        start(new Unpooled());
        Fault crash = master.crash(mode);
        awaitFailover();
        bean(LettuceConnectionFactory.class).resetConnection();
        write();
        crash.close();

        assertThat(report()).doesNotContain("Lettuce");
        assertThat(report(new AssertionError(new RedisCommandTimeoutException()))
                        .contains(METHOD))
                .isEqualTo(mode == CrashMode.POWER_LOSS);
    }

    @Test
    void shouldGiveNoAdviceAfterACrash() throws Exception {
        start(new Defaults());
        master.crash();
        awaitFailover();
        write();

        assertThat(report()).doesNotContain("Lettuce");
    }

    @Test
    void shouldGiveNoAdviceWhenNoSentinelRuns() throws Exception {
        start(new Defaults());
        sentinel.sentinels().forEach(it -> it.crash());

        assertThat(report()).doesNotContain("Lettuce");
    }

    @Test
    void shouldGiveNoAdviceForJedis() throws Exception {
        start(new WithJedis());
        master.pause();
        awaitFailover();

        assertThat(report()).doesNotContain("Lettuce");
    }

    @Test
    void shouldGiveAdviceDespiteThePropertyOnlyWhenSpringBootIgnoresIt() throws Exception {
        start(new WithProperty());
        master.pause();
        awaitFailover();

        assertThat(report().contains(METHOD)).isEqualTo(!HAS_PROPERTY);
    }

    @Test
    void shouldGiveNoAdviceAndRecoverWithTheCustomizer() throws Exception {
        start(new WithCustomizer());
        master.pause();
        awaitFailover();

        assertThat(report()).doesNotContain("Lettuce");
        write();
    }

    @AfterEach
    void closeContext() throws Exception {
        manager.afterTestClass();
    }

    private void start(Defaults test) throws Exception {
        instance = test;
        manager = new TestContextManager(test.getClass());
        manager.prepareTestInstance(test);
        sentinel = bean(EmbeddedSentinel.class);
        master = sentinel.masterNamed("mymaster");
        write();
    }

    private <T> T bean(Class<T> type) {
        return manager.getTestContext().getApplicationContext().getBean(type);
    }

    private void write() {
        var values = bean(StringRedisTemplate.class).opsForValue();
        sentinel.await().untilAsserted(() -> values.set("cart:42", "book"));
    }

    private void awaitFailover() {
        sentinel.await().fastForward().masterNamed("mymaster").isNot(master);
    }

    private String report() throws Exception {
        return report(new AssertionError("the cart is empty"));
    }

    private String report(Throwable failure) throws Exception {
        manager.afterTestExecution(instance, Defaults.class.getDeclaredMethod("test"), failure);
        return failure.getSuppressed()[0].getMessage();
    }
}
