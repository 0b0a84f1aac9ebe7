package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.SafeLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connections of one node: their lifecycle, pending requests and pending replies. */
final class Clients {
    private final Engine engine;
    private final OutputLimits outputLimits;
    private final LargeReplyScheduler largeReplies;
    private final KeyPrefetch prefetch = new KeyPrefetch();
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    ArrayList<Connection> pending = new ArrayList<>();
    /** An empty list that replaces {@link #pending} during a flush. */
    private ArrayList<Connection> spare = new ArrayList<>();

    private ArrayList<Connection> resumable = new ArrayList<>();
    private ArrayList<Connection> deferred = new ArrayList<>();
    /** Clients whose replies wait for an AOF fsync. */
    private ArrayList<Connection> held = new ArrayList<>();

    private boolean holding;
    private boolean heldRecorded;
    private long nextId = 1;

    Clients(Engine engine) {
        this.engine = engine;
        outputLimits = new OutputLimits(engine);
        largeReplies = new LargeReplyScheduler(engine, outputLimits);
    }

    // ---- lifecycle

    Connection accept(Stream stream) {
        Settings settings = engine.settings();
        Connection client = open(stream, Caller.Kind.CLIENT);
        if (connections.size() + engine.clusterConnections() > settings.maxClients) {
            engine.stats.rejectedConnections++;
            client.out.error(
                    settings.clusterEnabled
                            ? "ERR max number of clients + cluster connections reached"
                            : "ERR max number of clients reached");
            client.closeAfterReply();
        } else if (!engine.access().accepts(stream.remote())) {
            engine.stats.rejectedConnections++;
            client.out.error(AccessControl.PROTECTED);
            client.closeAfterReply();
        } else {
            engine.stats.connectionsReceived++;
            if (engine.access().requiresAuth()) {
                client.deauthenticate();
            }
        }
        return client;
    }

    Connection open(Stream stream, Caller.Kind kind) {
        Connection client = new Connection(this, stream, nextId++, kind, engine.nowMs());
        client.parser.bulkLimit(bulkLimitBytes(kind));
        if (engine.settings().keepAliveSeconds > 0) {
            stream.keepAlive(engine.settings().keepAliveSeconds);
        }
        connections.put(client.id(), client);
        return client;
    }

    /** Creates an unregistered connection without a stream. The caller must {@link #free} it afterwards. */
    Connection openDetached(Caller.Kind kind) {
        return new Connection(this, null, 0, kind, engine.nowMs());
    }

