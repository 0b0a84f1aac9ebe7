package io.clusterjar.server;

import io.clusterjar.base.Steps;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.ConfigFiles;
import io.clusterjar.net.Address;
import io.clusterjar.node.ClientDoors;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.FaultyDisk;
import io.clusterjar.runtime.LiveWorld;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.WorldClosedException;
import io.clusterjar.runtime.real.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One server with a life of its own: its thread, its real ports, its directory, its log. It ends by itself, as by
 * {@code SHUTDOWN}, or when it is told to. Any thread may use it.
 */
abstract class LoneServer implements NodeLife, FaultyDisk.Owner, AutoCloseable {
    /** What a shell shows of a process that ended as by SIGSEGV. */
    static final int CRASHED = 139;

    static final int FAILED = 1;

    private static final String LOOPBACK = "127.0.0.1";
    /** What this launcher acts on, though a node does not. */
    private static final Set<String> HEEDED = Set.of(
            "daemonize",
            "pidfile",
            "logfile",
            "loglevel",
            "dir",
            "unixsocket",
            "unixsocketperm",
            "replicaof",
            "shutdown-on-sigint",
            "shutdown-on-sigterm");

    final ServerConfig config;
    final ServerDirectory directory;
    final ServerLog log;
    private final CompletableFuture<Integer> end = new CompletableFuture<>();
    /** The same, once others can have its directory: what it had is given back by another thread than its own. */
    private final CompletableFuture<Integer> left = end.thenApplyAsync(this::leave);
    /** Whether a signal has told it to end, and it has not said that it lives on. */
    private volatile boolean told;

    private @Nullable LiveWorld world;
    private @Nullable FaultyDisk disk;
    private @Nullable NodeHost host;

    LoneServer(ServerConfig config, Path directory, ServerLog log) {
        this.config = config;
        this.directory = new ServerDirectory(directory);
        this.log = log;
    }

    /**
     * Starts it; it hears its clients when this returns.
     *
     * @throws RuntimeException when it cannot start; the log says why, and nothing is left running
     */
    final void start() {
        trying(this::begin);
    }

