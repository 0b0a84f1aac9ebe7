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

/** A pool of {@code nutcracker.yml}: a port for clients, and servers that share the keys. Immutable. */
public final class PoolConfig {
    private static final String LISTEN = "listen";

    private final Map<String, String> values;

    /** What the statistics call it. */
    final String name;
    /** Where clients connect; port 0 lets the network choose. */
    final Address listen;

    /** In the order of the file. */
    private final List<BackendConfig> written;
    /** In the order in which nutcracker counts them: by their names, shorter ones first. */
    final List<BackendConfig> servers;

    final KeyHash hash;
    final Distribution distribution;
    /** Two bytes, one per char, that enclose the hashed part of a key; empty for none. */
    final String hashTag;
    /** How long a server may take to answer; 0 or less: for ever. */
    final int timeoutMs;
    /** Password that clients have to give and servers are given; empty for none. */
    final String redisAuth;

    final int redisDb;
    /** Whether servers are connected before there are clients. */
    final boolean preconnect;
    /** Whether a server that fails is left out for a while. */
    final boolean autoEjectHosts;
    /** Most connections to a server. */
    final int serverConnections;
    /** How long a server that was ejected is left out. */
    final int serverRetryTimeoutMs;
    /** How often in a row a server may fail before it is ejected. */
    final int serverFailureLimit;
    /** Whether silent connections are probed. */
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
        from.number("backlog", 512, 0); // the machine keeps its own
        from.number("client_connections", 0, 0); // nutcracker reads it, and lets everybody in
        from.flag("reuseport"); // there is one process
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
     * Reads what the file says of a pool.
     *
     * @param values directives with their values; those that are missing have nutcracker's defaults
     * @param servers the lines of {@code servers}
     * @throws IllegalArgumentException when nutcracker would not start with it, or it wants what cannot be had here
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

    /** What the statistics call it. */
    public String name() {
        return name;
    }

    /** Where clients connect. */
    public Address listen() {
        return listen;
    }

    /** Its servers, in the order of the file. */
    public List<BackendConfig> servers() {
        return written;
    }

    /** The same pool with another value of a directive; null for its default. */
    public PoolConfig with(String directive, @Nullable String value) {
        Map<String, String> others = new LinkedHashMap<>(values);
        if (value == null) {
            others.remove(directive);
        } else {
            others.put(directive, value);
        }
        return new PoolConfig(name, others, written);
    }

    /** The same pool with its clients' door elsewhere. */
    public PoolConfig at(Address door) {
        return with(LISTEN, door.toString());
    }

    /**
     * The same pool with its servers elsewhere. Where a key is kept depends on their names, and these stay.
     *
     * @param places one for each server, in the order of the file; there may be more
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
