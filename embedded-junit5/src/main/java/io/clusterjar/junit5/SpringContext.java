package io.clusterjar.junit5;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.SeedAddress;
import io.clusterjar.frameworks.recovery.Reflected;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** The Spring context of a test, read by reflection because Spring is optional. It loads no context and no bean. */
record SpringContext(Reflected manager) {
    /** The property that lists the client beans which may use another server. */
    static final String EXTERNAL_CLIENTS = "clusterjar.external-clients";

    private static final String EDGE = "io.clusterjar.edge.EdgeRedis";
    private static final String EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";
    private static final String REDISSON = "org.redisson.Redisson";
    private static final Set<String> FACTORIES = Set.of(
            "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory",
            "org.springframework.data.redis.connection.jedis.JedisConnectionFactory");

    /** Returns null unless Spring's extension runs the test. */
    static @Nullable SpringContext of(ExtensionContext test) {
        Class<?> testClass = test.getRequiredTestClass();
        try {
            Class<?> extension = Class.forName(EXTENSION, false, testClass.getClassLoader());
            Object manager = test.getStore(Namespace.create(extension)).get(testClass);
            return manager == null ? null : new SpringContext(new Reflected(manager));
        } catch (ClassNotFoundException | LinkageError withoutSpring) {
            return null;
        }
    }

    /**
     * Returns the addresses of the known client beans, by name, except for those that may use another server. Returns
     * none if any client uses one of the deployments, or if the application is an edge machine with its own server.
     */
    Map<String, List<SeedAddress>> clientsOfOtherServers(List<RedisDeployment> deployments) {
        Map<String, List<SeedAddress>> clients = new LinkedHashMap<>();
        for (Map.Entry<String, Object> bean : singletons().entrySet()) {
            List<SeedAddress> addresses = addressesOf(bean.getValue());
            if (bean.getValue().getClass().getName().equals(EDGE)
                    || addresses.stream().anyMatch(it -> deployments.stream().anyMatch(it::hasBelongedTo))) {
                return Map.of();
            }
            if (!addresses.isEmpty() && !isExternal(bean.getKey())) {
                clients.put(bean.getKey(), addresses);
            }
        }
        return clients;
    }

    /** The property is a list with commas or with indexes. */
    private boolean isExternal(String bean) {
        Reflected environment =
                manager.call("getTestContext").call("getApplicationContext").call("getEnvironment");
        return Stream.concat(
                        Stream.of(environment.call("getProperty", EXTERNAL_CLIENTS)),
                        Stream.iterate(0, i -> i + 1)
                                .map(i -> environment.call("getProperty", EXTERNAL_CLIENTS + "[" + i + "]"))
                                .takeWhile(it -> !it.isNull()))
                .filter(it -> !it.isNull())
                .flatMap(it -> Stream.of(it.as(String.class).split(",", -1)))
                .anyMatch(it -> it.strip().equals(bean));
    }

    private Map<String, Object> singletons() {
        Map<String, Object> beans = new LinkedHashMap<>();
        Reflected test = manager.call("getTestContext");
        if (test.call("hasApplicationContext").isTrue()) {
            for (Reflected context = test.call("getApplicationContext");
                    !context.isNull();
                    context = context.call("getParent")) {
                Reflected factory = context.call("getBeanFactory");
                for (String name : factory.call("getSingletonNames").as(String[].class)) {
                    Object bean = factory.call("getSingleton", name).value();
                    if (bean != null) {
                        beans.putIfAbsent(name, bean);
                    }
                }
            }
        }
        return beans;
    }

    /** Returns the addresses of a client, or none. It reads fields, because a spy would record a call. */
    private static List<SeedAddress> addressesOf(Object bean) {
        if (bean.getClass().getName().equals(REDISSON)) {
            return addressesOfRedisson(new Reflected(bean).field("config"));
        }
        if (!FACTORIES.contains(bean.getClass().getName())) {
            return List.of();
        }
        Reflected configured = new Reflected(bean).field("configuration");
        Reflected servers = configured.isNull() ? new Reflected(bean).field("standaloneConfig") : configured;
        if (servers.isA("RedisStandaloneConfiguration")) {
            return List.of(address(servers, "getHostName"));
        }
        boolean isCluster = servers.isA("RedisClusterConfiguration");
        if (!isCluster && !servers.isA("RedisSentinelConfiguration")) {
            return List.of();
        }
        return servers.call(isCluster ? "getClusterNodes" : "getSentinels").elements().stream()
                .map(node -> address(node, "getHost"))
                .toList();
    }

    private static List<SeedAddress> addressesOfRedisson(Reflected config) {
        return fields(
                        config,
                        "singleServerConfig",
                        "clusterServersConfig",
                        "sentinelServersConfig",
                        "replicatedServersConfig",
                        "masterSlaveServersConfig")
                .flatMap(servers -> fields(servers, "address", "nodeAddresses", "sentinelAddresses", "masterAddress"))
                .flatMap(urls -> urls.value() instanceof Collection<?> ? urls.elements().stream() : Stream.of(urls))
                .map(url -> SeedAddress.parse(url.as(String.class).replaceFirst("^.*(//|@)", "")))
                .toList();
    }

    private static Stream<Reflected> fields(Reflected owner, String... names) {
        return Stream.of(names).filter(owner::hasField).map(owner::field).filter(it -> !it.isNull());
    }

    private static SeedAddress address(Reflected server, String hostGetter) {
        return new SeedAddress(
                server.call(hostGetter).as(String.class), server.call("getPort").as(Integer.class));
    }
}