    void remove(Connection client) {
        if (client.closed) {
            return;
        }
        connections.remove(client.id());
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
            case DELAY, REPLY_MEMORY -> true;
            case PAUSE -> engine.nestedCalls().blocksRequests();
            case PARKED -> state.isLongRunningCommand();
            case KEYS -> false;
        };
    }

    /** Releases all state that refers to the client. */
    void free(Connection client) {
        client.closed = true;
        engine.blockedClients().end(client);
        engine.watchedKeys().discard(client);
        client.setMonitor(false);
        client.notifyClosed();
        engine.dispatcher().removeClient(client);
    }

    Collection<Connection> all() {
        return Collections.unmodifiableCollection(connections.values());
    }

    @Nullable
    Connection byId(long id) {
        return connections.get(id);
    }

    void onSettingsChanged() {
        for (Connection client : connections.values()) {
            client.parser.bulkLimit(bulkLimitBytes(client.kind()));
        }
    }

    /** The master is exempt from {@code proto-max-bulk-len}. */
    private long bulkLimitBytes(Caller.Kind kind) {
        return kind == Caller.Kind.MASTER ? Long.MAX_VALUE : engine.settings().bulkLimitBytes;
    }

    void closeAll() {
        largeReplies.close();
        for (Connection client : new ArrayList<>(connections.values())) {
            Stream stream = client.stream();
            remove(client);
            if (stream != null) {
                stream.close();
            }
        }
    }

    // ---- engine access for connections

    AccessControl access() {
        return engine.access();
    }

    Monitors monitors() {
        return engine.monitors();
    }

    void run(Connection client, Args args, boolean retry) {
        engine.dispatcher().process(client, args, retry);
    }

    /** Prefetches the keys of the client's next requests. Returns how many requests can run before the next call. */
    int prefetchKeys(Connection client) {
        return prefetch.run(engine.database(client.session.database()), client.parser);
    }

    /** Returns true for the master link while a command is suspended. */
    boolean isSuspended(Connection client) {
        return client.kind() == Caller.Kind.MASTER && engine.nestedCalls().isSuspended();
    }

    /**
     * Returns true if {@code CLIENT PAUSE} applies to this request from the master. Unlike replicas, the master is not
     * exempt.
     */
    boolean isPaused(Connection client, Args args) {
        if (client.kind() != Caller.Kind.MASTER || !engine.pauses().isActive(Pauses.Purpose.CLIENT_COMMAND)) {
            return false;
        }
        Command command = engine.commands().find(args);
        return engine.pauses()
                .blocks(command != null && (command.flags & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0);
    }

    boolean isRunning(Connection client) {
        return engine.dispatcher().running() == client;
    }

    /** Discards the client's transaction and watched keys. */
    void discard(Connection client) {
        engine.watchedKeys().discard(client);
    }

    // ---- input

    void onReceived(Connection client, int bytes) {
        engine.startBatch();
        client.lastActiveMs = engine.nowMs();
        if (client.kind() != Caller.Kind.MASTER) {
            engine.stats.netInputBytes += bytes;
            engine.memoryCheck().beforeRequests(bytes);
        }
        engine.stats.readsProcessed++;
    }

    void onProtocolError(Connection client, RespProtocolException error) {
        if (client.kind() == Caller.Kind.MASTER) {
            engine.log().warning(error.text() + " from the master: " + client.describe());
            client.needsFullResync = true;
            client.kill(); // the stream is unusable; replication reconnects
            return;
        }
        engine.dispatcher().replyError(client, error.text());
        client.closeAfterReply();
    }

    /**
     * Closes a client whose request or reply exhausted the heap. For the master link this forces a full resync, because
     * part of the stream is lost. Rethrows the error, which crashes the node, only if a value may be partially
     * modified.
     */
    void onOutOfMemory(Connection client, OutOfMemoryError error) {
        engine.memory().await();
        client.needsFullResync = client.kind() == Caller.Kind.MASTER;
        engine.dispatcher().abortOnOutOfMemory(error);
        client.kill();
        SafeLog.log(engine.log(), "Out of memory serving a client; closing its connection", error);
    }

    void checkQueryBuffer(Connection client) {
        if (client.parser.isOutOfMemory()) {
            client.needsFullResync = client.kind() == Caller.Kind.MASTER;
            engine.stats.queryLimitDisconnections++;
            client.kill();
        } else if (client.parser.retainedBytes() > engine.settings().queryBufferLimitBytes
                && client.kind() != Caller.Kind.MASTER) {
            engine.log().fault("Closing client that reached max query buffer length: " + client.describe());
            engine.stats.queryLimitDisconnections++;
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
        if (deferred.isEmpty() && !holding) {
            engine.timers().after(0, this::resumeDeferred);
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
            engine.startBatch();
            ArrayList<Connection> batch = resumable;
            resumable = new ArrayList<>();
            for (Connection client : batch) {
                client.resumable = false;
                if (!client.closed && client.acceptsRequests()) {
                    client.resume();
                    client.removeIfDone();
                }
            }
            engine.blockedClients().serve();
        }
    }

    // ---- output

    void markPending(Connection client) {
        if (!client.pending && !client.closed) {
            pending.add(client); // before setting the flag, because this can run out of memory
            client.pending = true;
        }
    }

    void checkOutput(Connection client, long queuedBytes) {
        outputLimits.check(client, queuedBytes);
    }

    OutputLimits outputLimits() {
        return outputLimits;
    }

    /** Holds the replies of this and later iterations until {@link #releaseReplies}. */
    void holdReplies() {
        heldRecorded &= holding;
        holding = true;
    }

    /**
     * Sends the replies of the iteration in which the hold began. Later replies follow at the end of this iteration.
     */
    void releaseReplies() {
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
            engine.timers().after(0, this::resumeDeferred);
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
            engine.timers().after(0, () -> {});
        }
        if (holding) {
            if (!heldRecorded) {
                recordHeld();
            }
            return;
        }
        RequestInterceptor interceptor = engine.dispatcher().interceptor();
        if (interceptor == null) {
            flushPending();
        } else {
            interceptor.beforeReplies();
            flushPending();
            interceptor.afterReplies();
            engine.dispatcher().removeIdleInterceptor();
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

    LargeReplyScheduler largeReplies() {
        return largeReplies;
    }

    Memory memory() {
        return engine.memory();
    }

    private void flush(Connection client, int length) {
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
            engine.log()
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
            engine.stats.netOutputBytes += length;
            engine.stats.writesProcessed++;
            if (client.kind() == Caller.Kind.CLIENT) {
                client.lastActiveMs = engine.nowMs();
            }
        }
        if (client.closeAfterReply && client.out.length() == 0) {
            remove(client);
            stream.close();
        } else if (client.kind() == Caller.Kind.CLIENT && stream.queuedBytes() > 0) {
            outputLimits.check(client, stream.queuedBytes());
        }
    }
}
