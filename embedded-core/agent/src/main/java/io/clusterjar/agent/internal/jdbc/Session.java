package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.CallDelays;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.internal.simulation.app.AppDatabase;
import io.clusterjar.internal.simulation.app.SqlFaults;
import io.clusterjar.internal.timeline.ClientLanes.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The server's end of a connection: a thread that executes the client's requests in an H2 session. As on a real server,
 * a request that has arrived is executed even if its client is gone, and the open transaction then rolls back.
 *
 * <p>Used only by the thread that has control.
 */
final class Session {
    private static final Set<String> READS = Set.of("SELECT", "WITH", "VALUES", "TABLE", "SHOW", "EXPLAIN");

    /** H2's error code, which is also the SQL state of PostgreSQL. */
    private static final int CANCELLED = 57_014;

    private static final byte[] REPLY = {'\n'};

    private final Database database;
    private final ClientLink client;
    private final Stream stream;
    private final CallDelays delays;
    private @Nullable Task task;
    private @Nullable TransactionRules rules;
    private int receivedBytes;

    /** The request that has arrived and has no reply yet. */
    private @Nullable Request request;

    private SqlFaults.Effect fault = SqlFaults.Effect.NONE;
    private long arrivedNs;
    private boolean due;
    private boolean executing;
    private boolean closed;

    /** The session's lock timeout, while a cancellation has replaced it. */
    private @Nullable Integer lockTimeoutMs;

    /** The number of the open transaction, or 0. */
    private int transaction;

    private boolean hasWritten;

    Session(Database database, ClientLink client, Stream stream) {
        this.database = database;
        this.client = client;
        this.stream = stream;
        this.delays = new CallDelays(client.process(), "database", client.ordinal());
    }

    void start() {
        task = database.process().start("session-" + clientName() + "-" + client.ordinal(), this::serve);
        client.afterClose(this::wake);
        client.onCancel(this::cancel);
    }

    /** Opens the H2 session. */
    TransactionRules open(DatabaseUrl url) throws SQLException {
        rules = new TransactionRules(database, url, database.h2().connect(url));
        return rules;
    }

    private Connection connection() {
        return Objects.requireNonNull(rules).connection();
    }

    private String clientName() {
        return client.process().name();
    }

    void onData(int lengthBytes) {
        receivedBytes += lengthBytes;
        if (receivedBytes < client.requestBytes()) {
            return;
        }
        receivedBytes = 0;
        Request arrived = client.request();
        request = arrived;
        arrivedNs = database.scheduler().nowNs();
        fault = faultOf(arrived);
        if (fault.dropsRequest()) {
            record(arrived, arrived.details.get() + " -> dropped with the connection", Outcome.UNKNOWN);
            request = null;
            drop();
            return;
        }
        after(delays.nextNs() + fault.delay().toNanos(), () -> begin(arrived));
        if (arrived.timeoutSeconds > 0) {
            after(TimeUnit.SECONDS.toNanos(arrived.timeoutSeconds), () -> cancel(arrived));
        }
    }

    private void begin(Request delayed) {
        if (delayed.equals(request) && !executing) {
            due = true;
            wake();
        }
    }

    /** Ends a request's delay or its wait for a lock. H2 itself would wait until its lock timeout. */
    private void cancel(Request cancelled) {
        if (!cancelled.equals(request)) {
            return;
        }
        cancelled.cancelled = true;
        if (!executing) {
            begin(cancelled);
        } else if (lockTimeoutMs == null) {
            lockTimeoutMs = H2.replaceLockTimeout(connection(), 1);
            Objects.requireNonNull(task).interrupt();
        }
    }

    private SqlFaults.Effect faultOf(Request arrived) {
        if (arrived.type == Request.Type.CONTROL) {
            return SqlFaults.Effect.NONE;
        }
        boolean writes = arrived.type == Request.Type.STATEMENT ? !READS.contains(arrived.verb()) : hasWritten;
        return database.model().faults().intercept(clientName(), arrived.verb(), writes);
    }

    void onClose() {
        closed = true;
        wake();
    }

    private void drop() {
        stream.reset();
        onClose();
    }

    private void wake() {
        Objects.requireNonNull(task).wake();
    }

    private void after(long delayNs, Runnable action) {
        database.scheduler().runtime().after(Duration.ofNanos(delayNs), action);
    }

    // ---- the session's thread

