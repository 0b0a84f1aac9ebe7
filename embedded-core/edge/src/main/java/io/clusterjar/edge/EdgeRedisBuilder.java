package io.clusterjar.edge;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.Storage;
import io.clusterjar.edge.internal.backup.BackupSchedule;
import io.clusterjar.edge.internal.backup.Restore;
import io.clusterjar.edge.internal.cluster.ClusterLauncher;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.cluster.SiteDirectory;
import io.clusterjar.edge.internal.machine.DataDirectory;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.edge.internal.machine.TlsFiles;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.outbox.OutboxOptions;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.StartupClasses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The options of an {@link EdgeRedis}. An option overrides the same directive in a configuration file. System
 * properties and environment variables have no effect. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class EdgeRedisBuilder {
    /**
     * Divisor of the heap that recently used values may take. They must fit in the tenth that G1 reserves for the
     * survivors of a collection. Otherwise the garbage stays too, and writes fail until the JVM has removed it.
     */
    private static final int ON_HEAP_DIVISOR = 16;

    private static final long MAX_ON_HEAP_BYTES = 64L << 20;

    private static final int MAX_PORT = 65535;

    private final Path directory;
    private final List<Map.Entry<String, String>> parameters = new ArrayList<>();
    private final Set<RedisModule> modules = EnumSet.noneOf(RedisModule.class);
    private final List<Path> configFiles = new ArrayList<>();
    private final List<Consumer<EdgeEvent>> listeners = new ArrayList<>();
    private final OutboxOptions outbox = new OutboxOptions();
    private final OperatorOptions operator = new OperatorOptions();
    private String name = "edge";
    private Storage storage;
    private @Nullable String bind;
    private int port;
    private @Nullable String password;
    private @Nullable String defaultPassword;
    private @Nullable TlsFiles tls;
    private ServerVersion version = ServerVersion.REDIS_7_2;
    private @Nullable Path aclFile;
    private @Nullable Restore restore;
    private @Nullable BackupSchedule backups;
    private @Nullable UpstreamSettings upstream;
    private List<Address> peers = List.of();
    private int machines;
    private @Nullable Integer replicas;
    private int minReplicasToWrite;
    private @Nullable Boolean confirmReplies;

    EdgeRedisBuilder(Path directory) {
        if (directory.toString().isBlank()) {
            throw new IllegalArgumentException("directory is empty. Name a directory for the data");
        }
        this.directory = directory;
        storage = Storage.directory(directory);
    }

    /** Sets the name in logs, meters and thread names. The default is {@code edge}. */
    public EdgeRedisBuilder name(String name) {
        if (Objects.requireNonNull(name, "name").isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("name must be one line of text and not empty");
        }
        this.name = name;
        return this;
    }

    /**
     * Sets the addresses to listen on, as Redis' {@code bind} does. The default is {@code 127.0.0.1}. For an address
     * beyond loopback, {@link #start()} requires a password for every enabled user, or client
     * certificates ({@code tls-auth-clients yes}).
     *
     * <p>An address that the machine does not have yet is retried every second. The machine follows a name to its
     * new address. It is not ready while it has lost its last address beyond loopback.
     */
    public EdgeRedisBuilder bind(String... addresses) {
        String joined = String.join(" ", List.of(Objects.requireNonNull(addresses, "addresses")));
        if (joined.isBlank()) {
            throw new IllegalArgumentException("bind needs at least one address");
        }
        bind = joined.strip();
        return this;
    }

    /**
     * Sets the port for clients. By default a single machine has none until {@link EdgeRedis#port()} opens a free one.
     * With {@link #bind}, it opens a free one at the start.
     */
    public EdgeRedisBuilder port(int port) {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " is not within 1 to " + MAX_PORT);
        }
        this.port = port;
        return this;
    }

    /** Sets the password of the default user. The in-process client needs none. */
    public EdgeRedisBuilder password(String password) {
        if (Objects.requireNonNull(password, "password").isBlank()) {
            throw new IllegalArgumentException("password is empty. Leave it out to run without one");
        }
        this.password = password;
        return this;
    }

    /** Returns a random password, which applies if a single machine starts with neither a port nor a login. */
    String generateDefaultPassword() {
        defaultPassword = UUID.randomUUID().toString();
        return defaultPassword;
    }

    /**
     * Accepts only TLS connections. All files are PEM files. Client certificates are optional, unless {@code
     * config("tls-auth-clients", "yes")} requires them.
     */
    public EdgeRedisBuilder tls(Path certificate, Path key, Path caCertificate) {
        tls = new TlsFiles(
                Objects.requireNonNull(certificate, "certificate"),
                Objects.requireNonNull(key, "key"),
                Objects.requireNonNull(caCertificate, "caCertificate"));
        return this;
    }

    /**
     * Protects the clients, the replication and the cluster bus with the files that {@code clusterjar edge certificates}
     * writes: {@code machine.crt}, {@code machine.key} and {@code ca.crt}. Every connection needs a certificate of that
     * CA.
     *
     * @since 0.1.0
     */
    public EdgeRedisBuilder tls(Path directory) {
        tls = TlsFiles.in(Objects.requireNonNull(directory, "directory"));
        return config("tls-auth-clients", "yes");
    }

    /** Sets the server version to emulate. The default is Redis 7.2. A replica needs its master's or a later one. */
    public EdgeRedisBuilder version(ServerVersion version) {
        this.version = Objects.requireNonNull(version, "version");
        return this;
    }

    /**
     * Loads modules, in addition to those of earlier calls. Each needs its artifact on the class path. A replica and
     * the machines of a cluster need the same modules as the servers whose data they receive.
     *
     * @since 0.1.0
     */
    public EdgeRedisBuilder modules(RedisModule... modules) {
        this.modules.addAll(List.of(Objects.requireNonNull(modules, "modules")));
        return this;
    }

    /** Sets a {@code redis.conf} parameter. {@link #start()} rejects an invalid one, and {@code appendonly no}. */
    public EdgeRedisBuilder config(String name, String value) {
        parameters.add(Map.entry(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value")));
        return this;
    }

    /**
     * Reads a {@code redis.conf}, including its {@code bind}, {@code port}, {@code replicaof} and {@code tls-*}
     * directives. Later files override earlier ones. {@link #start()} logs a warning that lists each directive without
     * effect, such as {@code dir} or {@code daemonize}.
     */
    public EdgeRedisBuilder configFile(Path file) {
        configFiles.add(Objects.requireNonNull(file, "file"));
        return this;
    }

    /**
     * Reads the users from an ACL file at every start. A machine refuses {@code ACL SAVE} and {@code ACL LOAD}, so edit
     * the file and restart the machine. If the default user cannot serve the in-process client, a user {@code
     * clusterjar} with a random password is added for it.
     */
    public EdgeRedisBuilder aclFile(Path file) {
        aclFile = Objects.requireNonNull(file, "file");
        return this;
    }

    /**
     * Keeps the values in memory-mapped files, so that the data can be larger than the heap. It needs the artifact
     * {@code clusterjar-chronicle}, its JVM flags and JDK 25. The estimates size the files.
     *
     * <p>For tests, put the flags in Surefire's {@code argLine}. The manifest of an executable jar can declare them as
     * {@code Add-Opens: java.base/java.lang java.base/java.lang.reflect java.base/sun.nio.ch} and
     * {@code Add-Exports: java.base/jdk.internal.ref}.
     *
     * <p>On the module path, replace {@code ALL-UNNAMED} with {@code chronicle.map} in the four flags, and add
     * {@code --add-modules ALL-DEFAULT,ALL-MODULE-PATH}, because Chronicle's jars do not declare the modules that they
     * need.
     *
     * @see ChronicleStorage#expecting(long, int)
     */
    public EdgeRedisBuilder chronicle(long entries, int averageBytes) {
        long onHeapBytes = Math.min(MAX_ON_HEAP_BYTES, Runtime.getRuntime().maxMemory() / ON_HEAP_DIVISOR);
        storage =
                ChronicleStorage.at(directory).expecting(entries, averageBytes).onHeap(onHeapBytes);
        return this;
    }

    /**
     * Makes the node a read-only replica of a central server. It serves its last data while the link is down, also
     * after a restart, and reconnects by itself. Without this option or {@code replicaof} in a file, the node starts as
     * a master, whatever its last role.
     *
     * <p>A full resync replaces the data. If it would remove the machine's own writes or more than half of the keys, the
     * replica first saves a backup, which {@link EdgeRedis#health()} names. If it cannot save that backup or load the
     * snapshot, it keeps its data, and the health gives the cause.
     */
    public EdgeRedisBuilder replicaOf(Upstream upstream) {
        this.upstream = Objects.requireNonNull(upstream, "upstream").settings();
        return this;
    }

    /**
     * Starts with the data of an RDB file, such as a {@linkplain EdgeRedis#backup backup}. {@link #start()} first
     * verifies the whole file: its version, its structure and, if it has one, its checksum. It fails without changing
     * the data if the file is invalid, or if the directory is in use or has data. The outbox is left unchanged.
     *
     * <p>The call can stay in the code. It has no effect if the data was restored from the same path or from a copy of
     * the file, even if the file has since been overwritten or removed. {@code node-1/restored-from} records that.
     *
     * <p>After a kill during the restore, the next start has either all of the old data or all of the backup. With
     * {@link #replicaOf}, the upstream's data replaces the backup once the link is up.
     */
    public EdgeRedisBuilder restoreFrom(Path file) {
        restore = new Restore(directory, Objects.requireNonNull(file, "file"), false);
        return this;
    }

    /**
     * Like {@link #restoreFrom}, but accepts a directory that has data. Once the file is verified, {@code node-1} is
     * renamed to {@code replaced-} and the time in UTC, and is never deleted. If the node then cannot load the file, as
     * when the heap is too small, that directory is renamed back and the start fails.
     */
    public EdgeRedisBuilder restoreReplacing(Path file) {
        restore = new Restore(directory, Objects.requireNonNull(file, "file"), true);
        return this;
    }

    /**
     * Writes a {@linkplain EdgeRedis#backup backup} into a directory at an interval, and deletes all but the newest.
     *
     * <p>The first backup is written at the start, and a restart continues the interval. A failure is retried after 30
     * seconds, and then less often. Old files are deleted at the start and after each good backup, so a restart with a
     * lower {@code keep} frees space. An old file stays while it is over twice as large as every later one.
     *
     * @param keep the number of backups to keep
     * @since 0.1.0
     */
    public EdgeRedisBuilder backups(Path directory, Duration interval, int keep) {
        backups = new BackupSchedule(directory, interval, keep);
        return this;
    }

    private Machine startStandalone() {
        Supplier<Machine> start = () -> MachineLauncher.start(settings(), defaultPassword, this::runRestore);
        return restore == null ? start.get() : restore.load(start);
    }

    private void runRestore(ServerConfig config) {
        Restore.recover(directory);
        if (restore != null) {
            restore.run(config);
        }
    }

    /**
     * Adds a listener for the events that are also logged. Each listener runs on a thread of its own, so it may block
     * and use the client, and its first call can precede the return of {@link #start()}. Its exceptions are logged. If
     * it falls 1,024 events behind, it loses the oldest. {@link EdgeRedis#close()} interrupts it after two seconds.
     */
    public EdgeRedisBuilder listener(Consumer<EdgeEvent> listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Serves {@code /live}, {@code /ready} and Prometheus' {@code /metrics} over HTTP, without TLS or a login. The port
     * is read-only. It opens before the data is loaded, and is independent of {@link #bind}. By default there is none.
     *
     * <p>The port also serves {@code /health}, and {@code /synced} and {@code /stoppable} for rolling restarts. It
     * closes a connection after one request or 5 seconds. A 65th connection closes the oldest.
     *
     * @param host the address to listen on, such as {@code 127.0.0.1}, or {@code 0.0.0.0} for all
     * @since 0.1.0
     */
    public EdgeRedisBuilder http(String host, int port) {
        operator.http(host, port);
        return this;
    }

    /**
     * Sets whether a shutdown hook closes the machine when the JVM exits. The default is true. Turn it off to finish
     * open requests first, and then call {@link EdgeRedis#close()}. An exit without that call is like a crash.
     *
     * <p>{@code java.util.logging} closes its handlers as soon as the JVM begins to exit. Later events, such as those
     * of the handover, therefore go to standard error. Another logging framework receives them until it is stopped.
     * Listeners always receive them.
     *
     * @since 0.1.0
     */
    public EdgeRedisBuilder shutdownHook(boolean enabled) {
        operator.shutdownHook(enabled);
        return this;
    }

    /**
     * Adds an {@link Outbox} that delivers to a stream on a central server, and sends again what that server loses.
     *
     * <p>The outbox stores the addresses of up to 15 other nodes of a cluster, so it still delivers when
     * {@code central} is gone, also after a restart. A batch ends at 500 events or 256 KiB, and retries are at most 5
     * seconds apart. The queue of {@link Outbox#add} has its own node, which opens no port.
     *
     * @param central a master, or any node of a cluster
     * @param stream the key of the stream. Several machines may share one.
     */
    public EdgeRedisBuilder outbox(Upstream central, String stream) {
        outbox.target(Objects.requireNonNull(central, "central").settings(), Objects.requireNonNull(stream, "stream"));
        return this;
    }

    /**
     * Limits the undelivered events. At either limit, {@link Outbox#add} throws {@link OutboxFullException}. The
     * defaults are 1,000,000 events and 64 MiB. Delivered events stay on disk for two hours in the space that is left.
     *
     * @param bytes the total length of the field names and values
     */
    public EdgeRedisBuilder outboxLimit(long events, long bytes) {
        outbox.limit(events, bytes);
        return this;
    }

    /**
     * Counts events as delivered only once this many replicas of the central master have them, which can be edge
     * machines. The default is 0, because the outbox sends lost events again.
     */
    public EdgeRedisBuilder outboxWaitForReplicas(int replicas) {
        outbox.waitForReplicas(replicas);
        return this;
    }

    /**
     * Counts events as delivered only once the central master, and the {@linkplain #outboxWaitForReplicas replicas},
     * have fsynced them. They need the AOF and Redis 7.2 or later. The default is false.
     */
    public EdgeRedisBuilder outboxWaitForFsync(boolean enabled) {
        outbox.waitForFsync(enabled);
        return this;
    }

    /**
     * Makes this machine part of a Redis Cluster. Every machine gets the same peers, including itself, each as {@code
     * host:port} with the {@link #port(int)} of that machine. A machine runs {@code 1 + replicas} nodes on consecutive
     * ports, and their cluster bus on the ports 10000 above. Unless {@code cluster-announce-ip} is set, it announces
     * its address among the peers.
     *
     * <p>{@link #start()} does not wait for the other machines. The cluster forms once all of them are reachable.
     * {@code cluster-node-timeout} defaults to 5 seconds, and replica migration is off.
     */
    public EdgeRedisBuilder peers(String... peers) {
        if (Objects.requireNonNull(peers, "peers").length == 0) {
            throw new IllegalArgumentException("peers needs at least one address");
        }
        this.peers = Arrays.stream(peers).map(ClusterSettings::parse).toList();
        machines = peers.length;
        return this;
    }

    /**
     * Like {@link #peers(String...)}, with one DNS name that resolves to all machines.
     *
     * @param nameAndPort such as {@code redis.shop.local:6379}. It is resolved again while the machine runs.
     * @param machines the number of machines. The cluster does not form while the name resolves to fewer.
     */
    public EdgeRedisBuilder peers(String nameAndPort, int machines) {
        peers = List.of(ClusterSettings.parse(Objects.requireNonNull(nameAndPort, "nameAndPort")));
        this.machines = machines;
        return this;
    }

    /**
     * Sets the number of replicas of each master in a cluster. It must be less than the number of machines, equal on
     * all of them, and cannot change once the directory has joined a site.
     *
     * <p>The default is the number that the directory has. A new directory gets 2. It gets 1 if the site has two
     * machines, or if peers on one host are only two ports apart, and 0 if the site has one machine. With one replica,
     * a shard waits while either copy is away.
     *
     * <p>A new machine does not join a site that has another number. Its {@linkplain EdgeRedis#health() health} names
     * the number to restart it with.
     */
    public EdgeRedisBuilder replicas(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be 0 or more");
        }
        this.replicas = replicas;
        return this;
    }

    /**
     * Makes a master of a cluster reject writes while fewer replicas are connected, as {@code min-replicas-to-write}
     * does. The default is 0. It does not make replication synchronous.
     */
    public EdgeRedisBuilder minReplicasToWrite(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("minReplicasToWrite=" + replicas + " must be 0 or more");
        }
        minReplicasToWrite = replicas;
        return this;
    }

    /**
     * Sets whether a master replies only when a majority of the copies has fsynced the data that the reply depends on,
     * and has acknowledged this master since the request arrived. Every client then gets linearizable reads, writes,
     * transactions, scripts and blocking commands. A machine without peers waits for its own fsync.
     *
     * <p>The default is true, whatever {@code appendfsync} is. With false, a power cut or a failover can lose
     * acknowledged writes. Use the same value on all machines. A {@linkplain #replicaOf replica of a central server}
     * confirms nothing, also after {@code REPLICAOF NO ONE}, and {@link #start()} rejects true for it.
     *
     * <p>If the master is replaced, or a reply is not confirmed within 10 seconds, the connection is closed and the
     * outcome is unknown. Reads from replicas, pub/sub, the time at which a key expires, statistics such as {@code
     * DBSIZE}, and a client's own retries are not covered.
     *
     * <p>Replies and push messages keep their order. With over 1 MiB held for a connection, its further requests wait.
     *
     * @since 0.1.0
     */
    public EdgeRedisBuilder confirmReplies(boolean enabled) {
        confirmReplies = enabled;
        return this;
    }

    /** Returns null for a machine on its own. */
    @Nullable
    ClusterSettings clusterSettings() {
        return clusterSettings(() -> new SiteDirectory(settings()).replicas(peers, machines));
    }

    /** Like {@link #clusterSettings()}, for the nodes of an {@link EdgeSite}, which do not use the directory. */
    @Nullable
    ClusterSettings newClusterSettings() {
        return clusterSettings(() -> ClusterSettings.defaultReplicas(peers, machines));
    }

    private @Nullable ClusterSettings clusterSettings(IntSupplier unsetReplicas) {
        if (peers.isEmpty()) {
            if (replicas != null || minReplicasToWrite > 0) {
                throw new IllegalArgumentException("replicas and minReplicasToWrite need peers");
            }
            return null;
        }
        if (restore != null || upstream != null) {
            throw new IllegalArgumentException(
                    restore != null
                            ? "A restore is not possible at the start of a cluster. Start it empty, and run `clusterjar edge restore`"
                            : "replicaOf is not possible in a cluster. Remove it, or the peers");
        }
        return new ClusterSettings(
                peers, machines, replicas == null ? unsetReplicas.getAsInt() : replicas, minReplicasToWrite);
    }

    MachineSettings settings() {
        return settings(name, directory);
    }

    /** Returns the settings of one machine of an {@link EdgeSite}. */
    MachineSettings siteSettings(int index) {
        return settings(name + "-" + index, directory.resolve("machine-" + index));
    }

    private MachineSettings settings(String machineName, Path machineDirectory) {
        return new MachineSettings(
                machineName,
                machineDirectory,
                storage,
                bind,
                port,
                password,
                tls,
                version,
                List.copyOf(modules),
                parameters,
                configFiles,
                aclFile,
                upstream,
                outbox.limits(),
                confirmReplies,
                listeners,
                new DiskBudget());
    }

    /**
     * Starts the nodes, and returns once they have loaded their data.
     *
     * @throws IllegalArgumentException if the options are invalid or unsafe
     * @throws io.clusterjar.StartFailedException if the directory or the port is in use, or the data cannot be loaded
     */
    public EdgeRedis start() {
        try (var _ = StartupClasses.preload()) { // loads the engine while this thread checks the settings and the files
            return startMachine();
        }
    }

    private EdgeRedis startMachine() {
        OutboxSettings outboxSettings = outboxSettings();
        ClusterSettings cluster = clusterSettings();
        return operator.start(name, cluster, () -> {
            DataDirectory.checkStorage(settings());
            Machine machine = cluster == null ? startStandalone() : ClusterLauncher.start(settings(), cluster);
            EdgeRedis started = new EdgeRedis(operator.hook(machine), outboxSettings);
            EdgeRedis edge = cluster == null ? started : started.join(cluster, false);
            return backups == null ? edge : edge.schedule(backups);
        });
    }

    @Nullable
    OutboxSettings outboxSettings() {
        return outbox.settings();
    }
}
