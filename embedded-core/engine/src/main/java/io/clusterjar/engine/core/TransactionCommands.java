package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.protocol.RespWriter;

/** The handlers of {@code MULTI}, {@code EXEC}, {@code DISCARD}, {@code WATCH} and {@code UNWATCH}. */
final class TransactionCommands implements CommandGroup {
    private final Dataset dataset;
    private final CallListeners callListeners;
    private final NestedCalls nestedCalls;

    TransactionCommands(Dataset dataset, CallListeners callListeners, NestedCalls nestedCalls) {
        this.dataset = dataset;
        this.callListeners = callListeners;
        this.nestedCalls = nestedCalls;
    }

    @Override
    public CommandDefinition[] definitions() {
        return TransactionCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        return switch ((TransactionCommand) definition) {
            case MULTI -> multi(engineCall);
            case EXEC -> exec(engineCall);
            case DISCARD -> discard(engineCall);
            case WATCH -> watch(engineCall);
            case UNWATCH -> unwatch(engineCall);
        };
    }

    private static CallOutcome multi(EngineCall call) {
        Transaction transaction = call.session().transaction;
        if (transaction.isActive()) {
            throw new CommandError("ERR MULTI calls can not be nested");
        }
        transaction.begin();
        return call.reply().ok();
    }

    private CallOutcome discard(EngineCall call) {
        if (!call.session().transaction.isActive()) {
            throw new CommandError("ERR DISCARD without MULTI");
        }
        dataset.watchedKeys().discard(call.connection());
        return call.reply().ok();
    }

    private CallOutcome watch(EngineCall call) {
        Connection client = call.connection();
        if (client.session.transaction.isActive()) {
            throw new CommandError("ERR WATCH inside MULTI is not allowed");
        }
        if (!client.session.transaction.isDirtyWatch()) { // otherwise the transaction will not run anyway
            for (int index = 1; index < call.args().count(); index++) {
                dataset.watchedKeys().watch(client, call.db(), call.args().copy(index));
            }
        }
        return call.reply().ok();
    }

    private CallOutcome unwatch(EngineCall call) {
        Connection client = call.connection();
        dataset.watchedKeys().unwatch(client);
        client.session.transaction.clearDirtyWatch();
        return call.reply().ok();
    }

    private CallOutcome exec(EngineCall call) {
        Connection client = call.connection();
        Transaction transaction = client.session.transaction;
        if (!transaction.isActive()) {
            throw new CommandError("ERR EXEC without MULTI");
        }
        boolean changed = transaction.isDirtyWatch() || dataset.watchedKeys().anyExpired(client);
        if (transaction.isAborted()) {
            dataset.watchedKeys().discard(client);
            throw new CommandError("EXECABORT Transaction discarded because of previous errors.");
        }
        if (changed) {
            dataset.watchedKeys().discard(client);
            return call.reply().nullArray();
        }
        dataset.watchedKeys().unwatch(client);
        try {
            runQueue(call, transaction);
        } finally { // also after heap exhaustion, so that no command runs twice
            dataset.watchedKeys().discard(client);
        }
        return call.reply().done();
    }

    /**
     * Runs the queued commands. A queued {@code CLIENT REPLY} takes effect in the middle of the reply, so the client
     * receives only the parts that were written while replies were on.
     */
    private void runQueue(EngineCall call, Transaction transaction) {
        Connection client = call.connection();
        RespWriter out = client.out;
        int mutedFrom = out.length();
        call.reply().array(transaction.queue().size());
        for (Transaction.Queued queued : transaction.queue()) {
            if (client.failedCommand != null) {
                break; // the replica undoes the transaction
            }
            boolean wasMuted = client.isMuted();
            int start = out.length();
            if (isStillAllowed(call, queued)) {
                call.run(call.caller(), queued.command(), queued.args());
            }
            if (!wasMuted) {
                mutedFrom = out.length();
            } else if (!client.isMuted()) {
                System.arraycopy(out.buffer(), start, out.buffer(), mutedFrom, out.length() - start);
                out.truncate(out.length() - (start - mutedFrom));
            }
        }
        if (client.isMuted()) {
            client.mutedFromBytes = mutedFrom;
        }
    }

    /**
     * Checks ACL rules again, because they may have changed since the command was queued. Writes the error on denial.
     */
    private boolean isStillAllowed(EngineCall call, Transaction.Queued queued) {
        Denial denial = call.caller().isRestricted()
                ? call.session()
                        .user()
                        .checkPermissions(
                                queued.command(), queued.args(), call.session().database())
                : null;
        if (denial == null) {
            return true;
        }
        callListeners.notifyDenied(call.connection(), Denial.Context.MULTI, denial);
        String error = "NOPERM " + denial.textForTransaction();
        nestedCalls.countRejection(null, error);
        call.reply().error(error);
        return false;
    }
}
