package io.clusterjar;

import io.clusterjar.launch.ConfigFiles;
import io.clusterjar.launch.Place;
import io.clusterjar.net.Address;
import io.clusterjar.proxy.twemproxy.NutcrackerFile;
import io.clusterjar.proxy.twemproxy.PoolConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A twemproxy (nutcracker 0.5.0): shares out keys among masters that know nothing of each other.
 *
 * <pre>{@code
 * try (var redis = EmbeddedRedis.builder().masters(3).start()) {
 *     ProxyNode proxy = redis.proxy(Twemproxy.config(Path.of("nutcracker.yml")).port(0));
 *     new Jedis(proxy.host(), proxy.port()).set("a", "b");
 * }
 * }</pre>
 *
 * <p>The masters of the deployment stand for the servers of each pool, in their order; where a key is kept depends on
 * what the file calls the servers, so it is the same as with these. Where there are sentinels, the masters are whom
 * these name when the proxy is opened; the first ones when none of them runs.
 *
 * @since 0.1.0
 */
public final class Twemproxy extends ProxySpec {
    private static final String LOOPBACK = "127.0.0.1";

    /** What the file says; empty for one pool of all masters. */
    private final List<PoolConfig> pools;

    private final Map<String, String> changes;
    private final @Nullable Integer port;
    private final int statsPort;
    private final boolean asWritten;

    private Twemproxy(
            List<PoolConfig> pools,
            Map<String, String> changes,
            @Nullable Integer port,
            int statsPort,
            boolean asWritten) {
        this.pools = pools;
        this.changes = changes;
        this.port = port;
        this.statsPort = statsPort;
        this.asWritten = asWritten;
    }

    /** One pool named {@code redis} of all masters, with nutcracker's defaults, on a port that is free. */
    public static Twemproxy defaults() {
        return new Twemproxy(List.of(), Map.of(), 0, 0, false);
    }

    /**
     * What a {@code nutcracker.yml} says. That takes {@code org.snakeyaml:snakeyaml-engine} on the class path.
     *
     * @throws IllegalArgumentException when nutcracker would not start with it, or it asks for what cannot be had here:
     *     Unix sockets, or a pool of memcached
     * @throws java.io.UncheckedIOException when it cannot be read
     */
    public static Twemproxy config(Path nutcrackerYml) {
        Objects.requireNonNull(nutcrackerYml, "nutcrackerYml");
        return new Twemproxy(NutcrackerFile.read(ConfigFiles.read(nutcrackerYml).source()), Map.of(), null, 0, false);
    }

    /** As {@link #config(Path)}, of its text. */
    public static Twemproxy config(String yaml) {
        Objects.requireNonNull(yaml, "yaml");
        return new Twemproxy(NutcrackerFile.read(yaml), Map.of(), null, 0, false);
    }

    /**
     * The same with a directive of every pool said otherwise, as in {@code with("distribution", "modula")}.
     *
     * @throws IllegalArgumentException when there is none, or it does not take the value
     */
    public Twemproxy with(String directive, String value) {
        Objects.requireNonNull(directive, "directive");
        Objects.requireNonNull(value, "value");
        if (directive.equals("listen") || directive.equals("servers")) {
            throw new IllegalArgumentException(
                    directive + "=" + value + ": use port(..), and the nodes of a deployment");
        }
        Map<String, String> more = new HashMap<>(changes);
        more.put(directive, value);
        pool("check", List.of(LOOPBACK + ":1:1")).with(directive, value);
        return new Twemproxy(pools, Map.copyOf(more), port, statsPort, asWritten);
    }

    /**
     * The same with its first pool on another port of the loopback, and further pools on the ports that follow.
     *
     * @param port 0 for ports that are free
     */
    public Twemproxy port(int port) {
        return new Twemproxy(pools, changes, checkedPort(port), statsPort, asWritten);
    }

    /**
     * The same with its statistics on that port of the loopback. Without this they are on one that is free.
     *
     * @param port 0 for one that is free
     */
    public Twemproxy statsPort(int port) {
        return new Twemproxy(pools, changes, this.port, checkedPort(port), asWritten);
    }

    /** The same before the servers that the file names, where it names them, be they nodes or anything else. */
    public Twemproxy asWritten() {
        return new Twemproxy(pools, changes, port, statsPort, true);
    }

    /** How many servers its largest pool has: as many masters as a deployment needs; 0 when all are to be used. */
    public int servers() {
        return pools.stream().mapToInt(pool -> pool.servers().size()).max().orElse(0);
    }

    private static PoolConfig pool(String name, List<String> servers) {
        return PoolConfig.of(name, Map.of("listen", LOOPBACK + ":0", "redis", "true"), servers);
    }

    @Override
    String title() {
        return "twemproxy";
    }

    @Override
    Place place(RedisDeployment deployment, String name) {
        List<ClusterNode> masters = deployment.mastersForProxies();
        List<PoolConfig> wanted = pools.isEmpty()
                ? List.of(pool("redis", servers(deployment, masters))
                        .with("redis_auth", deployment.password().isEmpty() ? null : deployment.password()))
                : pools;
        List<PoolConfig> all = new ArrayList<>();
        for (PoolConfig pool : wanted) {
            PoolConfig changed = asWritten || pools.isEmpty() ? pool : before(masters, pool);
            for (Map.Entry<String, String> change : changes.entrySet()) {
                changed = changed.with(change.getKey(), change.getValue());
            }
            all.add(port == null ? changed : changed.at(new Address(LOOPBACK, port == 0 ? 0 : port + all.size())));
        }
        Address stats = new Address(LOOPBACK, statsPort);
        return Place.ofProxy(name, all.get(0).listen(), new TwemproxyLives(name, all, stats));
    }

    /** Keys depend on the names of servers: where there are sentinels, these are the same whoever is master. */
    private static List<String> servers(RedisDeployment deployment, List<ClusterNode> masters) {
        List<String> names = deployment instanceof EmbeddedSentinel watched
                ? watched.masterNames()
                : masters.stream().map(ClusterNode::name).toList();
        List<String> servers = new ArrayList<>();
        for (int i = 0; i < masters.size(); i++) {
            servers.add(masters.get(i).address() + ":1 " + names.get(i));
        }
        return servers;
    }

    private static PoolConfig before(List<ClusterNode> masters, PoolConfig pool) {
        int servers = pool.servers().size();
        if (servers > masters.size()) {
            throw new IllegalArgumentException("pool " + pool.name() + " has " + servers + " servers, but there are "
                    + masters.size() + " masters to stand for them");
        }
        return pool.moved(
                masters.stream().map(master -> master.member().address()).toList());
    }
}
