package io.clusterjar;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.Flaw;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.Place;
import io.clusterjar.net.Address;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * What a cluster and a standalone deployment can both be told.
 *
 * @param <B> the builder itself
 * @since 0.1.0
 */
public abstract sealed class DeploymentBuilder<B extends DeploymentBuilder<B>>
        permits EmbeddedClusterBuilder, EmbeddedRedisBuilder, EmbeddedSentinelBuilder {
    private static final int MAX_EVENT_LOOPS = 64;
    private static final Map<String, String> SAID_OTHERWISE = Map.of(
            "port", "use port(..) or ports(..)",
            "tls-port", "use tls(), and port(..) or ports(..); CONFIG SET of a running node opens a second port",
            "cluster-enabled", "use EmbeddedCluster for yes and EmbeddedRedis for no");

    private final ServerConfig config = new ServerConfig();
    private int[] ports = {};
    private boolean consecutivePorts;
    private Storage storage = Storage.memory();
    private String name = "clusterjar";
    private long seed;
    private boolean seeded;
    private int eventLoops = 1;
    private boolean journal;
    private boolean tls;
    private boolean openBus;
    private EngineChoice engine = EngineChoice.NONE;
    private boolean saidWhoMustShowCertificates;
    private boolean saidWhetherToLog;
    private boolean saidWhenToSave;

    DeploymentBuilder() {}

    abstract B self();

    /**
     * What it has been told by now; what it is told later does not change that.
     *
     * @throws IllegalArgumentException when what it was told does not go together, such as three ports for six nodes
     */
    public abstract DeploymentSpec spec();

    /**
     * Sets a parameter of every node, under the name that {@code CONFIG GET} knows it by.
     *
     * <p>{@code user} defines a user, as in {@code config("user", "alice on >secret ~cart:* +@read")}: the rules are
     * those of {@code ACL SETUSER}. Each call defines one more, and so does each line of the value. Rules that make no
     * sense are refused at the start. {@code rename-command} gives a command another name for clients, as in
     * {@code config("rename-command", "CONFIG \"\"")}, which leaves it without one, as many a hosted Redis does.
     *
     * <p>A value may be quoted as in {@code redis.conf}: {@code "\"\""} is the empty value. Other quotes in passwords are
     * literal. Deprecated directives that Redis ignores, such as {@code lua-replicate-commands}, are ignored.
     *
     * @throws IllegalArgumentException when there is no such parameter (the message names one that is near), or the
     *     value is not one that it takes (the message names the range), or it is said otherwise here: ports by
     *     {@link #port} and {@link #ports}, cluster mode by the class that is built
     */
    public B config(String name, String value) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(value, "value");
        String instead = SAID_OTHERWISE.get(name.toLowerCase(Locale.ROOT));
        if (instead != null) {
            throw new IllegalArgumentException(name + "=" + value + ": " + instead);
        }
        ConfigValues.apply(config, name, value);
        saidWhoMustShowCertificates |= name.equalsIgnoreCase(ConfigKey.TLS_AUTH_CLIENTS.configName());
        saidWhetherToLog |= name.equalsIgnoreCase(ConfigKey.APPENDONLY.configName());
        saidWhenToSave |= name.equalsIgnoreCase(ConfigKey.SAVE.configName());
        return self();
    }

    /** Sets several parameters of every node. */
    public B config(Map<String, String> values) {
        Objects.requireNonNull(values, "values");
        values.forEach(this::config);
        return self();
    }

    /**
     * How many replicas must have answered lately for a master to take writes: {@code min-replicas-to-write}. 0, the
     * default, asks for none.
     *
     * @param replicas 0 or more
     */
    public B minReplicasToWrite(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("minReplicasToWrite=" + replicas + " is not 0 or more");
        }
        return config("min-replicas-to-write", Integer.toString(replicas));
    }

    /** The password of every node, for clients and between nodes: {@code requirepass} and {@code masterauth}. */
    public B password(String password) {
        Objects.requireNonNull(password, "password");
        config.set("requirepass", password);
        config.set("masterauth", password);
        return self();
    }

    /**
     * Lets clients connect by TLS only, on the ports that they would use without: {@code port 0} and a
     * {@code tls-port}, with {@code tls-replication} and {@code tls-cluster}. What clients need for that,
     * {@link RedisDeployment#tls()} hands out.
     *
     * <p>Certificates are made at the start, within milliseconds, for {@code localhost} and the loopback's addresses,
     * and for what {@code bind} and the parameters for announced names and addresses say. They are thrown away at the
     * end. Those of your own are named by {@code tls-cert-file}, {@code tls-key-file} and {@code tls-ca-cert-file}.
     *
     * <p>Clients may come without a certificate, unless {@code tls-auth-clients} is said to be {@code yes}, as it is in
     * Redis by default.
     *
     * <p>Between the nodes of a deployment nothing is encrypted, for nothing leaves the JVM; nor is it in virtual time,
     * where clients speak to these ports as to any other.
     */
    public B tls() {
        tls = true;
        return self();
    }

    /**
     * The port of the first node; the others have the ports that follow it. Without it ports are chosen that are free.
     *
     * @param firstPort 1 to 65535
     */
    public B port(int firstPort) {
        ports = new int[] {checked(firstPort)};
        consecutivePorts = true;
        return self();
    }

    /**
     * The port of each node, masters first.
     *
     * @param ports one for each node, 1 to 65535, all different
     */
    public B ports(int... ports) {
        Objects.requireNonNull(ports, "ports");
        for (int port : ports) {
            checked(port);
        }
        if (Arrays.stream(ports).distinct().count() != ports.length) {
            throw new IllegalArgumentException("ports=" + Arrays.toString(ports) + " names a port twice");
        }
        this.ports = ports.clone();
        consecutivePorts = false;
        return self();
    }

    private static int checked(int port) {
        if (port < 1 || port > Address.MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " is not within 1 to " + Address.MAX_PORT);
        }
        return port;
    }

    /**
     * Where the nodes keep their files: {@link Storage#memory()}, the default, {@link Storage#directory(Path)}, or {@link ChronicleStorage} for more data than heap.
     *
     * <p>In a directory nodes save as Redis does: at its save points, and when they end in order, as they do when the
     * deployment is closed. {@code config("save", "60 1")} says other points, {@code config("save", "")} none; in
     * memory there are none unless they are said. With {@code config("appendonly", "yes")} nodes log every change
     * instead, and have what they had however they ended.
     *
     * <p>A deployment that finds there what an earlier one has left comes back as that was at its end, on the ports of
     * the new start. {@link RedisDeployment#reset} still begins anew.
     *
     * <ul>
     *   <li>The nodes of a cluster go on with their {@code nodes.conf}: with their ids, roles, slots and epochs. All are
     *       started, also those that were down. A master whose place a replica had taken becomes a replica of that one,
     *       and has its data. One whose place nobody had taken is master again with what it had saved, which may be
     *       nothing, and its replicas take that over: as in Redis, so let a fail-over end before the close.
     *   <li>Without a cluster every node follows whom it followed, though nodes of Redis forget that. A master that was
     *       down while there was another follows that one.
     *   <li>A cluster with another number of masters or replicas than the directory holds is refused at the start with
     *       an {@link IllegalArgumentException} that names both. Without a cluster there may be more replicas, which
     *       follow the master, or fewer, as long as the master is among the nodes.
     *   <li>Nodes of a cluster that were added or removed while it ran are there, or not, as at its end.
     *   <li>Where a part was missing at the end, such as the owner of a slot, the start does not wait for it.
     * </ul>
     */
    public B storage(Storage storage) {
        this.storage = Objects.requireNonNull(storage, "storage");
        return self();
    }

    /** The same as {@link #storage storage(Storage.directory(directory))}. */
    public B directory(Path directory) {
        return storage(Storage.directory(directory));
    }

    /** What threads and messages call it; {@code clusterjar} by default. */
    public B name(String name) {
        Objects.requireNonNull(name, "name");
        this.name = name;
        return self();
    }

    /** The seed of all chance in the nodes. Without it each deployment draws its own, and messages show it. */
    public B seed(long seed) {
        this.seed = seed;
        seeded = true;
        return self();
    }

    /**
     * How many event loops (threads) carry the nodes; 1 by default, which is best for tests. More than one lets nodes
     * of a busy deployment use more cores.
     *
     * @param loops 1 to 64
     */
    public B eventLoops(int loops) {
        if (loops < 1 || loops > MAX_EVENT_LOOPS) {
            throw new IllegalArgumentException("eventLoops=" + loops + " is not within 1 to " + MAX_EVENT_LOOPS);
        }
        eventLoops = loops;
        return self();
    }

    /**
     * Whether all that clients ask the nodes is written down from the start on; {@link RedisDeployment#journal} tells
     * it, and so does {@link RedisDeployment#describe} of the last requests. Not by default: it costs some hundred
     * nanoseconds for each request, and up to 32 MB.
     */
    public B journal(boolean isKept) {
        journal = isKept;
        return self();
    }

    /**
     * What the nodes are made of: {@link NodeEngine#EMBEDDED}, unless the system property {@value NodeEngine#PROPERTY} says
     * something else.
     */
    public B engine(NodeEngine engine) {
        this.engine = this.engine.of(Objects.requireNonNull(engine, "engine"));
        return self();
    }

    /**
     * Runs on servers that are there already: {@link NodeEngine#EXTERNAL}. What a test may do to them says
     * {@link #externalData}; their password is {@link #password}.
     *
     * @param addresses as {@code host:port}; the others of a cluster, and the replicas of a master, are found by these
     */
    public B external(String... addresses) {
        Objects.requireNonNull(addresses, "addresses");
        RealServers.addresses("addresses", List.of(addresses));
        engine = new EngineChoice(NodeEngine.EXTERNAL, List.of(addresses), engine.data());
        return self();
    }

    /** What tests may do to servers that are not theirs; {@link ExternalData#REFUSE} unless the property says otherwise. */
    public B externalData(ExternalData data) {
        engine = new EngineChoice(engine.engine(), engine.addresses(), Objects.requireNonNull(data, "data"));
        return self();
    }

    /** What it was told of the engine. */
    final EngineChoice engine() {
        return engine;
    }

    /** Lets nodes of other processes in. */
    void openBusOfNodes() {
        openBus = true;
    }

    /** Plants a mistake in every node, for tests that show that it is found. */
    B plant(Flaw flaw) {
        config.plant(flaw);
        return self();
    }

    LaunchSpec launch(int nodes, boolean clusterMode) {
        ServerConfig complete = complete(config);
        complete.set(ConfigKey.CLUSTER_ENABLED, clusterMode);
        keepData(complete);
        if (!config.text(ConfigKey.REQUIREPASS).isEmpty()
                && config.text(ConfigKey.MASTERAUTH).isEmpty()) {
            throw new IllegalArgumentException(
                    "requirepass without masterauth: replicas could not follow their masters; use password(..)");
        }
        if (nodes > 1 && config.text(ConfigKey.MASTERAUTH).isEmpty() && !letsNodesIn(config.users())) {
            throw new IllegalArgumentException("user=default needs a password, but masterauth is empty: replicas could "
                    + "not follow their masters; set it, and masteruser for another user");
        }
        if (clusterMode && nodes > 1 && config.number(ConfigKey.CLUSTER_PORT) != 0) {
            throw new IllegalArgumentException("cluster-port=" + config.number(ConfigKey.CLUSTER_PORT)
                    + " is one port for " + nodes + " nodes; without it each has its own, " + Address.BUS_PORT_OFFSET
                    + " above that of its clients");
        }
        int[] chosen = portsFor(nodes);
        if (clusterMode && config.number(ConfigKey.CLUSTER_PORT) == 0) {
            checkBusPorts(chosen);
        }
        List<Place> places = LaunchSpec.alike(complete, chosen);
        return new LaunchSpec(name, places, storage.disks(), seeded ? seed : null, eventLoops, journal, openBus);
    }

    /** Whoever names a place for the data wants them to be there the next time. */
    private void keepData(ServerConfig complete) {
        if (storage instanceof ChronicleStorage) {
            if (!saidWhetherToLog) {
                complete.set(ConfigKey.APPENDONLY, true);
            }
        } else if (!saidWhenToSave
                && !complete.flag(ConfigKey.APPENDONLY)
                && storage.disks().directory().isPresent()) {
            complete.set(ConfigKey.SAVE, ConfigKey.SAVE.preset());
        }
    }

    /** A copy, with what {@link #tls()} asks for. */
    ServerConfig complete(ServerConfig told) {
        ServerConfig complete = told.copy();
        if (tls) {
            secure(complete);
        }
        return complete;
    }

    /** Nodes whose {@code port} is 0 have their clients' doors at a {@code tls-port}. */
    private void secure(ServerConfig complete) {
        complete.set(ConfigKey.PORT, 0);
        complete.set(ConfigKey.TLS_CLUSTER, true);
        complete.set(ConfigKey.TLS_REPLICATION, true);
        if (!saidWhoMustShowCertificates) {
            complete.set(ConfigKey.TLS_AUTH_CLIENTS, "optional");
        }
    }

    /** Whether nobody has said that clients who do not say who they are stay outside. */
    private static boolean letsNodesIn(List<String> users) {
        for (String user : users) {
            List<String> words = List.of(user.toLowerCase(Locale.ROOT).split("\\s+"));
            if (words.get(0).equals("default")) {
                return words.contains("on") && words.contains("nopass");
            }
        }
        return true;
    }

    private static void checkBusPorts(int[] ports) {
        for (int port : ports) {
            if (port + Address.BUS_PORT_OFFSET > Address.MAX_PORT) {
                throw new IllegalArgumentException("port=" + port + " leaves no room for the port of the cluster bus, "
                        + Address.BUS_PORT_OFFSET + " higher, up to " + Address.MAX_PORT);
            }
        }
    }

    /** The port of each of {@code nodes} nodes; 0 where one is to be chosen. */
    private int[] portsFor(int nodes) {
        if (ports.length == 0) {
            return new int[nodes];
        }
        if (!consecutivePorts) {
            if (ports.length != nodes) {
                throw new IllegalArgumentException("ports=" + Arrays.toString(ports) + " names " + ports.length
                        + " ports for " + nodes + " nodes");
            }
            return ports.clone();
        }
        int last = ports[0] + nodes - 1;
        if (last > Address.MAX_PORT) {
            throw new IllegalArgumentException(
                    "port=" + ports[0] + " leaves no room for " + nodes + " nodes up to " + Address.MAX_PORT);
        }
        int[] all = new int[nodes];
        Arrays.setAll(all, i -> ports[0] + i);
        return all;
    }
}
