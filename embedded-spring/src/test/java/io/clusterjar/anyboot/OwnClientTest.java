package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.Application.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.ReactiveRedisTemplate;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializationContext;

/** A client that the application builds is never changed, but its main client must use the deployment. */
class OwnClientTest {
    private final EmbeddedRedis own = EmbeddedRedis.builder().start();
    private final Application application = new Application(Client.LETTUCE).property("clusterjar.enabled", true);
    private final List<LettuceConnectionFactory> inlineFactories = new ArrayList<>();

    @AfterEach
    void stopOwnServer() {
        inlineFactories.forEach(LettuceConnectionFactory::destroy);
        own.close();
    }

    @Test
    void shouldFailBeforeConnectingWhenTheOnlyFactoryUsesAnotherServer() {
        application.bean("carts", RedisConnectionFactory.class, () -> {
            LettuceConnectionFactory factory = new LettuceConnectionFactory(ownServer());
            factory.setEagerInitialization(true);
            return factory;
        });
        long connections = connectionsToOwnServer();

        assertThatThrownBy(application::run)
                .hasStackTraceContaining("RedisConnectionFactory bean 'carts' uses "
                        + own.node(0).address())
                .hasStackTraceContaining("clusterjar.external-clients=carts");
        assertThat(connectionsToOwnServer()).isEqualTo(connections);
    }

    @Test
    void shouldFailWhenThePrimaryFactoryUsesAnotherServer() {
        addFactoryFromProperties("sessions");
        application.bean(
                "carts",
                RedisConnectionFactory.class,
                () -> new JedisConnectionFactory(ownServer()),
                it -> it.setPrimary(true));

        assertThatThrownBy(application::run).hasStackTraceContaining("bean 'carts' uses");
    }

    @Test
    @Tag("slow")
    void shouldFailWhenEveryFactoryUsesAnotherServer() {
        Supplier<?> factory = () -> new JedisConnectionFactory(ownServer());
        application
                .bean("sessions", RedisConnectionFactory.class, factory)
                .bean("carts", RedisConnectionFactory.class, factory);

        assertThatThrownBy(application::run).hasStackTraceContaining("bean 'carts' uses");
    }

    @Test
    @Tag("slow")
    void shouldFailAndDisconnectWhenTheOnlyRedissonClientUsesAnotherServer() {
        Config config = new Config();
        config.useSingleServer()
                .setConnectionMinimumIdleSize(1)
                .setAddress("redis://" + own.node(0).address());
        RedissonClient client = Redisson.create(config);
        application.bean("locks", RedissonClient.class, () -> client);

        assertThatThrownBy(application::run)
                .hasStackTraceContaining(
                        "RedissonClient bean 'locks' uses " + own.node(0).address());
        assertThat(client.isShutdown()).isTrue();
    }

