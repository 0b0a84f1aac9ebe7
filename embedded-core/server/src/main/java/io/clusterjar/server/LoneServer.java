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
 * Runs one node or sentinel with its own thread, TCP ports, directory and log, until {@code SHUTDOWN} or a signal stops
 * it. Thread-safe.
 */
abstract class LoneServer implements NodeLife, FaultyDisk.Owner, AutoCloseable {
    /** The exit status that a shell reports after SIGSEGV. */
    static final int CRASHED = 139;

    static final int FAILED = 1;

    private static final String LOOPBACK = "127.0.0.1";
    /** Parameters that this launcher implements, although a node ignores them. */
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
    /** Completes after {@code exitStatus}, when another thread has released the ports and the directory. */
    private final CompletableFuture<Integer> left = end.thenApplyAsync(this::leave);
    /** True after a shutdown signal, unless the shutdown has been aborted. */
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
     * Starts the server. It accepts connections when this method returns.
     *
     * @throws RuntimeException if it cannot start; the cause is logged and all resources are released
     */
    final void start() {
        trying(this::begin);
    }

    /**
     * Loads the persisted data. Returns when the server is serving or has been stopped.
     *
     * @throws RuntimeException if the data is corrupt; the cause is logged and all resources are released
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

    /** Loads the next part of the data. Returns true when loading is complete and the server is serving. */
    boolean goesOn() {
        return true;
    }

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
        FaultyDisk files = new FaultyDisk(openDisk(port)); // runs fsync off the node's thread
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

    /** Creates the node or sentinel and attaches it to the event loop. */
    abstract void settle(NodeHost home, NodePorts ports, Address address);

    /** Handles a shutdown signal on the node's thread. Returns false if the server keeps running. */
    abstract boolean onSignal(boolean interrupt);

    /** Returns the first mandatory {@code bind} address, or loopback for a wildcard. */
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

    /** Returns the log message for a failed start. */
    String reason(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Waits for the server to stop and returns its exit status. */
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

    /** Returns true while a shutdown requested by a signal is in progress. */
    boolean isEnding() {
        return told && !end.isDone();
    }

    /**
     * Requests a shutdown as for SIGTERM or SIGINT: waits for replicas, and saves if configured. The server keeps
     * running if that fails.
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
            NodeLogs.during(log, () -> endBySignal(living, interrupt)); // the handler may run on this thread
        } catch (WorldClosedException e) {
            return; // already stopped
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

    // ---- callbacks on the node's thread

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

    /** Logs the last line of a clean shutdown. */
    abstract void sayGoodbye();

    final void failed(Throwable failure) {
        log.warning("Stopped after an internal failure: " + failure);
        end.complete(FAILED);
    }

    /** Stops the server after the current iteration. */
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

    /** Synchronised, because the owner and the thread that handles the exit may close the server concurrently. */
    private synchronized void leaveDirectory() {
        if (disk != null) {
            disk.close();
        }
    }

    /** Stops the server immediately, like SIGKILL, and releases its ports and directory. */
    @Override
    public void close() {
        Steps steps = new Steps();
        if (world != null) {
            steps.take(world::close); // every caller waits until the runtime has stopped
        }
        steps.take(this::leaveDirectory);
        end.complete(0);
        steps.end();
    }
}
