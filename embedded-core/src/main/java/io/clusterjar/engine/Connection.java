package io.clusterjar.engine;

import io.clusterjar.engine.acl.User;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RequestParser;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.requests.Deed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection: the requests that come in over its stream, and the replies that it is owed. What the client
 * has said of itself is its {@link #session()}; what other rooms keep of it, they {@link #attach}.
 *
 * <p>Requests are run as they come; replies gather in {@link #out()} and leave at the end of the engine's turn.
 */
public final class Connection implements StreamHandler {
    /** Replies that one client may gather within a turn, in bytes; the rest of its requests is run in the next turn. */
    static final int TURN_OUTPUT_LIMIT = 1024 * 1024;

    /** What Redis calls the ends of a connection that there is none of. */
    private static final String NOWHERE = "?:0";

    private final Clients clients;
    private final @Nullable Stream stream;
    private final long id;
    private final long createdMs;

    final RequestParser parser;
    final RespWriter out;
    final Session session;
    final Caller caller;
    private final Pushes pushes;

    @Nullable
    Blocking blocking;

    /** The request that a pause has held and that goes on at the end of the turn. */
    @Nullable
    Args held;

    /** Whether the request that is {@link #held} had to wait before anybody had looked at it. */
    boolean delayed;
    /** Whether Redis would not have read it before, so that those who look on have not seen it. */
    boolean unread;
    /** What a test has decided to do with it then. */
    @Nullable
    Deed decided;
    /** When its last request came, by the deployment's base time; only where a test looks. */
    long askedNs;

    boolean touched;
    /** How much of what is written for it leaves when held replies do. */
    int heldBytes;

    /** Where the output of the current batch of requests starts in {@link #out}; see {@link OutputLimits}. */
    int batchStartBytes;
    /** How many bytes of requests were consumed when the current batch started. */
    private long batchStartRequestBytes;
    /** Where the output of the running request starts to be discarded if replies are off when the request ends. */
    int mutedFromBytes;

    boolean resumable;
    boolean closed;
    /** Whether the other side is gone; it is kept while something is to be done that was asked for before. */
    private boolean left;

    boolean closeAfterReply;
    boolean lostTrack;
    boolean unblocked;
    long softLimitSinceMs = -1;
    long lastActiveMs;
    /** What its buffers took when {@link ClientEviction} looked last. */
    long weighedBytes;

    @Nullable
    Command lastCommand;

    /** Who gets its requests instead of the engine, even while it waits. */
    private @Nullable Consumer<Args> reader;

    private boolean tls;
    private boolean monitor;
    private int subscriptions;
    private long appliedBytes;
    private long lastWriteOffset;
    private final Attachments attached = new Attachments();
    private final List<Runnable> onClosed = new ArrayList<>(0);
    private @Nullable Runnable onResumed;

    Connection(Clients clients, @Nullable Stream stream, long id, Caller.Kind kind, long nowMs) {
        this.clients = clients;
        this.stream = stream;
        parser = new RequestParser(clients.memory());
        out = stream != null
                ? new RespWriter(clients.longReplies().memoryOf(this))
                : kind == Caller.Kind.GUEST ? new RespWriter(clients.memory()) : new RespWriter();
        pushes = new Pushes(clients.memory());
        this.id = id;
        session = new Session(clients.access().users().first());
        parser.unauthenticated(this::isStranger);
        caller = new Caller(kind, this, session, out);
        createdMs = nowMs;
        lastActiveMs = nowMs;
    }

    // ---- bytes in

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        feed(bytes, offset, length);
    }

    /** Runs the requests in these bytes; for our master's connection, whose bytes another room receives. */
    public void feed(byte[] bytes, int offset, int length) {
        if (closed || closeAfterReply) {
            return;
        }
        try {
            clients.received(this, length);
            touch(); // also when no request has come whole: what has come takes memory
            parser.feed(bytes, offset, length);
            runRequests();
            if (!closed) {
                clients.checkQueryBuffer(this);
            }
        } catch (ProtocolError e) {
            clients.protocolError(this, e);
        } catch (OutOfMemoryError e) {
            clients.starved(this, e);
        }
    }

    /** Goes on with what it sent while it waited. */
    void resume() {
        unblocked = false;
        try {
            runHeld();
            runRequests();
        } catch (OutOfMemoryError e) {
            clients.starved(this, e);
        }
        if (onResumed != null && !closed) {
            onResumed.run();
        }
    }

    /** Runs the request that had to wait before it was run, if there is one. */
    private void runHeld() {
        Args args = held;
        if (args != null && !clients.isHeld(this) && !clients.isPaused(this, args)) {
            held = null;
            run(args, !delayed);
            delayed = false;
            unread = false;
            decided = null;
        }
    }

    private void run(Args args, boolean again) {
        clients.run(this, args, again);
        if (!session.inTransaction()) {
            appliedBytes = parser.consumedBytes();
        }
        clients.outputLimits().closeIfBatchTooLarge(this);
        if (parser.consumedBytes() - batchStartRequestBytes >= OutputLimits.REQUEST_BATCH_BYTES) {
            batchStartRequestBytes = parser.consumedBytes();
            clients.outputLimits().endBatch(clients.touched);
        }
    }

    /** Runs whole requests until one makes it wait or close. */
    void runRequests() {
        int foreseen = 0;
        try {
            while (mayRun()) {
                Args args = parser.next();
                if (args == null) {
                    break;
                }
                if (--foreseen < 0) {
                    foreseen = clients.foresee(this);
                }
                if (reader != null) {
                    reader.accept(args);
                    continue;
                }
                if (clients.isPaused(this, args)) {
                    held = args.detach();
                    delayed = true; // nobody has looked at it
                    break;
                }
                run(args, false);
            }
            if (!closed) {
                parser.keepRest();
            }
        } catch (ProtocolError e) {
            clients.protocolError(this, e);
        }
    }

    private boolean mayRun() {
        boolean waits = reader == null && (blocking != null || held != null || clients.isHeld(this));
        if (closed || closeAfterReply || waits) {
            return false;
        }
        if (out.length() > TURN_OUTPUT_LIMIT) {
            clients.runLater(this);
            return false;
        }
        return true;
    }

    /** What it had asked for before is done all the same: Redis would have read that first. */
    @Override
    public void onClose(Stream from, CloseCause cause) {
        left = true;
        forgetIfDone();
    }

    /** Whether nobody hears it any more, so that what is written for it is thrown away. */
    boolean hasLeft() {
        return left;
    }

    /** Forgets one that has left, unless something is still to be done for it. */
    void forgetIfDone() {
        if (left && (reader != null || !clients.owes(this))) {
            clients.forget(this);
        }
    }

    @Override
    public void onDrained(Stream from) {
        softLimitSinceMs = -1;
    }

    /**
     * Hands its requests to {@code taker} instead of running them, even while it waits; null ends that. What it has sent
     * already is handed over at the end of the turn.
     */
    public void handTo(@Nullable Consumer<Args> taker) {
        reader = taker;
        if (taker != null) {
            clients.resumable(this);
        }
    }

    /** Whether it has requests for somebody now. */
    boolean isHeard() {
        return blocking == null || reader != null;
    }

    // ---- bytes out

    /** Where its replies gather. Say {@link #touch()} after writing outside a call of its own. */
    public RespWriter out() {
        return out;
    }

    /** Makes what was written leave at the end of the turn, when {@link ClientEviction} weighs what it takes. */
    public void touch() {
        clients.touched(this);
    }

    /**
     * Where to write a push (a message, an invalidation) for it: a push does not break into the reply of a command that
     * it is running itself, but follows it. The bytes leave at the end of the turn.
     */
    public RespWriter pushOut() {
        clients.touched(this);
        return clients.isRunning(this) ? pushes.out(out.version()) : out;
    }

    /**
     * Where a command of its own writes a push that is its answer, as the confirmation of a subscription: to
     * {@code reply}, but past the wish not to be answered, which concerns replies only.
     */
    public RespWriter confirmTo(RespWriter reply) {
        return isMute() ? pushOut() : reply;
    }

    /** Lets the pushes follow that came while a command of its own ran. */
    void appendPushes() {
        pushes.moveTo(out);
    }

    /** Whether the reply of the command that runs is thrown away. */
    boolean isMute() {
        return session.replies.isMute() || caller.kind() == Caller.Kind.MASTER;
    }

    /** Whether replies are gathered that have not left. */
    public boolean pendingOutput() {
        return outputBytes() > 0;
    }

    /** It has been silent for a while, and there may be many like it: what holds nothing now need not be large. */
    void shrink() {
        parser.shrink();
        out.shrink();
        if (stream != null) {
            stream.shrink();
        }
    }

    /** Replies not yet taken by the network, in bytes. */
    public long outputBytes() {
        return out.length() + (stream == null || left ? 0 : stream.queuedBytes());
    }

    // ---- its end

    /** Closes it once its replies have left. */
    public void closeAfterReply() {
        closeAfterReply = true;
        clients.touched(this);
    }

    /** Whether it closes once its replies have left. */
    public boolean isClosing() {
        return closeAfterReply;
    }

    /**
     * Closes it at once and in order: the other side reads what has left already, then the end. Replies not sent are
     * lost.
     */
    public void kill() {
        if (closed) {
            return;
        }
        clients.forget(this);
        if (stream != null) {
            stream.closeNow();
        }
    }

    /** Closes it at once, our master's connection: nobody can go on where it ended. */
    void killForGood() {
        lostTrack = true;
        kill();
    }

    /** Whether nobody can go on where it ended: what came in was no request, or there was no memory to obey it. */
    public boolean lostTrack() {
        return lostTrack;
    }

    /** Runs {@code task} too when it is gone, whoever ended it. */
    public void onClosed(Runnable task) {
        onClosed.add(task);
    }

    /** Runs {@code task} whenever requests were run that had had to wait. */
    public void onResumed(Runnable task) {
        onResumed = task;
    }

    void closedNow() {
        closed = true;
        for (Runnable task : onClosed) {
            task.run();
        }
        onClosed.clear();
    }

    // ---- who it is

    /** The stream under it; null for one without a peer. */
    public @Nullable Stream stream() {
        return stream;
    }

    /** Where it finds {@code node}: a client behind a view of its own has ports of its own. */
    public Address translate(Address node) {
        return stream == null ? node : stream.translate(node);
    }

    /** The node's own address, where it says {@code told}. */
    public Address meant(Address told) {
        return stream == null ? told : stream.meant(told);
    }

    /** Whether it came by a door for TLS. */
    public boolean usesTls() {
        return tls;
    }

    void usesTls(boolean wanted) {
        tls = wanted;
    }

    /** Its number: unique, growing. */
    public long id() {
        return id;
    }

    /** What stands at the other side. */
    public Caller.Kind kind() {
        return caller.kind();
    }

    /** What the client has said of itself. */
    public Session session() {
        return session;
    }

    /**
     * Makes it a replica of ours. Its requests ({@code REPLCONF ACK}) go on being run here; what is sent to it, the
     * caller writes to {@link #stream()} from now on, and a reply ends it. {@link #onClosed} tells when it is gone.
     */
    public void becomeReplica() {
        caller.kind(Caller.Kind.REPLICA);
    }

    /** Whether it has to say who it is before anything else. */
    boolean isStranger() {
        return !session.authenticated() && clients.access().isGuarded();
    }

    /** It is {@code user} from now on. */
    public void authenticate(User user) {
        session.authenticate(user, true);
    }

    /** It is the first user again, and has to authenticate when that is asked of clients. */
    public void deauthenticate() {
        session.authenticate(clients.access().users().first(), !clients.access().isGuarded());
    }

    /**
     * {@code RESET}: discards, unwatches, and goes back to what it was at first. The caller handles subscriptions and
     * tracking.
     */
    public void reset() {
        clients.discard(this);
        monitor(false);
        protocolVersion(2);
        session.reset();
        deauthenticate();
    }

    /** 2 or 3. */
    public int protocolVersion() {
        return out.version();
    }

    /** Speaks RESP2 or RESP3 from the next reply on. */
    public void protocolVersion(int version) {
        out.version(version);
    }

    // ---- what is known of it

    /** When it came, wall time in milliseconds. */
    public long createdMs() {
        return createdMs;
    }

    /** When it last sent something or, as a client, was sent something, wall time in milliseconds. */
    public long lastActiveMs() {
        return lastActiveMs;
    }

    /** The command it sent last; null before the first. */
    public @Nullable Command lastCommand() {
        return lastCommand;
    }

    /** It sees all commands: {@code MONITOR}. */
    public boolean monitor() {
        return monitor;
    }

    /** Where it comes from, as Redis names it. */
    public String from() {
        return stream == null ? NOWHERE : stream.remote().inBrackets();
    }

    /** Where it has come to, as Redis names it. */
    public String to() {
        return stream == null ? NOWHERE : stream.local().inBrackets();
    }

    /** Whether it is of this machine. */
    boolean isLocal() {
        return stream == null || stream.remote().isLoopback();
    }

    /** Begins or ends monitoring. */
    public void monitor(boolean monitor) {
        if (this.monitor != monitor) {
            this.monitor = monitor;
            clients.monitors().set(this, monitor);
        }
    }

    /** Whether it waits: for keys, for acknowledgements, for the end of a pause. */
    public boolean isBlocked() {
        return blocking != null;
    }

    /** Whether it waits for memory for its reply. */
    boolean awaitsRoom() {
        return blocking != null && blocking.cause == Blocking.Cause.ROOM;
    }

    /** Whether {@code CLIENT UNBLOCK} or a change of the role has ended a wait of it in this turn. */
    public boolean wasUnblocked() {
        return unblocked;
    }

    /** Replication offset right after its last write: what {@code WAIT} waits for. 0 when it never wrote. */
    public long lastWriteOffset() {
        return lastWriteOffset;
    }

    void lastWriteOffset(long offset) {
        lastWriteOffset = offset;
    }

    /** Bytes of whole requests run so far; a transaction counts when it has ended. What a replica acknowledges. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** Bytes received and not yet run, but for the words that have come of a request which is not whole yet. */
    public int queryBufferBytes() {
        return parser.unusedBytes();
    }

    /** Bytes of the words of the request that is being run, or has not come whole yet. */
    public int wordsBytes() {
        return parser.wordsBytes();
    }

    /** Size of the buffer for bytes not yet run. */
    public int queryBufferCapacity() {
        return parser.bufferBytes();
    }

    /** Channels, patterns and shard channels it is subscribed to. */
    public int subscriptions() {
        return subscriptions;
    }

    /** Told by the registry of subscriptions after each change. */
    public void subscriptions(int count) {
        subscriptions = count;
    }

    // ---- what other rooms keep of it

    /** What was attached of that type, or null. */
    public <T> @Nullable T attached(Class<T> type) {
        return attached.find(type);
    }

    /** What was attached of that type; what {@code maker} makes when there is nothing yet. */
    public <T> T attach(Class<T> type, Supplier<T> maker) {
        return attached.get(type, maker);
    }

    /** Identifies the client in a log line, with the field names of {@code CLIENT LIST}. */
    public String describe() {
        return "id=" + id + " addr=" + from() + " laddr=" + to() + " name=" + session.name() + " qbuf="
                + queryBufferBytes() + " omem=" + outputBytes() + " cmd="
                + (lastCommand == null ? "NULL" : lastCommand.name()) + " user="
                + session.user().name();
    }

    @Override
    public String toString() {
        return "Connection[id=" + id + ", kind=" + kind() + "]";
    }
}