    @Test
    void shouldLeaveAFurtherFactoryAlone() {
        application.bean("archive", RedisConnectionFactory.class, () -> new LettuceConnectionFactory(ownServer()));
        addFactoryFromProperties("carts");

        try (ConfigurableApplicationContext context = application.run()) {
            write(context, "archive");
            write(context, "carts");

            assertThat(own.node(0).execute("KEYS", "*")).asString().isEqualTo("[archive]");
            assertThat(context.getBean(RedisDeployment.class).node(0).execute("KEYS", "*"))
                    .asString()
                    .isEqualTo("[carts]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"clusterjar.external-clients", "clusterjar.external-clients[0]"})
    void shouldLeaveTheOnlyFactoryAloneWhenItIsDeclaredExternal(String property) {
        application
                .property(property, "archive")
                .bean("archive", RedisConnectionFactory.class, () -> new JedisConnectionFactory(ownServer()));

        try (ConfigurableApplicationContext context = application.run()) {
            write(context, "archive");

            assertThat(own.node(0).keyCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "StringRedisTemplate, stringRedisTemplate, false",
        "StringRedisTemplate, carts, false",
        "RedisTemplate, redisTemplate, false",
        "RedisTemplate, carts, true",
        "ReactiveRedisTemplate, reactiveRedisTemplate, false",
        "ReactiveStringRedisTemplate, reactiveStringRedisTemplate, false",
        "ReactiveStringRedisTemplate, carts, true"
    })
    @Tag("slow")
    void shouldFailWhenTheMainTemplateHasAnInlineFactoryForAnotherServer(String type, String name, boolean primary) {
        Object template = template(type, inlineFactory(ownServer()));
        application.bean(name, template.getClass(), () -> template, it -> it.setPrimary(primary));

        assertThatThrownBy(application::run)
                .hasStackTraceContaining("application's " + type + " bean '" + name + "' uses "
                        + own.node(0).address())
                .hasStackTraceContaining("clusterjar.external-clients=" + name);
    }

    @Test
    void shouldFailWhenATemplateReplacesTheAutoConfiguredOneBesideAPrimary() {
        addPrimaryTemplateFromProperties("carts");
        application.bean(
                "redisTemplate", RedisTemplate.class, () -> template("RedisTemplate", inlineFactory(ownServer())));

        assertThatThrownBy(application::run).hasStackTraceContaining("bean 'redisTemplate' uses");
    }

    @Tag("slow")
    @Test
    void shouldLeaveFurtherTemplatesAlone() {
        LettuceConnectionFactory factory = inlineFactory(ownServer());
        addPrimaryTemplateFromProperties("carts");
        application
                .bean("archive", StringRedisTemplate.class, () -> new StringRedisTemplate(factory))
                .bean("reports", RedisTemplate.class, () -> template("RedisTemplate", factory))
                .bean("events", ReactiveStringRedisTemplate.class, () -> new ReactiveStringRedisTemplate(factory));

        try (ConfigurableApplicationContext context = application.run()) {
            writeWithTemplate(context, "archive");
            writeWithTemplate(context, "carts");

            assertThat(own.node(0).execute("KEYS", "*")).asString().isEqualTo("[archive]");
            assertThat(context.getBean(RedisDeployment.class).node(0).execute("KEYS", "*"))
                    .asString()
                    .isEqualTo("[carts]");
        }
    }

    @Tag("slow")
    @Test
    void shouldLeaveTheOnlyTemplateAloneWhenItIsDeclaredExternal() {
        application
                .property("clusterjar.external-clients", "archive")
                .bean("archive", StringRedisTemplate.class, () -> new StringRedisTemplate(inlineFactory(ownServer())));

        try (ConfigurableApplicationContext context = application.run()) {
            writeWithTemplate(context, "archive");

            assertThat(own.node(0).keyCount()).isEqualTo(1);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"singleton", "prototype"})
    void shouldLeaveATemplateAloneWhenItsFactoryBeanIsDeclaredExternal(String scope) {
        application
                .property("clusterjar.external-clients", "archive")
                .bean(
                        "archive",
                        RedisConnectionFactory.class,
                        () -> new JedisConnectionFactory(ownServer()),
                        it -> it.setScope(scope));

        try (ConfigurableApplicationContext context = application.run()) {
            assertThat(context.getBean(StringRedisTemplate.class).getConnectionFactory())
                    .hasFieldOrPropertyWithValue("port", own.port());
        }
    }

    @Tag("slow")
    @Test
    void shouldLeaveATemplateAloneWhenItsFactoryIsARegisteredSingleton() {
        application.with(context -> context.getBeanFactory().registerSingleton("archive", inlineFactory(ownServer())));

        try (ConfigurableApplicationContext context = application.run()) {
            writeWithTemplate(context, "stringRedisTemplate");

            assertThat(own.node(0).keyCount()).isEqualTo(1);
        }
    }

    private static Object template(String type, LettuceConnectionFactory factory) {
        return switch (type) {
            case "StringRedisTemplate" -> new StringRedisTemplate(factory);
            case "ReactiveStringRedisTemplate" -> new ReactiveStringRedisTemplate(factory);
            case "ReactiveRedisTemplate" -> new ReactiveRedisTemplate<>(factory, RedisSerializationContext.string());
            default -> {
                RedisTemplate<Object, Object> template = new RedisTemplate<>();
                template.setConnectionFactory(factory);
                yield template;
            }
        };
    }

    private LettuceConnectionFactory inlineFactory(RedisStandaloneConfiguration server) {
        LettuceConnectionFactory factory = new LettuceConnectionFactory(server);
        factory.afterPropertiesSet();
        inlineFactories.add(factory);
        return factory;
    }

    private void addPrimaryTemplateFromProperties(String name) {
        application.with(context -> context.registerBean(
                name,
                StringRedisTemplate.class,
                () -> new StringRedisTemplate(inlineFactory(publishedServer(context.getEnvironment()))),
                it -> it.setPrimary(true)));
    }

    private static void writeWithTemplate(ApplicationContext context, String template) {
        context.getBean(template, StringRedisTemplate.class).opsForValue().set(template, "1");
    }

    private RedisStandaloneConfiguration ownServer() {
        return new RedisStandaloneConfiguration(own.node(0).host(), own.port());
    }

    private void addFactoryFromProperties(String name) {
        application.with(context -> context.registerBean(
                name,
                RedisConnectionFactory.class,
                () -> new JedisConnectionFactory(publishedServer(context.getEnvironment()))));
    }

    private static RedisStandaloneConfiguration publishedServer(Environment properties) {
        return new RedisStandaloneConfiguration(
                properties.getRequiredProperty(Application.PREFIX + "host"),
                properties.getRequiredProperty(Application.PREFIX + "port", Integer.class));
    }

    private static void write(ApplicationContext context, String factory) {
        new StringRedisTemplate(context.getBean(factory, RedisConnectionFactory.class))
                .opsForValue()
                .set(factory, "1");
    }

    private long connectionsToOwnServer() {
        return own.node(0)
                .execute("INFO", "stats")
                .toString()
                .lines()
                .filter(line -> line.startsWith("total_connections_received:"))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1)))
                .sum();
    }
}
