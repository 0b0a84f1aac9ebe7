package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.Bytes;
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

    private final List<BackendConfig> serversInFileOrder;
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
        this.serversInFileOrder = servers;
        this.servers = servers.stream()
                .sorted(Comparator.comparingInt((BackendConfig server) -> Bytes.utf8(server.name()).length)
                        .thenComparing(server -> Bytes.utf8(server.name()), Bytes::compare))
                .toList();
        PoolDirectives directives = new PoolDirectives(values);
        listen = directives.address(LISTEN);
        hash = directives.choice("hash", KeyHash.FNV1A_64, KeyHash.values());
        distribution = directives.choice("distribution", Distribution.KETAMA, Distribution.values());
        hashTag = Bytes.toByteString(directives.text("hash_tag"));
        timeoutMs = directives.number("timeout", -1, 0);
        redisAuth = directives.text("redis_auth");
        redisDb = directives.number("redis_db", 0, 0);
        preconnect = directives.flag("preconnect");
        autoEjectHosts = directives.flag("auto_eject_hosts");
        serverConnections = directives.number("server_connections", 1, 1);
        serverRetryTimeoutMs = directives.number("server_retry_timeout", 30_000, 0);
        serverFailureLimit = directives.number("server_failure_limit", 2, 0);
        tcpKeepAlive = directives.flag("tcpkeepalive");
        boolean redis = directives.flag("redis");
        directives.number("backlog", 512, 0); // ignored: the system default applies
        directives.number("client_connections", 0, 0); // ignored, as in twemproxy
        directives.flag("reuseport"); // ignored: there is only one process
        directives.rejectUnknown();
        if (!redis) {
            throw new IllegalArgumentException("redis=false: only pools with \"redis: true\" are supported");
        }
        if (!hashTag.isEmpty() && hashTag.length() != 2) {
            throw new IllegalArgumentException(
                    "hash_tag=" + directives.text("hash_tag") + " is not a valid hash tag string with two characters");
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
        return serversInFileOrder;
    }

    /** Returns a copy with one directive changed. Null restores the default. */
    public PoolConfig with(String directive, @Nullable String value) {
        Map<String, String> others = new LinkedHashMap<>(values);
        if (value == null) {
            others.remove(directive);
        } else {
            others.put(directive, value);
        }
        return new PoolConfig(name, others, serversInFileOrder);
    }

    /** Returns a copy with another listening address. */
    public PoolConfig withListen(Address address) {
        return with(LISTEN, address.toString());
    }

    /**
     * Returns a copy with other server addresses. The names are kept, so the key distribution does not change.
     *
     * @param addresses one address per server, in file order; extra ones are ignored
     */
    public PoolConfig withServerAddresses(List<Address> addresses) {
        List<BackendConfig> others = new ArrayList<>(serversInFileOrder.size());
        for (BackendConfig server : serversInFileOrder) {
            others.add(new BackendConfig(addresses.get(others.size()), server.weight(), server.name()));
        }
        return new PoolConfig(name, values, List.copyOf(others));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PoolConfig that
                && name.equals(that.name)
                && values.equals(that.values)
                && serversInFileOrder.equals(that.serversInFileOrder);
    }

    @Override
    public int hashCode() {
        return name.hashCode() * 31 + serversInFileOrder.hashCode();
    }

    @Override
    public String toString() {
        return name + " at " + listen;
    }
}
