package io.clusterjar.frameworks;

import io.clusterjar.engine.port.net.Address;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the addresses that a client of a Spring application connects to first. A client is a Lettuce, Jedis or Redisson
 * connection factory, a subclass of one, or a {@code Redisson} instance. It is read by reflection, because the libraries
 * are optional, and from fields, because a spy would record a call. A Unix socket has port 0.
 */
public final class ClientAddresses {
    private static final String SPRING_DATA = "org.springframework.data.redis.connection.";
    private static final String LETTUCE_FACTORY = SPRING_DATA + "lettuce.LettuceConnectionFactory";
    private static final String JEDIS_FACTORY = SPRING_DATA + "jedis.JedisConnectionFactory";
    private static final String REDISSON_FACTORY = "org.redisson.spring.data.connection.RedissonConnectionFactory";
    private static final String REDISSON = "org.redisson.Redisson";
    private static final Pattern URL = Pattern.compile("(?:\\w+://)?(?:.*@)?\\[?(.*?)]?:(\\d{1,5})(?:/.*)?");

    private ClientAddresses() {}

    /**
     * Returns the addresses of a client. Returns none for a mock, a proxy or any other object.
     *
     * @throws IllegalStateException if this version of the library lacks a member
     */
    public static List<SeedAddress> of(Object client) {
        Object servers = serversOf(client);
        if (servers != null) {
            return ofServers(servers);
        }
        Object redisson = unwrap(client);
        Object config = field(redisson, REDISSON, "config");
        if (config == null) {
            config = field(client, REDISSON_FACTORY, "config"); // It has not created its client yet.
        }
        return config == null ? List.of() : ofRedissonConfig(config);
    }

    /** Returns the library of a client, or null for any other object. */
    public static @Nullable RedisLibrary libraryOf(Object client) {
        if (superclass(client, LETTUCE_FACTORY) != null) {
            return RedisLibrary.LETTUCE;
        }
        if (superclass(client, JEDIS_FACTORY) != null) {
            return RedisLibrary.JEDIS;
        }
        return superclass(client, REDISSON) != null || superclass(client, REDISSON_FACTORY) != null
                ? RedisLibrary.REDISSON
                : null;
    }

    /** Returns the client that a connection factory of Redisson holds, or else the argument. */
    public static Object unwrap(Object client) {
        Object held = field(client, REDISSON_FACTORY, "redisson");
        return held == null ? client : held;
    }

    /** Returns the {@code RedisConfiguration} of a Lettuce or Jedis connection factory, or else null. */
    public static @Nullable Object serversOf(Object factory) {
        String type = superclass(factory, LETTUCE_FACTORY) != null ? LETTUCE_FACTORY : JEDIS_FACTORY;
        Object configured = field(factory, type, "configuration");
        return configured != null ? configured : field(factory, type, "standaloneConfig");
    }

    /** Returns the addresses in a {@code RedisConfiguration} of Spring Data. */
    public static List<SeedAddress> ofServers(Object configuration) {
        Reflected servers = new Reflected(configuration);
        if (has(configuration, "SentinelConfiguration")) {
            return addresses(servers.call("getSentinels").elements(), "getHost");
        }
        if (has(configuration, "ClusterConfiguration")) {
            return addresses(servers.call("getClusterNodes").elements(), "getHost");
        }
        if (has(configuration, "StaticMasterReplicaConfiguration")) {
            return addresses(servers.call("getNodes").elements(), "getHostName");
        }
        if (has(configuration, "WithHostAndPort")) {
            return addresses(List.of(servers), "getHostName");
        }
        return has(configuration, "WithDomainSocket")
                        && servers.call("getSocket").value() instanceof String path
                ? List.of(new SeedAddress(path, 0))
                : List.of();
    }

    /** Returns the addresses in a {@code Config} of Redisson. A URL without a port has port 0. */
    public static List<SeedAddress> ofRedissonConfig(Object config) {
        return redissonUrls(config).stream().map(ClientAddresses::parse).toList();
    }

    /** Returns the URLs in a {@code Config} of Redisson, with a master before its replicas. */
    public static List<String> redissonUrls(Object config) {
        return fields(
                        new Reflected(config),
                        "singleServerConfig",
                        "clusterServersConfig",
                        "sentinelServersConfig",
                        "replicatedServersConfig",
                        "masterSlaveServersConfig")
                .flatMap(servers -> fields(
                        servers, "address", "nodeAddresses", "sentinelAddresses", "masterAddress", "slaveAddresses"))
                .flatMap(urls -> urls.value() instanceof Collection<?> ? urls.elements().stream() : Stream.of(urls))
                .map(url -> url.as(String.class))
                .toList();
    }

    private static SeedAddress parse(String url) {
        Matcher parts = URL.matcher(url);
        return parts.matches()
                ? new SeedAddress(parts.group(1), Integer.parseInt(parts.group(2)))
                : new SeedAddress(url.replaceFirst("//.*@", "//"), 0);
    }

    /** Leaves out a server to which no client can connect, such as a mock or a node that has only a name. */
    private static List<SeedAddress> addresses(List<Reflected> servers, String hostGetter) {
        return servers.stream()
                .<SeedAddress>mapMulti((server, found) -> {
                    if (server.call(hostGetter).value() instanceof String host
                            && server.call("getPort").value() instanceof Integer port
                            && port >= 0
                            && port <= Address.MAX_PORT) {
                        found.accept(new SeedAddress(host, port));
                    }
                })
                .toList();
    }

    private static Stream<Reflected> fields(Reflected owner, String... names) {
        return Stream.of(names).filter(owner::hasField).map(owner::field).filter(it -> !it.isNull());
    }

    /** Returns true if the object implements this member interface of {@code RedisConfiguration}. */
    private static boolean has(Object configuration, String simpleName) {
        try {
            ClassLoader loader = configuration.getClass().getClassLoader();
            return Class.forName(SPRING_DATA + "RedisConfiguration$" + simpleName, false, loader)
                    .isInstance(configuration);
        } catch (ClassNotFoundException e) {
            throw unsupported(e);
        }
    }

    /** Reads the field that this class declares, which a subclass can hide. Returns null for another type of object. */
    private static @Nullable Object field(Object owner, String className, String name) {
        Class<?> type = superclass(owner, className);
        if (type == null) {
            return null;
        }
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Compares names, so that it loads no class for the other beans of a context. */
    private static @Nullable Class<?> superclass(Object object, String name) {
        Class<?> type = object.getClass();
        while (type != null && !type.getName().equals(name)) {
            type = type.getSuperclass();
        }
        return type;
    }

    private static IllegalStateException unsupported(ReflectiveOperationException e) {
        return new IllegalStateException("This version of the library is not supported: " + e, e);
    }
}