    /**
     * Lets it load what it had, and take part; returns when it does, or when it was ended meanwhile.
     *
     * @throws RuntimeException when that is damaged; the log says what and where, and nothing is left running
     */
    final void load() {
        LiveWorld home = world();
        boolean[] over = new boolean[1];
        trying(() -> {
            boolean open = true;
            while (open && !over[0]) {
                open = home.ifOpen(() -> over[0] = end.isDone() || goesOn());
                if (!over[0]) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(home.query(this::loadDelayMs)));
                }
            }
        });
    }

    /** Returns how long {@code key-load-delay} postpones the next call of {@link #goesOn}. */
    long loadDelayMs() {
        return 0;
    }

    /** Loads a part of what it had; whether that was all, and it serves now. */
    boolean goesOn() {
        return true;
    }

    /** Whether it does not serve yet. */
    boolean isLoading() {
        return false;
    }

    private void trying(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            log.warning(reason(e));
            close();
            throw e;
        }
    }

    /** What carries it, once it has started. */
    final LiveWorld world() {
        return Objects.requireNonNull(world);
    }

    private void begin() {
        config.unheeded().forEach((name, reason) -> {
            if (!HEEDED.contains(name)) {
                log.warning(name + " is ignored: " + reason);
            }
        });
        config.tolerate(false);
        config.onChange(ConfigKey.LOGLEVEL, this::followLogLevel);
        followLogLevel();
        ClientLimit.enforce(config, ClientLimit.maxOpenFiles(), log);
        int port = config.integer(config.integer(ConfigKey.PORT) == 0 ? ConfigKey.TLS_PORT : ConfigKey.PORT);
        if (!ClientDoors.listensOnTcp(config)) {
            if (config.text(ConfigKey.UNIXSOCKET).isEmpty()) {
                throw new IllegalArgumentException("Configured to not listen anywhere, exiting.");
            }
            if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
                throw new IllegalArgumentException("cluster-enabled yes needs a TCP port: set port and bind");
            }
        }
        config.workingDirectory(directory);
        FaultyDisk files = new FaultyDisk(openDisk(port)); // which syncs away from the node's thread
        files.serve(this);
        disk = files;
        NodeLogs.during(log, () -> world = new LiveWorld("redis-" + port, LiveWorld.drawSeed(), 1));
        LiveWorld home = world();
        home.openBus();
        home.atSafepoint(() -> {
            NodeHost found = home.host("node");
            host = found;
            NodePorts ports =
                    new NodePorts(found.clock(), found.timers(), found.random(), found.net(), files, found.memory());
            settle(found, ports, new Address(ownAddress(), port));
        });
    }

    /** Opens the disk and takes its lock. */
    abstract Disk openDisk(int port);

    /** Makes who lives here, and lets him serve. */
    abstract void settle(NodeHost home, NodePorts ports, Address address);

    /** He is told to end by a signal; false when he lives on. On his thread. */
    abstract boolean onSignal(boolean interrupt);

    /** The first address that it listens at, by which others on this machine find it. */
    private String ownAddress() {
        for (String word : config.text(ConfigKey.BIND).split(" ")) {
            if (!word.isEmpty() && !word.startsWith("-")) {
                return word.contains("*") || word.equals("0.0.0.0") || word.equals("::") ? LOOPBACK : word;
            }
        }
        return LOOPBACK;
    }

    private void followLogLevel() {
        log.least(config.integer(ConfigKey.LOGLEVEL));
    }

    /** Why it has not started, for its log. */
    String reason(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Waits until it has ended; the status that its process is to end with. */
    int await() {
        return left.join();
    }

    private int leave(int status) {
        try {
            close();
        } catch (RuntimeException e) {
            log.warning("Failed to release resources at shutdown: " + e);
        }
        return status;
    }

    /** Whether a signal has told it to end, and it is about to: who tells it again insists. */
    boolean isEnding() {
        return told && !end.isDone();
    }

    /**
     * Tells it to end, as SIGTERM or SIGINT do: replicas get time to catch up, data are saved if that is configured.
     * When that fails it lives on.
     */
    void signal(boolean interrupt) {
        log.warning(
                isLoading()
                        ? "Received shutdown signal during loading, scheduling shutdown."
                        : "Received " + (interrupt ? "SIGINT" : "SIGTERM") + " scheduling shutdown...");
        NodeHost living = host;
        if (living == null || end.isDone()) {
            return;
        }
        told = true;
        try {
            NodeLogs.during(log, () -> endBySignal(living, interrupt)); // which may be done by this thread
        } catch (WorldClosedException e) {
            return; // it has ended meanwhile
        }
    }

    private boolean endBySignal(NodeHost living, boolean interrupt) {
        return world().call(living, () -> {
            try {
                return onSignal(interrupt);
            } catch (RuntimeException | Error e) {
                living.fail(e);
                throw e;
            }
        });
    }

    // ---- what it does to itself, on its thread

    @Override
    public void livesOn() {
        told = false;
    }

    @Override
    public void crash() {
        log.warning("Redis " + io.clusterjar.base.RedisVersion.TEXT + " crashed by signal: 11 (DEBUG SEGFAULT)");
        endLater(CRASHED);
    }

    @Override
    public void exit() {
        sayGoodbye();
        endLater(0);
    }

    /** The last line of one that ends in order. */
    abstract void sayGoodbye();

    final void failed(Throwable failure) {
        log.warning("Stopped after an internal failure: " + failure);
        end.complete(FAILED);
    }

    /** After the turn that it is in. */
    final void endLater(int status) {
        world().after(Duration.ZERO, () -> {
            Objects.requireNonNull(host).kill();
            end.complete(status);
        });
    }

    @Override
    public void sleep(long durationMs) {
        Objects.requireNonNull(host).sleep(durationMs, () -> {});
    }

    @Override
    public void waits(long durationMs) {
        sleep(durationMs);
    }

    @Override
    public void aside(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
        Objects.requireNonNull(host).aside(atLeastMs, work, whenDone);
    }

    @Override
    public long processId() {
        return ProcessHandle.current().pid();
    }

    @Override
    public boolean isProcess() {
        return true;
    }

    @Override
    public byte @Nullable [] readFile(String path) {
        Path file = directory.path().resolve(path);
        return Files.exists(file) ? ConfigFiles.readBytes(file) : null;
    }

    @Override
    public void writeFile(String path, byte[] content) {
        try {
            FileDisk.replace(directory.path().resolve(path), content, true);
        } catch (IOException e) {
            throw FileDisk.failed("replacing", path, e);
        }
    }

    /** Two may close it at the same time: its owner, and who waits for its end. */
    private synchronized void leaveDirectory() {
        if (disk != null) {
            disk.close();
        }
    }

    /** Ends it at once, as SIGKILL does, if it has not ended yet; its ports and its directory are free. */
    @Override
    public void close() {
        Steps steps = new Steps();
        if (world != null) {
            steps.take(world::close); // whoever closes it waits until all is gone
        }
        steps.take(this::leaveDirectory);
        end.complete(0);
        steps.end();
    }
}
