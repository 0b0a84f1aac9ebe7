package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.internal.simulation.app.AppCall;
import io.clusterjar.internal.simulation.app.CallText;
import io.clusterjar.runtime.virtualnet.VirtualStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports the statements of one connection to the run. Used only by the thread that has control. */
final class SqlCalls {
    private final SimProcess process;
    private final VirtualStream stream;
    private @Nullable AppCall pending;

    /** The last statement of the open transaction, or empty. Pools also end transactions that have none. */
    private String lastStatement = "";

    SqlCalls(SimProcess process, VirtualStream stream) {
        this.process = process;
        this.stream = stream;
    }

    /** Returns false if a fault drops the request. */
    boolean onSent(Request request, String thread) {
        boolean isStatement = request.type == Request.Type.STATEMENT;
        pending = null;
        if (request.type == Request.Type.CONTROL || (!isStatement && lastStatement.isEmpty())) {
            return true;
        }
        String context = isStatement ? "" : lastStatement;
        lastStatement = isStatement ? request.text : "";
        CallText text = new CallText(CallText.Protocol.SQL, request.details.get(), request.text, context);
        pending = new AppCall(
                AppWorkload.instancesOf(process.scheduler().run()).calls(), process.name(), thread, text, stream);
        return pending.send();
    }

    void onExecuted() {
        if (pending != null) {
            pending.onExecuted();
        }
    }

    /** Returns false if a fault drops the reply. */
    boolean onReply(Request request) {
        Exception failure = request.failure;
        String result = request.result instanceof Number count ? "rows: " + count : isEmpty(request) ? "no rows" : "ok";
        return pending == null
                || pending.onReply(failure == null ? result : String.valueOf(failure.getMessage()), failure != null);
    }

    private static boolean isEmpty(Request request) {
        try {
            return (request.snapshotRows != null ? request.snapshotRows : request.result) instanceof ResultSet rows
                    && !rows.isBeforeFirst();
        } catch (SQLException _) {
            return false; // the client has closed it, and the text is only for reports
        }
    }

    CloseCause dropCause() {
        return Objects.requireNonNull(pending).dropCause();
    }

    void onEnded() {
        if (pending != null) {
            pending.onNoReply();
        }
    }
}
