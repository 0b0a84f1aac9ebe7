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

/** The connections of a node: they come and go, have requests left to run, and replies left to send. */
final class Clients {
    private final Engine engine;
    private final OutputLimits outputLimits;
    private final LongReplies longReplies;
    private final KeyPrefetch prefetch = new KeyPrefetch();
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    ArrayList<Connection> touched = new ArrayList<>();
    /** Takes the place of {@link #touched} while that is gone through; otherwise empty. */
    private ArrayList<Connection> spare = new ArrayList<>();

    private ArrayList<Connection> resumable = new ArrayList<>();
    private ArrayList<Connection> later = new ArrayList<>();
    /** Who is owed replies that wait until what they promise is made to last. */
    private ArrayList<Connection> held = new ArrayList<>();

    private boolean holds;
    private boolean holdsAll;
    private long nextId = 1;

    Clients(Engine engine) {
        this.engine = engine;
        outputLimits = new OutputLimits(engine);
        longReplies = new LongReplies(engine, outputLimits);
    }

    // ---- coming and going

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

    /**
     * Somebody without a stream, who asks for one thing and must {@link #leave} then. No client, so he is not counted.
     */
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
     * Whether there is something to do yet that {@code client} had asked for before it left: what waits for its turn, as
     * requests do while Redis is busy. Who waits for others, or for the end of a pause, is let go.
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

    /** Nothing holds the client any more. */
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

    /** What our master has stored is not too long for us. */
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

    // ---- what connections ask of the engine

    Access access() {
        return engine.access();
    }

    Monitors monitors() {
        return engine.monitors();
    }

    void run(Connection client, Args args, boolean again) {
        engine.dispatcher().process(client, args, again);
    }

    /** Has the keys near that the next requests of {@code client} ask for; for how many it need not be asked again. */
    int foresee(Connection client) {
        return prefetch.run(engine.database(client.session.database()), client.parser);
    }

    /** Whether what {@code client} says has to wait: our master's stream, while a command is half done. */
    boolean isHeld(Connection client) {
        return client.kind() == Caller.Kind.MASTER && engine.innerCalls().isSuspended();
    }

    /** Whether {@code CLIENT PAUSE} holds that request: replicas are spared, but our master is a client like others. */
    boolean isPaused(Connection client, Args args) {
        if (client.kind() != Caller.Kind.MASTER || !engine.pauses().any(Pauses.Purpose.CLIENT_COMMAND)) {
            return false;
        }
        Command command = engine.commands().find(args);
        return engine.pauses()
                .holds(command != null && (command.flags & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0);
    }

    /** Whether a command of {@code client} is running. */
    boolean isRunning(Connection client) {
        return engine.dispatcher().running() == client;
    }

    /** Ends the client's transaction and its watches. */
    void discard(Connection client) {
        engine.watches().discard(client);
    }

    // ---- bytes in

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
            client.kill(); // its stream is of no use any more; replication connects anew
            return;
        }
        engine.dispatcher().errorTo(client, error.text());
        client.closeAfterReply();
    }

    /**
     * There was no memory for what a client wants, or is owed: it is his connection that ends. Our master's ends for
     * good, for without all of its stream the data are wrong: they begin anew. Only where a value may be half changed
     * the node ends.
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

    /** The client may have requests that nobody has run yet: they are run at the end of the turn. */
    void resumable(Connection client) {
        if (!client.resumable) {
            resumable.add(client);
            client.resumable = true;
        }
    }

    /** The client's replies are enough for this turn: its other requests are run in the next. */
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

    /** Runs the requests of those who waited. */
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

    // ---- bytes out

    void touched(Connection client) {
        if (!client.touched && !client.closed) {
            touched.add(client); // first: it may fail for want of memory
            client.touched = true;
        }
    }

    void checkOutput(Connection client, long queuedBytes) {
        outputLimits.check(client, queuedBytes);
    }

    OutputLimits outputLimits() {
        return outputLimits;
    }

    /** The replies of this turn, and all that follow, wait until {@link #release}. */
    void hold() {
        holdsAll &= holds;
        holds = true;
    }

    /** The replies that were there when they began to be held leave; the others at the end of the turn. */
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

    /** Sends all replies that were written since the last turn. */
    void flush() {
        longReplies.endOfTurn();
        if (!resumable.isEmpty()) { // they have heard only now that a log lasts, and go on in the next turn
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

    /** Who is answered at length, and when. */
    LongReplies longReplies() {
        return longReplies;
    }

    /** What connections may keep. */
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
        if (client.kind() == Caller.Kind.REPLICA && length > 0) { // it would take a reply for a part of the stream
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
