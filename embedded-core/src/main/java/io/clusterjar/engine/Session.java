package io.clusterjar.engine;

import io.clusterjar.command.CommandTrait;
import io.clusterjar.engine.acl.User;
import org.jspecify.annotations.Nullable;

/**
 * What a caller has said of himself, and what holds for his commands because of it: everything that {@code RESET} takes
 * back.
 */
public final class Session {
    /** What the names of the subcommands of {@code CLIENT} begin with. */
    private static final String OF_CLIENT = "client|";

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

    Session(User user) {
        this.user = user;
    }

    /** As at first. Watches are ended by {@link Watches#discard}, who it is by {@link #authenticate}. */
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

    /** Whether it is between {@code MULTI} and {@code EXEC}. */
    public boolean inTransaction() {
        return transaction.active();
    }

    /** Its transaction and the keys that it watches. */
    public Transaction transaction() {
        return transaction;
    }

    /** Whether it wants to hear replies. */
    public ReplyMode replies() {
        return replies;
    }

    /** The user it authenticated as. */
    public User user() {
        return user;
    }

    /** Whether it authenticated, or came when nobody had to. */
    public boolean authenticated() {
        return authenticated;
    }

    void authenticate(User user, boolean proven) {
        this.user = user;
        authenticated = proven;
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

    /** {@code CLIENT SETNAME}; empty when it has none. */
    public String name() {
        return name;
    }

    /** Sets the name. */
    public void name(String name) {
        this.name = name;
    }

    /** Number of its database. */
    public int database() {
        return database;
    }

    /** Turns to another database; the caller has checked the number. */
    public void database(int index) {
        database = index;
    }

    /** {@code READONLY} was said: it reads from replicas. */
    public boolean readOnly() {
        return readOnly;
    }

    /** Sets what {@code READONLY} and {@code READWRITE} say. */
    public void readOnly(boolean readOnly) {
        this.readOnly = readOnly;
    }

    /** {@code ASKING} was said for this command or transaction. */
    public boolean asking() {
        return asking;
    }

    /** Sets what {@code ASKING} says; it ends with the next command. */
    public void asking(boolean asking) {
        this.asking = asking;
    }

    /** {@code CLIENT CACHING} was said for this command or transaction. */
    public boolean caching() {
        return caching;
    }

    /** Sets what {@code CLIENT CACHING} says; it ends with the next command that is none of {@code CLIENT}'s. */
    public void caching(boolean caching) {
        this.caching = caching;
    }

    /** {@code CLIENT NO-EVICT}. */
    public boolean noEvict() {
        return noEvict;
    }

    /** Sets {@code CLIENT NO-EVICT}. */
    public void noEvict(boolean noEvict) {
        this.noEvict = noEvict;
    }

    /** {@code CLIENT NO-TOUCH}: its reads do not count as use of a key. */
    public boolean noTouch() {
        return noTouch;
    }

    /** Sets {@code CLIENT NO-TOUCH}. */
    public void noTouch(boolean noTouch) {
        this.noTouch = noTouch;
    }

    /**
     * After each request, whether it was refused or not: what was said for one command only ends.
     *
     * @param command null when there is none of the name that was sent
     */
    void endOfCommand(@Nullable Command command) {
        if ((asking || caching) && !transaction.active()) {
            asking &= command != null && command.trait == CommandTrait.ASKING;
            caching &= command != null && command.name().startsWith(OF_CLIENT);
        }
        replies.endOfCommand();
    }
}
