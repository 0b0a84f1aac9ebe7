package io.clusterjar.engine.core;

import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.intercept.CommandOutcomes;
import io.clusterjar.engine.intercept.FailedRequests;
import io.clusterjar.engine.intercept.JournalRecord.Source;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stream of a node's requests. The dispatcher reports each request here once, and the views that are turned on take
 * what they need. Confined to the node's thread.
 *
 * <ul>
 *   <li>{@link RequestRecorder} appends short records to a ring without allocating, for the failure report and the
 *       lost writes.
 *   <li>{@link RequestJournal} copies requests and replies for each open journal.
 *   <li>{@link FailedRequests} keeps the shape of the requests that another version may support.
 *   <li>{@link CommandOutcomes} finds the commands of a simulation that never work.
 * </ul>
 */
final class RequestCapture {
    private final NodeEnvironment env;
    private final NodeRole role;

    /** Null unless requests are recorded. */
    private @Nullable RequestRecorder recorder;

    /** Null unless a journal is open, or a request fault can delay a request that a later journal lists as waiting. */
    private @Nullable RequestJournal journal;

    /** Null outside a test deployment. */
    private @Nullable FailedRequests failed;

    /** Null outside a simulation. */
    private @Nullable CommandOutcomes outcomes;

    RequestCapture(NodeEnvironment env, NodeRole role) {
        this.env = env;
        this.role = role;
    }

    void setRecorder(RequestRecorder newRecorder) {
        recorder = newRecorder;
    }

    void setRules(RequestRules rules, Function<Connection, String> libraries) {
        failed = rules.failed();
        outcomes = rules.outcomes();
        if (outcomes != null) {
            outcomes.ignoreErrorsOf(rules.rules());
        }
        if (rules.isEmpty()) {
            journal = null;
        } else if (journal == null) {
            journal = new RequestJournal(role, rules, libraries);
        } else {
            journal.setRules(rules);
        }
    }

    @Nullable
    RequestJournal journal() {
        return journal;
    }

    /** Called when a request is processed for the first time. */
    void onArrival(Connection client) {
        if (journal != null && !client.delayed) {
            journal.onArrival(client);
        }
    }

    /** Called before a write command runs. */
    void beforeWrite(Request request) {
        if (recorder != null) {
            recorder.beforeWrite(request);
        }
    }

    /**
     * Called when a command has run, before it is propagated.
     *
     * @param replyStart the offset of its reply, or -1 if it has blocked
     * @param changed true if it is a write command that has changed data
     */
    void onCommand(Request request, int replyStart, boolean outermost, boolean changed) {
        if (journal != null && !outermost && replyStart >= 0) {
            journal.addNested(request.caller(), request.command(), request.args(), replyStart);
        }
        if (outcomes != null
                && !outermost
                && replyStart >= 0
                && !request.caller().isNested()) {
            addOutcome(outcomes, request.client(), request.args(), replyStart); // in a transaction
        }
        if (recorder != null && changed) {
            recorder.onChange(request, outermost);
        }
    }

    /** Called before {@link #onCommand} if the reply at {@code start} is an error. */
    void onError(Request request, int start, boolean outermost) {
        Caller caller = request.caller();
        if (isGenericError(caller.out(), start)) {
            onUnsupported(request.args());
        } else if (failed != null
                && env.config().hasModules()
                && request.args().text(0).contains(".")) {
            failed.addModuleError(caller.out(), start);
        }
        if (recorder != null && !caller.isNested()) {
            if (!outermost) {
                recorder.onErrorInTransaction(request, start);
            }
            if (caller.kind() == Caller.Kind.MASTER) {
                recorder.onSkipped(request.client(), outermost ? null : request);
            }
        }
    }

    /** Returns true if the error reply at {@code start} has the code {@code ERR}, as all syntax errors do. */
    private static boolean isGenericError(RespWriter out, int start) {
        byte[] buffer = out.buffer();
        return out.length() > start + 3
                && buffer[start + 1] == 'E'
                && buffer[start + 2] == 'R'
                && buffer[start + 3] == 'R';
    }

    /** Called when a request has failed, possibly because this version lacks its command or an option. */
    void onUnsupported(Args args) {
        if (failed != null) {
            failed.add(env.config().profile(), args);
        }
    }

    /** Called when a check has rejected a command from the master. */
    void onSkipped(Connection master) {
        if (recorder != null) {
            recorder.onSkipped(master, null);
        }
    }

    /** Called when a fault has written the reply to a command of a transaction or script. */
    void onStubbed(Caller caller, @Nullable Command command, Args args, int replyStart) {
        if (journal != null) {
            journal.addNested(caller, command, args, replyStart);
        }
    }

    /** Called when a fault is about to crash the node on the arrival of a request. */
    void onCrash(Connection client, @Nullable Command command, Args args) {
        if (journal != null) {
            journal.add(client, Source.CLIENT, command, args, client.out, 0, 0);
        }
    }

    /** Called when the reply to a request is in the client's buffer, from {@code start} to {@code end}. */
    void onReply(Connection client, @Nullable Command command, Args args, int start, int end) {
        if (outcomes != null
                && end > start
                && (!client.session.inTransaction() || client.out.buffer()[start] == '-')) {
            addOutcome(outcomes, client, args, start);
        }
        if (recorder != null) {
            recorder.onReply(client, command, args, start, end);
        }
        if (journal != null) {
            journal.add(client, Source.CLIENT, command, args, client.out, start, end);
        }
    }

    private static void addOutcome(CommandOutcomes outcomes, Connection client, Args args, int start) {
        Stream stream = client.stream();
        if (client.session.isAdministrative() || args.count() == 0) {
            return;
        } else if (client.kind() == Caller.Kind.IN_PROCESS) {
            outcomes.addDirect();
        } else if (client.kind() == Caller.Kind.CLIENT && stream != null && outcomes.isClient(stream.peerEndpoint())) {
            outcomes.add(args, client.out, start);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Redaction.NONE is a singleton
    static boolean hasSecrets(Command command) {
        return command.definition().redaction() != Redaction.NONE;
    }
}
