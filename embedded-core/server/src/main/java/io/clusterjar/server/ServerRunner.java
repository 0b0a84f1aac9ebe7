package io.clusterjar.server;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.RealTimeRuntime;
import io.clusterjar.runtime.RuntimeClosedException;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.net.InetSocketAddress;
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
abstract class ServerRunner implements ProcessControl, FaultyDisk.Owner, AutoCloseable {
    /** The exit status that a shell reports after SIGSEGV. */
    static final int CRASHED = 139;

    static final int FAILED = 1;

    /** Covers the first cron runs and connections, during which most classes are loaded. */
    private static final Duration START_PHASE = Duration.ofMillis(500);

    /** Parameters that this launcher implements, although a node ignores them. */
    private static final Set<String> LAUNCHER_PARAMETERS = Set.of(
            "bind-source-addr",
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
    private final CompletableFuture<Integer> exitStatus = new CompletableFuture<>();
    /** Completes after {@code exitStatus}, when another thread has released the ports and the directory. */
    private final CompletableFuture<Integer> released = exitStatus.thenApplyAsync(this::release);
    /** True after a shutdown signal, unless the shutdown has been aborted. */
    private volatile boolean shutdownRequested;

    private @Nullable RealTimeRuntime runtime;
    private @Nullable FaultyDisk disk;
    private @Nullable NodeHost host;

    ServerRunner(ServerConfig config, Path directory, ServerLog log) {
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
        runOrClose(this::initialise);
    }

    /**
     * Loads the persisted data. Returns when the server is serving or has been stopped.
     *
     * @throws RuntimeException if the data is corrupt; the cause is logged and all resources are released
     */
    final void load() {
        RealTimeRuntime runtime = runtime();
        boolean[] done = new boolean[1];
        runOrClose(() -> {
            boolean open = true;
            while (open && !done[0]) {
                open = runtime.ifOpen(() -> done[0] = exitStatus.isDone() || loadStep());
                if (!done[0]) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(runtime.query(this::loadDelayMs)));
                }
            }
        });
    }

    /** Returns how long {@code key-load-delay} postpones the next call of {@link #loadStep}. */
    long loadDelayMs() {
        return 0;
    }

    /** Loads the next part of the data. Returns true when loading is complete and the server is serving. */
    boolean loadStep() {
        return true;
    }

    boolean isLoading() {
        return false;
    }

    private void runOrClose(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            log.warning(failureMessage(e));
            close();
            throw e;
        }
    }

    final RealTimeRuntime runtime() {
        return Objects.requireNonNull(runtime);
    }

    private void initialise() {
        config.ignoredParameters().forEach((name, reason) -> {
            if (!LAUNCHER_PARAMETERS.contains(name)) {
                log.warning(name + " is ignored: " + reason);
            }
        });
        config.setLenient(false);
        config.onChange(ConfigKey.LOGLEVEL, this::applyLogLevel);
        applyLogLevel();
        ClientLimit.enforce(config, ClientLimit.maxOpenFiles(), log);
        int port = config.integer(config.integer(ConfigKey.PORT) == 0 ? ConfigKey.TLS_PORT : ConfigKey.PORT);
        if (!ClientListeners.listensOnTcp(config)) {
            if (config.text(ConfigKey.UNIXSOCKET).isEmpty()) {
                throw new IllegalArgumentException("Configured to not listen anywhere, exiting.");
            }
            if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
                throw new IllegalArgumentException("cluster-enabled yes needs a TCP port: set port and bind");
            }
        }
        config.workingDirectory(directory);
        FaultyDisk files = new FaultyDisk(openDisk(port)); // runs fsync off the node's thread
        files.attach(this);
        disk = files;
        NodeLogs.runWith(log, () -> runtime = new RealTimeRuntime("redis-" + port, RealTimeRuntime.randomSeed(), 1));
        RealTimeRuntime runtime = runtime();
        runtime.openBus();
        runtime.atSafepoint(() -> {
            NodeHost nodeHost = runtime.createHost("node");
            host = nodeHost;
            config.onChange(ConfigKey.BIND_SOURCE_ADDR, () -> applySourceAddress(nodeHost));
            applySourceAddress(nodeHost);
            NodePorts ports = new NodePorts(
                    nodeHost.clock(), nodeHost.timers(), nodeHost.random(), nodeHost.net(), files, nodeHost.memory());
            createInstance(nodeHost, ports, new Address(ClientListeners.ownHost(config), port));
            // Peers in other processes keep running while this one stalls, so after the start it reacts as Redis does.
            runtime.time().exposeStallsAfter(START_PHASE);
        });
    }

    /** Opens the disk and takes its lock. */
    abstract Disk openDisk(int port);

    /** Creates the node or sentinel and attaches it to the event loop. */
    abstract void createInstance(NodeHost nodeHost, NodePorts ports, Address address);

    /** Handles a shutdown signal on the node's thread. Returns false if the server keeps running. */
    abstract boolean onSignal(boolean interrupt);

    /** As in Redis, a name that does not resolve leaves the choice to the operating system. */
    private void applySourceAddress(NodeHost nodeHost) {
        String source = config.text(ConfigKey.BIND_SOURCE_ADDR);
        nodeHost.sourceAddress(source.isEmpty() ? null : new InetSocketAddress(source, 0).getAddress());
    }

    private void applyLogLevel() {
        log.setMinLevel(config.integer(ConfigKey.LOGLEVEL));
    }

    /** Returns the log message for a failed start. */
    String failureMessage(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Waits for the server to stop and returns its exit status. */
    int await() {
        return released.join();
    }

    private int release(int status) {
        try {
            close();
        } catch (RuntimeException e) {
            log.warning("Failed to release resources at shutdown: " + e);
        }
        return status;
    }

    /** Returns true while a shutdown requested by a signal is in progress. */
    boolean isShuttingDown() {
        return shutdownRequested && !exitStatus.isDone();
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
        NodeHost nodeHost = host;
        if (nodeHost == null || exitStatus.isDone()) {
            return;
        }
        shutdownRequested = true;
        try {
            NodeLogs.runWith(log, () -> handleSignal(nodeHost, interrupt)); // the handler may run on this thread
        } catch (RuntimeClosedException _) {
            return; // already stopped
        }
    }

    private boolean handleSignal(NodeHost nodeHost, boolean interrupt) {
        return runtime().call(nodeHost, () -> {
            try {
                return onSignal(interrupt);
            } catch (RuntimeException | Error e) {
                nodeHost.fail(e);
                throw e;
            }
        });
    }

    // ---- callbacks on the node's thread

    @Override
    public void onShutdownAborted() {
        shutdownRequested = false;
    }

    @Override
    public void crash() {
        log.warning("Redis " + config.profile().version() + " crashed by signal: 11 (DEBUG SEGFAULT)");
        exitLater(CRASHED);
    }

    @Override
    public void exit() {
        logExit();
        exitLater(0);
    }

    /** Logs the last line of a clean shutdown. */
    abstract void logExit();

    final void onFailure(Throwable failure) {
        log.warning("Stopped after an internal failure: " + failure);
        exitStatus.complete(FAILED);
    }

    /** Stops the server after the current iteration. */
    final void exitLater(int status) {
        runtime().after(Duration.ZERO, () -> {
            Objects.requireNonNull(host).kill();
            exitStatus.complete(status);
        });
    }

    @Override
    public void sleep(long durationMs) {
        Objects.requireNonNull(host).sleep(durationMs, () -> {});
    }

    @Override
    public void block(long durationMs) {
        sleep(durationMs);
    }

    @Override
    public void runInBackground(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
        Objects.requireNonNull(host).runInBackground(atLeastMs, work, whenDone);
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
    private synchronized void closeDisk() {
        if (disk != null) {
            disk.close();
        }
    }

    /** Stops the server immediately, like SIGKILL, and releases its ports and directory. */
    @Override
    public void close() {
        CleanupSteps steps = new CleanupSteps();
        if (runtime != null) {
            steps.run(runtime::close); // every caller waits until the runtime has stopped
        }
        steps.run(this::closeDisk);
        exitStatus.complete(0);
        steps.rethrow();
    }
}
