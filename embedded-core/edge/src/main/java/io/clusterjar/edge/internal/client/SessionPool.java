package io.clusterjar.edge.internal.client;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lends each command a {@link Session}, so that a blocked command delays no other. Thread-safe. */
public final class SessionPool implements AutoCloseable {
    /** The number of commands that run at once, apart from those that can block. */
    static final int MAX_SESSIONS = 256;
    /** The number of blocking commands that run at once. It leaves most of {@code maxclients} to other clients. */
    static final int MAX_BLOCKED_SESSIONS = 4096;

    /** How long {@link #close} waits for the commands in progress. */
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(2);

    private final String machine;
    private final Consumer<LinkageError> onUnusableClass;
    private final Launcher launcher;
    private final LocalNodes nodes;
    private final ClientHost host;
    private final Waits waits;
    private final List<CommandSpec> commands;
    private final KnownNodes known = new KnownNodes();
    /** The session of a caller that is alone. It bypasses {@link #idle}, which costs a tenth of a local read. */
    private final Session first;

    private final Semaphore firstPermit = new Semaphore(1);
    private final Semaphore otherPermits = new Semaphore(MAX_SESSIONS - 1);
    private final Semaphore blockedPermits = new Semaphore(MAX_BLOCKED_SESSIONS);
    private final Set<String> blockingCommands;
    /** Guarded by itself. The most recently used session is first. */
    private final Deque<Session> idle = new ArrayDeque<>();

    private volatile boolean closed;
    private volatile boolean hasSentEvents;

    /** Creates the client of a machine. The first of its nodes must be running. */
    public SessionPool(String machine, List<Server> servers) {
        this(machine, servers, _ -> {});
    }

    /** Creates a client that passes each {@link LinkageError} to {@code onUnusableClass} before it throws it. */
    public SessionPool(String machine, List<Server> servers, Consumer<LinkageError> onUnusableClass) {
        this.machine = machine;
        this.onUnusableClass = onUnusableClass;
        launcher = servers.getFirst().deployment().launcher();
        nodes = new LocalNodes(launcher.runtime(), servers);
        host = new ClientHost(launcher.runtime(), nodes.first().node());
        waits = new Waits(launcher.runtime());
        commands = launcher.query(() -> nodes.first().node().commandServer().commands());
        blockingCommands = commands.stream()
                .filter(spec -> spec.has(CommandFlag.BLOCKING))
                .map(CommandSpec::name)
                .collect(Collectors.toUnmodifiableSet());
        first = newSession();
    }

    /**
     * Executes a command and returns its reply, which can be an error.
     *
     * @throws IOException if the command may have changed data, but was not confirmed
     * @throws ClusterjarException if the command has changed nothing
     */
    public RespValue execute(byte[][] command, CallOptions options) throws IOException {
        return run(
                Collections.singletonList(command),
                options,
                (session, limit) -> session.execute(command, options, limit));
    }

    /**
     * Executes at least one command, and returns an outcome for each.
     *
     * @throws ClusterjarException if no command was sent
     */
    public List<Outcome> executeAll(List<byte[][]> commands, CallOptions options) throws IOException {
        return run(commands, options, (session, limit) -> session.executeAll(commands, options, limit));
    }

    private interface Work<T> {
        T run(Session session, Duration limit) throws IOException, InterruptedException;
    }

    private <T> T run(List<byte[][]> batch, CallOptions options, Work<T> work) throws IOException {
        if (options.event() != null) {
            hasSentEvents = true;
        }
        try {
            return firstPermit.tryAcquire() ? runInFirst(options, work) : runInOther(batch, options, work);
        } catch (InterruptedException e) {
            throw Call.interrupted(batch.getFirst(), e);
        } catch (LinkageError e) {
            onUnusableClass.accept(e);
            throw e;
        }
    }

    /** Returns true once a command has carried an event. */
    public boolean hasSentEvents() {
        return hasSentEvents;
    }

    private <T> T runInFirst(CallOptions options, Work<T> work) throws IOException, InterruptedException {
        try {
            checkOpen();
            return work.run(first, options.timeout());
        } finally {
            firstPermit.release();
            if (closed) {
                closeIdle();
            }
        }
    }

    private <T> T runInOther(List<byte[][]> batch, CallOptions options, Work<T> work)
            throws IOException, InterruptedException {
        checkOpen();
        long startNs = waits.nowNs();
        boolean mayBlock = batch.stream()
                .anyMatch(command ->
                        blockingCommands.contains(Call.nameOf(command).toLowerCase(Locale.ROOT)));
        Semaphore permits = mayBlock ? blockedPermits : otherPermits;
        if (!waits.acquire(permits, options.timeout().toNanos())) {
            throw new ClusterjarException("Timed out after " + Durations.format(options.timeout()) + " before sending "
                    + Call.nameOf(batch.getFirst()) + ", because "
                    + (mayBlock ? MAX_BLOCKED_SESSIONS + " blocking" : MAX_SESSIONS) + " commands are in progress");
        }
        Session session = takeIdle();
        try {
            checkOpen();
            if (session == null) {
                session = newSession();
            }
            return work.run(session, options.timeout().minusNanos(waits.nowNs() - startNs));
        } finally {
            if (session != null) {
                giveBack(session);
            }
            permits.release();
            if (closed) {
                closeIdle();
            }
        }
    }

    private void giveBack(Session session) {
        Session surplus;
        synchronized (idle) {
            idle.push(session);
            surplus = idle.size() > MAX_SESSIONS ? idle.pollLast() : null;
        }
        if (surplus != null) {
            surplus.close();
        }
    }

    private Session newSession() {
        Connections connections = new Connections(launcher, nodes, host, waits, known);
        return new Session(this::checkOpen, nodes, waits, new RequestClassifier(commands), connections);
    }

    private @Nullable Session takeIdle() {
        synchronized (idle) {
            return idle.poll();
        }
    }

    private void closeIdle() {
        if (firstPermit.tryAcquire()) { // never released, because the pool is closed
            first.close();
        }
        for (Session session = takeIdle(); session != null; session = takeIdle()) {
            session.close();
        }
    }

    private void checkOpen() {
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
        if (launcher.runtime().canBlock()) {
            long endNs = waits.nowNs() + DRAIN_NS;
            awaitReturn(firstPermit, 1, endNs);
            awaitReturn(otherPermits, MAX_SESSIONS - 1, endNs);
            awaitReturn(blockedPermits, MAX_BLOCKED_SESSIONS, endNs);
        }
        host.close();
        closeIdle();
    }

    private void awaitReturn(Semaphore permits, int count, long endNs) {
        try {
            if (permits.tryAcquire(count, endNs - waits.nowNs(), TimeUnit.NANOSECONDS)) {
                permits.release(count);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