    private void serve() throws SQLException {
        Task self = Objects.requireNonNull(Task.current());
        while (request != null || !closed) {
            if (due) {
                due = false;
                execute(Objects.requireNonNull(request));
                client.calls().onExecuted();
                self.throwIfKilled();
                reply();
            } else {
                self.block(Task.NEVER);
            }
        }
        if (transaction != 0) {
            arrivedNs = database.scheduler().nowNs();
            record("ROLLBACK, because the connection closed", Outcome.REFUSED);
        }
        TransactionRules open = rules;
        if (open != null && !connection().isClosed()) {
            connection().rollback();
            // The client's objects still use the H2 session, and must not see the disconnect before a round trip.
            while (!client.isClosed()) {
                self.block(Task.NEVER);
            }
            open.close();
        }
    }

    private void execute(Request current) throws SQLException {
        String text = current.details.get();
        boolean inTransaction = rules != null && !rules.isAutoCommit();
        boolean wasAborted = rules != null && rules.isAborted();
        if (current.type == Request.Type.STATEMENT && transaction == 0 && inTransaction) {
            transaction = database.nextTransaction();
        }
        if (current.cancelled) {
            current.failure = cancellation();
        } else {
            run(current, inTransaction);
        }
        applyRules(current, inTransaction);
        if (current.failure != null) {
            record(current, text + " -> " + current.failure.getMessage(), Outcome.REFUSED);
        } else if (wasAborted && current.type == Request.Type.COMMIT) {
            record(current, text + " -> rolled back, because an error aborted the transaction", Outcome.REFUSED);
        } else if (fault.dropsReply()) {
            record(current, text + " -> executed, but the reply was lost", Outcome.UNKNOWN);
        } else {
            String rows = current.result instanceof Number count ? " -> rows: " + count : "";
            record(current, text + rows, Outcome.SUCCEEDED);
        }
        if (current.type == Request.Type.COMMIT || current.type == Request.Type.ROLLBACK) {
            transaction = 0;
            hasWritten = false;
        } else if (current.type == Request.Type.STATEMENT && transaction != 0) {
            hasWritten |= !READS.contains(current.verb());
        }
    }

    private void applyRules(Request executed, boolean inTransaction) throws SQLException {
        if (rules == null || connection().isClosed()) {
            return;
        }
        if (executed.failure == null) {
            rules.onSuccess(executed, inTransaction, hasWritten);
        } else if (inTransaction
                && executed.failure instanceof SQLException error
                && !SqlDifferences.isCompileError(error)) {
            rules.onError(error); // see JdbcProxy.onCompileError for the others
        }
        if (inTransaction ? executed.type == Request.Type.COMMIT && hasWritten : !READS.contains(executed.verb())) {
            database.onCommit();
        }
    }

    /** Lets other sessions run between a statement and its automatic commit. */
    private @Nullable Object runAndCommitLater(Request current) throws SQLException {
        connection().setAutoCommit(false);
        try {
            Object result = current.action.run(this);
            Objects.requireNonNull(task).block(database.scheduler().deadlineNs(delays.nextNs()));
            return result;
        } finally {
            connection().setAutoCommit(true);
        }
    }

    private void run(Request current, boolean inTransaction) {
        executing = true;
        try {
            if (rules != null) {
                rules.before(current, inTransaction);
            }
            boolean races = rules != null && !inTransaction && rules.racesWithinStatement(current);
            current.result = races ? runAndCommitLater(current) : current.action.run(this);
        } catch (SQLException | RuntimeException e) {
            current.failure = current.cancelled ? cancellation() : e;
        }
        executing = false;
        if (lockTimeoutMs != null) {
            H2.replaceLockTimeout(connection(), lockTimeoutMs);
            lockTimeoutMs = null;
            var _ = Thread.interrupted();
        }
    }

    private static SQLException cancellation() {
        return new SQLTimeoutException("The statement was cancelled or timed out", "57014", CANCELLED);
    }

    private void reply() {
        request = null;
        boolean lost = fault.dropsReply();
        after(delays.nextNs(), () -> {
            if (lost) {
                drop();
            } else {
                stream.write(REPLY, 0, REPLY.length);
            }
        });
    }

    /** Omits what pools send to validate and reset their connections. */
    private void record(Request recorded, String text, Outcome outcome) {
        if (recorded.type == Request.Type.STATEMENT || transaction != 0 || outcome != Outcome.SUCCEEDED) {
            record(text, outcome);
        }
    }

    private void record(String text, Outcome outcome) {
        AppDatabase model = database.model();
        model.record(clientName(), transaction == 0 ? text : "tx " + transaction + ": " + text, arrivedNs, outcome);
    }
}
