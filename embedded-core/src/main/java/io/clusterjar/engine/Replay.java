package io.clusterjar.engine;

import io.clusterjar.command.CommandError;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * Does again what a log says that was done, as it was done then: no key's time comes meanwhile, no limit is asked, nothing
 * is counted, and no feed hears of it. Used within one turn, and closed at its
 * end; another one goes on in the database that it ended with.
 */
public final class Replay implements AutoCloseable {
    private final Engine engine;
    private final Connection reader;
    private final EngineCall call;

    Replay(Engine engine, int database) {
        this.engine = engine;
        reader = engine.clients().visitor(Caller.Kind.MASTER);
        reader.session.database(database);
        call = new EngineCall(
                engine, new Request(reader.caller, engine.commands().commands().get(0), new Args()));
    }

    /** Whether there is such a command. */
    public boolean knows(Args words) {
        return engine.commands().findPropagated(words) != null;
    }

    /**
     * Executes a command that this node {@link #knows}. A failure is counted and logged.
     *
     * @param inTransaction whether the AOF has the command between {@code MULTI} and {@code EXEC}
     * @throws PropagationPanic if the command fails and {@code propagation-error-behavior} is {@code panic}
     */
    public void run(Args words, boolean inTransaction) {
        Command command = engine.commands().findPropagated(words);
        if (command == null) {
            throw new IllegalArgumentException("no command: " + words.text(0));
        }
        String error = execute(command, words);
        if (error != null) {
            if (!call.isErrorCounted()) {
                engine.innerCalls().refused(null, error);
            }
            engine.dispatcher().propagationErrors().fromAof(inTransaction ? "exec" : command.name(), error);
        }
    }

    /** Returns the error reply, or null if the command succeeded. */
    private @Nullable String execute(Command command, Args words) {
        call.request().set(reader.caller, command, words, false);
        call.begin(false);
        if (!command.takes(words.count())) {
            return Refusal.arity(command).textFor(false);
        }
        RespWriter out = reader.out;
        try {
            command.run(call);
            call.settle();
            return out.length() > 0 && out.buffer()[0] == '-' ? Dispatcher.errorText(out, 0) : null;
        } catch (CommandError e) {
            return e.text();
        } finally {
            out.truncate(0);
            engine.propagation().forget(); // scripts of old logs make calls of their own
            engine.databases().settle(); // all that a log says may be more than the heap holds
        }
    }

    /** Another file begins: its first command is one of database 0. */
    public void anotherFile() {
        reader.session.database(0);
    }

    /** The database that the next command applies to. */
    public int database() {
        return reader.session.database();
    }

    @Override
    public void close() {
        engine.clients().leave(reader);
    }
}
