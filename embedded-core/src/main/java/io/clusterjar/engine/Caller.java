package io.clusterjar.engine;

import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * The context in which a command runs: kind of caller, session and reply writer. Each connection has one. A script has
 * a nested caller with its own session, writer and protocol version.
 */
public final class Caller {
    /** The kind of caller, which determines the checks that apply. */
    public enum Kind {
        /** A normal client. All checks apply. */
        CLIENT,
        /** A replica of this node. It is exempt from pauses and must not access keys. */
        REPLICA,
        /** This node's master. No check applies, and replies are discarded. */
        MASTER,
        /** An in-process caller with a single request. It is checked like a client but cannot block. */
        GUEST,
        /** The node itself. No check applies. */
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
     * Creates a nested caller, as for a script. It has the same user and starts in the same database, but has its own
     * session and replies to {@code out}.
     */
    public Caller within(RespWriter out) {
        Caller inner = new Caller(kind, client, new Session(session.user()), out);
        inner.outer = this;
        inner.beginAnew();
        return inner;
    }

    /**
     * Resets the session of a nested caller from the enclosing caller, and restores the default propagation targets.
     */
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

    public boolean isWithin() {
        return outer != null;
    }

    /** Returns the propagation targets of this caller's writes, as {@link Feed} flags. */
    int audience() {
        return audience;
    }

    /** Selects the propagation targets, as {@code redis.set_repl} does. */
    public void told(boolean log, boolean replicas) {
        audience = (log ? Feed.LOG : 0) | (replicas ? Feed.REPLICAS : 0);
    }

    public Kind kind() {
        return kind;
    }

    void kind(Kind kind) {
        this.kind = kind;
    }

    public Connection client() {
        return client;
    }

    public Session session() {
        return session;
    }

    public RespWriter out() {
        return out;
    }

    /** Returns true if no check applies, like Redis' {@code mustObeyClient}. */
    public boolean isObeyed() {
        return kind == Kind.MASTER || kind == Kind.NODE;
    }

    /** Returns true if ACL rules must be evaluated. */
    public boolean isRestricted() {
        return (kind == Kind.CLIENT || kind == Kind.REPLICA) && !session.user().isUnrestricted();
    }

    /**
     * Returns true for an authenticated, unrestricted client that is not in a transaction, subscribed or monitoring.
     */
    boolean isPlain() {
        return kind == Kind.CLIENT
                && session.authenticated()
                && session.user().isUnrestricted()
                && !session.transaction.active()
                && client.subscriptions() == 0
                && !client.monitor();
    }

    /** Returns true for replicas and monitors, which are exempt from pauses and must not access keys. */
    boolean looksOn() {
        return kind == Kind.REPLICA || client.monitor();
    }

    boolean canWait() {
        return kind != Kind.GUEST && kind != Kind.NODE;
    }
}
