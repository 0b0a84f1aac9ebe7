package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.Task;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A connection, statement, result set or metadata object of the application. Methods that are a round trip in a real
 * driver go to the server. The others, such as setting a parameter or reading a column, call H2's object directly.
 */
final class JdbcProxy implements InvocationHandler {
    /** The default of PostgreSQL's driver. */
    private static final int CONNECT_TIMEOUT_MS = 10_000;

    private static final Pattern SHUTDOWN = Pattern.compile("SHUTDOWN[A-Z ;]*");
    private static final Pattern COMMIT = Pattern.compile("COMMIT(\\s+WORK)?[\\s;]*");
    private static final Pattern ROLLBACK = Pattern.compile("ROLLBACK(\\s+WORK)?[\\s;]*");
    private static final Set<Class<?>> PROXIED = Set.of(
            Statement.class, PreparedStatement.class, CallableStatement.class, ResultSet.class, DatabaseMetaData.class);

    /** The state that the objects of one connection share. */
    private static final class Shared {
        final ClientLink link;
        final Schemas.Catalog catalog;
        final TransactionRules rules;
        int networkTimeoutMs;
        int objects;
        boolean autoCommit = true;

        /** False if the server is known to have no open transaction, so that a commit needs no round trip. */
        boolean inTransaction;

        Shared(ClientLink link, Schemas.Catalog catalog, TransactionRules rules) {
            this.link = link;
            this.catalog = catalog;
            this.rules = rules;
        }
    }

    private final Shared shared;
    private final Object target;
    private final @Nullable JdbcProxy parent;
    private final Object proxy;
    private final int number;

    /** The SQL of a prepared statement, or of the first statement of a batch. */
    private String sql;

    private @Nullable JdbcProxy lastChild;
    private int queryTimeoutSeconds;
    private @Nullable Request lastRequest;

    private JdbcProxy(Shared shared, Class<?> type, Object target, @Nullable JdbcProxy parent, String sql) {
        this.shared = shared;
        this.target = target;
        this.parent = parent;
        this.sql = sql;
        this.number = ++shared.objects;
        Task task = Task.leave(); // only a JVM's first run generates the class
        try {
            this.proxy = Proxy.newProxyInstance(JdbcProxy.class.getClassLoader(), new Class<?>[] {type}, this);
        } finally {
            Task.reenter(task);
        }
    }

    static Connection connect(Task task, Database database, DatabaseUrl url) throws SQLException {
        task.throwIfKilled();
        Schemas.Catalog catalog = Schemas.of(database.scheduler()).use(url.name(), task.process());
        ClientLink link = new ClientLink(database, task.process());
        Object opened;
        try {
            opened = link.call(
                    new Request(Request.Type.CONTROL, "CONNECT", session -> session.open(url)), CONNECT_TIMEOUT_MS);
        } catch (SQLException | RuntimeException e) {
            link.close();
            throw e;
        }
        TransactionRules rules = (TransactionRules) nonNull(opened);
        Shared shared = new Shared(link, catalog, rules);
        shared.networkTimeoutMs = url.networkTimeoutMs();
        shared.autoCommit = rules.connection().getAutoCommit();
        return (Connection) new JdbcProxy(shared, Connection.class, rules.connection(), null, "").proxy;
    }

