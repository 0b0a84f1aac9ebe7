package io.clusterjar;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.data.InitialData;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.settings.ClockSettings;
import io.clusterjar.internal.settings.ConfigDraft;
import io.clusterjar.internal.settings.EngineOptions;
import io.clusterjar.internal.settings.NodePorts;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.internal.settings.RedisServerSpecs;
import io.clusterjar.internal.settings.StartChecks;
import io.clusterjar.internal.settings.UserFile;
import io.clusterjar.internal.settings.Versions;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options common to cluster, standalone and Sentinel deployments. Builders are not thread-safe. A method throws
 * {@link IllegalArgumentException} if its argument is outside the documented range.
 *
 * @param <B> the concrete builder type
 * @since 0.1.0
 */
public abstract sealed class DeploymentBuilder<B extends DeploymentBuilder<B>>
        permits EmbeddedClusterBuilder, EmbeddedRedisBuilder, EmbeddedSentinelBuilder {
    private static final int MAX_EVENT_LOOPS = 64;
    private static final Map<String, String> RESERVED_PARAMETERS = Map.of(
            "port", "use port(..) or ports(..)",
            "tls-port", "use tls(), and port(..) or ports(..); to open a second port, use CONFIG SET on a running node",
            "cluster-enabled", "use EmbeddedCluster for yes and EmbeddedRedis for no");

    private final NodeSettings settings = new NodeSettings();
    private final ConfigDraft parameters = settings.parameters();
    private int[] ports = {};
    private boolean consecutivePorts;
    private Storage storage = Storage.memory();
    private String name = "clusterjar";
    private long seed;
    private boolean seeded;
    private int eventLoops = 1;
    private boolean journal;
    private @Nullable Boolean recordRequests;
    private @Nullable Boolean skipIdleTime;
    private @Nullable Boolean keepClockOnReset;
    private boolean openBus;
    private EngineOptions engine = EngineOptions.DEFAULT;
    private @Nullable InitialData initialData;

    DeploymentBuilder() {}

    abstract B self();

    /**
     * Returns an immutable snapshot of the current options.
     *
     * @throws IllegalArgumentException if options conflict, such as three ports for six nodes
     */
    public abstract DeploymentSpec spec();

    /**
     * Starts the deployment in real time, on TCP ports. On return, it is ready for clients.
     *
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     * @since 0.1.0
     */
    public abstract RedisDeployment start();

    /**
     * Starts the deployment in virtual time on the calling thread, without sockets or threads.
     *
     * @param seed the seed for all randomness; it overrides {@link #seed}
     * @since 0.1.0
     */
    public abstract RedisDeployment startStepped(long seed);

    /**
     * Sets the server that the nodes and sentinels emulate. The default is the value of the system property
     * {@value ServerVersion#PROPERTY}, or else {@link ServerVersion#REDIS_8_8} with {@link #modules} and
     * {@link ServerVersion#REDIS_7_2} without them.
     */
    public B version(ServerVersion version) {
        engine = engine.withVersion(Objects.requireNonNull(version, "version"));
        return self();
    }

    /**
     * Loads modules on every Redis node, in addition to those of earlier calls and of {@code loadmodule} directives.
     * The default is none. {@link #spec()} and the start throw {@link IllegalArgumentException} if a module's artifact
     * is missing.
     *
     * @since 0.1.0
     */
    public B modules(RedisModule... modules) {
        for (RedisModule module : Objects.requireNonNull(modules, "modules")) {
            parameters.addModule(Objects.requireNonNull(module, "modules"));
        }
        return self();
    }

    /**
     * Sets a Redis configuration parameter on every node. Names are those of {@code CONFIG GET}.
     *
     * <p>{@code user} defines an ACL user with the rules of {@code ACL SETUSER}, as in
     * {@code config("user", "alice on >secret ~cart:* +@read")}. Each call, and each line of the value, adds a user.
     * Invalid rules are rejected at the start. {@code rename-command} renames a command for clients;
     * {@code config("rename-command", "CONFIG \"\"")} disables it, as many hosted services do.
     *
     * <p>A value may be quoted as in {@code redis.conf}: {@code "\"\""} is the empty value. Other quotes in passwords
     * are literal. Deprecated directives that Redis ignores, such as {@code lua-replicate-commands}, are ignored, as is
     * {@code maxheap}. {@code requirepass} is the default of {@code masterauth}, unless {@code masteruser} or the rules
     * of the default user are set.
     *
     * <p>The order of this method and {@link #version} does not matter. A parameter or value that only other versions
     * accept is rejected by {@link #spec()} and at the start.
     *
     * <p>A second {@code save} replaces the first. An {@code aclfile} is looked up in the node's directory, the
     * deployment's directory and the working directory; a missing file causes a warning.
     *
     * <p>All servers share one host and one configuration. With several servers, the following applies:
     *
     * <ul>
     *   <li>{@code cluster-port} is rejected.
     *   <li>An announced port of a node or sentinel causes a warning. So does an announced IP address that
     *       {@code bind} does not include.
     * </ul>
     *
     * <p>Servers start with a listener on 127.0.0.1, even if {@code bind} lacks it. In real time, they also listen on
     * the other addresses of this machine that {@code bind} lists beyond loopback, and a wildcard covers all of its
     * addresses. The machine's addresses, and the names in {@code bind} and the announced hosts, are looked up once, at
     * the start.
     *
     * <p>Announced addresses are reported when the start returns. Peers that must connect to an address on which the
     * node does not listen learn it within seconds.
     *
     * <p>ACL rules apply to all clients, replicas and sentinels, but not to {@link ClusterNode#execute} or to
     * operations such as resharding and a reset. Clients and {@code execute} must use the new name of a renamed
     * command, while those operations are unaffected.
     *
     * @throws IllegalArgumentException if the parameter is unknown or the value is invalid, and for {@code port},
     *     {@code tls-port} and {@code cluster-enabled}, which other builder options control
     */
    public B config(String name, String value) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(value, "value");
        String hint = RESERVED_PARAMETERS.get(name.toLowerCase(Locale.ROOT));
        if (hint != null) {
            throw new IllegalArgumentException(name + "=" + value + ": " + hint);
        }
        parameters.add(name, value);
        return self();
    }

    /** Sets several parameters on every node, like {@link #config(String, String)}. */
    public B config(Map<String, String> values) {
        Objects.requireNonNull(values, "values");
        values.forEach(this::config);
        return self();
    }

    /**
     * Applies a {@code redis.conf} or {@code valkey.conf} to every node, or a {@code sentinel.conf} to every sentinel.
     * Each call adds a file. Other builder options take precedence in any order. Addresses, paths and scripts are
     * {@linkplain RedisDeployment#overriddenDirectives overridden}. {@link #spec()} and the start read the file, and
     * throw {@link IllegalArgumentException} with file, line and cause if it is missing or invalid. Overridden lines
     * must be valid too. Without a {@code save} line, the nodes have Redis' default save points.
     *
     * <p>A file with {@code replicaof} applies only to a replica, and the first file without it then only to the
     * masters. Logins, permissions, command names and TLS between servers are used as written. The start fails, and
     * names the lines, if real servers could not replicate or fail over with them.
     *
     * <p>Each version skips the retired directives that its real server skips, such as {@code lua-replicate-commands}.
     * Sentinels skip {@code loadmodule}. The settings of a {@code sentinel.conf} with one master apply to all names
     * that {@link EmbeddedSentinelBuilder#masters} sets.
     *
     * <p>Files are UTF-8, or UTF-16 or UTF-32 with a byte order mark. LF, CRLF and CR each end a line. Comments, and
     * the passwords and key patterns of nodes, can be in any superset of ASCII and keep their bytes. {@code CONFIG
     * REWRITE} writes LF and no byte order mark, and converts UTF-16 and UTF-32 to UTF-8.
     *
     * <p>A NUL byte, an include cycle, a {@code maxmemory} of 2<sup>63</sup> or more, and a renamed command with a
     * space are rejected.
     */
    public B configFile(Path file) {
        settings.addConfigFile(UserFile.of(Objects.requireNonNull(file, "file")));
        return self();
    }

    /** Same as {@link #configFile(Path)}, for a path or a {@code classpath:} location. */
    public B configFile(String location) {
        settings.addConfigFile(UserFile.of(Objects.requireNonNull(location, "location")));
        return self();
    }

    /**
     * Loads an ACL file on every Redis node. The file is read like a {@link #configFile(Path)} and never written.
     * Clients log in as {@link RedisDeployment#username()}; {@link #password} selects the user with that password.
     *
     * <p>Replicas and sentinels log in as their {@link #configFile(Path)} says. Without that file, they use the default
     * user if it may run all commands, or else the added user {@code clusterjar}.
     */
    public B aclFile(Path file) {
        settings.aclFile(UserFile.of(Objects.requireNonNull(file, "file")));
        return self();
    }

    /** Same as {@link #aclFile(Path)}, for a path or a {@code classpath:} location. */
    public B aclFile(String location) {
        settings.aclFile(UserFile.of(Objects.requireNonNull(location, "location")));
        return self();
    }

    /**
     * Sets {@code min-replicas-to-write}: the number of healthy replicas that a master needs to accept writes. The
     * default is 0.
     *
     * @param replicas 0 or more
     */
    public B minReplicasToWrite(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("minReplicasToWrite=" + replicas + " must be 0 or more");
        }
        return config("min-replicas-to-write", Integer.toString(replicas));
    }

    /**
     * Sets the password for clients and for replication: {@code requirepass} and {@code masterauth}. With a
     * {@link #configFile(Path)} or an {@link #aclFile(Path)}, the first rule that applies decides:
     *
     * <ol>
     *   <li>If a {@code user} line has this password, clients log in as that user, and nothing else changes.
     *   <li>If the files give the default user another password, this one replaces it in every line that has it.
     *   <li>Otherwise it is the password of the default user, and of the replicas and sentinels if they have none.
     * </ol>
     */
    public B password(String password) {
        parameters.addPassword(Objects.requireNonNull(password, "password"));
        return self();
    }

    /**
     * Makes the client ports accept TLS connections only. This sets {@code port 0}, {@code tls-port},
     * {@code tls-replication} and {@code tls-cluster}. {@link RedisDeployment#tls()} returns the certificates for
     * clients.
     *
     * <p>Certificates are generated at the start and deleted on close. They are valid for {@code localhost}, the
     * loopback addresses, the {@code bind} addresses and the announced hosts. To use your own, call
     * {@link #tls(String, String, String)}.
     *
     * <p>Client certificates are optional unless you set {@code tls-auth-clients} to {@code yes}, Redis' default.
     *
     * <p>Links between the nodes of a deployment stay inside the JVM and are not encrypted. In virtual time, clients
     * connect without TLS as well.
     */
    public B tls() {
        settings.enableTls();
        return self();
    }

    /**
     * Same as {@link #tls()}, with your own PEM files. Each is the path or {@code classpath:} location of a file.
     *
     * <p>The key may be RSA, EC, Ed25519 or Ed448, in PKCS#8 or OpenSSL's traditional format. For a key that is
     * encrypted with AES-CBC or Triple DES, set {@code tls-key-file-pass} with {@code config(..)}. Convert other
     * ciphers, and scrypt, with {@code openssl pkcs8 -topk8 -v2 aes256}.
     *
     * <p>The start fails if real servers would reject a certificate on the links between them, because of its path,
     * its purpose or its dates.
     *
     * <p>Clients present the certificate in {@code tls-client-cert-file}, or else the server's, unless the nodes would
     * reject it.
     *
     * <p>Injected clients and Spring Boot's connection factory verify the chain but not the host name. Spring verifies
     * both if you set {@code tls-cert-file} with {@code config(..)}; the certificate must then name {@code 127.0.0.1}
     * or the announced host.
     *
     * <p>Real servers that join through {@code openBus()} need {@code tls-cluster yes} and certificates from the same
     * CA.
     */
    public B tls(String certificate, String key, String caCertificate) {
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(caCertificate, "caCertificate");
        settings.enableTls(UserFile.of(certificate), UserFile.of(key), UserFile.of(caCertificate));
        return self();
    }

    /**
     * Assigns consecutive ports to the nodes. By default, free ports are chosen.
     *
     * @param firstPort the port of the first node, 1 to 65535
     */
    public B port(int firstPort) {
        ports = new int[] {within("port", firstPort, 1, Address.MAX_PORT)};
        consecutivePorts = true;
        return self();
    }

    /**
     * Assigns a port to each node, masters first.
     *
     * @param ports one distinct port per node, 1 to 65535
     */
    public B ports(int... ports) {
        Objects.requireNonNull(ports, "ports");
        for (int port : ports) {
            within("port", port, 1, Address.MAX_PORT);
        }
        if (Arrays.stream(ports).distinct().count() != ports.length) {
            throw new IllegalArgumentException("ports=" + Arrays.toString(ports) + " contains a duplicate port");
        }
        this.ports = ports.clone();
        consecutivePorts = false;
        return self();
    }

    /** Returns {@code value} if it is in the inclusive range. */
    static int within(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + "=" + value + " is not within " + min + " to " + max);
        }
        return value;
    }

    /**
     * Sets where nodes store their files: {@link Storage#memory()} (the default), {@link Storage#directory(Path)}, or
     * {@link ChronicleStorage} for data sets larger than the heap.
     *
     * <p>In a directory, nodes write RDB snapshots at Redis' default save points and on a clean shutdown, which
     * includes closing the deployment. {@code config("save", "60 1")} changes the save points and
     * {@code config("save", "")} removes them. In memory there are none, unless you load a {@code redis.conf}. With
     * {@code config("appendonly", "yes")}, nodes use an AOF instead and also recover their data after a crash.
     *
     * <p>A deployment that reopens a directory resumes from the stored state, on the ports of the new start.
     * {@link RedisDeployment#reset} still discards that state. The following rules apply:
     *
     * <ul>
     *   <li>Cluster nodes keep the IDs, roles, slots and epochs in their {@code nodes.conf}. All nodes start, including
     *       those that were down. A master that was replaced becomes a replica of its successor. A master that was not
     *       replaced resumes with its saved data, possibly none, and its replicas copy that, as in Redis. Therefore let
     *       a failover finish before you close the deployment.
     *   <li>Without cluster mode, each replica keeps its master, unlike in Redis. A master that was replaced while it
     *       was down becomes a replica of its successor.
     *   <li>A cluster must have the stored numbers of masters and replicas, or the start throws
     *       {@link IllegalArgumentException}. Without cluster mode, the number of replicas may change as long as the
     *       master is among the nodes.
     *   <li>Cluster nodes that were added or removed at run time stay added or removed.
     *   <li>If the stored deployment was incomplete, for example with an unassigned slot, the start does not wait for
     *       the missing part.
     * </ul>
     */
    public B storage(Storage storage) {
        this.storage = Objects.requireNonNull(storage, "storage");
        return self();
    }

    /** Stores the nodes' files in a directory. Same as {@link #storage storage(Storage.directory(directory))}. */
    public B directory(Path directory) {
        return storage(Storage.directory(directory));
    }

    /**
     * Loads an RDB file, an AOF (its directory, manifest or single file) or a file of {@code redis-cli} commands at the
     * start and at each {@link RedisDeployment#reset}. Each key goes to the master of its slot and to its replicas;
     * independent masters all get every key. Expired keys are dropped. A reopened {@link #directory} keeps its stored
     * data until a reset. A missing or damaged file causes a {@link StartFailedException}. The file is never written.
     *
     * <p>A reset reads a file of more than 16 MB again, and fails if it has changed. Virtual time starts on 1 January
     * 2024, which applies to loaded and exported TTLs.
     *
     * <p>In a command file, commands that change neither data nor settings are skipped, such as {@code SAVE},
     * {@code AUTH} and {@code PUBLISH}. {@code QUIT} and {@code SHUTDOWN} end the file. Commands whose effect would not
     * reach the nodes are refused, such as {@code ACL SETUSER} and {@code REPLICAOF}, and so is a write between
     * {@code WATCH} and {@code MULTI}. A command has at most 1 GB and 1,000,000 repetitions, and a UTF-16 file 16 MB.
     *
     * <p>A file inside a node's directory is refused. To give one node of {@code directory(path)} a file, copy it to
     * {@code path/node-1/dump.rdb}; a file directly in {@code path} is not loaded.
     *
     * @since 0.1.0
     */
    public B initialData(Path file) {
        initialData = new InitialData(UserFile.of(Objects.requireNonNull(file, "file")));
        return self();
    }

    /**
     * Like {@link #initialData(Path)}, for a path or a {@code classpath:} location.
     *
     * @since 0.1.0
     */
    public B initialData(String location) {
        initialData = new InitialData(UserFile.of(Objects.requireNonNull(location, "location")));
        return self();
    }

    /** Sets the name used in thread names and messages. The default is {@code clusterjar}. */
    public B name(String name) {
        Objects.requireNonNull(name, "name");
        this.name = name;
        return self();
    }

    /** Sets the seed for all randomness in the nodes. By default, a random seed is chosen and shown in messages. */
    public B seed(long seed) {
        this.seed = seed;
        seeded = true;
        return self();
    }

    /**
     * Sets the number of event loop threads that run the nodes. The default of 1 is best for tests. More loops let a
     * busy deployment use more cores.
     *
     * @param loops 1 to 64
     */
    public B eventLoops(int loops) {
        eventLoops = within("eventLoops", loops, 1, MAX_EVENT_LOOPS);
        return self();
    }

    /**
     * Sets whether all client requests are recorded from the start. {@link RedisDeployment#journal} returns them, and
     * {@link RedisDeployment#describe} includes the latest. The default is false, because recording costs a few hundred
     * nanoseconds per request and up to 32 MB.
     */
    public B journal(boolean enabled) {
        journal = enabled;
        return self();
    }

    /** Sets whether requests are recorded for {@link RedisDeployment#lostWrites}. By default, JUnit and Spring do. */
    public B recordRequests(boolean enabled) {
        recordRequests = enabled;
        return self();
    }

    /**
     * Sets whether {@link ClusterClock#advance} skips idle time. If false, it runs every heartbeat. The default is the
     * value of the property {@code clusterjar.skip-idle-time}, or else true. A simulation never skips.
     */
    public B skipIdleTime(boolean enabled) {
        skipIdleTime = enabled;
        return self();
    }

    /**
     * Sets whether {@link RedisDeployment#reset()} keeps the offset from the JVM's clock that advancing, freezing or
     * speeding up the clock has caused. Use it if the application under test reads {@link ClusterClock#now()} and must
     * not see it go back. The default is the value of the property {@code clusterjar.keep-clock-on-reset}, or else
     * false.
     *
     * @since 0.1.0
     */
    public B keepClockOnReset(boolean enabled) {
        keepClockOnReset = enabled;
        return self();
    }

    /**
     * Sets the engine that runs the nodes. The default is the value of the system property
     * {@value NodeEngine#PROPERTY}, or else {@link NodeEngine#EMBEDDED}.
     */
    public B engine(NodeEngine engine) {
        this.engine = this.engine.withEngine(Objects.requireNonNull(engine, "engine"));
        return self();
    }

    /**
     * Uses servers that are already running ({@link NodeEngine#EXTERNAL}). Set their password with {@link #password}
     * and the permitted changes with {@link #externalData}.
     *
     * @param addresses seed addresses as {@code host:port}; other cluster nodes and replicas are discovered
     */
    public B external(String... addresses) {
        Objects.requireNonNull(addresses, "addresses");
        RedisServerSpecs.parseAddresses("addresses", List.of(addresses));
        engine = new EngineOptions(NodeEngine.EXTERNAL, List.of(addresses), engine.data(), engine.version());
        return self();
    }

    /**
     * Sets what tests may change on external servers. The default is the value of the system property
     * {@value NodeEngine#EXTERNAL_DATA_PROPERTY}, or else {@link ExternalData#REFUSE}.
     */
    public B externalData(ExternalData data) {
        engine = new EngineOptions(
                engine.engine(), engine.addresses(), Objects.requireNonNull(data, "data"), engine.version());
        return self();
    }

    /** Returns the engine options, with the build's default version if none was set. */
    final EngineOptions engine() {
        ServerVersion version = engine.version() != null ? engine.version() : Versions.configured();
        if (version == null && settings.selectsModulesForTest() && engine.resolve() == NodeEngine.EMBEDDED) {
            version = ServerVersion.REDIS_8_8; // no image of Redis 7.2 has these modules
        }
        return engine.withVersion(version);
    }

    /** Allows nodes in other processes to connect to the cluster bus. */
    void enableOpenBus() {
        openBus = true;
    }

    /** Injects a bug into every node, to test that the checkers detect it. */
    B injectBug(InjectedBug bug) {
        parameters.inject(bug);
        return self();
    }

    /**
     * Reads the configuration files and merges them with the parameters. For a real server of a later release, what the
     * default version refuses is read as the closest version.
     */
    final NodeSettings.Resolved resolveSettings(boolean clusterMode, boolean hasSentinels) {
        parameters.engine(engine());
        ServerProfile selected = Versions.profileOf(engine().version());
        InitialData data = initialData;
        ServerProfile profile = data == null
                ? selected
                : RedisServerSpecs.closestToLaterServer(engine())
                        .filter(_ -> !data.hasFormatOf(selected))
                        .orElse(selected);
        try {
            return settings.resolve(
                    profile, clusterMode, hasSentinels, storage.disks().directory());
        } catch (IllegalArgumentException e) {
            ServerProfile closest =
                    RedisServerSpecs.closestToLaterServer(engine()).orElseThrow(() -> e);
            return settings.resolve(
                    closest, clusterMode, hasSentinels, storage.disks().directory());
        }
    }

    final boolean requestsTls() {
        return settings.requestsTls();
    }

    LaunchSpec launchSpec(ClusterLayout shape, boolean clusterMode) {
        return launchSpec(shape, clusterMode, resolveSettings(clusterMode, false));
    }

    LaunchSpec launchSpec(ClusterLayout shape, boolean clusterMode, NodeSettings.Resolved resolved) {
        int nodes = shape.nodes();
        ServerConfig config = resolved.config();
        for (NodeSettings.Resolved role : resolved.roles()) {
            role.config().set(ConfigKey.CLUSTER_ENABLED, clusterMode);
            role.completeForProduction();
            applyPersistenceDefaults(role);
            role.checkReplication(nodes);
        }
        resolved.checkFiles(shape, this instanceof EmbeddedSentinelBuilder);
        if (initialData != null) {
            storage.disks().directory().ifPresent(initialData::requireOutsideNodeDirectories);
        }
        if (clusterMode && nodes > 1 && config.number(ConfigKey.CLUSTER_PORT) != 0) {
            throw new IllegalArgumentException("cluster-port=" + config.number(ConfigKey.CLUSTER_PORT)
                    + " cannot be shared by " + nodes + " nodes. Remove it: each bus port is then "
                    + Address.BUS_PORT_OFFSET
                    + " above the client port");
        }
        int[] nodePorts =
                ports.length == 0 ? resolved.portsFromFiles(nodes) : NodePorts.assign(ports, consecutivePorts, nodes);
        if (clusterMode && config.number(ConfigKey.CLUSTER_PORT) == 0) {
            StartChecks.checkBusPorts(nodePorts);
        }
        List<NodeDefinition> definitions = resolved.definitions(shape, nodePorts);
        if (settings.isProduction()) {
            definitions.replaceAll(NodeDefinition::atBindAddress);
        }
        return new LaunchSpec(
                name,
                definitions,
                storage.disks(),
                seeded ? seed : null,
                eventLoops,
                journal,
                openBus || (clusterMode && settings.isProduction()),
                initialData,
                recordRequests,
                new ClockSettings(skipIdleTime, keepClockOnReset),
                settings.isProduction());
    }

    /** Enables persistence by default if the storage is a directory. */
    private void applyPersistenceDefaults(NodeSettings.Resolved resolved) {
        ServerConfig effective = resolved.config();
        if (storage instanceof ChronicleStorage) {
            if (!resolved.sets(ConfigKey.APPENDONLY)) {
                effective.set(ConfigKey.APPENDONLY, true);
            }
        } else if (!resolved.sets(ConfigKey.SAVE)
                && !effective.flag(ConfigKey.APPENDONLY)
                && storage.disks().directory().isPresent()) {
            effective.set(ConfigKey.SAVE, ConfigKey.SAVE.defaultValue());
        }
    }
}
