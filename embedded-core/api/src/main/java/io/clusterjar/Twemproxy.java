package io.clusterjar;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.proxy.twemproxy.NutcrackerFile;
import io.clusterjar.engine.proxy.twemproxy.PoolConfig;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.TwemproxyFactory;
import io.clusterjar.runtime.os.ConfigFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an emulated twemproxy (nutcracker 0.5.0), which shards keys over independent masters.
 *
 * <pre>{@code
 * try (var redis = EmbeddedRedis.builder().masters(3).start()) {
 *     ProxyNode proxy = redis.proxy(Twemproxy.config(Path.of("nutcracker.yml")).port(0));
 *     new Jedis(proxy.host(), proxy.port()).set("a", "b");
 * }
 * }</pre>
 *
 * <p>The deployment's masters replace the servers of each pool, in order. Keys are distributed by the server names in
 * the file, so they map to the same shards as in production. With Sentinel, the proxy uses the masters that the
 * sentinels report when it starts, or the initial masters if no sentinel is running.
 *
 * <p>Instances are immutable and thread-safe.
 *
 * <p>The emulation includes these quirks of nutcracker:
 *
 * <ul>
 *   <li>{@code QUIT} closes the connection without a reply.
 *   <li>If a server is lost during a multi-key {@code MGET}, the proxy replies with an error and closes the connection.
 *   <li>When an ejection has expired, the next request ends it. If that is an {@code MGET}, {@code MSET} or {@code DEL}
 *       of several keys, some keys can go to the wrong server.
 *   <li>{@code redis_db} has no effect together with {@code redis_auth}.
 *   <li>A server that replies {@code LOADING}, {@code BUSY} or {@code OOM} counts as failed, and the client gets
 *       {@code ERR Invalid argument}.
 * </ul>
 *
 * <p>Through a race, nutcracker also ejects a server that is at {@code maxclients}. The emulation does not. Statistics
 * can differ in rare cases, and so can the error or reply that precedes a disconnection.
 *
 * <p>{@code client_connections}, {@code backlog} and {@code reuseport} are accepted and ignored.
 *
 * @since 0.1.0
 */
public final class Twemproxy extends ProxySpec {
    private static final String LOOPBACK = "127.0.0.1";

    /** The configured pools, or empty for one pool of all masters. */
    private final List<PoolConfig> pools;

    private final Map<String, String> overrides;
    private final @Nullable Integer port;
    private final int statsPort;
    private final boolean asWritten;

    private Twemproxy(
            List<PoolConfig> pools,
            Map<String, String> overrides,
            @Nullable Integer port,
            int statsPort,
            boolean asWritten) {
        this.pools = pools;
        this.overrides = overrides;
        this.port = port;
        this.statsPort = statsPort;
        this.asWritten = asWritten;
    }

    /** Returns nutcracker's defaults on a free port, with one pool named {@code redis} that contains all masters. */
    public static Twemproxy defaults() {
        return new Twemproxy(List.of(), Map.of(), 0, 0, false);
    }

    /**
     * Reads a {@code nutcracker.yml}. This requires {@code org.snakeyaml:snakeyaml-engine} on the class path.
     *
     * <p>A NUL byte and an overflowing number are rejected.
     *
     * @throws IllegalArgumentException if the configuration is invalid, or uses Unix sockets or a memcached pool
     * @throws java.io.UncheckedIOException if the file cannot be read
     */
    public static Twemproxy config(Path nutcrackerYml) {
        Objects.requireNonNull(nutcrackerYml, "nutcrackerYml");
        return new Twemproxy(NutcrackerFile.read(ConfigFiles.read(nutcrackerYml).source()), Map.of(), null, 0, false);
    }

    /** Parses the text of a {@code nutcracker.yml}, like {@link #config(Path)}. */
    public static Twemproxy config(String yaml) {
        Objects.requireNonNull(yaml, "yaml");
        return new Twemproxy(NutcrackerFile.read(yaml), Map.of(), null, 0, false);
    }

