package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.spring.EmbeddedRedisCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.spring.starter.RedissonAutoConfigurationCustomizer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The auto-configured client reaches the deployment, although the application names servers of its own. */
class AutoConfiguredClientTest {
    private static final String KEY = "cart:42";
    private static final String SHOP_PASSWORD = "p@ss+word";

    private static EmbeddedSentinel own;
    private static EmbeddedCluster ownCluster;

    enum Topology {
        STANDALONE(Application.Standalone.class),
        SENTINEL(Application.Sentinel.class),
        CLUSTER(Application.Cluster.class),
        TLS(Tls.class);

        private final Class<?> configuration;

        Topology(Class<?> configuration) {
            this.configuration = configuration;
        }
    }

    @EmbeddedRedisCluster(
            masters = 1,
            tls = true,
            config = {"tls-auth-clients=yes", "user=shop on >p@ss+word ~cart:* &* +@all"})
    static class Tls {}

    /** The ways in which an application names its servers. Each also names the user {@code shop}. */
    enum Setting {
        URL,
        LATE_URL,
        ENVIRONMENT,
        SENTINEL_PROPERTIES,
        CLUSTER_PROPERTIES,
        MASTER_REPLICA_PROPERTIES,
        STANDALONE_BEAN,
        SENTINEL_BEAN,
        CLUSTER_BEAN,
        MASTER_REPLICA_BEAN,
        DETAILS_BEAN,
        PRIMARY_DETAILS_BEAN,
        SSL_CUSTOMIZER,
        REDISSON_YAML,
        REDISSON_FILE,
        REDISSON_CUSTOMIZER
    }

    @TempDir
    Path directory;

    @BeforeAll
    static void startOwnServers() {
        own = EmbeddedSentinel.builder().start();
        ownCluster = EmbeddedCluster.builder().masters(1).start();
    }

