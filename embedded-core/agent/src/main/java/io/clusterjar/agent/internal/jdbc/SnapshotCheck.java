package io.clusterjar.agent.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects and serves the plain reads of one session that InnoDB's REPEATABLE READ would answer differently.
 *
 * <p>InnoDB serves them from a snapshot taken at the transaction's first plain read, plus the rows that the transaction
 * has changed. Writes and locking reads use the latest rows. H2 has no such level, so the session runs at READ
 * COMMITTED, and two hidden sessions repeat its queries: one in the snapshot, and one on the latest committed rows.
 *
 * <p>Used only by the thread that has control.
 */
final class SnapshotCheck {
    /** Larger results are not compared, nor are larger tables after the transaction has written. */
    private static final int MAX_ROWS = 10_000;

    /** H2's isolation level that takes a snapshot of all tables at the first statement. */
    private static final int SNAPSHOT = 6;

    /** Functions and variables whose values differ between sessions. */
    private static final Pattern UNREPEATABLE =
            Pattern.compile("@|(RAND|RANDOM|UUID|LAST_INSERT_ID|SESSION_ID)\\s*\\(");

    /** Clauses with which a row of the transaction itself can hide the rows of others. */
    private static final Pattern SELECTIVE = Pattern.compile("\\b(MIN|MAX|LIMIT|FETCH|EXISTS|DISTINCT|CASE)\\b");

    private final Database database;
    private final Connection own;
    private final Connection snapshot;
    private final Connection latest;
    private boolean started;
    private long commitsAtStart;

    SnapshotCheck(Database database, DatabaseUrl url, Connection own) throws SQLException {
        this.database = database;
        this.own = own;
        this.snapshot = database.h2().connect(url.withoutInit());
        this.latest = database.h2().connect(url.withoutInit());
        try (Statement statement = snapshot.createStatement()) {
            statement.execute("SET OPTIMIZE_REUSE_RESULTS 0"); // a view's cached result would outlive its snapshot
        }
        snapshot.setTransactionIsolation(SNAPSHOT);
        snapshot.setAutoCommit(false);
    }

    /** Takes the snapshot at the first read of a table. Returns true if a later read has another result in it. */
    boolean isOutdated(String sql, Statement executed, boolean hasWritten) {
        if ((started && commitsAtStart == database.commits()) || SqlText.isLockingRead(sql)) {
            return false;
        }
        try {
            if (started) {
                return differs(sql, executed) && !(hasWritten && dependsOnOwnRows(sql));
            } else if (!tablesOf(sql).isEmpty()) {
                try (Statement statement = snapshot.createStatement()) {
                    statement.execute("SELECT 1");
                }
                started = true;
                commitsAtStart = database.commits();
            }
            return false;
        } catch (SQLException _) {
            return false; // unknown: the query exceeds MAX_ROWS, or needs its session, as for a temporary table
        }
    }

    /** Returns the rows of an outdated query in the snapshot, or null if they would lack the transaction's own changes. */
    @Nullable
    ResultSet read(String sql, Statement executed, boolean hasWritten) throws SQLException {
        for (String table : hasWritten ? tablesOf(sql) : List.<String>of()) {
            if (!scan(latest, table).equals(scan(own, table))) {
                return null;
            }
        }
        if (executed.getResultSetConcurrency() == ResultSet.CONCUR_UPDATABLE) {
            return null;
        }
        PreparedStatement query =
                snapshot.prepareStatement(sql, executed.getResultSetType(), ResultSet.CONCUR_READ_ONLY);
        if (executed instanceof PreparedStatement prepared) {
            H2.copyParameters(prepared, query);
        }
        query.setMaxRows(executed.getMaxRows());
        query.closeOnCompletion();
        return query.executeQuery();
    }

    private List<String> tablesOf(String sql) throws SQLException {
        try (PreparedStatement query = own.prepareStatement(sql)) {
            return H2.tablesOf(query);
        }
    }

    private boolean differs(String sql, Statement executed) throws SQLException {
        if (UNREPEATABLE.matcher(SqlText.words(sql)).find()) {
            return false;
        }
        snapshot.setSchema(own.getSchema());
        latest.setSchema(own.getSchema());
        try (PreparedStatement before = snapshot.prepareStatement(sql);
                PreparedStatement now = latest.prepareStatement(sql)) {
            if (executed instanceof PreparedStatement prepared) {
                H2.copyParameters(prepared, before);
                H2.copyParameters(prepared, now);
            }
            before.setMaxRows(executed.getMaxRows());
            now.setMaxRows(executed.getMaxRows());
            return H2.isReadOnly(now) && !countRows(before).equals(countRows(now));
        }
    }

    /** Returns true if the transaction's own changes, which InnoDB shows, may cover those of the others. */
    private boolean dependsOnOwnRows(String sql) throws SQLException {
        boolean selective = SELECTIVE.matcher(SqlText.words(sql)).find();
        for (String table : tablesOf(sql)) {
            Set<List<String>> committed = scan(latest, table);
            Set<String> written = changedIds(committed, scan(own, table));
            if (!written.isEmpty()
                    && (selective || !Collections.disjoint(written, changedIds(committed, scan(snapshot, table))))) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> changedIds(Set<List<String>> first, Set<List<String>> second) {
        return Stream.concat(first.stream(), second.stream())
                .filter(row -> first.contains(row) != second.contains(row))
                .map(row -> row.get(0))
                .collect(Collectors.toSet());
    }

    private static Set<List<String>> scan(Connection connection, String table) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT _ROWID_, t.* FROM " + table + " t")) {
            query.setMaxRows(MAX_ROWS + 1);
            return countRows(query).keySet();
        }
    }

    /** Returns how often each row occurs in the result. */
    private static Map<List<String>, Integer> countRows(PreparedStatement query) throws SQLException {
        Map<List<String>, Integer> counts = new HashMap<>();
        try (ResultSet rows = query.executeQuery()) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                if (rows.getRow() > MAX_ROWS) {
                    throw new SQLException("Cannot compare more than " + MAX_ROWS + " rows");
                }
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= columns; i++) {
                    row.add(rows.getObject(i) instanceof byte[] bytes ? Arrays.toString(bytes) : rows.getString(i));
                }
                counts.merge(row, 1, Integer::sum);
            }
        }
        return counts;
    }

    void onTransactionEnd() throws SQLException {
        if (started) {
            started = false;
            snapshot.rollback();
        }
    }

    void close() throws SQLException {
        snapshot.close();
        latest.close();
    }
}
