package io.clusterjar.agent.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A paragraph of a file in {@code transactions}: a title, and then steps such as {@code a: select 1 => 1}.
 *
 * <p>Connection {@code a} starts without auto-commit, and {@code b} with it. A step is SQL, in which {@code ?} is 1, or
 * a JDBC method. Its outcome is the first column or the SQL state; without one, it must succeed. {@code => 0 | 1} gives
 * the real server's outcome and then the simulation's, which must fail the run.
 */
record SqlCase(String text) {
    private static final List<String> SCHEMA = List.of(
            "drop view if exists sold",
            "drop table if exists sale, item",
            "create table item (id int primary key, stock int, price int)",
            "create table sale (id int primary key, item int)",
            "create index sale_item on sale (item)",
            "create view sold as select item from sale",
            "insert into item values (1, 10, 5), (2, 20, 5)");

    static List<SqlCase> load(String server) throws IOException {
        try (InputStream file = SqlCase.class.getResourceAsStream("/transactions/" + server + ".txt")) {
            return Stream.of(new String(file.readAllBytes(), UTF_8).split("\r?\n\r?\n"))
                    .map(SqlCase::new)
                    .toList();
        }
    }

    String title() {
        return text.lines().findFirst().orElseThrow();
    }

    int differences() {
        return (int) text.lines().filter(line -> line.contains(" | ")).count();
    }

    void check(String url) throws SQLException {
        try (Connection a = DriverManager.getConnection(url);
                Connection b = DriverManager.getConnection(url)) {
            for (String sql : SCHEMA) {
                JdbcService.update(b, sql);
            }
            a.setAutoCommit(false);
            Deque<Savepoint> savepoints = new ArrayDeque<>();
            for (String line : text.lines().skip(1).toList()) {
                String[] parts = line.substring("a: ".length()).split(" => | \\| ", -1);
                String outcome;
                try {
                    outcome = step(line.startsWith("a") ? a : b, parts[0], savepoints);
                } catch (SQLException e) {
                    outcome = e.getSQLState();
                }
                String expected = parts.length == 1 ? "" : parts[url.startsWith("jdbc:h2:") ? parts.length - 1 : 1];
                assertThat(outcome).as("%s, at %s", title(), line).matches(expected.replace("*", ".*"));
            }
        }
    }

    private String step(Connection connection, String step, Deque<Savepoint> savepoints) throws SQLException {
        switch (step) {
            case "commit()" -> connection.commit();
            case "rollback()" -> connection.rollback();
            case "setSavepoint()" -> savepoints.push(connection.setSavepoint());
            case "rollback(savepoint)" -> connection.rollback(savepoints.peek());
            case "releaseSavepoint()" -> {
                connection.releaseSavepoint(savepoints.peek());
                savepoints.pop();
            }
            case "setAutoCommit(true)", "setAutoCommit(false)" -> connection.setAutoCommit(step.contains("true"));
            case "setReadOnly(true)", "setReadOnly(false)" -> connection.setReadOnly(step.contains("true"));
            case "setTransactionIsolation(READ_COMMITTED)" ->
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            case "setTransactionIsolation(REPEATABLE_READ)" ->
                connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            case "getTransactionIsolation()" -> {
                return String.valueOf(connection.getTransactionIsolation());
            }
            case "isValid()" -> {
                return String.valueOf(connection.isValid(0));
            }
            default -> {
                return execute(connection, step);
            }
        }
        return "";
    }

    /** Adds the title, which a failure then quotes. */
    private String execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql + " /* " + title() + " */")) {
            if (sql.contains("?")) {
                statement.setInt(1, 1);
            }
            List<String> values = new ArrayList<>();
            if (statement.execute()) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return String.join(",", values);
        }
    }
}
