package io.clusterjar.devtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import io.lettuce.core.RedisClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Applications that start as under {@code bootTestRun}, outside Spring's test framework. */
@Tag("slow")
class DevelopmentTimeTest {
    /** Settings for another Redis, which the deployment must override. Nothing listens on port 1. */
    private static final String[] PRODUCTION = {
        "--spring.data.redis.url=rediss://app:production@127.0.0.1:1",
        "--spring.data.redis.cluster.nodes=127.0.0.1:1",
        "--spring.data.redis.username=app",
        "--spring.data.redis.password=production",
        "--logging.level.io.clusterjar.spring=info"
    };

    private static ConfigurableApplicationContext run(Class<?> configuration, String... args) {
        return SpringApplication.from(ShopApplication::main)
                .with(configuration)
                .run(args)
                .getApplicationContext();
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class SecureCluster {
        @Bean
        @ServiceConnection
        EmbeddedCluster redis() {
            return EmbeddedCluster.builder().password("secret").tls().start();
        }
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class SecureStandalone {
        @Bean
        @ServiceConnection
        RedisDeployment embeddedRedis() {
            return EmbeddedRedis.builder().password("secret").tls().start();
        }
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class SecureSentinel {
        @Bean
        @ServiceConnection
        EmbeddedSentinel redis() {
            return EmbeddedSentinel.builder().password("secret").tls().start();
        }
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class PlainStandalone {
        @Bean
        @ServiceConnection
        EmbeddedRedis redis() {
            return EmbeddedRedis.builder().start();
        }
    }

    @TestConfiguration
    @EmbeddedRedisSentinel(password = "secret", tls = true)
    static class AnnotatedSentinel {}

    @TestConfiguration(proxyBeanMethods = false)
    @EmbeddedRedisStandalone
    static class AnnotatedStandalone {}

    @TestConfiguration(proxyBeanMethods = false)
    @Import(AnnotatedStandalone.class)
    static class ImportedStandalone {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                SecureCluster.class,
                SecureStandalone.class,
                SecureSentinel.class,
                PlainStandalone.class,
                AnnotatedRedisConfiguration.class,
                AnnotatedSentinel.class,
                ImportedStandalone.class
            })
    @Tag("long")
    void shouldConnectAndLogTheAddressesWhenAConfigurationDeclaresRedis(Class<?> configuration) {
        RedisDeployment deployment;
        LoggedLines log = new LoggedLines();
        try (log;
                ConfigurableApplicationContext context = run(configuration, PRODUCTION)) {
            deployment = context.getBean(RedisDeployment.class);

            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(deployment.masters())
                    .anySatisfy(
                            master -> assertThat(master.execute("KEYS", "*")).isEqualTo(List.of("cart:42")));
            assertThat(context.getBean(LettuceConnectionFactory.class).isUseSsl())
                    .isEqualTo(deployment.usesTls());
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains(deployment.addresses())
                    .doesNotContain("secret");
            if (deployment instanceof EmbeddedSentinel redis) {
                assertThat(log.lines().getFirst()).contains(redis.sentinelAddresses());
            }
        }
        assertThatThrownBy(deployment::masters).isInstanceOf(IllegalStateException.class);
    }

    /** Has a client that reads the published properties and declares no dependency on the deployment. */
    @TestConfiguration(proxyBeanMethods = false)
    static class OwnClient {
        @Bean
        AtomicReference<String> lastReply() {
            return new AtomicReference<>();
        }

        @Bean
        DisposableBean client(Environment environment, AtomicReference<String> lastReply) {
            int port = environment.getRequiredProperty("spring.data.redis.port", int.class);
            return () -> {
                RedisClient client = RedisClient.create("redis://127.0.0.1:" + port);
                try {
                    lastReply.set(client.connect().sync().ping());
                } finally {
                    client.shutdown();
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {PlainStandalone.class, AnnotatedStandalone.class})
    @Tag("long")
    void shouldCloseTheDeploymentAfterItsClients(Class<?> configuration) {
        AtomicReference<?> lastReply;
        try (ConfigurableApplicationContext context = SpringApplication.from(ShopApplication::main)
                .with(OwnClient.class, configuration)
                .run("--spring.main.lazy-initialization=true")
                .getApplicationContext()) {
            context.getBean("client");
            lastReply = context.getBean("lastReply", AtomicReference.class);
        }

        assertThat(lastReply.get()).isEqualTo("PONG");
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class Unconnected {
        @Bean
        EmbeddedRedis other() {
            return EmbeddedRedis.builder().start();
        }
    }

    @Test
    @Tag("long")
    void shouldNotConnectToABeanWithoutTheAnnotation() {
        try (ConfigurableApplicationContext context = run(Unconnected.class)) {
            assertThat(context.getEnvironment().containsProperty("spring.data.redis.port"))
                    .isFalse();
        }
    }

    @Test
    @Tag("long")
    void shouldNameBothSourcesWhenTwoDeclareADeployment() {
        assertThatThrownBy(() -> SpringApplication.from(ShopApplication::main)
                        .with(AnnotatedStandalone.class, PlainStandalone.class)
                        .run())
                .hasMessageContaining("the annotation on " + AnnotatedStandalone.class.getName()
                        + " and the @ServiceConnection bean 'redis'; keep only one");
        assertThatThrownBy(() -> run(PlainStandalone.class, "--clusterjar.enabled=true"))
                .hasMessageContaining("clusterjar.enabled=true and the @ServiceConnection bean 'redis'");
    }

    @TestConfiguration(proxyBeanMethods = false)
    @EmbeddedRedisCluster(nodeTimeout = "soon")
    static class Invalid {}

    @Test
    @Tag("long")
    void shouldNameTheConfigurationWhenAnAttributeIsInvalid() {
        assertThatThrownBy(() -> run(Invalid.class))
                .hasMessageContainingAll("@EmbeddedRedisCluster on " + Invalid.class.getName(), "soon");
    }

    @Test
    void shouldStartAnAnnotatedConfigurationWithoutSpringBootTestcontainers() {
        SpringApplication application = new SpringApplication(ShopApplication.class, AnnotatedStandalone.class);
        application.setResourceLoader(new DefaultResourceLoader(new FilteredClassLoader(ServiceConnection.class)));

        try (ConfigurableApplicationContext context = application.run()) {
            assertThat(context.getBean(StringRedisTemplate.class).hasKey("cart:42"))
                    .isFalse();
        }
    }
}
