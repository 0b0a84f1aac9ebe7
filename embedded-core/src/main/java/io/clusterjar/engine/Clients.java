package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.base.Warnings;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.net.Stream;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.ProtocolError;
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
    private final LongReplies longReplies;
    private final KeyPrefetch prefetch = new KeyPrefetch();
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    ArrayList<Connection> touched = new ArrayList<>();
    /** An empty list that replaces {@link #touched} during a flush. */
    private ArrayList<Connection> spare = new ArrayList<>();

    private ArrayList<Connection> resumable = new ArrayList<>();
    private ArrayList<Connection> later = new ArrayList<>();
    /** Clients whose replies wait for an AOF fsync. */
    private ArrayList<Connection> held = new ArrayList<>();

    private boolean holds;
    private boolean holdsAll;
    private long nextId = 1;

    Clients(Engine engine) {
        this.engine = engine;
        outputLimits = new OutputLimits(engine);
        longReplies = new LongReplies(engine, outputLimits);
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
        } else if (!engine.access().admits(stream.remote())) {
            engine.stats.rejectedConnections++;
            client.out.error(Access.PROTECTED);
            client.closeAfterReply();
        } else {
            engine.stats.connectionsReceived++;
            if (engine.access().isGuarded()) {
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

    /** Creates an unregistered connection without a stream. The caller must {@link #leave} it afterwards. */
    Connection visitor(Caller.Kind kind) {
        return new Connection(this, null, 0, kind, engine.nowMs());
    }

    void forget(Connection client) {
        if (client.closed) {
            return;
        }
        connections.remove(client.id());
        leave(client);
    }

    /**
     * Returns true if a disconnected client still has requests that Redis would run, because they only wait for the
     * server to become free. Requests that wait for other clients or for a pause are dropped.
     */
    boolean owes(Connection client) {
        if (client.closeAfterReply || client.kind() != Caller.Kind.CLIENT) {
            return false;
        }
        Blocking wait = client.blocking;
        if (wait == null) {
            return client.held != null || client.resumable || later.contains(client);
        } else if (wait.isOfBefore) {
            return false;
        }
        return switch (wait.cause) {
            case DELAY, ROOM -> true;
            case PAUSE -> engine.innerCalls().keepBusy();
            case PARKED -> wait.isWork();
            case KEYS -> false;
        };
    }

    /** Releases all state that refers to the client. */
    void leave(Connection client) {
        client.closed = true;
        engine.waiters().end(client);
        engine.watches().discard(client);
        client.monitor(false);
        client.closedNow();
        engine.dispatcher().forget(client);
    }

    Collection<Connection> all() {
        return Collections.unmodifiableCollection(connections.values());
    }

    @Nullable
    Connection byId(long id) {
        return connections.get(id);
    }

    void settingsChanged() {
        for (Connection client : connections.values()) {
            client.parser.bulkLimit(bulkLimitBytes(client.kind()));
        }
    }

    /** The master is exempt from {@code proto-max-bulk-len}. */
    private long bulkLimitBytes(Caller.Kind kind) {
        return kind == Caller.Kind.MASTER ? Long.MAX_VALUE : engine.settings().bulkLimitBytes;
    }

    void closeAll() {
        longReplies.close();
        for (Connection client : new ArrayList<>(connections.values())) {
            Stream stream = client.stream();
            forget(client);
            if (stream != null) {
                stream.close();
            }
        }
    }

    // ---- engine access for connections

    Access access() {
        return engine.access();
    }

    Monitors monitors() {
        return engine.monitors();
    }

    void run(Connection client, Args args, boolean again) {
        engine.dispatcher().process(client, args, again);
    }

    /** Prefetches the keys of the client's next requests. Returns how many requests can run before the next call. */
    int foresee(Connection client) {
        return prefetch.run(engine.database(client.session.database()), client.parser);
    }

    /** Returns true for the master link while a command is suspended. */
    boolean isHeld(Connection client) {
        return client.kind() == Caller.Kind.MASTER && engine.innerCalls().isSuspended();
    }

    /**
     * Returns true if {@code CLIENT PAUSE} applies to this request from the master. Unlike replicas, the master is not
     * exempt.
     */
    boolean isPaused(Connection client, Args args) {
        if (client.kind() != Caller.Kind.MASTER || !engine.pauses().any(Pauses.Purpose.CLIENT_COMMAND)) {
            return false;
        }
        Command command = engine.commands().find(args);
        return engine.pauses()
                .holds(command != null && (command.flags & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0);
    }

    boolean isRunning(Connection client) {
        return engine.dispatcher().running() == client;
    }

    /** Discards the client's transaction and watched keys. */
    void discard(Connection client) {
        engine.watches().discard(client);
    }

    // ---- input

    void received(Connection client, int bytes) {
        engine.startBatch();
        client.lastActiveMs = engine.nowMs();
        if (client.kind() != Caller.Kind.MASTER) {
            engine.stats.netInputBytes += bytes;
            engine.memoryCheck().coming(bytes);
        }
        engine.stats.readsProcessed++;
    }

    void protocolError(Connection client, ProtocolError error) {
        if (client.kind() == Caller.Kind.MASTER) {
            engine.log().warning(error.text() + " from the master: " + client.describe());
            client.lostTrack = true;
            client.kill(); // the stream is unusable; replication reconnects
            return;
        }
        engine.dispatcher().errorTo(client, error.text());
        client.closeAfterReply();
    }

    /**
     * Closes a client whose request or reply exhausted the heap. For the master link this forces a full resync, because
     * part of the stream is lost. Rethrows the error, which crashes the node, only if a value may be partially
     * modified.
     */
    void starved(Connection client, OutOfMemoryError error) {
        engine.memory().await();
        client.lostTrack = client.kind() == Caller.Kind.MASTER;
        engine.dispatcher().giveUp(error);
        client.kill();
        Warnings.log(engine.log(), "Out of memory serving a client; closing its connection", error);
    }

    void checkQueryBuffer(Connection client) {
        if (client.parser.isStarved()) {
            client.lostTrack = client.kind() == Caller.Kind.MASTER;
            engine.stats.queryLimitDisconnections++;
            client.kill();
        } else if (client.parser.restBytes() > engine.settings().queryBufferLimitBytes
                && client.kind() != Caller.Kind.MASTER) {
            engine.log().fault("Closing client that reached max query buffer length: " + client.describe());
            engine.stats.queryLimitDisconnections++;
            client.kill();
        }
    }

    /** Schedules the client's buffered requests for the end of this iteration. */
    void resumable(Connection client) {
        if (!client.resumable) {
            resumable.add(client);
            client.resumable = true;
        }
    }

    /**
     * Defers the client's remaining requests to the next iteration, because it has reached its output limit for this
     * one.
     */
    void runLater(Connection client) {
        if (later.isEmpty() && !holds) {
            engine.timers().after(0, this::runThoseLater);
        }
        if (!later.contains(client)) {
            later.add(client);
        }
    }

    private void runThoseLater() {
        ArrayList<Connection> due = later;
        later = new ArrayList<>();
        due.forEach(this::resumable);
    }

    /** Runs the buffered requests of unblocked clients. */
    void runResumed() {
        while (!resumable.isEmpty()) {
            engine.startBatch();
            ArrayList<Connection> batch = resumable;
            resumable = new ArrayList<>();
            for (Connection client : batch) {
                client.resumable = false;
                if (!client.closed && client.isHeard()) {
                    client.resume();
                    client.forgetIfDone();
                }
            }
            engine.waiters().serve();
        }
    }

    // ---- output

    void touched(Connection client) {
        if (!client.touched && !client.closed) {
            touched.add(client); // before setting the flag, because this can run out of memory
            client.touched = true;
        }
    }

    void checkOutput(Connection client, long queuedBytes) {
        outputLimits.check(client, queuedBytes);
    }

    OutputLimits outputLimits() {
        return outputLimits;
    }

    /** Holds the replies of this and later iterations until {@link #release}. */
    void hold() {
        holdsAll &= holds;
        holds = true;
    }

    /**
     * Sends the replies of the iteration in which the hold began. Later replies follow at the end of this iteration.
     */
    void release() {
        holds = false;
        for (int i = 0; i < held.size(); i++) {
            Connection client = held.get(i);
            if (!client.closed) {
                try {
                    flush(client, client.heldBytes);
                } catch (OutOfMemoryError e) {
                    starved(client, e);
                }
            }
        }
        held.clear();
        if (!later.isEmpty()) {
            engine.timers().after(0, this::runThoseLater);
        }
    }

    private void noteHeld() {
        ArrayList<Connection> empty = held;
        held = touched;
        touched = empty;
        for (int i = 0; i < held.size(); i++) {
            Connection client = held.get(i);
            client.heldBytes = client.out.length();
            client.touched = false;
        }
        holdsAll = true;
    }

    /** Sends all pending replies, unless they are held. */
    void flush() {
        longReplies.endOfTurn();
        if (!resumable.isEmpty()) { // unblocked by an AOF fsync just now; wake the loop for another iteration
            engine.timers().after(0, () -> {});
        }
        if (holds) {
            if (!holdsAll) {
                noteHeld();
            }
            return;
        }
        Scrutiny scrutiny = engine.dispatcher().scrutiny();
        if (scrutiny == null) {
            flushTouched();
        } else {
            scrutiny.beforeReplies();
            flushTouched();
            scrutiny.afterReplies();
            engine.dispatcher().lookAway();
        }
    }

    private void flushTouched() {
        if (touched.isEmpty()) {
            return;
        }
        ArrayList<Connection> batch = touched;
        touched = spare;
        for (int i = 0; i < batch.size(); i++) {
            Connection client = batch.get(i);
            client.touched = false;
            if (!client.closed) {
                try {
                    flush(client, client.out.length());
                } catch (OutOfMemoryError e) {
                    starved(client, e);
                }
            }
        }
        batch.clear();
        spare = batch;
    }

    LongReplies longReplies() {
        return longReplies;
    }

    Memory memory() {
        return engine.memory();
    }

    private void flush(Connection client, int length) {
        Stream stream = client.stream();
        if (stream == null || client.kind() == Caller.Kind.MASTER || client.hasLeft()) {
            client.out.truncate(0);
            client.batchStartBytes = 0;
            if (client.kind() == Caller.Kind.MASTER && client.closeAfterReply) {
                client.kill();
            }
            client.forgetIfDone();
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
        if (client.out.isCut() || (length > Memory.SMALL_BYTES && !outputLimits.hasRoom(client, length))) {
            outputLimits.close(client);
            return;
        }
        if (length > 0) {
            if (length > Memory.SMALL_BYTES && length == client.out.length()) {
                stream.takeOver(client.out.take(), length);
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
            forget(client);
            stream.close();
        } else if (client.kind() == Caller.Kind.CLIENT && stream.queuedBytes() > 0) {
            outputLimits.check(client, stream.queuedBytes());
        }
    }
}
