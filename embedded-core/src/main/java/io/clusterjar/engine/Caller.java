package io.clusterjar.engine;

import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * In whose name a command runs: whom it is judged by, what he has said of himself, and where he hears the reply, in his
 * own version of the protocol. A connection is a caller; whatever makes calls on a client's behalf is one of its own,
 * with a session and a writer of its own.
 */
public final class Caller {
    /** What a caller is, and so which checks a request of his has to pass. */
    public enum Kind {
        /** A client: all of them. */
        CLIENT,
        /** A replica of ours, a client that asked for our stream: no pause holds it, but keys are not its business. */
        REPLICA,
        /** Our master, whose stream we carry out as it is: none, and it hears no replies. */
        MASTER,
        /**
         * Somebody who stands beside the node and asks it for one thing: those of a client, but he is nobody that could
         * wait.
         */
        GUEST,
        /** The node itself: none. */
        NODE
    }

    private final Connection client;
    private final Session session;
    private final RespWriter out;
    private Kind kind;
    private @Nullable Caller outer;
    private int audience = Feed.ALL;

    Caller(Kind kind, Connection client, Session session, RespWriter out) {
        this.kind = kind;
        this.client = client;
        this.session = session;
        this.out = out;
    }

    /**
     * One who makes calls on this one's behalf, as a script does: with his rights, but a session of his own, in which
     * he begins in the same database, and replies that go to {@code out} in its version of the protocol.
     */
    public Caller within(RespWriter out) {
        Caller inner = new Caller(kind, client, new Session(session.user()), out);
        inner.outer = this;
        inner.beginAnew();
        return inner;
    }

    /** Forgets what it has said in its own session, and who hears of its changes: for one that is within another. */
    public void beginAnew() {
        Caller from = outer;
        if (from == null) {
            throw new IllegalStateException("this caller has no enclosing caller");
        }
        kind = from.kind;
        session.authenticate(from.session.user(), from.session.authenticated());
        session.database(from.session.database());
        session.readOnly(from.session.readOnly());
        session.asking(from.session.asking());
        session.noTouch(from.session.noTouch());
        audience = Feed.ALL;
    }

    /** Whether it calls on behalf of another. */
    public boolean isWithin() {
        return outer != null;
    }

    /** Who hears of what its calls change, as bits of {@link Feed}: all, unless it says otherwise. */
    int audience() {
        return audience;
    }

    /** Says whether the node's log and its replicas hear of what its calls change. */
    public void told(boolean log, boolean replicas) {
        audience = (log ? Feed.LOG : 0) | (replicas ? Feed.REPLICAS : 0);
    }

    /** What he is. */
    public Kind kind() {
        return kind;
    }

    void kind(Kind kind) {
        this.kind = kind;
    }

    /** The client for whom he calls. */
    public Connection client() {
        return client;
    }

    /** What he has said of himself. */
    public Session session() {
        return session;
    }

    /** Where replies to him go. */
    public RespWriter out() {
        return out;
    }

    /** Whether what he says is done without asking whether it may. */
    public boolean isObeyed() {
        return kind == Kind.MASTER || kind == Kind.NODE;
    }

    /** Whether he may only what his user may. */
    public boolean isRestricted() {
        return (kind == Kind.CLIENT || kind == Kind.REPLICA) && !session.user().isUnrestricted();
    }

    /** Whether he is a client that may everything and has begun nothing that would matter for its next request. */
    boolean isPlain() {
        return kind == Kind.CLIENT
                && session.authenticated()
                && session.user().isUnrestricted()
                && !session.transaction.active()
                && client.subscriptions() == 0
                && !client.monitor();
    }

    /** Whether he only hears of what others do: no pause holds a replica, nor {@code MONITOR}, and neither has keys. */
    boolean looksOn() {
        return kind == Kind.REPLICA || client.monitor();
    }

    /** Whether he can be made to wait for a reply. */
    boolean canWait() {
        return kind != Kind.GUEST && kind != Kind.NODE;
    }
}