    /**
     * Returns a copy with a directive changed in every pool, as in {@code with("distribution", "modula")}.
     *
     * @throws IllegalArgumentException if the directive is unknown, {@code listen} or {@code servers}, or if the value
     *     is invalid
     */
    public Twemproxy with(String directive, String value) {
        Objects.requireNonNull(directive, "directive");
        Objects.requireNonNull(value, "value");
        if (directive.equals("listen") || directive.equals("servers")) {
            throw new IllegalArgumentException(directive + "=" + value
                    + " cannot be overridden: use port(..) for listen; the servers are the deployment's masters");
        }
        Map<String, String> updated = new HashMap<>(overrides);
        updated.put(directive, value);
        pool("check", List.of(LOOPBACK + ":1:1")).with(directive, value);
        return new Twemproxy(pools, Map.copyOf(updated), port, statsPort, asWritten);
    }

    /**
     * Returns a copy whose pools listen on consecutive loopback ports.
     *
     * @param port the port of the first pool, or 0 for free ports
     */
    public Twemproxy port(int port) {
        return new Twemproxy(pools, overrides, checkedPort(port), statsPort, asWritten);
    }

    /**
     * Returns a copy that serves statistics on the given loopback port.
     *
     * @param port 1 to 65535, or 0 for a free port (the default)
     */
    public Twemproxy statsPort(int port) {
        return new Twemproxy(pools, overrides, this.port, checkedPort(port), asWritten);
    }

    /** Returns a copy that connects to the server addresses in the file instead of the deployment's masters. */
    public Twemproxy asWritten() {
        return new Twemproxy(pools, overrides, port, statsPort, true);
    }

    /**
     * Returns the number of servers in the largest pool, which is the number of masters required. Returns 0 for
     * {@link #defaults()}.
     */
    public int servers() {
        return pools.stream().mapToInt(pool -> pool.servers().size()).max().orElse(0);
    }

    private static PoolConfig pool(String name, List<String> servers) {
        return PoolConfig.of(name, Map.of("listen", LOOPBACK + ":0", "redis", "true"), servers);
    }

    @Override
    String namePrefix() {
        return "twemproxy";
    }

    @Override
    NodeDefinition definition(Deployment deployment, String name) {
        List<Server> masters = deployment.topology().mastersForProxies();
        String password = deployment.launcher().password();
        List<PoolConfig> configured = pools.isEmpty()
                ? List.of(pool("redis", servers(deployment, masters))
                        .with("redis_auth", password.isEmpty() ? null : password))
                : pools;
        List<PoolConfig> all = new ArrayList<>();
        for (PoolConfig pool : configured) {
            PoolConfig changed = asWritten || pools.isEmpty() ? pool : withBackends(masters, pool);
            for (Map.Entry<String, String> override : overrides.entrySet()) {
                changed = changed.with(override.getKey(), override.getValue());
            }
            all.add(
                    port == null
                            ? changed
                            : changed.withListen(new Address(LOOPBACK, port == 0 ? 0 : port + all.size())));
        }
        Address stats = new Address(LOOPBACK, statsPort);
        return NodeDefinition.ofProxy(name, all.getFirst().listen(), new TwemproxyFactory(name, all, stats));
    }

    /**
     * Uses the Sentinel master names as server names, so that key distribution does not depend on which node is master.
     */
    private static List<String> servers(Deployment deployment, List<Server> masters) {
        List<String> names = deployment.topology().masterNames();
        List<String> servers = new ArrayList<>();
        for (int i = 0; i < masters.size(); i++) {
            servers.add(masters.get(i).address() + ":1 "
                    + (names.isEmpty() ? masters.get(i).name() : names.get(i)));
        }
        return servers;
    }

    private static PoolConfig withBackends(List<Server> masters, PoolConfig pool) {
        int servers = pool.servers().size();
        if (servers > masters.size()) {
            throw new IllegalArgumentException("pool " + pool.name() + " has " + servers
                    + " servers, but the deployment has only " + masters.size() + " masters");
        }
        return pool.withServerAddresses(
                masters.stream().map(master -> master.managedNode().address()).toList());
    }
}