    @Override
    public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] given)
            throws SQLException {
        @Nullable Object[] arguments = given == null ? new Object[0] : given;
        switch (method.getName()) {
            case "equals":
                return self == arguments[0];
            case "hashCode":
                return shared.link.ordinal() * 31 + number;
            case "toString":
                return parent == null ? "connection " + shared.link.ordinal() + " to the simulated database" : sql;
            case "isWrapperFor":
                return arguments[0] instanceof Class<?> type && type.isInstance(self);
            case "unwrap":
                if (arguments[0] instanceof Class<?> type && type.isInstance(self)) {
                    return self;
                }
                throw new SQLException("Cannot unwrap " + arguments[0] + ": it would bypass the simulated database");
            case "isClosed":
                return shared.link.isClosed() || (parent != null && (Boolean) nonNull(call(method, arguments)));
            case "close", "abort":
                if (parent == null) {
                    shared.link.close();
                }
                return shared.link.isClosed() ? null : call(method, arguments);
            case "isValid":
                return isValid(timeoutAt(arguments, 0));
            default:
                shared.link.requireOpen();
                return parent == null ? onConnection(method, arguments) : onChild(method, arguments);
        }
    }

    private @Nullable Object onConnection(Method method, @Nullable Object[] arguments) throws SQLException {
        switch (method.getName()) {
            case "getNetworkTimeout":
                return shared.networkTimeoutMs;
            case "setNetworkTimeout":
                shared.networkTimeoutMs = timeoutAt(arguments, 1);
                return null;
            case "commit":
                return endTransaction(Request.Type.COMMIT, method, arguments);
            case "rollback":
                return arguments.length == 0
                        ? endTransaction(Request.Type.ROLLBACK, method, arguments)
                        : sendSavepointCommand("ROLLBACK TO SAVEPOINT", method, arguments);
            case "setSavepoint":
                shared.inTransaction = !shared.autoCommit;
                return sendSavepointCommand("SAVEPOINT", method, arguments);
            case "releaseSavepoint":
                return sendSavepointCommand("RELEASE SAVEPOINT", method, arguments);
            case "setAutoCommit":
                boolean enabled = Boolean.TRUE.equals(arguments[0]);
                var _ = enabled ? endTransaction(Request.Type.COMMIT, method, arguments) : call(method, arguments);
                shared.autoCommit = enabled;
                return null;
            case "setTransactionIsolation": // H2 commits first
                int level = (Integer) nonNull(arguments[0]);
                var none = endTransaction(Request.Type.COMMIT, method, arguments);
                shared.rules.setIsolation(level);
                return none;
            case "getTransactionIsolation":
                return shared.rules.isolation();
            case "setReadOnly":
                shared.rules.setReadOnly(Boolean.TRUE.equals(arguments[0]));
                return null;
            case "isReadOnly":
                return shared.rules.isReadOnly();
            case "prepareStatement", "prepareCall":
                return prepare(method, arguments);
            default:
                return wrap(method, arguments, call(method, arguments));
        }
    }

    private @Nullable Object prepare(Method method, @Nullable Object[] arguments) throws SQLException {
        try {
            return wrap(method, arguments, call(method, arguments));
        } catch (SQLException e) {
            onCompileError(String.valueOf(arguments[0]), e);
            throw e;
        }
    }

    /**
     * Runs in the client, because only its stack shows whether a schema tool is probing. Such a tool has detected H2,
     * and omits the rollback that it would send to PostgreSQL.
     */
    private void onCompileError(String text, SQLException error) throws SQLException {
        if (SqlDifferences.isProbe(text)) {
            return;
        }
        SqlDifferences.onError(text, error);
        if (!shared.autoCommit && shared.rules.abortsOnError()) {
            shared.inTransaction = true;
            send(new Request(Request.Type.CONTROL, "ABORT, because a statement was invalid", _ -> {
                shared.rules.onError(error);
                return null;
            }));
        }
    }

    private @Nullable Object endTransaction(Request.Type type, Method method, @Nullable Object[] arguments)
            throws SQLException {
        if (!shared.inTransaction) {
            return call(method, arguments);
        }
        shared.inTransaction = false;
        return send(new Request(type, type.name(), _ -> call(method, arguments)));
    }

    private boolean isValid(int timeoutSeconds) {
        try {
            Request ping = new Request(Request.Type.CONTROL, "PING", _ -> !((Connection) target).isClosed());
            long timeoutMs = timeoutSeconds == 0 ? shared.networkTimeoutMs : TimeUnit.SECONDS.toMillis(timeoutSeconds);
            return Boolean.TRUE.equals(shared.link.call(ping, timeoutMs));
        } catch (SQLException _) {
            return false; // as the method specifies
        }
    }

    private @Nullable Object onChild(Method method, @Nullable Object[] arguments) throws SQLException {
        String name = method.getName();
        String given = arguments.length > 0 && arguments[0] instanceof String text ? text : null;
        if (name.startsWith("execute")) {
            return wrap(method, arguments, execute(given == null ? sql : given, method, arguments));
        } else if (name.equals("insertRow") || name.equals("updateRow") || name.equals("deleteRow")) {
            return execute(name.replace("Row", " the current row"), method, arguments);
        } else if (name.equals("addBatch") && given != null && sql.isEmpty()) {
            sql = given;
        } else if (name.equals("getResultSet") && lastRequest != null && lastRequest.snapshotRows != null) {
            ResultSet rows = lastRequest.snapshotRows;
            return call(method, arguments) == null ? null : wrap(method, arguments, rows);
        } else if (name.equals("getQueryTimeout")) {
            return queryTimeoutSeconds;
        } else if (name.equals("setQueryTimeout")) {
            queryTimeoutSeconds = timeoutAt(arguments, 0);
            return null;
        } else if (name.equals("cancel")) {
            if (lastRequest != null) {
                shared.link.cancel(lastRequest);
            }
            return null;
        }
        return wrap(method, arguments, call(method, arguments));
    }

    private @Nullable Object execute(String text, Method method, @Nullable Object[] arguments) throws SQLException {
        String statement = text.strip().toUpperCase(Locale.ROOT);
        if (SHUTDOWN.matcher(statement).matches()) {
            // Spring sends this when a context closes, but the database outlives its clients.
            return skipShutdown(method);
        }
        shared.catalog.beforeStatement(statement, shared.link.process());
        Request.Type type = typeOf(statement);
        shared.inTransaction = type == Request.Type.STATEMENT;
        Request request = new Request(type, text, () -> withParameters(text), _ -> call(method, arguments));
        request.statement = target instanceof Statement executed ? executed : null;
        request.timeoutSeconds = queryTimeoutSeconds;
        lastRequest = request;
        if (!(target instanceof PreparedStatement) && method.getName().endsWith("Batch")) {
            sql = "";
        }
        try {
            Object result = send(request);
            if (request.outdated) {
                SqlDifferences.onOutdatedSnapshot(text);
            }
            return result instanceof ResultSet && request.snapshotRows != null ? request.snapshotRows : result;
        } catch (SQLException e) {
            if (SqlDifferences.isCompileError(e)) {
                onCompileError(text, e);
            }
            throw shared.catalog.explain(e, statement, shared.link.process());
        } finally {
            // SQL such as BEGIN also changes the mode.
            shared.autoCommit = shared.link.isClosed() || shared.rules.isAutoCommit();
            shared.inTransaction &= !shared.autoCommit;
        }
    }

    private static Request.Type typeOf(String statement) {
        if (statement.contains("COMMIT")
                && COMMIT.matcher(SqlText.words(statement)).matches()) {
            return Request.Type.COMMIT;
        }
        return statement.contains("ROLLBACK")
                        && ROLLBACK.matcher(SqlText.words(statement)).matches()
                ? Request.Type.ROLLBACK
                : Request.Type.STATEMENT;
    }

    private static Object skipShutdown(Method method) throws SQLException {
        Class<?> result = method.getReturnType();
        if (result == boolean.class) {
            return false;
        } else if (result == int.class) {
            return 0;
        }
        throw new SQLException("The simulated database cannot be shut down");
    }

    /** H2 describes a prepared statement as {@code prep7: sql {1: 'value'}}. */
    private String withParameters(String text) {
        if (!(target instanceof PreparedStatement)) {
            return text;
        }
        String description = target.toString();
        return description.substring(description.indexOf(' ') + 1);
    }

    private @Nullable Object sendSavepointCommand(String text, Method method, @Nullable Object[] arguments)
            throws SQLException {
        Request request = new Request(Request.Type.CONTROL, text, _ -> call(method, arguments));
        request.savepoint = arguments.length == 0 ? null : arguments[0];
        return send(request);
    }

    private @Nullable Object send(Request request) throws SQLException {
        return shared.link.call(request, shared.networkTimeoutMs);
    }

    @SuppressWarnings("IfChainToSwitch") // A killed thread passes here, and must not link a call site.
    private @Nullable Object call(Method method, @Nullable Object[] arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof SQLException refused) {
                throw refused;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            } else if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new SQLException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot call " + method, e);
        }
    }

    /** Returns the proxy of an object through which the application could reach H2's connection. */
    private @Nullable Object wrap(Method method, @Nullable Object[] arguments, @Nullable Object result) {
        Class<?> type = method.getReturnType();
        if (result != null && type == Connection.class) {
            return root().proxy;
        } else if (result == null || !PROXIED.contains(type)) {
            return result;
        } else if (parent != null && parent.target == result) {
            return parent.proxy;
        }
        JdbcProxy child = lastChild;
        if (child == null || child.target != result) {
            String text = parent == null && arguments.length > 0 && arguments[0] instanceof String given ? given : "";
            child = new JdbcProxy(shared, type, result, this, text);
            lastChild = child;
        }
        return child.proxy;
    }

    private JdbcProxy root() {
        return parent == null ? this : parent.root();
    }

    private static int timeoutAt(@Nullable Object[] arguments, int index) throws SQLException {
        int timeout = (Integer) nonNull(arguments[index]);
        if (timeout < 0) {
            throw new SQLException("timeout=" + timeout + " must be 0 or more");
        }
        return timeout;
    }

    private static Object nonNull(@Nullable Object value) {
        return Objects.requireNonNull(value);
    }
}
