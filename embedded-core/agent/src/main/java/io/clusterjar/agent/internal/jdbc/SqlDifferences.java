package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.Task;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Fails a run at a statement that a real server would execute differently. Called on the thread that sent the
 * statement, while it has control.
 */
final class SqlDifferences {

    /** H2's error codes for SQL that may be valid in another dialect. */
    private static final Map<Integer, String> UNSUPPORTED = Map.ofEntries(
            Map.entry(42_000, "syntax error"),
            Map.entry(42_001, "syntax error"),
            Map.entry(50_004, "unknown data type"),
            Map.entry(50_100, "unsupported feature"),
            Map.entry(90_016, "column missing from GROUP BY"),
            Map.entry(90_022, "unknown function"),
            Map.entry(90_068, "ORDER BY column missing from the result"),
            Map.entry(90_086, "unknown Java class"),
            Map.entry(90_110, "incomparable types"),
            Map.entry(90_120, "unknown data type"),
            Map.entry(90_145, "FOR UPDATE with DISTINCT or an aggregate"));

    /** H2's error codes for a missing table, column, sequence or schema, which a real server also reports. */
    private static final Set<Integer> MISSING = Set.of(42_102, 42_103, 42_104, 42_122, 90_036, 90_079);

    private static final Pattern SYSTEM_OBJECT =
            Pattern.compile("\\b(PG_|(INFORMATION_SCHEMA|PERFORMANCE_SCHEMA|MYSQL|SYS)\\.|XMIN\\b|XMAX\\b)");
    private static final Pattern DEFINITION = Pattern.compile("(?s)CREATE\\b|ALTER\\b.*\\bADD\\b");

    /** The packages that try statements to learn about the server and its schema. */
    private static final List<String> PROBING =
            List.of("org.flywaydb.", "liquibase.", "org.hibernate.tool.schema.", "org.hibernate.engine.jdbc.env.");

    private SqlDifferences() {}

    /** Returns true if H2 could not parse a statement or resolve its names. */
    static boolean isCompileError(SQLException error) {
        return UNSUPPORTED.containsKey(error.getErrorCode()) || MISSING.contains(error.getErrorCode());
    }

    /** Returns true if a schema tool is the caller, unless it defines an object that the application will need. */
    static boolean isProbe(String sql) {
        return !DEFINITION.matcher(SqlText.words(sql)).lookingAt() && JdbcHooks.isCalledFrom(PROBING);
    }

    static void onError(String sent, SQLException error) {
        String sql = H2.failedStatement(error, sent);
        String reason = MISSING.contains(error.getErrorCode())
                        && SYSTEM_OBJECT.matcher(SqlText.words(sql)).find()
                ? "unknown system table or column"
                : UNSUPPORTED.get(error.getErrorCode());
        if (reason != null) {
            fail("sent SQL that H2 does not understand (" + reason + "), so the code that depends on it cannot be"
                    + " tested:\n    " + SqlText.quote(sql)
                    + "\nUse SQL that H2 accepts in this test. If Hibernate wrote it, set "
                    + OtherDatabase.HIBERNATE_DIALECT);
        }
    }

    static void onOutdatedSnapshot(String sql) {
        if (!isProbe(sql)) {
            fail("sent a query that MySQL would serve from an older snapshot, with a different result:\n    "
                    + SqlText.quote(sql)
                    + "\nAt REPEATABLE READ, its default, a transaction sees no commit after its first plain read."
                    + " H2 returned the latest rows, which can hide a bug. If the code needs those, lock before"
                    + " the first read, add FOR UPDATE, or use READ COMMITTED");
        }
    }

    private static void fail(String reason) {
        Task task = Task.current();
        if (task != null) {
            JdbcHooks.refuseUnlessWaived(task, reason);
        }
    }
}
