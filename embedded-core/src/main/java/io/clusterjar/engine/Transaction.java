package io.clusterjar.engine;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The queued commands and watched keys of one client, like Redis' {@code multiState}. */
public final class Transaction {
    /** A queued command with its own copy of the arguments. */
    public record Queued(Command command, Args args) {}

    /** Flags that a transaction has if any of its commands has them. */
    private static final int DOES = CommandFlag.READONLY
            | CommandFlag.WRITE
            | CommandFlag.DENYOOM
            | CommandFlag.MAY_REPLICATE
            | CommandFlag.NO_ASYNC_LOADING;
    /** Flags that a transaction has only if all of its commands have them. */
    private static final int SERVED = CommandFlag.STALE | CommandFlag.LOADING;

    private final List<Queued> queue = new ArrayList<>();
    final List<Watches.Watched> watched = new ArrayList<>();
    private boolean active;
    private boolean aborted;
    private boolean dirtyWatch;
    private int flagsOfAny;
    private int flagsOfAll = -1;
    private long queuedBytes;

    Transaction() {}

    /** Returns true between {@code MULTI} and {@code EXEC} or {@code DISCARD}. */
    public boolean active() {
        return active;
    }

    public List<Queued> queue() {
        return Collections.unmodifiableList(queue);
    }

    /** Returns true if a command was rejected while queueing, so that {@code EXEC} will abort. */
    public boolean aborted() {
        return aborted;
    }

    /** Returns true if a watched key has changed, so that {@code EXEC} will return null. */
    public boolean dirtyWatch() {
        return dirtyWatch;
    }

    /** Combines the flags of {@code EXEC} with those of the queued commands. */
    int flagsOfExec(int own) {
        return (own | (flagsOfAny & DOES)) & (flagsOfAll | ~SERVED);
    }

    /** Returns the size of the queued arguments, for {@code multi-mem}. */
    public long queuedBytes() {
        return queuedBytes;
    }

    void begin() {
        active = true;
    }

    void add(Command command, Args args, int flags) {
        if (aborted || dirtyWatch) {
            return; // the transaction will not run
        }
        Args own = args.detach();
        queue.add(new Queued(command, own));
        queuedBytes += own.buffer().length;
        flagsOfAny |= flags;
        flagsOfAll &= flags;
    }

    void abort() {
        if (active) {
            aborted = true;
        }
    }

    void watchedKeyChanged() {
        dirtyWatch = true;
    }

    void watchForgotten() {
        dirtyWatch = false;
    }

    /** Ends the transaction. {@link Watches#discard} also removes the watched keys. */
    void end() {
        queue.clear();
        active = false;
        aborted = false;
        dirtyWatch = false;
        flagsOfAny = 0;
        flagsOfAll = -1;
        queuedBytes = 0;
    }
}
