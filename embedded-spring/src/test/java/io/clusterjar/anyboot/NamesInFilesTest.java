package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The users and masters that an application names must be those of the loaded files. */
@Tag("slow")
class NamesInFilesTest {
    private static final String ACL = "classpath:production/users.acl";
    private static final String MASTERS = "classpath:production/two-masters.conf";

    @EmbeddedRedisStandalone(aclFile = ACL)
    static class Users {}

    @EmbeddedRedisStandalone(aclFile = ACL, password = "shop-secret")
    static class SelectedUser {}

    @EmbeddedRedisStandalone(aclFile = "classpath:production/hashed-default.acl")
    static class HashedDefault {}

    @EmbeddedRedisSentinel(configFile = MASTERS, sentinels = 1)
    static class Masters {}

    @EmbeddedRedisSentinel(configFile = MASTERS, sentinels = 1, masters = "own")
    static class OwnMaster {}

    @ParameterizedTest
    @CsvSource({"username, shop-app", "url, redis://shop-app:shop-secret@127.0.0.1:1"})
    void shouldFailWhenAPropertyNamesAnUnknownUser(String property, String value) {
        assertFails(
                new Application(Client.LETTUCE, SelectedUser.class).redis(property, value),
                "user 'shop-app'",
                "users.acl",
                "replica, sentinel, shop");
    }

    @Test
    void shouldFailWhenABeanNamesAnUnknownUser() {
        RedisStandaloneConfiguration server = new RedisStandaloneConfiguration("127.0.0.1", 1);
        server.setUsername("shop-app");

        assertFails(
                new Application(Client.LETTUCE, Users.class)
                        .bean("server", RedisStandaloneConfiguration.class, () -> server),
                "user 'shop-app'");
    }

    @Test
    void shouldFailWhenRedissonNamesAnUnknownUserOrMaster() {
        assertFails(
                redisson(Users.class, config -> config.useSingleServer().setAddress("redis://shop-app:x@127.0.0.1:1")),
                "user 'shop-app'");
        assertFails(
                redisson(
                        Masters.class,
                        config -> config.useSentinelServers()
                                .setMasterName("mymaster")
                                .addSentinelAddress("redis://127.0.0.1:1")),
                "master 'mymaster'");
    }

    @Test
    void shouldRefuseCommandsWhenTheApplicationHasNoLoginAndTheDefaultUserIsOff() {
        try (var context = new Application(Client.LETTUCE, Users.class).run()) {
            assertThatThrownBy(() -> write("cart:1", context)).hasStackTraceContaining("NOAUTH");
        }
    }

    @Test
    void shouldHaveThePermissionsOfTheUserWhenThePasswordSelectsIt() {
        assertWritesOnlyCarts(new Application(Client.LETTUCE, SelectedUser.class).redis("username", "${PRODUCTION}"));
    }

    @Test
    void shouldGetTheSelectingPasswordWhenOnlyProductionCanResolveItsOwn() {
        assertWritesOnlyCarts(new Application(Client.LETTUCE, SelectedUser.class)
                .redis("username", "shop")
                .redis("password", "${PRODUCTION}"));
    }

    @Test
    void shouldKeepThePasswordWhenTheFileHasOnlyItsHash() {
        assertWritesOnlyCarts(new Application(Client.LETTUCE, HashedDefault.class).redis("password", "shop-secret"));
    }

    @ParameterizedTest
    @CsvSource({"sentinel.master, master 'mymaster', 'cache, orders'", "sentinel.username, user 'mymaster', default"})
    void shouldFailWhenAPropertyNamesWhatTheSentinelsLack(String property, String name, String known) {
        assertFails(
                new Application(Client.LETTUCE, Masters.class).redis(property, "mymaster"),
                name,
                "two-masters.conf",
                known);
    }

    @Test
    void shouldFailWhenABeanNamesAnUnknownMaster() {
        assertFails(withSentinelBean("mymaster"), "master 'mymaster'");
    }

    @Test
    void shouldUseTheMasterWhenABeanNamesOneOfTheFile() {
        assertWritesTo("orders", withSentinelBean("orders"));
    }

    @Test
    void shouldUseTheMasterOfTheAnnotationWhenItReplacesThatOfTheFile() {
        assertWritesTo("own", new Application(Client.LETTUCE, OwnMaster.class).redis("sentinel.master", "orders"));
    }

    private static Application redisson(Class<?> deployment, RedissonAutoConfigurationCustomizer customizer) {
        return new Application(Client.REDISSON, deployment)
                .bean("customizer", RedissonAutoConfigurationCustomizer.class, () -> customizer);
    }

    private static Application withSentinelBean(String master) {
        return new Application(Client.LETTUCE, Masters.class)
                .bean(
                        "servers",
                        RedisSentinelConfiguration.class,
                        () -> new RedisSentinelConfiguration(master, Set.of("127.0.0.1:1")));
    }

    private static void assertFails(Application application, String... parts) {
        assertThatThrownBy(() -> application.run().close())
                .satisfies(it -> assertThat(NestedExceptionUtils.getMostSpecificCause(it))
                        .hasMessageContainingAll(parts)
                        .hasMessageNotContaining("secret"));
    }

    private static void assertWritesOnlyCarts(Application application) {
        try (var context = application.run()) {
            write("cart:1", context);
            assertThatThrownBy(() -> write("order:1", context)).hasStackTraceContaining("NOPERM");
        }
    }

    private static void assertWritesTo(String master, Application application) {
        try (var context = application.run()) {
            write("cart:1", context);
            assertThat(context.getBean(EmbeddedSentinel.class)
                            .masterNamed(master)
                            .keyCount())
                    .isOne();
        }
    }

    private static void write(String key, ConfigurableApplicationContext context) {
        context.getBean(StringRedisTemplate.class).opsForValue().set(key, "book");
    }
}
