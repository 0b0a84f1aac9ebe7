package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.SafeLog;
import java.util.ArrayList;

/** The connections of one node: their lifecycle, pending requests and pending replies. */
public final class Clients {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final AccessControl access;
    private final CommandTable commands;
    private final Connections connections;
    private final MemoryCheck memoryCheck;
    private final Dispatcher dispatcher;
    private final OutputLimits outputLimits;
    private final LargeReplyScheduler largeReplies;
    private final KeyPrefetch prefetch = new KeyPrefetch();
    private final Monitors monitors = new Monitors();
    private final BlockedClients blockedClients;
    ArrayList<Connection> pending = new ArrayList<>();
    /** An empty list that replaces {@link #pending} during a flush. */
    private ArrayList<Connection> spare = new ArrayList<>();

    private ArrayList<Connection> resumable = new ArrayList<>();
    private ArrayList<Connection> deferred = new ArrayList<>();
    /** Clients whose replies wait for an AOF fsync. */
    private ArrayList<Connection> held = new ArrayList<>();

    private boolean holding;
    private boolean heldRecorded;

    Clients(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            AccessControl access,
            CommandTable commands,
            Connections connections,
            Expiry expiry,
            MemoryCheck memoryCheck,
            Dispatcher dispatcher) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.access = access;
        this.commands = commands;
        this.connections = connections;
        this.memoryCheck = memoryCheck;
        this.dispatcher = dispatcher;
        blockedClients = new BlockedClients(env, dataset, execution, expiry, dispatcher, this);
        outputLimits = new OutputLimits(env);
        largeReplies = new LargeReplyScheduler(env, execution, connections, dispatcher, blockedClients, outputLimits);
    }

    // ---- lifecycle

    /**
     * Opens the connection for the master link, which has no checks or replies. The caller supplies its input with
     * {@link Connection#feed} and ends it with {@link Connection#kill()}.
     *
     * @param stream used only for {@code CLIENT LIST}; the engine neither reads nor writes it
     */
    public Connection openMaster(Stream stream) {
        return connections.open(this, stream, Caller.Kind.MASTER);
    }

    public Connections connections() {
        return connections;
    }

    /** Creates an unregistered connection without a stream. The caller must {@link #free} it afterwards. */
    Connection openDetached(Caller.Kind kind) {
        return new Connection(this, null, 0, kind, env.steadyMs());
    }

    void remove(Connection client) {
        if (client.closed) {
            return;
        }
        connections.remove(client);
        free(client);
    }

    /**
     * Returns true if a disconnected client still has requests that Redis would run, because they only wait for the
     * server to become free. Requests that wait for other clients or for a pause are dropped.
     */
    boolean hasPendingWork(Connection client) {
        if (client.closeAfterReply || client.kind() != Caller.Kind.CLIENT) {
            return false;
        }
        BlockingState state = client.blocking;
        if (state == null) {
            return client.postponed != null || client.resumable || deferred.contains(client);
        } else if (state.predatesReset) {
            return false;
        }
        return switch (state.cause) {
            case DELAY, REPLY_MEMORY, MODULE -> true;
            case PAUSE -> execution.blocksRequests();
            case PARKED -> state.isLongRunningCommand();
            case KEYS -> false;
        };
    }

    /** Returns true if an edge node, whose replies can wait for an fsync or a confirmation, has more for a client. */
    boolean owesReplies(Connection client) {
        return env.options().answersHalfClosed()
                && client.kind() == Caller.Kind.CLIENT
                && (client.out.length() > 0 || client.awaitsRound() || hasPendingWork(client));
    }

    /** Releases all state that refers to the client. */
    void free(Connection client) {
        client.closed = true;
        blockedClients.end(client);
        dataset.watchedKeys().discard(client);
        client.setMonitor(false);
        client.notifyClosed();
        dispatcher.removeClient(client);
    }

    void closeAll() {
        largeReplies.close();
        for (Connection client : new ArrayList<>(connections.all())) {
            Stream stream = client.stream();
            remove(client);
            if (stream != null) {
                stream.close();
            }
        }
    }

    // ---- services for connections

    AccessControl access() {
        return access;
    }

    Monitors monitors() {
        return monitors;
    }

    BlockedClients blockedClients() {
        return blockedClients;
    }

    void run(Connection client, Args args, boolean retry) {
        dispatcher.process(client, args, retry);
    }

    /** Prefetches the keys of the client's next requests. Returns how many requests can run before the next call. */
    int prefetchKeys(Connection client) {
        return prefetch.run(dataset.database(client.session.database()), client.parser);
    }

    /** Returns true for the master link while a command is suspended. */
    boolean isSuspended(Connection client) {
        return client.kind() == Caller.Kind.MASTER && execution.isSuspended();
    }

    /**
     * Returns true if {@code CLIENT PAUSE} applies to this request from the master. Unlike replicas, the master is not
     * exempt.
     */
    boolean isPaused(Connection client, Args args) {
        if (client.kind() != Caller.Kind.MASTER || !execution.pauses().isActive(Pauses.Purpose.CLIENT_COMMAND)) {
            return false;
        }
        Command command = commands.find(args);
        return execution
                .pauses()
                .blocks(command != null && (command.flags & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0);
    }

    boolean isRunning(Connection client) {
        return execution.running() == client;
    }

    /** Discards the client's transaction and watched keys. */
    void discard(Connection client) {
        dataset.watchedKeys().discard(client);
    }

    ServerProfile profile() {
        return env.config().profile();
    }

    // ---- input

    void onReceived(Connection client, int bytes) {
        execution.startBatch();
        client.lastActiveMs = env.steadyMs();
        if (client.kind() != Caller.Kind.MASTER) {
            env.stats().netInputBytes += bytes;
            memoryCheck.beforeRequests(bytes);
        }
        env.stats().readsProcessed++;
    }

    void onProtocolError(Connection client, RespProtocolException error) {
        if (client.kind() == Caller.Kind.MASTER) {
            env.log().warning(error.text() + " from the master: " + client.describe());
            client.needsFullResync = true;
            client.kill(); // the stream is unusable; replication reconnects
            return;
        }
        dispatcher.replyError(client, error.text());
        client.closeAfterReply();
    }

    /**
     * Closes a client whose request or reply exhausted the heap. For the master link this forces a full resync, because
     * part of the stream is lost. Rethrows the error, which crashes the node, only if a value may be partially
     * modified.
     */
    void onOutOfMemory(Connection client, OutOfMemoryError error) {
        env.memory().await();
        client.needsFullResync = client.kind() == Caller.Kind.MASTER;
        dispatcher.abortOnOutOfMemory(error);
        client.kill();
        SafeLog.log(env.log(), "Out of memory serving a client; closing its connection", error);
    }

    void onTlsFailure(Connection client, String failure) {
        env.log()
                .fault("Error accepting a client connection: " + failure + " (addr=" + client.remoteAddress()
                        + " laddr=" + client.localAddress() + ")");
    }

    void checkQueryBuffer(Connection client) {
        if (client.parser.isOutOfMemory()) {
            env.log().fault("Closing client whose request does not fit into the heap (-Xmx): " + client.describe());
            client.needsFullResync = client.kind() == Caller.Kind.MASTER;
            env.stats().queryLimitDisconnections++;
            client.kill();
        } else if (client.parser.retainedBytes() > env.settings().queryBufferLimitBytes
                && client.kind() != Caller.Kind.MASTER) {
            env.log().fault("Closing client that reached max query buffer length: " + client.describe());
            env.stats().queryLimitDisconnections++;
            client.kill();
        }
    }

    /** Schedules the client's buffered requests for the end of this iteration. */
    void scheduleResume(Connection client) {
        if (!client.resumable) {
            resumable.add(client);
            client.resumable = true;
        }
    }

    /**
     * Defers the client's remaining requests to the next iteration, because it has reached its output limit for this
     * one.
     */
    void defer(Connection client) {
        if (client.hold != null && client.hold.tryDefer()) {
            return;
        }
        if (deferred.isEmpty() && !holding) {
            env.timers().after(0, this::resumeDeferred);
        }
        if (!deferred.contains(client)) {
            deferred.add(client);
        }
    }

    private void resumeDeferred() {
        ArrayList<Connection> due = deferred;
        deferred = new ArrayList<>();
        due.forEach(this::scheduleResume);
    }

    /** Runs the buffered requests of unblocked clients. */
    void runResumed() {
        while (!resumable.isEmpty()) {
            execution.startBatch();
            ArrayList<Connection> batch = resumable;
            resumable = new ArrayList<>();
            for (Connection client : batch) {
                client.resumable = false;
                if (!client.closed && client.acceptsRequests()) {
                    client.resume();
                    client.removeIfDone();
                }
            }
            blockedClients.serve();
        }
    }

    // ---- output

    void markPending(Connection client) {
        if (!client.pending && !client.closed) {
            pending.add(client); // before setting the flag, because this can run out of memory
            client.pending = true;
        }
    }

    public void checkOutput(Connection client, long queuedBytes) {
        outputLimits.check(client, queuedBytes);
    }

    OutputLimits outputLimits() {
        return outputLimits;
    }

    /** Holds the replies of this and later iterations until {@link #releaseReplies}. */
    public void holdReplies() {
        heldRecorded &= holding;
        holding = true;
    }

    /**
     * Sends the replies of the iteration in which the hold began. Later replies follow at the end of this iteration.
     */
    public void releaseReplies() {
        holding = false;
        for (int i = 0; i < held.size(); i++) {
            Connection client = held.get(i);
            if (!client.closed) {
                try {
                    flush(client, client.heldBytes);
                } catch (OutOfMemoryError e) {
                    onOutOfMemory(client, e);
                }
            }
        }
        held.clear();
        if (!deferred.isEmpty()) {
            env.timers().after(0, this::resumeDeferred);
        }
    }

    private void recordHeld() {
        ArrayList<Connection> empty = held;
        held = pending;
        pending = empty;
        for (int i = 0; i < held.size(); i++) {
            Connection client = held.get(i);
            client.heldBytes = client.out.length();
            client.pending = false;
        }
        heldRecorded = true;
    }

    /** Sends all pending replies, unless they are held. */
    void flush() {
        largeReplies.endIteration();
        if (!resumable.isEmpty()) { // unblocked by an AOF fsync just now; wake the loop for another iteration
            env.timers().after(0, () -> {});
        }
        if (holding) {
            if (!heldRecorded) {
                recordHeld();
            }
            return;
        }
        RequestInterceptor interceptor = dispatcher.interceptor();
        if (interceptor == null) {
            flushPending();
        } else {
            interceptor.beforeReplies();
            flushPending();
            interceptor.afterReplies();
            dispatcher.removeIdleInterceptor();
        }
    }

    private void flushPending() {
        if (pending.isEmpty()) {
            return;
        }
        ArrayList<Connection> batch = pending;
        pending = spare;
        for (int i = 0; i < batch.size(); i++) {
            Connection client = batch.get(i);
            client.pending = false;
            if (!client.closed) {
                try {
                    flush(client, client.out.length());
                } catch (OutOfMemoryError e) {
                    onOutOfMemory(client, e);
                }
            }
        }
        batch.clear();
        spare = batch;
    }

    /** Returns false while request faults or a journal are active, which depend on when replies are sent. */
    public boolean mayHoldReplies() {
        return dispatcher.interceptor() == null && dispatcher.capture().journal() == null;
    }

    LargeReplyScheduler largeReplies() {
        return largeReplies;
    }

    Memory memory() {
        return env.memory();
    }

    private void flush(Connection client, int dueBytes) {
        int length = client.hold == null ? dueBytes : client.hold.sendableBytes(dueBytes);
        Stream stream = client.stream();
        if (stream == null || client.kind() == Caller.Kind.MASTER || client.isPeerClosed()) {
            client.out.truncate(0);
            client.batchStartBytes = 0;
            if (client.kind() == Caller.Kind.MASTER && client.closeAfterReply) {
                client.kill();
            }
            client.removeIfDone();
            return;
        }
        // the replica would parse a reply as part of the stream
        if (client.kind() == Caller.Kind.REPLICA && length > 0) {
            Command last = client.lastCommand;
            env.log()
                    .warning("Replica generated a reply to command '" + (last == null ? "<unknown>" : last.name())
                            + "', disconnecting it: " + client.describe());
            client.kill();
            return;
        }
        if (outputLimits.closeIfBatchTooLarge(client)) {
            return;
        }
        client.batchStartBytes = Math.max(0, client.batchStartBytes - length);
        if (client.out.isOverflowed() || (length > Memory.SMALL_BYTES && !outputLimits.canSend(client, length))) {
            outputLimits.close(client);
            return;
        }
        if (length > 0) {
            if (length > Memory.SMALL_BYTES && length == client.out.length()) {
                stream.writeOwned(client.out.take(), length);
            } else {
                stream.write(client.out.buffer(), 0, length);
                client.out.drop(length);
            }
            client.sentBytes += length;
            env.stats().netOutputBytes += length;
            env.stats().writesProcessed++;
            if (client.kind() == Caller.Kind.CLIENT) {
                client.lastActiveMs = env.steadyMs();
            }
        }
        if (client.isDone()) {
            remove(client);
            stream.close();
        } else if (client.kind() == Caller.Kind.CLIENT && (stream.queuedBytes() > 0 || length < dueBytes)) {
            outputLimits.check(client, stream.queuedBytes() + dueBytes - length);
        }
    }
}
