package io.clusterjar;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.proxy.predixy.PredixyConfig;
import io.clusterjar.engine.proxy.predixy.PredixyServer;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.settings.FileLookup;
import io.clusterjar.internal.settings.UserFile;
import io.clusterjar.runtime.os.ConfigFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The configuration of an emulated predixy 1.0.5, which gives clients one address for a cluster, a Sentinel deployment
 * or fixed groups. It fails as the real program does: for example, a split {@code MGET} returns nil for a key whose
 * server fails, and {@code ServerTimeout} does not apply while the proxy connects.
 *
 * <pre>{@code
 * try (var cluster = EmbeddedCluster.builder().masters(3).replicas(1).start()) {
 *     ProxyNode proxy = cluster.proxy(Predixy.config(Path.of("predixy.conf")).port(0));
 *     new Jedis(proxy.host(), proxy.port()).mget("a", "b");
 * }
 * }</pre>
 *
 * <p>The deployment's nodes replace the servers in the file, in order. Instances are immutable and thread-safe.
 *
 * <p>A {@code DataCenter} block is matched against the addresses of these nodes, and is ignored if none matches. The
 * start of the proxy logs a warning with the file and line if a node is in no data centre, or if the sentinels do not
 * monitor a {@code Group}.
 *
 * <p>Each fixed group needs its own master. Transactions need a pool with a single server group, as in predixy.
 * {@code INFO} reports 0 for memory and CPU.
 *
 * <p>For replica reads, set both {@code StaticSlaveReadPriority} and {@code DynamicSlaveReadPriority} to 100. The
 * commands that predixy 7.0 added, such as {@code GETDEL}, are unknown. A {@code CustomCommand} block adds those that
 * have a key and a single reply.
 *
 * <h2>What clients see</h2>
 *
 * As with the real predixy:
 *
 * <ul>
 *   <li>After a master crashes, its clients get {@code ERR server connection close}, and then
 *       {@code ERR no server connection avaliable} (sic) until the first refresh after the promotion. Failed
 *       connections add up over the proxy's life, so the tenth restart of a server can give the second error at once.
 *   <li>The proxy refreshes its topology every {@code RefreshInterval}, and not after a {@code MOVED}. With an interval
 *       of more than two seconds, clients get {@code MOVED} or {@code ASK} for a new node until the next refresh.
 *   <li>A blocking command, subscription or transaction has no timeout. If its server connection closes, the proxy
 *       disconnects the client. The proxy follows no redirect for a blocking command.
 *   <li>A client that has not logged in gets {@code ERR auth permission deny}, not {@code NOAUTH}. An {@code Auth}
 *       entry without {@code Mode} permits nothing.
 * </ul>
 *
 * <h2>Comparison with predixy</h2>
 *
 * Recordings of predixy 1.0.5 cover about 220 commands in front of a healthy cluster or one Sentinel group. The replies
 * match in 2,273 of 2,280 sequences, of which nine show only that a command blocks. Further tests expect what predixy
 * did in front of Redis 7.2 during crashes, pauses, isolations, power losses, planned failovers and slot migrations,
 * and with replica reads, passwords and {@code Authority}. Fixed groups and two Sentinel groups were compared during
 * crashes, pauses, partitions and failovers. {@code SCAN} and the delivery of messages were compared without faults.
 *
 * <p>The emulation differs in these cases:
 *
 * <ul>
 *   <li>{@code GEOPOS} returns nil for a missing member. predixy cannot parse that reply, and returns
 *       {@code ERR server connection close}.
 *   <li>The proxy itself replies {@code ERR unknown command} to an unknown command in a transaction; after
 *       {@code MULTI}, {@code EXEC} then fails. predixy forwards the command, and returns the server's reply.
 *   <li>{@code UNSUBSCRIBE} and {@code PUNSUBSCRIBE} without arguments confirm every subscription. predixy confirms
 *       only the first, and can close the connection.
 *   <li>Overlapping key prefixes all apply. With {@code KeyPrefix user: user:admin:}, predixy denies {@code user:bob},
 *       which sorts after the longer prefix.
 *   <li>A connection attempt ends after 127 seconds, and its retries are up to 64 seconds apart. Both depend on the
 *       kernel; predixy's attempt ended after about 135 seconds.
 *   <li>Any reply to {@code PING} ends a server's failure. If the reply is {@code LOADING}, predixy keeps returning
 *       {@code ERR no server connection avaliable} after the load. It also does so after a restart of the server if all
 *       clients use a database other than 0.
 *   <li>A {@code Password} that the server does not require is harmless. With one, predixy disconnects blocked clients,
 *       subscribers and transactions.
 *   <li>With a {@code RefreshInterval} of at most two seconds, a running proxy knows a node as soon as
 *       {@link EmbeddedCluster#addMaster()} or {@link EmbeddedCluster#addReplica} returns, even during a network fault.
 *       predixy finds a new master in the two seconds in which Redis refuses keys after its start.
 *   <li>The proxy starts by querying all servers or sentinels of its file, and defers requests for up to a second until
 *       it has the topology. So does a cluster pool after a reset. A test therefore need not wait for the proxy.
 * </ul>
 *
 * <p>These were not compared: the read policies of data centres, latency monitors, {@code INFO}, {@code KeepAlive},
 * {@code Distribution random}, several worker threads, and predixy 7.0.
 *
 * @since 0.1.0
 */
public final class Predixy extends ProxySpec {
    private static final System.Logger LOG = LazyLogger.of(Predixy.class);
    private static final String LOOPBACK = "127.0.0.1";

    /** Creates the configuration for a given deployment. */
    private final Function<Deployment, PredixyConfig> config;

    private Predixy(Function<Deployment, PredixyConfig> config) {
        this.config = config;
    }

    /** Returns predixy's defaults on a free port, with a cluster, Sentinel or fixed pool to match the deployment. */
    public static Predixy defaults() {
        return new Predixy(deployment ->
                PredixyConfig.of("defaults", defaultConfigText(deployment)).withBind(new Address(LOOPBACK, 0)));
    }

    /**
     * Reads a {@code predixy.conf}. An {@code Include} is relative to the file that contains it. For an absolute path, a
     * copy beside the file takes precedence.
     *
     * @throws IllegalArgumentException if the configuration is invalid
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    public static Predixy config(Path predixyConf) {
        Objects.requireNonNull(predixyConf, "predixyConf");
        PredixyConfig parsed = PredixyConfig.of(
                ConfigFiles.read(predixyConf),
                (including, name) -> ConfigFiles.read(
                        included(predixyConf, predixyConf.getFileSystem().getPath(including), name)));
        return new Predixy(deployment -> withBackends(deployment, parsed));
    }

    private static Path included(Path root, Path including, String name) {
        List<UserFile> found =
                name.startsWith("/") || root.getFileSystem().getPath(name).isAbsolute()
                        ? new FileLookup(UserFile.of(root), true).find(UserFile.of(including), name)
                        : List.of();
        return found.size() == 1
                ? Objects.requireNonNull(found.getFirst().localPath(), "a path has a local path")
                : including.resolveSibling(name);
    }

    /** Parses the text of a {@code predixy.conf}, like {@link #config(Path)}. The text cannot include files. */
    public static Predixy config(String text) {
        Objects.requireNonNull(text, "text");
        PredixyConfig parsed = PredixyConfig.of("predixy.conf", text);
        return new Predixy(deployment -> withBackends(deployment, parsed));
    }

    /** Returns a copy with a server pool directive changed, as in {@code with("MasterReadPriority", "0")}. */
    public Predixy with(String name, String value) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(value, "value");
        return new Predixy(config.andThen(current -> current.with(name, value)));
    }

    /** Returns a copy with lines appended to the configuration, such as an {@code Authority} block. */
    public Predixy and(String lines) {
        Objects.requireNonNull(lines, "lines");
        return new Predixy(config.andThen(current -> current.append(lines)));
    }

    /**
     * Returns a copy that listens on the given loopback port.
     *
     * @param port 1 to 65535, or 0 for a free port
     */
    public Predixy port(int port) {
        Address address = new Address(LOOPBACK, checkedPort(port));
        return new Predixy(config.andThen(current -> current.withBind(address)));
    }

    private static PredixyConfig withBackends(Deployment deployment, PredixyConfig file) {
        return file.withServers(seeds(deployment), groups(deployment));
    }

    private static List<Address> seeds(Deployment deployment) {
        return deployment.topology().seeds().stream()
                .map(node -> node.managedNode().address())
                .toList();
    }

    /** Returns the addresses of each master and its replicas. */
    private static List<List<Address>> groups(Deployment deployment) {
        List<List<Address>> groups = new ArrayList<>();
        for (Server master : deployment.topology().mastersForProxies()) {
            List<Address> group = new ArrayList<>(List.of(master.managedNode().address()));
            deployment
                    .replicasOf(master)
                    .forEach(replica -> group.add(replica.managedNode().address()));
            groups.add(group);
        }
        return groups;
    }

    private static String defaultConfigText(Deployment deployment) {
        StringBuilder out = new StringBuilder();
        String password = deployment.launcher().password().isEmpty()
                ? ""
                : "Password " + quoted(deployment.launcher().password()) + "\n";
        if (deployment.topology().isCluster()) {
            out.append("ClusterServerPool {\n").append(password).append("Servers {\n");
            seeds(deployment).forEach(node -> out.append("+ ").append(node).append('\n'));
            return out.append("}\n}\n").toString();
        }
        List<List<Address>> groups = groups(deployment);
        List<Server> sentinels = deployment.topology().sentinels();
        if (!sentinels.isEmpty()) {
            out.append("SentinelServerPool {\n").append(password).append("Sentinels ");
            out.append(quoted(sentinels
                            .getFirst()
                            .managedNode()
                            .definition()
                            .config()
                            .password()))
                    .append(" {\n");
            seeds(deployment)
                    .forEach(sentinel -> out.append("+ ").append(sentinel).append('\n'));
            out.append("}\n");
            deployment
                    .topology()
                    .masterNames()
                    .forEach(name -> out.append("Group ").append(name).append(" {\n}\n"));
        } else {
            out.append("StandaloneServerPool {\nRefreshMethod fixed\n").append(password);
            for (int i = 0; i < groups.size(); i++) {
                out.append("Group group-").append(i + 1).append(" {\n");
                groups.get(i).forEach(node -> out.append("+ ").append(node).append('\n'));
                out.append("}\n");
            }
        }
        return out.append("Databases 16\nHash crc16\nDistribution modula\n}\n").toString();
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    String namePrefix() {
        return "predixy";
    }

    @Override
    NodeDefinition definition(Deployment deployment, String name) {
        PredixyConfig current = config.apply(deployment);
        List<Address> nodes = deployment.nodes().stream()
                .map(node -> node.managedNode().addresses().announced().connectable())
                .toList();
        for (String warning : current.mismatches(nodes, deployment.topology().masterNames())) {
            LOG.log(System.Logger.Level.WARNING, name + ": " + warning);
        }
        return NodeDefinition.ofProxy(
                name, current.bind(), (ports, _, address, _, _) -> new PredixyServer(ports, current.withBind(address)));
    }
}
