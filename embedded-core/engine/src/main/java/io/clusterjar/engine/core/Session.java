package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.command.CommandTrait;
import org.jspecify.annotations.Nullable;

/** The connection state that a caller sets with commands and that {@code RESET} clears. */
public final class Session {
    /** The write that joins the current request. */
    @Nullable
    FollowUp followUp;

    private static final String CLIENT_PREFIX = "client|";

    final Transaction transaction = new Transaction();
    final ReplyMode replies = new ReplyMode();
    private User user;
    private boolean authenticated = true;
    private boolean administrative;
    private String name = "";
    private int database;
    private boolean readOnly;
    private boolean asking;
    private boolean caching;
    private boolean noEvict;
    private boolean noTouch;
    private boolean followsRedirects;
    private boolean importSource;

    Session(User user) {
        this.user = user;
    }

    /**
     * Restores the defaults, except for watched keys ({@link WatchedKeys#discard}) and the user
     * ({@link #authenticate}).
     */
    void reset() {
        replies.reset();
        name = "";
        database = 0;
        readOnly = false;
        asking = false;
        caching = false;
        noEvict = false;
        noTouch = false;
    }

    public boolean inTransaction() {
        return transaction.isActive();
    }

    public Transaction transaction() {
        return transaction;
    }

    public ReplyMode replies() {
        return replies;
    }

    public User user() {
        return user;
    }

    /** Returns true if the client has authenticated, or connected when that was not required. */
    public boolean authenticated() {
        return authenticated;
    }

    void authenticate(User user, boolean verified) {
        this.user = user;
        authenticated = verified;
    }

    /** Returns true if the deployment's own operations use this session. They call commands by their original names. */
    public boolean isAdministrative() {
        return administrative;
    }

    /** Exempts this session from ACL rules and from {@code rename-command}. */
    void makeAdministrative(User superuser) {
        authenticate(superuser, true);
        administrative = true;
    }

    /** Returns the name set by {@code CLIENT SETNAME}, or an empty string. */
    public String name() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public int database() {
        return database;
    }

    /** Selects a database. The caller must validate the index. */
    public void setDatabase(int index) {
        database = index;
    }

    /** Returns true after {@code READONLY}. */
    public boolean readOnly() {
        return readOnly;
    }

    public void setReadOnly(boolean readOnly) {
        this.readOnly = readOnly;
    }

    /** Returns true if {@code ASKING} applies to this command or transaction. */
    public boolean asking() {
        return asking;
    }

    /** Sets the {@code ASKING} flag, which is cleared after the next command. */
    public void setAsking(boolean asking) {
        this.asking = asking;
    }

    /** Returns true if {@code CLIENT CACHING} applies to this command or transaction. */
    public boolean caching() {
        return caching;
    }

    /** Sets the {@code CLIENT CACHING} flag, which is cleared after the next command other than {@code CLIENT}. */
    public void setCaching(boolean caching) {
        this.caching = caching;
    }

    public boolean noEvict() {
        return noEvict;
    }

    public void setNoEvict(boolean noEvict) {
        this.noEvict = noEvict;
    }

    /** Returns true if {@code CLIENT NO-TOUCH} is on, so that accesses do not update LRU or LFU data. */
    public boolean noTouch() {
        return noTouch;
    }

    public void setNoTouch(boolean noTouch) {
        this.noTouch = noTouch;
    }

    /** Returns true after {@code CLIENT CAPA redirect}, which {@code RESET} does not undo. */
    public boolean followsRedirects() {
        return followsRedirects;
    }

    public void setFollowsRedirects() {
        followsRedirects = true;
    }

    /** Returns true if {@code CLIENT IMPORT-SOURCE} is on, which {@code RESET} does not undo. */
    public boolean isImportSource() {
        return importSource;
    }

    public void setImportSource(boolean importSource) {
        this.importSource = importSource;
    }

    /**
     * Clears the one-shot flags after each request, including rejected ones.
     *
     * @param command null if the command is unknown
     */
    void endOfCommand(@Nullable Command command) {
        if ((asking || caching) && !transaction.isActive()) {
            asking &= command != null && command.trait == CommandTrait.ASKING;
            caching &= command != null && command.name().startsWith(CLIENT_PREFIX);
        }
        followUp = null;
        replies.endOfCommand();
    }

    /** Returns true if the client has the kind of name that sentinels give their connections. */
    public boolean isSentinel() {
        return name().startsWith("sentinel-");
    }
}
