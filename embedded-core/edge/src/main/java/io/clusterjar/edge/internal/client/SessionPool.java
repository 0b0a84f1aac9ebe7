package io.clusterjar.edge.internal.client;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lends each command a {@link Session}, so that a blocked command delays no other. Thread-safe. */
public final class SessionPool implements AutoCloseable {
    /** The number of commands that run at once. */
    static final int MAX_SESSIONS = 256;
    /** How long {@link #close} waits for the commands in progress. */
    private static final long DRAIN_MS = 2000;

    private final String machine;
    private final Launcher launcher;
    private final LocalNodes nodes;
    private final ClientHost host;
    private final Waits waits;
    private final List<CommandSpec> commands;
    private final KnownNodes known = new KnownNodes();
    private final Semaphore permits = new Semaphore(MAX_SESSIONS);
    /** Guarded by itself. The most recently used session is first. */
    private final Deque<Session> idle = new ArrayDeque<>();

    private volatile boolean closed;

    /** Creates the client of a machine. The first of its nodes must be running. */
    public SessionPool(String machine, List<Server> servers) {
        this.machine = machine;
        launcher = servers.get(0).deployment().launcher();
        nodes = new LocalNodes(launcher.runtime(), servers);
        host = new ClientHost(launcher.runtime(), nodes.first().node());
        waits = new Waits(launcher.runtime());
        commands = launcher.query(() -> nodes.first().node().commandServer().commands());
    }

    /**
     * Executes a command and returns its reply, which can be an error.
     *
     * @throws IOException if the command may have changed data, but was not confirmed
     * @throws ClusterjarException if the command has changed nothing
     */
    public RespValue execute(byte[][] command, CallOptions options) throws IOException {
        long timeoutNs = options.timeout().toNanos();
        long deadlineNs = waits.nowNs() + timeoutNs;
        try {
            checkOpen();
            if (!waits.acquire(permits, timeoutNs)) {
                throw new ClusterjarException(
                        "Timed out after " + Durations.format(options.timeout()) + " before sending "
                                + Session.name(command) + ", because " + MAX_SESSIONS + " commands are in progress");
            }
            try {
                return executeInSession(command, options, deadlineNs);
            } finally {
                permits.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterjarException(Session.name(command) + " was interrupted, and has changed nothing", e);
        }
    }

    private RespValue executeInSession(byte[][] command, CallOptions options, long deadlineNs)
            throws IOException, InterruptedException {
        checkOpen();
        Session session = takeIdle();
        if (session == null) {
            Connections connections = new Connections(launcher, nodes, host, waits, known);
            session = new Session(this, nodes, waits, new RequestClassifier(commands), connections);
        }
        try {
            return session.execute(command, options, deadlineNs);
        } finally {
            synchronized (idle) {
                idle.push(session);
            }
            if (closed) {
                closeIdle();
            }
        }
    }

    private @Nullable Session takeIdle() {
        synchronized (idle) {
            return idle.poll();
        }
    }

    private void closeIdle() {
        for (Session session = takeIdle(); session != null; session = takeIdle()) {
            session.close();
        }
    }

    void checkOpen() {
        if (closed || launcher.isClosed()) {
            throw new DeploymentClosedException(machine + " is closed");
        }
    }

    /** Rejects new commands, lets those in progress finish so that their outcome is known, and disconnects. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (launcher.runtime().canBlock() && permits.tryAcquire(MAX_SESSIONS, DRAIN_MS, TimeUnit.MILLISECONDS)) {
                permits.release(MAX_SESSIONS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        host.close();
        closeIdle();
    }
}
