package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Embedded Redis in a running application, outside any test context. */
class ApplicationRedisTest {
    private static ConfigurableApplicationContext run(String... properties) {
        return new SpringApplicationBuilder(SampleApplication.class)
                .properties(properties)
                .run();
    }

    @Test
    void shouldStartNothingUnlessEnabled() {
        try (ConfigurableApplicationContext context = run("clusterjar.masters=3")) {
            assertThat(context.getBeanProvider(RedisDeployment.class).getIfAvailable())
                    .isNull();
        }
    }

    @Test
    void shouldKeepDataAfterACleanShutdown(@TempDir Path directory) {
        String[] properties = {"clusterjar.enabled=true", "clusterjar.directory=" + directory};
        RedisDeployment first;
        try (ConfigurableApplicationContext context = run(properties)) {
            first = context.getBean(EmbeddedRedis.class);
            context.getBean(StringRedisTemplate.class).opsForValue().set("order:1", "two books");
        }
        assertThatThrownBy(first::masters).isInstanceOf(IllegalStateException.class);

        try (ConfigurableApplicationContext context = run(properties)) {
            assertThat(context.getBean(StringRedisTemplate.class).opsForValue().get("order:1"))
                    .isEqualTo("two books");
        }
    }

    @Tag("slow")
    @Test
    void shouldAcceptYamlBooleansForYesAndNo() {
        try (ConfigurableApplicationContext context = run(
                "clusterjar.enabled=true",
                "clusterjar.config.appendonly=true",
                "clusterjar.config.rdbcompression=false")) {
            ClusterNode node = context.getBean(EmbeddedRedis.class).node(0);
            assertThat(node.execute("CONFIG", "GET", "appendonly")).isEqualTo(List.of("appendonly", "yes"));
            assertThat(node.execute("CONFIG", "GET", "rdbcompression")).isEqualTo(List.of("rdbcompression", "no"));
        }
    }

    @Test
    void shouldPublishMetricsAndHealth() {
        try (ConfigurableApplicationContext context =
                run("clusterjar.enabled=true", "clusterjar.masters=3", "clusterjar.password=secret")) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("order:1", "two books");
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(registry);

            assertThat(registry.get("clusterjar.keys").gauges())
                    .hasSize(3)
                    .extracting(gauge -> gauge.value())
                    .contains(1.0);
            assertThat(registry.get("clusterjar.commands").functionTimers())
                    .anySatisfy(timer -> assertThat(timer.count()).isPositive());
            assertThat(registry.get("clusterjar.memory.used")
                            .tag("node", "node-1")
                            .gauge()
                            .value())
                    .isPositive();

            HealthIndicator health = context.getBean("embeddedRedisHealthIndicator", HealthIndicator.class);
            assertThat(health.health().getStatus().getCode()).isEqualTo("UP");
            context.getBean(EmbeddedCluster.class).node(0).crash();
            assertThat(health.health().getDetails()).containsEntry("node-1", "down");
            context.getBean(EmbeddedCluster.class).nodes().forEach(ClusterNode::crash);
            assertThat(health.health().getStatus().getCode()).isEqualTo("DOWN");
        }
    }

    @Test
    void shouldNotLowerTheCommandCountWhenANodeIsPausedOrRestarted() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            new NodeMeters(redis).bindTo(registry);
            FunctionTimer commands = registry.get("clusterjar.commands").functionTimer();
            ClusterNode node = redis.initialMaster();
            for (int i = 0; i < 10; i++) {
                node.execute("INCR", "a");
            }
            double before = commands.count();
            assertThat(before).isGreaterThanOrEqualTo(10);

            node.pause();
            assertThat(commands.count()).isEqualTo(before);

            node.resume();
            node.restart();
            node.execute("INCR", "a");
            assertThat(commands.count()).isGreaterThan(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,,false", "true,false,false", "false,true,true"})
    @Tag("slow")
    void shouldRegisterTheHealthIndicatorOnlyWhenItIsEnabled(String defaults, String own, boolean registered) {
        try (ConfigurableApplicationContext context = run(
                "clusterjar.enabled=true",
                "management.health.defaults.enabled=" + defaults,
                own == null ? "unrelated=1" : "management.health.embedded-redis.enabled=" + own)) {
            assertThat(context.containsBean("embeddedRedisHealthIndicator")).isEqualTo(registered);
        }
    }

    @Tag("slow")
    @Test
    void shouldStayAvailableWhileAFailedApplicationCloses() {
        WriteOnClose.written = null;

        assertThatThrownBy(() -> new SpringApplicationBuilder(SampleApplication.class, WriteOnClose.class)
                        .properties("clusterjar.enabled=true")
                        .run())
                .hasMessage("on purpose");

        assertThat(WriteOnClose.written).isEqualTo("done");
    }

    /** Fails after start-up, and writes to Redis while the context closes. */
    static class WriteOnClose implements ApplicationRunner, ApplicationListener<ContextClosedEvent> {
        static String written;

        private final StringRedisTemplate redis;

        WriteOnClose(StringRedisTemplate redis) {
            this.redis = redis;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            throw new IllegalStateException("on purpose");
        }

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            redis.opsForValue().set("state", "done");
            written = redis.opsForValue().get("state");
        }
    }

    @Tag("slow")
    @Test
    void shouldShareOneDeploymentWithChildContexts() {
        ConfigurableApplicationContext child = new SpringApplicationBuilder(SampleApplication.class)
                .properties("clusterjar.enabled=true", "spring.data.redis.host=redis.production.invalid")
                .child(ChildConfig.class)
                .run();
        try (ConfigurableApplicationContext parent = (ConfigurableApplicationContext) child.getParent()) {
            EmbeddedRedis redis = child.getBean(EmbeddedRedis.class);
            assertThat(redis).isSameAs(parent.getBean(EmbeddedRedis.class));
            assertThat(child.getEnvironment().getProperty("spring.data.redis.host"))
                    .isEqualTo(redis.node(0).host());
        }
    }

    static class ChildConfig {}

    @Test
    void shouldNameInvalidProperties() {
        assertThatThrownBy(() -> run("clusterjar.enabled=true", "clusterjar.config.maxmemry=1"))
                .hasStackTraceContaining("properties clusterjar.*")
                .hasStackTraceContaining("maxmemry");
    }
}
