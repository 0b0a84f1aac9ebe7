package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * An executor of AOF commands without expiry, checks, command statistics or propagation. An instance is used and closed
 * within one iteration; the next one continues in the same database.
 */
public final class CommandReplayer implements AutoCloseable {
    private final Dataset dataset;
    private final CommandTable commands;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final NestedCalls nestedCalls;
    private final Connection client;
    private final EngineCall call;

    CommandReplayer(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            CommandTable commands,
            Expiry expiry,
            Dispatcher dispatcher,
            Clients clients,
            BlockedClients blockedClients,
            NestedCalls nestedCalls,
            Caller.Kind kind,
            int database) {
        this.dataset = dataset;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.clients = clients;
        this.nestedCalls = nestedCalls;
        client = clients.openDetached(kind);
        client.session.setDatabase(database);
        call = new EngineCall(
                env,
                dataset,
                execution,
                expiry,
                dispatcher,
                clients,
                blockedClients,
                new Request(client.caller, commands.created().getFirst(), new Args()));
    }

    public boolean isKnown(Args args) {
        return commands.findPropagated(args) != null;
    }

    /** Returns the error for a known command with a wrong number of arguments, or null. */
    public @Nullable String arityError(Args args) {
        Command command = commands.findPropagated(args);
        return command == null || command.acceptsArgCount(args.count())
                ? null
                : Rejection.arity(command).textFor(false);
    }

    /**
     * Executes a command for which {@link #isKnown} is true. A failure is counted and logged.
     *
     * @param inTransaction whether the AOF has the command between {@code MULTI} and {@code EXEC}
     * @throws PropagationPanicException if the command fails and {@code propagation-error-behavior} is {@code panic}
     */
    public void run(Args args, boolean inTransaction) {
        Command command = commands.findPropagated(args);
        if (command == null) {
            throw new IllegalArgumentException("Unknown command " + args.text(0));
        }
        String error = execute(command, args);
        if (error != null) {
            if (!call.isErrorCounted()) {
                nestedCalls.countRejection(null, error);
            }
            dispatcher.propagationErrors().fromAof(inTransaction ? "exec" : command.name(), error);
        }
    }

    /** Executes a command, and returns its error reply or null. A failure is neither counted nor logged. */
    public @Nullable String tryRun(Args args) {
        Command command = commands.findPropagated(args);
        return command == null ? "ERR unknown command" : execute(command, args);
    }

    /** Returns the error reply, or null if the command succeeded. */
    private @Nullable String execute(Command command, Args args) {
        call.request().set(client.caller, command, args, false);
        call.begin(false);
        if (!command.acceptsArgCount(args.count())) {
            return Rejection.arity(command).textFor(false);
        }
        RespWriter out = client.out;
        try {
            command.run(call);
            call.updateSizes();
            return out.length() > 0 && out.buffer()[0] == '-' ? Dispatcher.errorText(out, 0) : null;
        } catch (CommandError e) {
            return e.text();
        } finally {
            out.truncate(0);
            dataset.propagation().discard(); // scripts in old AOFs propagate their nested calls
            dataset.keyEvents().notifyReplayedCommand();
            dataset.databases().inlineValues(); // offload values, because the data may exceed the heap
        }
    }

    /** Selects database 0 at the start of another file. */
    public void startFile() {
        client.session.setDatabase(0);
    }

    /** Returns the selected database. */
    public int database() {
        return client.session.database();
    }

    @Override
    public void close() {
        clients.free(client);
    }
}
