package io.clusterjar.engine;

import io.clusterjar.command.CommandError;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * An executor of AOF commands without expiry, checks, command statistics or propagation. An instance is used and closed
 * within one iteration; the next one continues in the same database.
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

    public boolean knows(Args words) {
        return engine.commands().findPropagated(words) != null;
    }

    /**
     * Executes a command for which {@link #knows} is true. A failure is counted and logged.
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
            engine.propagation().forget(); // scripts in old AOFs propagate their nested calls
            engine.databases().settle(); // offload values, because the data may exceed the heap
        }
    }

    /** Selects database 0 at the start of another file. */
    public void anotherFile() {
        reader.session.database(0);
    }

    /** Returns the selected database. */
    public int database() {
        return reader.session.database();
    }

    @Override
    public void close() {
        engine.clients().leave(reader);
    }
}
