package io.clusterjar.engine.core;

import io.clusterjar.engine.protocol.RespWriter;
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
        IN_PROCESS,
        /** The node itself. No check applies. */
        NODE
    }

    private final Connection client;
    private final Session session;
    private final RespWriter out;
    private Kind kind;
    private @Nullable Caller outer;
    private int targets = PropagationSink.ALL;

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
    public Caller nested(RespWriter out) {
        Caller inner = new Caller(kind, client, new Session(session.user()), out);
        inner.outer = this;
        inner.reset();
        return inner;
    }

    /**
     * Resets the session of a nested caller from the enclosing caller, and restores the default propagation targets.
     */
    public void reset() {
        Caller from = outer;
        if (from == null) {
            throw new IllegalStateException("this caller has no enclosing caller");
        }
        kind = from.kind;
        session.authenticate(from.session.user(), from.session.authenticated());
        session.setDatabase(from.session.database());
        session.setReadOnly(from.session.readOnly());
        session.setAsking(from.session.asking());
        session.setNoTouch(from.session.noTouch());
        targets = PropagationSink.ALL;
    }

    public boolean isNested() {
        return outer != null;
    }

    /** Returns the propagation targets of this caller's writes, as {@link PropagationSink} flags. */
    int targets() {
        return targets;
    }

    /** Selects the propagation targets, as {@code redis.set_repl} does. */
    public void setTargets(boolean aof, boolean replicas) {
        targets = (aof ? PropagationSink.AOF : 0) | (replicas ? PropagationSink.REPLICAS : 0);
    }

    public Kind kind() {
        return kind;
    }

    void setKind(Kind kind) {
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
    public boolean mustObey() {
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
                && !session.transaction.isActive()
                && client.subscriptions() == 0
                && !client.isMonitor();
    }

    /** Returns true for replicas and monitors, which are exempt from pauses and must not access keys. */
    boolean isReplicaOrMonitor() {
        return kind == Kind.REPLICA || client.isMonitor();
    }

    boolean canBlock() {
        return kind != Kind.IN_PROCESS && kind != Kind.NODE;
    }
}
