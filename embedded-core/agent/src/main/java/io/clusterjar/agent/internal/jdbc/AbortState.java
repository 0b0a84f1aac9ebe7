package io.clusterjar.agent.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's handling of an error in a transaction. The work since the last savepoint rolls back at once, which
 * releases its locks. Only a rollback is then accepted, and a commit rolls back without an error.
 *
 * <p>Used only by the thread that has control.
 */
final class AbortState {
    /** H2's error codes for misuses of JDBC, such as an unset parameter, which a real server never sees. */
    private static final Set<Integer> DRIVER_ERRORS = Set.of(90_001, 90_002, 90_007, 90_012, 90_130);

    private static final int UNKNOWN_SAVEPOINT = 90_063;

    private final Connection connection;

    /** Oldest first. Each is a {@link Savepoint}, or the name of one that SQL has created. */
    private final List<Object> savepoints = new ArrayList<>();

    private @Nullable SQLException cause;

    AbortState(Connection connection) {
        this.connection = connection;
    }

    boolean isAborted() {
        return cause != null;
    }

    void before(Request request) throws SQLException {
        if (cause == null || request.verb().equals("ROLLBACK")) {
            return;
        } else if (request.type == Request.Type.COMMIT) {
            connection.rollback();
        } else if (request.type == Request.Type.STATEMENT || request.isSavepointCommand()) {
            throw new SQLException(
                    "ERROR: current transaction is aborted, commands ignored until end of transaction block",
                    "25P02",
                    cause);
        }
    }

    void onSavepointCommand(Request succeeded) {
        Object savepoint = succeeded.result instanceof Savepoint created ? created : succeeded.savepoint;
        if (savepoint == null) {
            String[] words = SqlText.withoutComments(succeeded.text).split("[\\s;]+", 0);
            String name = words[words.length - 1];
            savepoint = name.endsWith("\"") ? name : name.toLowerCase(Locale.ROOT);
        }
        String verb = succeeded.verb();
        int index = savepoints.lastIndexOf(savepoint);
        if (!verb.equals("SAVEPOINT") && index >= 0) {
            savepoints.subList(index, savepoints.size()).clear();
        }
        if (!verb.equals("RELEASE")) {
            savepoints.add(savepoint);
        }
        cause = null;
    }

    void onError(SQLException error) throws SQLException {
        if (cause != null || DRIVER_ERRORS.contains(error.getErrorCode())) {
            return;
        }
        cause = error;
        if (savepoints.isEmpty() || !rollBackTo(savepoints.getLast())) {
            connection.rollback();
        }
        if (connection.getAutoCommit()) {
            execute("BEGIN"); // the rollback has ended the block that the client's BEGIN opened
        }
    }

    /** Returns false if H2 has dropped the savepoint, as it does after a deadlock or DDL. */
    private boolean rollBackTo(Object savepoint) throws SQLException {
        try {
            if (savepoint instanceof Savepoint object) {
                connection.rollback(object);
            } else {
                execute("ROLLBACK TO SAVEPOINT " + savepoint);
            }
            return true;
        } catch (SQLException e) {
            if (e.getErrorCode() != UNKNOWN_SAVEPOINT) {
                throw e;
            }
            return false;
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void onTransactionEnd() {
        cause = null;
        savepoints.clear();
    }
}
