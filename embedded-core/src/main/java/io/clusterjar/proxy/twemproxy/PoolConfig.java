package io.clusterjar.proxy.twemproxy;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.net.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A pool in {@code nutcracker.yml}: a listening address and the servers that share the keys. Immutable. */
public final class PoolConfig {
    private static final String LISTEN = "listen";

    private final Map<String, String> values;

    final String name;
    /** Port 0 selects a free port. */
    final Address listen;

    private final List<BackendConfig> written;
    /** In twemproxy's order: by name length, then by name. */
    final List<BackendConfig> servers;

    final KeyHash hash;
    final Distribution distribution;
    /** Two bytes, one per char, that enclose the hashed part of a key; empty for none. */
    final String hashTag;
    /** The reply timeout; 0 or less for none. */
    final int timeoutMs;
    /** The password for both clients and servers; empty for none. */
    final String redisAuth;

    final int redisDb;
    final boolean preconnect;
    final boolean autoEjectHosts;
    final int serverConnections;
    final int serverRetryTimeoutMs;
    final int serverFailureLimit;
    final boolean tcpKeepAlive;

    private PoolConfig(String name, Map<String, String> values, List<BackendConfig> servers) {
        this.name = name;
        this.values = values;
        this.written = servers;
        this.servers = servers.stream()
                .sorted(Comparator.comparingInt((BackendConfig server) -> Bytes.utf8(server.name()).length)
                        .thenComparing(server -> Bytes.utf8(server.name()), Bytes::compare))
                .toList();
        Directives from = new Directives(values);
        listen = from.address(LISTEN);
        hash = from.choice("hash", KeyHash.FNV1A_64, KeyHash.values());
        distribution = from.choice("distribution", Distribution.KETAMA, Distribution.values());
        hashTag = ConfigSource.toByteString(from.text("hash_tag"));
        timeoutMs = from.number("timeout", -1, 0);
        redisAuth = from.text("redis_auth");
        redisDb = from.number("redis_db", 0, 0);
        preconnect = from.flag("preconnect");
        autoEjectHosts = from.flag("auto_eject_hosts");
        serverConnections = from.number("server_connections", 1, 1);
        serverRetryTimeoutMs = from.number("server_retry_timeout", 30_000, 0);
        serverFailureLimit = from.number("server_failure_limit", 2, 0);
        tcpKeepAlive = from.flag("tcpkeepalive");
        boolean redis = from.flag("redis");
        from.number("backlog", 512, 0); // ignored: the system default applies
        from.number("client_connections", 0, 0); // ignored, as in twemproxy
        from.flag("reuseport"); // ignored: there is only one process
        from.checkKnown();
        if (!redis) {
            throw new IllegalArgumentException("redis=false: only pools with \"redis: true\" are supported");
        }
        if (!hashTag.isEmpty() && hashTag.length() != 2) {
            throw new IllegalArgumentException(
                    "hash_tag=" + from.text("hash_tag") + " is not a valid hash tag string with two characters");
        }
        checkServers();
    }

    private void checkServers() {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("servers=[]: the pool has no servers");
        }
        Set<String> names = new HashSet<>();
        for (BackendConfig server : servers) {
            if (!names.add(server.name())) {
                throw new IllegalArgumentException("servers: two servers have the same name " + server.name());
            }
        }
    }

    /**
     * Parses a pool.
     *
     * @param values the directives; missing ones get twemproxy's defaults
     * @param servers the entries of {@code servers}
     * @throws IllegalArgumentException if twemproxy would reject the pool, or it needs an unsupported feature
     */
    public static PoolConfig of(String name, Map<String, String> values, List<String> servers) {
        try {
            return new PoolConfig(
                    name,
                    new LinkedHashMap<>(values),
                    servers.stream().map(BackendConfig::parse).toList());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("pool " + name + ": " + e.getMessage(), e);
        }
    }

    public String name() {
        return name;
    }

    public Address listen() {
        return listen;
    }

    /** Returns the servers in file order. */
    public List<BackendConfig> servers() {
        return written;
    }

    /** Returns a copy with one directive changed. Null restores the default. */
    public PoolConfig with(String directive, @Nullable String value) {
        Map<String, String> others = new LinkedHashMap<>(values);
        if (value == null) {
            others.remove(directive);
        } else {
            others.put(directive, value);
        }
        return new PoolConfig(name, others, written);
    }

    /** Returns a copy with another listening address. */
    public PoolConfig at(Address door) {
        return with(LISTEN, door.toString());
    }

    /**
     * Returns a copy with other server addresses. The names are kept, so the key distribution does not change.
     *
     * @param places one address per server, in file order; extra ones are ignored
     */
    public PoolConfig moved(List<Address> places) {
        List<BackendConfig> others = new ArrayList<>(written.size());
        for (BackendConfig server : written) {
            others.add(new BackendConfig(places.get(others.size()), server.weight(), server.name()));
        }
        return new PoolConfig(name, values, List.copyOf(others));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PoolConfig that
                && name.equals(that.name)
                && values.equals(that.values)
                && written.equals(that.written);
    }

    @Override
    public int hashCode() {
        return name.hashCode() * 31 + written.hashCode();
    }

    @Override
    public String toString() {
        return name + " at " + listen;
    }
}
