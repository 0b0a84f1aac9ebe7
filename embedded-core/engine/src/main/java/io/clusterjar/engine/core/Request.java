package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.protocol.Args;

/**
 * A request that is being checked or run. Its flags are those of its command or, for {@code EXEC} and scripts, of
 * everything it will run. The object is reused and must not be retained.
 */
public final class Request {
    // Flags in addition to CommandFlag, for the masks of checks.
    /** Set on every request. */
    static final int ANY = 1 << 31;
    /** Set unless the caller is {@linkplain Caller#isPlain() plain}. */
    static final int SPECIAL_CALLER = 1 << 30;
    /** Set if the command has key positions or is {@code EXEC}. */
    static final int KEYED = 1 << 29;

    private Caller caller;
    private Command command;
    private Args args;
    private int flags;
    private boolean retry;

    Request(Caller caller, Command command, Args args) {
        this.caller = caller;
        this.command = command;
        this.args = args;
    }

    void set(Caller caller, Command command, Args args, boolean retry) {
        // The references rarely change, and a comparison is cheaper than a GC write barrier.
        if (this.caller != caller) {
            this.caller = caller;
        }
        if (this.command != command) {
            this.command = command;
        }
        if (this.args != args) {
            this.args = args;
        }
        this.retry = retry;
        int commandFlags = command.flags | ANY;
        if (command.trait == CommandTrait.EXEC) {
            commandFlags = caller.session().transaction.execFlags(commandFlags) | KEYED;
        } else if (command.trait == CommandTrait.SCRIPT) {
            commandFlags = command.group().flags(command.definition(), args, commandFlags);
        }
        flags = caller.isPlain() ? commandFlags : commandFlags | SPECIAL_CALLER;
    }

    /** Releases the arguments of a large request. */
    void release(Args empty) {
        args = empty;
    }

    public Caller caller() {
        return caller;
    }

    public Connection client() {
        return caller.client();
    }

    public Session session() {
        return caller.session();
    }

    public Command command() {
        return command;
    }

    public Args args() {
        return args;
    }

    /** Returns the length of the request, including the commands that its transaction has queued. */
    public long lengthBytes() {
        return args.encodedBytes() + session().transaction.queuedBytes();
    }

    int flags() {
        return flags;
    }

    /** Returns true if any of the given {@link CommandFlag} bits is set. */
    public boolean hasAny(int mask) {
        return (flags & mask) != 0;
    }

    /** Returns true if the request is retried after blocking. */
    boolean isRetry() {
        return retry;
    }
}