    @AfterAll
    static void stopOwnServers() {
        own.close();
        ownCluster.close();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "LETTUCE, URL, STANDALONE",
        "LETTUCE, SENTINEL_PROPERTIES, CLUSTER",
        "LETTUCE, STANDALONE_BEAN, STANDALONE",
        "JEDIS, SENTINEL_BEAN, STANDALONE",
        "JEDIS, PRIMARY_DETAILS_BEAN, SENTINEL",
        "REDISSON, SENTINEL_PROPERTIES, STANDALONE",
        "REDISSON, REDISSON_YAML, SENTINEL"
    })
    void shouldReachTheDeploymentAsTheSameUser(Client client, Setting setting, Topology topology) throws IOException {
        Application application = new Application(client, topology.configuration);
        configure(application, setting);

        try (ConfigurableApplicationContext context = application.run()) {
            StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
            redis.opsForValue().set(KEY, "book");

            ClusterNode master =
                    context.getBean(RedisDeployment.class).masters().getFirst();
            assertThat(master.execute("GET", KEY)).isEqualTo("book");
            assertThat(own.masters().getFirst().keyCount() + ownCluster.node(0).keyCount())
                    .isZero();
            assertThatThrownBy(() -> redis.opsForValue().set("order:1", "book")).hasStackTraceContaining("NOPERM");
            if (client == Client.LETTUCE) {
                ReactiveStringRedisTemplate reactive = context.getBean(ReactiveStringRedisTemplate.class);
                assertThat(reactive.opsForValue().get(KEY).block(Duration.ofSeconds(30)))
                        .isEqualTo("book");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "LETTUCE, LATE_URL, SENTINEL",
        "LETTUCE, ENVIRONMENT, CLUSTER",
        "JEDIS, CLUSTER_PROPERTIES, STANDALONE",
        "LETTUCE, MASTER_REPLICA_PROPERTIES, STANDALONE",
        "JEDIS, STANDALONE_BEAN, CLUSTER",
        "LETTUCE, SENTINEL_BEAN, TLS",
        "JEDIS, CLUSTER_BEAN, TLS",
        "LETTUCE, MASTER_REPLICA_BEAN, STANDALONE",
        "LETTUCE, DETAILS_BEAN, STANDALONE",
        "LETTUCE, SSL_CUSTOMIZER, STANDALONE",
        "REDISSON, REDISSON_FILE, TLS",
        "REDISSON, REDISSON_CUSTOMIZER, CLUSTER"
    })
    @Tag("slow")
    void shouldReachTheDeploymentWithTheOtherSettings(Client client, Setting setting, Topology topology)
            throws IOException {
        shouldReachTheDeploymentAsTheSameUser(client, setting, topology);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void shouldReachEveryTopologyWithEveryClient(Setting setting) throws IOException {
        for (Client client : Client.values()) {
            for (Topology topology : Topology.values()) {
                if (applies(setting, client)) {
                    shouldReachTheDeploymentAsTheSameUser(client, setting, topology);
                }
            }
        }
    }

    private static boolean applies(Setting setting, Client client) {
        return switch (setting) {
            case REDISSON_YAML, REDISSON_FILE, REDISSON_CUSTOMIZER -> client == Client.REDISSON;
            case STANDALONE_BEAN, SENTINEL_BEAN, CLUSTER_BEAN -> client != Client.REDISSON;
            case MASTER_REPLICA_BEAN, SSL_CUSTOMIZER -> client == Client.LETTUCE;
            default -> true;
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"LETTUCE", "REDISSON"})
    @Tag("slow")
    void shouldKeepTheDatabaseOfTheUrl(Client client) {
        Application application = new Application(client, Application.Standalone.class)
                .redis("url", "rediss://production:secret@" + ownMaster().address() + "/3");

        try (ConfigurableApplicationContext context = application.run()) {
            context.getBean(StringRedisTemplate.class).opsForValue().set(KEY, "book");

            Object keyspace = context.getBean(RedisDeployment.class).node(0).execute("INFO", "keyspace");
            assertThat(keyspace).asString().contains("db3:keys=1").doesNotContain("db0");
        }
    }

    @Test
    void shouldKeepTheOtherSettingsOfRedisson() {
        Application application = new Application(Client.REDISSON, Application.Sentinel.class)
                .property(
                        "spring.redis.redisson.config",
                        "{singleServerConfig: {address: 'redis://" + ownMaster().address()
                                + "', timeout: 12345, database: 3}, threads: 3}");

        try (ConfigurableApplicationContext context = application.run()) {
            Config config = context.getBean(RedissonClient.class).getConfig();

            assertThat(config.getThreads()).isEqualTo(3);
            assertThat(config.useSentinelServers().getTimeout()).isEqualTo(12_345);
            assertThat(config.useSentinelServers().getDatabase()).isEqualTo(3);
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepAConfigurationBeanThatNamesTheDeployment() {
        Application application = new Application(Client.LETTUCE, Application.Standalone.class);
        application.with(context -> context.registerBean(RedisStandaloneConfiguration.class, () -> {
            ClusterNode replica = context.getBean(RedisDeployment.class).node(1);
            return new RedisStandaloneConfiguration("localhost", replica.port());
        }));

        try (ConfigurableApplicationContext context = application.run()) {
            assertThat(context.getBean(LettuceConnectionFactory.class).getPort())
                    .isEqualTo(context.getBean(RedisDeployment.class).node(1).port());
        }
    }

    private static ClusterNode ownMaster() {
        return own.masters().getFirst();
    }

    private void configure(Application application, Setting setting) throws IOException {
        String host = ownMaster().host();
        int port = ownMaster().port();
        String url = "redis://shop:p%40ss+word@" + ownMaster().address();
        String sentinels = String.join(",", own.sentinelAddresses());
        switch (setting) {
            case URL -> application.redis("url", url);
            case LATE_URL ->
                application.with(context -> context.addBeanFactoryPostProcessor(new LateSource(context, url)));
            case ENVIRONMENT -> {
                String prefix = Application.PREFIX.replace('.', '_').toUpperCase(Locale.ROOT);
                Map<String, Object> variables = Map.of(
                        prefix + "URL",
                        url,
                        prefix + "SENTINEL_MASTER",
                        "mymaster",
                        prefix + "SENTINEL_NODES",
                        sentinels);
                application.with(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("own-systemEnvironment", variables)));
            }
            case SENTINEL_PROPERTIES ->
                asShop(application).redis("sentinel.master", "mymaster").redis("sentinel.nodes", sentinels);
            case CLUSTER_PROPERTIES ->
                asShop(application).redis("cluster.nodes[0]", ownCluster.node(0).address());
            case MASTER_REPLICA_PROPERTIES ->
                asShop(application).redis("masterreplica.nodes", ownMaster().address());
            case STANDALONE_BEAN -> addBean(application, new RedisStandaloneConfiguration(host, port));
            case SENTINEL_BEAN ->
                addBean(application, new RedisSentinelConfiguration("mymaster", Set.copyOf(own.sentinelAddresses())));
            case CLUSTER_BEAN -> addBean(application, new RedisClusterConfiguration(ownCluster.addresses()));
            case MASTER_REPLICA_BEAN -> addBean(application, new RedisStaticMasterReplicaConfiguration(host, port));
            case DETAILS_BEAN, PRIMARY_DETAILS_BEAN -> addDetails(application, setting == Setting.PRIMARY_DETAILS_BEAN);
            case SSL_CUSTOMIZER -> {
                Class<?> type = Application.bootType("LettuceClientConfigurationBuilderCustomizer");
                asShop(application)
                        .bean(
                                "ssl",
                                type,
                                () -> Application.implement(
                                        type,
                                        Map.of(),
                                        builder -> ((LettuceClientConfigurationBuilder) builder).useSsl()));
            }
            case REDISSON_YAML -> application.property("spring.redis.redisson.config", redissonYaml());
            case REDISSON_FILE ->
                application.property(
                        "spring.redis.redisson.file",
                        Files.writeString(directory.resolve("redisson.yml"), redissonYaml())
                                .toUri());
            case REDISSON_CUSTOMIZER -> {
                RedissonAutoConfigurationCustomizer customizer = config -> {
                    if (config.isClusterConfig()) {
                        config.useClusterServers()
                                .setNodeAddresses(
                                        List.of("redis://" + ownCluster.node(0).address()));
                    } else if (config.isSentinelConfig()) {
                        config.useSentinelServers()
                                .addSentinelAddress(
                                        "redis://" + own.sentinelAddresses().getFirst());
                    } else {
                        config.useSingleServer().setAddress(url);
                    }
                };
                asShop(application).bean("production", RedissonAutoConfigurationCustomizer.class, () -> customizer);
            }
        }
    }

    private static Application asShop(Application application) {
        return application.redis("username", "shop").redis("password", SHOP_PASSWORD);
    }

    private static String redissonYaml() {
        return "{replicatedServersConfig: {nodeAddresses: ['redis://"
                + ownMaster().address() + "'], username: shop, password: '" + SHOP_PASSWORD + "'}}";
    }

    private static void addBean(Application application, WithAuthentication configuration) {
        configuration.setUsername("shop");
        configuration.setPassword(SHOP_PASSWORD);
        application.bean("production", configuration.getClass(), () -> configuration);
    }

    private static void addDetails(Application application, boolean primary) {
        String name = Application.BOOT_4 ? "DataRedisConnectionDetails" : "RedisConnectionDetails";
        Class<?> type = Application.bootType(name);
        Object server = Application.implement(
                Application.bootType(name + "$Standalone"),
                Map.of("getHost", ownMaster().host(), "getPort", ownMaster().port()),
                null);
        Object details = Application.implement(
                type, Map.of("getStandalone", server, "getUsername", "shop", "getPassword", SHOP_PASSWORD), null);
        application.bean("production", type, () -> details, definition -> definition.setPrimary(primary));
    }

    /** Adds a URL while the bean definitions are loaded, as {@code @PropertySource} does. */
    private record LateSource(ConfigurableApplicationContext context, String url)
            implements BeanDefinitionRegistryPostProcessor {
        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("late", Map.of(Application.PREFIX + "url", url)));
        }

        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}
    }
}
