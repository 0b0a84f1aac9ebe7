package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Outbox;
import io.clusterjar.spring.EdgeRedisCustomizer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.util.ReflectionTestUtils;

/** A whole application whose {@code clusterjar.edge.*} properties start a machine. */
class EdgeApplicationTest {
    @TempDir
    Path directory;

    @EnableAutoConfiguration
    static class Shop {}

    static class Extensions {
        final BlockingQueue<EdgeEvent> consumed = new LinkedBlockingQueue<>();
        final BlockingQueue<EdgeEvent> published = new LinkedBlockingQueue<>();

        @Bean
        EdgeRedisCustomizer rename() {
            return builder -> builder.name("customized");
        }

        /** It depends on the machine whose events it receives. */
        @Bean
        Consumer<EdgeEvent> alarm(EdgeClient client) {
            return consumed::add;
        }

        @Bean
        Consumer<String> unrelated() {
            return text -> {};
        }

        @EventListener
        void on(EdgeEvent event) {
            published.add(event);
        }
    }

    @Test
    void shouldConnectTheClientsWithTheirOwnTimeoutsAndKeepTheData() {
        try (ConfigurableApplicationContext context = run(
                "clusterjar.edge.password=secret",
                "clusterjar.edge.config.rdbcompression=false",
                Application.PREFIX + "host=production.invalid")) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(context.getBean(EdgeClient.class).execute("CONFIG", "GET", "rdbcompression"))
                    .isEqualTo(List.of("rdbcompression", "no"));
            assertThat(context.getEnvironment().getProperty("spring.data.redis.port", Integer.class))
                    .isEqualTo(context.getBean(EdgeRedis.class).port());
            assertThat(context.getBean(LettuceConnectionFactory.class).getTimeout())
                    .isEqualTo(Duration.ofSeconds(60).toMillis());

            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            context.getBean("clusterjarEdgeMeters", MeterBinder.class).bindTo(registry);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> registry.get("clusterjar.keys").gauge().value() == 1);
        }
        try (ConfigurableApplicationContext context = run(Application.PREFIX + "client-type=jedis")) {
            assertThat(context.getBean(StringRedisTemplate.class).opsForValue().get("cart:42"))
                    .isEqualTo("book");
        }
    }

    @Test
    void shouldApplyCustomizersAndDeliverTheEventsOfTheStart() throws InterruptedException {
        try (ConfigurableApplicationContext context = application("clusterjar.edge.name=shop")
                .sources(Extensions.class)
                .run()) {
            Extensions extensions = context.getBean(Extensions.class);

            EdgeEvent first = extensions.consumed.take();
            assertThat(first.type()).isEqualTo(EdgeEvent.Type.NODE_STARTED);
            assertThat(first.machine()).isEqualTo("customized");
            assertThat(extensions.published.take()).isEqualTo(first);
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverTheEventsOfTheOutboxBean() throws InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().password("secret").start();
                ConfigurableApplicationContext context = run(
                        "clusterjar.edge.outbox=" + central.addresses().getFirst(),
                        "clusterjar.edge.outbox-password=secret",
                        "clusterjar.edge.outbox-stream=sales")) {
            Outbox outbox = context.getBean(Outbox.class);
            outbox.add(Map.of("item", "book"));

            assertThat(outbox.awaitDelivery(Duration.ofMinutes(1))).isTrue();
            assertThat(central.node(0).execute("XLEN", "sales")).isEqualTo(1L);
        }
    }

    @Tag("slow")
    @Test
    void shouldCloseTheMachineAfterBeansThatDoNotDependOnIt() {
        EdgeRedis[] edge = new EdgeRedis[1];
        ConfigurableApplicationContext context = application()
                .initializers(it -> ((GenericApplicationContext) it)
                        .registerBean(
                                DisposableBean.class,
                                () -> () -> edge[0].client().set("last", "words")))
                .run();
        edge[0] = context.getBean(EdgeRedis.class);
        assertThat(edge[0]).extracting("machine.shutdownHook").isNull();
        context.close();

        try (EdgeRedis reopened = EdgeRedis.builder(directory).start()) {
            assertThat(reopened.client().get("last")).isEqualTo("words");
        }
    }

    @Test
    void shouldBeLiveButNotReadyUntilTheReplicaHasData() {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            central.node(0).pause();
            try (ConfigurableApplicationContext context =
                    run("clusterjar.edge.replica-of=" + central.addresses().getFirst())) {
                ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
                assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);
                assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
                assertThat(health(context))
                        .startsWith("DOWN")
                        .contains("live=true", "ready=false", "reasonCodes=[REPLICA_BEHIND");

                central.node(0).resume();
                await().atMost(Duration.ofMinutes(1))
                        .until(availability::getReadinessState, ReadinessState.ACCEPTING_TRAFFIC::equals);
                assertThat(health(context)).startsWith("UP");

                AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
                assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
                context.getBean(EdgeRedis.class).close();
                assertThat(availability.getLivenessState()).isEqualTo(LivenessState.BROKEN);
            }
        }
    }

    /** The indicator's interface depends on the Spring Boot version. */
    private static String health(ConfigurableApplicationContext context) {
        return String.valueOf(
                ReflectionTestUtils.<Object>invokeMethod(context.getBean("embeddedRedisHealthIndicator"), "health"));
    }

    private ConfigurableApplicationContext run(String... properties) {
        return application(properties).run();
    }

    private SpringApplicationBuilder application(String... properties) {
        return new SpringApplicationBuilder(Shop.class)
                .properties(Map.of("clusterjar.edge.directory", directory.toString()))
                .properties(Application.PREFIX + "lettuce.shutdown-timeout=1ms")
                .properties(properties);
    }
}
