package io.clusterjar.engine;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.RespWriter;

/** The handlers of {@code MULTI}, {@code EXEC}, {@code DISCARD}, {@code WATCH} and {@code UNWATCH}. */
final class TransactionCommands implements CommandGroup {
    @Override
    public CommandRow[] rows() {
        return TransactionCommand.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        EngineCall made = EngineCall.of(call);
        return switch ((TransactionCommand) row) {
            case MULTI -> multi(made);
            case EXEC -> exec(made);
            case DISCARD -> discard(made);
            case WATCH -> watch(made);
            case UNWATCH -> unwatch(made);
        };
    }

    private static CallOutcome multi(EngineCall call) {
        Transaction transaction = call.session().transaction;
        if (transaction.active()) {
            throw new CommandError("ERR MULTI calls can not be nested");
        }
        transaction.begin();
        return call.reply().ok();
    }

    private static CallOutcome discard(EngineCall call) {
        if (!call.session().transaction.active()) {
            throw new CommandError("ERR DISCARD without MULTI");
        }
        call.engine().watches().discard(call.connection());
        return call.reply().ok();
    }

    private static CallOutcome watch(EngineCall call) {
        Connection client = call.connection();
        if (client.session.transaction.active()) {
            throw new CommandError("ERR WATCH inside MULTI is not allowed");
        }
        if (!client.session.transaction.dirtyWatch()) { // otherwise the transaction will not run anyway
            for (int word = 1; word < call.args().count(); word++) {
                call.engine().watches().watch(client, call.db(), call.args().copy(word));
            }
        }
        return call.reply().ok();
    }

    private static CallOutcome unwatch(EngineCall call) {
        Connection client = call.connection();
        call.engine().watches().unwatch(client);
        client.session.transaction.watchForgotten();
        return call.reply().ok();
    }

    private static CallOutcome exec(EngineCall call) {
        Connection client = call.connection();
        Transaction transaction = client.session.transaction;
        Engine engine = call.engine();
        if (!transaction.active()) {
            throw new CommandError("ERR EXEC without MULTI");
        }
        boolean changed = transaction.dirtyWatch() || engine.watches().anyExpired(client);
        if (transaction.aborted()) {
            engine.watches().discard(client);
            throw new CommandError("EXECABORT Transaction discarded because of previous errors.");
        }
        if (changed) {
            engine.watches().discard(client);
            return call.reply().nullArray();
        }
        engine.watches().unwatch(client);
        try {
            runQueue(call, transaction);
        } finally { // also after heap exhaustion, so that no command runs twice
            engine.watches().discard(client);
        }
        return call.reply().done();
    }

    /**
     * Runs the queued commands. A queued {@code CLIENT REPLY} takes effect in the middle of the reply, so the client
     * receives only the parts that were written while replies were on.
     */
    private static void runQueue(EngineCall call, Transaction transaction) {
        Connection client = call.connection();
        RespWriter out = client.out;
        int mutedFrom = out.length();
        call.reply().array(transaction.queue().size());
        for (Transaction.Queued queued : transaction.queue()) {
            boolean wasMute = client.isMute();
            int start = out.length();
            if (isStillAllowed(call, queued)) {
                call.run(call.caller(), queued.command(), queued.args());
            }
            if (!wasMute) {
                mutedFrom = out.length();
            } else if (!client.isMute()) {
                System.arraycopy(out.buffer(), start, out.buffer(), mutedFrom, out.length() - start);
                out.truncate(out.length() - (start - mutedFrom));
            }
        }
        if (client.isMute()) {
            client.mutedFromBytes = mutedFrom;
        }
    }

    /**
     * Checks ACL rules again, because they may have changed since the command was queued. Writes the error on denial.
     */
    private static boolean isStillAllowed(EngineCall call, Transaction.Queued queued) {
        Denial denial =
                call.caller().isRestricted() ? call.session().user().judge(queued.command(), queued.args()) : null;
        if (denial == null) {
            return true;
        }
        call.engine().innerCalls().denied(call.connection(), Denial.Context.MULTI, denial);
        String error = "NOPERM " + denial.textForTransaction();
        call.engine().innerCalls().refused(null, error);
        call.reply().error(error);
        return false;
    }
}
