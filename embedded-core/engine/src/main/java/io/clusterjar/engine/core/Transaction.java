package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The queued commands and watched keys of one client, like Redis' {@code multiState}. */
public final class Transaction {
    /** A queued command with its own copy of the arguments. */
    public record Queued(Command command, Args args) {}

    /** Flags that a transaction has if any of its commands has them. */
    private static final int ANY_COMMAND_FLAGS = CommandFlag.READONLY
            | CommandFlag.WRITE
            | CommandFlag.DENYOOM
            | CommandFlag.MAY_REPLICATE
            | CommandFlag.NO_ASYNC_LOADING;
    /** Flags that a transaction has only if all of its commands have them. */
    private static final int ALL_COMMAND_FLAGS = CommandFlag.STALE | CommandFlag.LOADING;

    private final List<Queued> queue = new ArrayList<>();
    final List<WatchedKeys.WatchedKey> watched = new ArrayList<>();
    private boolean active;
    private boolean aborted;
    private boolean dirtyWatch;
    private int flagsOfAny;
    private int flagsOfAll = -1;
    private long queuedBytes;
    private @Nullable Args lastSelect;

    Transaction() {}

    /** Returns true between {@code MULTI} and {@code EXEC} or {@code DISCARD}. */
    public boolean isActive() {
        return active;
    }

    public List<Queued> queue() {
        return Collections.unmodifiableList(queue);
    }

    /** Returns true if a command was rejected while queueing, so that {@code EXEC} will abort. */
    public boolean isAborted() {
        return aborted;
    }

    /** Returns true if a watched key has changed, so that {@code EXEC} will return null. */
    public boolean isDirtyWatch() {
        return dirtyWatch;
    }

    /** Combines the flags of {@code EXEC} with those of the queued commands. */
    int execFlags(int baseFlags) {
        return (baseFlags | (flagsOfAny & ANY_COMMAND_FLAGS)) & (flagsOfAll | ~ALL_COMMAND_FLAGS);
    }

    /** Returns the size of the queued arguments, for {@code multi-mem}. */
    public long queuedBytes() {
        return queuedBytes;
    }

    public int watchedKeyCount() {
        return watched.size();
    }

    /** Returns the database in which the next queued command will run, given the one that is selected now. */
    int nextDatabase(int selected) {
        try {
            return lastSelect == null ? selected : Math.max(0, Integer.parseInt(lastSelect.text(1)));
        } catch (NumberFormatException _) {
            return selected;
        }
    }

    void begin() {
        active = true;
    }

    void add(Command command, Args args, int flags) {
        if (aborted || dirtyWatch) {
            return; // the transaction will not run
        }
        Args copy = args.detach();
        queue.add(new Queued(command, copy));
        if (command.name().equals("select")) {
            lastSelect = copy;
        }
        queuedBytes += copy.buffer().length;
        flagsOfAny |= flags;
        flagsOfAll &= flags;
    }

    void abort() {
        if (active) {
            aborted = true;
        }
    }

    void markDirtyWatch() {
        dirtyWatch = true;
    }

    void clearDirtyWatch() {
        dirtyWatch = false;
    }

    /** Ends the transaction. {@link WatchedKeys#discard} also removes the watched keys. */
    void end() {
        queue.clear();
        active = false;
        aborted = false;
        dirtyWatch = false;
        flagsOfAny = 0;
        flagsOfAll = -1;
        queuedBytes = 0;
        lastSelect = null;
    }
}
