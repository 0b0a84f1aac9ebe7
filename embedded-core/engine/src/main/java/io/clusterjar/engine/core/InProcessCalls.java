package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/** Runs commands that arrive on no connection: those of tests, of the node itself and of the AOF. */
public final class InProcessCalls {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final AccessControl access;
    private final CommandTable commands;
    private final Expiry expiry;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final BlockedClients blockedClients;
    private final NestedCalls nestedCalls;

    InProcessCalls(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            AccessControl access,
            CommandTable commands,
            Expiry expiry,
            Dispatcher dispatcher,
            Clients clients,
            BlockedClients blockedClients,
            NestedCalls nestedCalls) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.access = access;
        this.commands = commands;
        this.expiry = expiry;
        this.dispatcher = dispatcher;
        this.clients = clients;
        this.blockedClients = blockedClients;
        this.nestedCalls = nestedCalls;
    }

    /**
     * Runs a command for an {@linkplain Caller.Kind#IN_PROCESS in-process caller}. It is checked like an unrestricted
     * {@code READONLY} client. Blocking commands behave as in a transaction.
     *
     * @return the RESP2 reply
     */
    public byte[] execute(int database, Args args) {
        execution.startBatch();
        return executeDetached(Caller.Kind.IN_PROCESS, false, database, args);
    }

    /** Runs a command like {@link #execute} in database 0, but under its original name. */
    public byte[] executeAsAdmin(Args args) {
        execution.startBatch();
        return executeDetached(Caller.Kind.IN_PROCESS, true, 0, args);
    }

    /**
     * Abandons the current request after heap exhaustion in or after {@link #execute}. Returns true if the data is
     * consistent and the node can continue.
     */
    public boolean tryRecover(OutOfMemoryError error) {
        try {
            dispatcher.abortOnOutOfMemory(error);
            return true;
        } catch (OutOfMemoryError _) {
            return false;
        }
    }

    /** Runs a command for the node itself, without checks. The reply is discarded. */
    public void executeInternal(int database, Args args) {
        byte[] reply = executeUnchecked(database, args);
        assert reply[0] != '-' : Bytes.text(reply);
    }

    /** Runs a command like {@link #executeInternal}, and returns the RESP2 reply, which may be an error. */
    public byte[] executeUnchecked(int database, Args args) {
        execution.startBatch();
        return executeDetached(Caller.Kind.NODE, true, database, args);
    }

    /** Runs a command like {@link #executeInternal} and counts it as the client's write for {@code WAIT}. */
    public void executeInternalFor(Connection client, int database, Args args) {
        executeInternal(database, args);
        client.setLastWriteOffset(role.replicationOffset());
    }

    /** Starts replaying AOF commands in the given database. */
    public CommandReplayer replay(int database) {
        return replay(Caller.Kind.MASTER, database);
    }

    /** Starts replaying commands that a client would send. Unlike those of an AOF, they see keys expire. */
    public CommandReplayer replayWithExpiry() {
        return replay(Caller.Kind.NODE, 0);
    }

    private CommandReplayer replay(Caller.Kind kind, int database) {
        env.time().update();
        return new CommandReplayer(
                env,
                dataset,
                execution,
                commands,
                expiry,
                dispatcher,
                clients,
                blockedClients,
                nestedCalls,
                kind,
                database);
    }

    /** Runs one command without a connection and returns the RESP2 reply. */
    private byte[] executeDetached(Caller.Kind kind, boolean administrative, int database, Args args) {
        Connection client = clients.openDetached(kind);
        if (administrative) {
            client.session.makeAdministrative(access.users().superuser());
        }
        client.session.setDatabase(database);
        client.session.setReadOnly(true);
        dispatcher.process(client, args, false);
        if (client.out.isOverflowed()) {
            client.out.truncate(0);
            client.out.error(CommandError.outOfMemory().text());
        }
        byte[] reply = Arrays.copyOf(client.out.buffer(), client.out.length());
        clients.free(client);
        return reply;
    }
}
