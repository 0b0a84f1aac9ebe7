package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RequestParser;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.recording.ReplyProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client connection with its query and reply buffers, like Redis' {@code client}. The state that the client sets is
 * in its {@link #session()}; other packages {@link #attach} their own.
 *
 * <p>Requests run as they arrive. Replies accumulate in {@link #out()} and are sent at the end of the iteration. Used
 * on the node's thread only.
 */
public final class Connection implements StreamHandler {
    /** Reply bytes per client and iteration. Further requests run in the next iteration. */
    static final int ITERATION_OUTPUT_LIMIT = 1024 * 1024;

    /** The address that Redis reports for a client without a socket. */
    private static final String NO_ADDRESS = "?:0";

    private final Clients clients;
    private final @Nullable Stream stream;
    private final long id;

    final RequestParser parser;
    final RespWriter out;
    final Session session;
    final Caller caller;
    private final PendingPushes pushes;

    @Nullable
    BlockingState blocking;

    /** A postponed request that runs at the end of the iteration. */
    @Nullable
    Args postponed;

    /** True if the {@link #postponed} request was postponed before any check. */
    boolean delayed;
    /** True if Redis would not have read the request earlier, so monitors have not seen it. */
    boolean unread;
    /** The request fault to apply after an injected delay. */
    @Nullable
    RequestAction pendingAction;
    /** Arrival of the last request, in the deployment's base time. Set only while requests are intercepted. */
    long arrivalNs;

    /** Set by {@link RequestRecorder} at the first request, unless the connection is {@link #unrecorded}. */
    @Nullable
    ReplyProgress replyProgress;

    boolean unrecorded;
    /** Bytes received from the stream. */
    private long inputBytes;
    /** The recorder's flags for the changes that the running request has made. */
    int changes;

    boolean pending;
    /** Number of bytes to send when held replies are released. */
    int heldBytes;
    /** Null unless the node confirms its replies. */
    @Nullable
    ReplyHold hold;

    /** Where the output of the current batch of requests starts in {@link #out}; see {@link OutputLimits}. */
    int batchStartBytes;
    /** How many bytes of requests were consumed when the current batch started. */
    private long batchStartRequestBytes;
    /** Where the output of the running request starts to be discarded if replies are off when the request ends. */
    int mutedFromBytes;

    long completedCommands;
    /** The value of {@link #completedCommands} when a request was last rejected. */
    long completedAtRejection = -1;

    /** Bytes passed to the stream. */
    long sentBytes;

    boolean resumable;
    boolean closed;
    /** True once the peer has closed. The connection is kept until its pending requests have run. */
    private boolean peerClosed;

    /** True once the peer has sent its last request. Unlike a closed peer, it still gets the replies. */
    private boolean inputEnded;

    boolean closeAfterReply;
    boolean needsFullResync;

    @Nullable
    FailedCommand failedCommand;

    boolean unblocked;
    long softLimitSinceMs = -1;
    long createdMs;
    long lastActiveMs;
    /** Memory use at the last measurement by {@link ClientEviction}. */
    long measuredBytes;

    @Nullable
    Command lastCommand;

    /** If set, receives the requests instead of the dispatcher, even while the client is blocked. */
    private @Nullable Consumer<Args> requestHandler;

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
                ? new RespWriter(clients.largeReplies().memoryOf(this))
                : kind == Caller.Kind.IN_PROCESS ? new RespWriter(clients.memory()) : new RespWriter();
        pushes = new PendingPushes(clients.memory());
        this.id = id;
        session = new Session(clients.access().users().defaultUser());
        parser.unauthenticated(new BooleanSupplier() {
            @Override
            public boolean getAsBoolean() {
                return requiresAuth();
            }
        });
        caller = new Caller(kind, this, session, out);
        createdMs = nowMs;
        lastActiveMs = nowMs;
    }

    // ---- input

    @Override
    public void onData(Stream source, byte[] bytes, int offset, int length) {
        inputBytes += length;
        if (replyProgress != null) {
            boolean waiting = blocking != null || postponed != null;
            replyProgress.onInput(parser.consumedBytes() - (waiting ? 1 : 0), inputBytes, source.inputDelayNs());
        }
        feed(bytes, offset, length);
    }

    /** Parses and runs requests. Replication calls this directly for the master link. */
    public void feed(byte[] bytes, int offset, int length) {
        if (closed || closeAfterReply) {
            return;
        }
        try {
            clients.onReceived(this, length);
            markPending(); // an incomplete request also uses memory
            parser.feed(bytes, offset, length);
            runRequests();
            if (!closed) {
                clients.checkQueryBuffer(this);
            }
            if (!closed && hold != null && hold.throttled) {
                hold.limitInput();
            }
        } catch (RespProtocolException e) {
            clients.onProtocolError(this, e);
        } catch (OutOfMemoryError e) {
            clients.onOutOfMemory(this, e);
        }
    }

    /** Runs the requests that arrived while the client was blocked. */
    void resume() {
        unblocked = false;
        try {
            runPostponed();
            runRequests();
        } catch (OutOfMemoryError e) {
            clients.onOutOfMemory(this, e);
        }
        if (onResumed != null && !closed) {
            onResumed.run();
        }
    }

    private void runPostponed() {
        Args args = postponed;
        if (args != null && !clients.isSuspended(this) && !clients.isPaused(this, args)) {
            postponed = null;
            run(args, !delayed);
            delayed = false;
            unread = false;
            pendingAction = null;
        }
    }

    private void run(Args args, boolean retry) {
        clients.run(this, args, retry);
        if (!session.inTransaction() && !isStreamEnded()) {
            appliedBytes = parser.consumedBytes();
        }
        clients.outputLimits().closeIfBatchTooLarge(this);
        if (parser.consumedBytes() - batchStartRequestBytes >= OutputLimits.REQUEST_BATCH_BYTES) {
            batchStartRequestBytes = parser.consumedBytes();
            clients.outputLimits().endBatch(clients.pending);
        }
    }

    /** Runs complete requests until one blocks or closes the connection. */
    void runRequests() {
        int prefetched = 0;
        try {
            while (mayRun()) {
                Args args = parser.next();
                if (args == null) {
                    break;
                }
                if (--prefetched < 0) {
                    prefetched = clients.prefetchKeys(this);
                }
                if (requestHandler != null) {
                    requestHandler.accept(args);
                    continue;
                }
                if (clients.isPaused(this, args)) {
                    postponed = args.detach();
                    delayed = true; // not checked yet
                    break;
                }
                run(args, false);
            }
            if (!closed) {
                parser.retainUnread();
            }
        } catch (RespProtocolException e) {
            clients.onProtocolError(this, e);
        }
    }

    private boolean mayRun() {
        boolean blocked =
                requestHandler == null && (blocking != null || postponed != null || clients.isSuspended(this));
        if (closed || closeAfterReply || isStreamEnded() || blocked) {
            return false;
        }
        if (out.length() > ITERATION_OUTPUT_LIMIT) {
            clients.defer(this);
            return false;
        }
        return true;
    }

    /** Requests that arrived before the close still run, because Redis would have read them first. */
    @Override
    public void onClose(Stream source, CloseCause cause) {
        peerClosed = true;
        removeIfDone();
        if (lastCommand == null && !source.tlsFailure().isEmpty()) {
            clients.onTlsFailure(this, source.tlsFailure());
        }
    }

    @Override
    public boolean deferClose(Stream source) {
        inputEnded = requestHandler == null && clients.owesReplies(this);
        removeIfDone();
        return inputEnded;
    }

    boolean hasInputEnded() {
        return inputEnded;
    }

    boolean isPeerClosed() {
        return peerClosed;
    }

    /** Ends a client whose input has ended, unless it has pending requests. */
    void removeIfDone() {
        if (peerClosed && (requestHandler != null || !clients.hasPendingWork(this))) {
            clients.remove(this);
        } else if (inputEnded && !closeAfterReply && !clients.hasPendingWork(this) && !awaitsRound()) {
            closeAfterReply();
            clients.blockedClients().end(this); // the peer may be gone, so it must not take an element
        }
    }

    /** Returns true if further requests wait for the confirmation of earlier ones. */
    boolean awaitsRound() {
        return hold != null && (hold.deferred || hold.throttled);
    }

    @Override
    public void onDrained(Stream source) {
        softLimitSinceMs = -1;
    }

    /**
     * Passes requests to {@code handler} instead of running them, even while the client is blocked. Null restores
     * normal processing. Buffered requests are passed at the end of the iteration.
     */
    public void setRequestHandler(@Nullable Consumer<Args> handler) {
        requestHandler = handler;
        if (handler != null) {
            clients.scheduleResume(this);
        }
    }

    /** Returns true if requests can be consumed now. */
    boolean acceptsRequests() {
        return blocking == null || requestHandler != null;
    }

    // ---- output

    /** Returns the reply buffer. Call {@link #markPending()} after writing to it outside the client's own command. */
    public RespWriter out() {
        return out;
    }

    /** Schedules the output to be sent, and the client to be measured for eviction, at the end of the iteration. */
    public void markPending() {
        clients.markPending(this);
    }

    /**
     * Returns the writer for a push message. While the client's own command runs, pushes are buffered and follow its
     * reply.
     */
    public RespWriter pushOut() {
        clients.markPending(this);
        return clients.isRunning(this) || isInLongRunningCommand() ? pushes.out(out.version()) : out;
    }

    /**
     * Returns the writer for a push that acts as a reply, such as a subscription confirmation. {@code CLIENT REPLY}
     * does not suppress it.
     */
    public RespWriter confirmationOut(RespWriter reply) {
        return isMuted() ? pushOut() : reply;
    }

    /** Appends the pushes that were buffered during the client's own command, unless it has only paused. */
    void appendPushes() {
        if (!isInLongRunningCommand()) {
            pushes.moveTo(out);
        }
    }

    private boolean isInLongRunningCommand() {
        return blocking != null && blocking.isLongRunningCommand();
    }

    boolean isMuted() {
        return session.replies.isMuted() || caller.kind() == Caller.Kind.MASTER;
    }

    public boolean hasPendingOutput() {
        return outputBytes() > 0;
    }

    /** Shrinks the buffers of an idle connection. */
    void shrink() {
        parser.shrink();
        out.shrink();
        if (stream != null) {
            stream.shrink();
        }
    }

    /** Returns the number of reply bytes that the network has not yet accepted. */
    public long outputBytes() {
        return out.length() + (stream == null || peerClosed ? 0 : stream.queuedBytes());
    }

    // ---- closing

    /** Closes the connection after its pending replies have been sent. */
    public void closeAfterReply() {
        closeAfterReply = true;
        clients.markPending(this);
    }

    /** Returns true if a closing connection has nothing more to send. */
    boolean isDone() {
        return closeAfterReply && (out.length() == 0 || (hold != null && hold.isFinished()));
    }

    public boolean isClosing() {
        return closeAfterReply;
    }

    /**
     * Closes the connection now. The peer reads the data already sent and then end of stream. Unsent replies are lost.
     */
    public void kill() {
        if (closed) {
            return;
        }
        clients.remove(this);
        if (stream != null) {
            stream.closeNow();
        }
    }

    /** Closes the master link and forces a full resync. */
    void killAndResync() {
        needsFullResync = true;
        kill();
    }

    /** Returns true if the replication stream cannot be continued, as after a protocol error or lack of memory. */
    public boolean needsFullResync() {
        return needsFullResync;
    }

    /** Returns the command of the master before which the replication stream has stopped, or null. */
    public @Nullable FailedCommand failedCommand() {
        return failedCommand;
    }

    /** Returns true if no further command of the master runs or counts as applied. */
    public boolean isStreamEnded() {
        return needsFullResync || failedCommand != null;
    }

    /** Adds a task that runs when the connection closes for any reason. */
    public void onClosed(Runnable task) {
        onClosed.add(task);
    }

    /** Sets a task that runs each time postponed requests have been run. */
    public void onResumed(Runnable task) {
        onResumed = task;
    }

    void notifyClosed() {
        closed = true;
        for (Runnable task : onClosed) {
            task.run();
        }
        onClosed.clear();
    }

    // ---- identity

    /** Returns the stream, or null if there is no peer. */
    public @Nullable Stream stream() {
        return stream;
    }

    /** Translates a node address for this client. A client view has its own ports. */
    public Address translate(Address node) {
        return stream == null ? node : stream.translate(node);
    }

    /** Reverses {@link #translate}. */
    public Address untranslate(Address translated) {
        return stream == null ? translated : stream.translateBack(translated);
    }

    public boolean usesTls() {
        return tls;
    }

    void setTls(boolean enabled) {
        tls = enabled;
    }

    /** Returns the unique, increasing client ID. */
    public long id() {
        return id;
    }

    public Caller.Kind kind() {
        return caller.kind();
    }

    public ServerProfile profile() {
        return clients.profile();
    }

    public Session session() {
        return session;
    }

    /**
     * Turns the client into a replica. Its requests ({@code REPLCONF ACK}) still run here, but the caller now writes
     * directly to {@link #stream()}. Any reply closes the connection.
     */
    public void becomeReplica() {
        caller.setKind(Caller.Kind.REPLICA);
    }

    boolean requiresAuth() {
        return !session.authenticated() && clients.access().requiresAuth();
    }

    public void authenticate(User user) {
        session.authenticate(user, true);
    }

    /** Reverts to the default user, and to the unauthenticated state if authentication is required. */
    public void deauthenticate() {
        session.authenticate(
                clients.access().users().defaultUser(), !clients.access().requiresAuth());
    }

    /** Implements {@code RESET}. The caller handles subscriptions and tracking. */
    public void reset() {
        clients.discard(this);
        setMonitor(false);
        setProtocolVersion(2);
        session.reset();
        deauthenticate();
    }

    public int protocolVersion() {
        return out.version();
    }

    /** Selects RESP2 or RESP3, starting with the next reply. */
    public void setProtocolVersion(int version) {
        out.version(version);
    }

    // ---- state

    public long createdMs() {
        return createdMs;
    }

    /** Returns the wall time of the last input or, for a normal client, output. */
    public long lastActiveMs() {
        return lastActiveMs;
    }

    /** Returns the last command, or null if there is none. */
    public @Nullable Command lastCommand() {
        return lastCommand;
    }

    public boolean isMonitor() {
        return monitor;
    }

    /** Returns the remote address in Redis' format. */
    public String remoteAddress() {
        return stream == null ? NO_ADDRESS : stream.remote().toBracketedString();
    }

    /** Returns the local address in Redis' format. */
    public String localAddress() {
        return stream == null ? NO_ADDRESS : stream.local().toBracketedString();
    }

    boolean isLocal() {
        return stream == null || stream.remote().isLoopback();
    }

    public void setMonitor(boolean monitor) {
        if (this.monitor != monitor) {
            this.monitor = monitor;
            clients.monitors().set(this, monitor);
        }
    }

    /** Returns true if the client is blocked or postponed. */
    public boolean isBlocked() {
        return blocking != null;
    }

    boolean awaitsReplyMemory() {
        return blocking != null && blocking.cause == BlockingState.Cause.REPLY_MEMORY;
    }

    /** Returns true if {@code CLIENT UNBLOCK} or a role change has unblocked the client in this iteration. */
    public boolean wasUnblocked() {
        return unblocked;
    }

    /** Returns the replication offset after the client's last write, for {@code WAIT}, or 0 if it has not written. */
    public long lastWriteOffset() {
        return lastWriteOffset;
    }

    void setLastWriteOffset(long offset) {
        lastWriteOffset = offset;
    }

    /**
     * Returns the number of request bytes executed, which a replica acknowledges. A transaction counts when it ends.
     */
    public long appliedBytes() {
        return appliedBytes;
    }

    public long receivedBytes() {
        return parser.consumedBytes();
    }

    /** Returns true if a newline has arrived since the last call. A replica sends one when it cannot acknowledge. */
    public boolean pollKeepalive() {
        return parser.pollEmptyRequest();
    }

    public long sentBytes() {
        return sentBytes;
    }

    /** Returns the size of the reply that the running request has written so far. */
    public int replyBytes() {
        return Math.max(0, out.length() - mutedFromBytes);
    }

    /** Returns the number of buffered request bytes, excluding the parsed arguments of an incomplete request. */
    public int queryBufferBytes() {
        return parser.pendingBytes();
    }

    /** Returns the size of the arguments of the running or incomplete request. */
    public int argsBytes() {
        return parser.argsBytes();
    }

    public int queryBufferCapacity() {
        return parser.bufferBytes();
    }

    /** Returns the number of subscribed channels, patterns and shard channels. */
    public int subscriptions() {
        return subscriptions;
    }

    /** Called by the subscription registry after each change. */
    public void setSubscriptions(int count) {
        subscriptions = count;
    }

    // ---- attachments

    public <T> @Nullable T attached(Class<T> type) {
        return attached.find(type);
    }

    /** Returns the attachment of the given type, creating it if necessary. */
    public <T> T attach(Class<T> type, Supplier<T> factory) {
        return attached.get(type, factory);
    }

    /** Returns the number of finished commands, including nested ones: {@code tot-cmds} in {@code CLIENT LIST}. */
    public long completedCommands() {
        return completedCommands;
    }

    /** Returns true if the previous request got an error without being executed. */
    public boolean wasLastRequestRejected() {
        return completedAtRejection == completedCommands;
    }

    /** Identifies the client in a log line, with the field names of {@code CLIENT LIST}. */
    public String describe() {
        return "id=" + id + " addr=" + remoteAddress() + " laddr=" + localAddress() + " name=" + session.name()
                + " qbuf="
                + queryBufferBytes() + " omem=" + outputBytes() + " cmd="
                + (lastCommand == null ? "NULL" : lastCommand.name()) + " user="
                + session.user().name();
    }

    @Override
    public String toString() {
        return "Connection[id=" + id + ", kind=" + kind() + "]";
    }
}
