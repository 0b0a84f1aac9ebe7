package io.clusterjar.agent.internal.jdbc;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The application's copy of H2, reached by reflection because it is the user's dependency.
 *
 * <p>H2's static fields are shared by all processes of a class loader, because result sets pass from the server to its
 * clients, and H2 compares their constants by identity. This class resets the fields that would outlive a run.
 */
record H2(ClassLoader loader) {
    private static final String DRIVER = "org.h2.Driver";

    /** The flag in the state of a transaction, above its log position and its status. */
    private static final long PARTIAL_ROLLBACK = 1L << 45;

    static boolean isPresent(ClassLoader loader) {
        return loader.getResource(DRIVER.replace('.', '/') + ".class") != null;
    }

    /** Returns true if the class path has H2 in version 2 or later, which introduced this class. */
    static boolean isSupported(ClassLoader loader) {
        return loader.getResource("org/h2/engine/SessionLocal.class") != null;
    }

    static String urlOf(Object dataSource) {
        return (String) Objects.requireNonNull(
                reflect(() -> dataSource.getClass().getMethod("getURL").invoke(dataSource)));
    }

    /** Sets the lock timeout of a connection's session, also during a statement, and returns the previous one. */
    static int replaceLockTimeout(Connection connection, int timeoutMs) {
        return (Integer) Objects.requireNonNull(reflect(() -> {
            Object session = connection.getClass().getMethod("getSession").invoke(connection);
            Object previous = session.getClass().getMethod("getLockTimeout").invoke(session);
            session.getClass().getMethod("setLockTimeout", int.class).invoke(session, timeoutMs);
            return previous;
        }));
    }

    /** Returns true if one of H2's transactions has rolled back a statement, or to a savepoint. */
    static boolean hasPartialRollback(Object transaction) {
        return (stateOf(transaction).get() & PARTIAL_ROLLBACK) != 0;
    }

    static void forgetPartialRollback(Object transaction) {
        AtomicLong state = stateOf(transaction);
        state.set(state.get() & ~PARTIAL_ROLLBACK);
    }

    private static AtomicLong stateOf(Object transaction) {
        return (AtomicLong) read(transaction, "org.h2.mvstore.tx.Transaction", "statusAndLogId");
    }

    static String modeOf(Connection connection) {
        return (String) get(get(connection, "getMode"), "getName");
    }

    /** Returns the statement that failed, which in a batch need not be the first. */
    static String failedStatement(SQLException error, String first) {
        SQLException cause = error instanceof BatchUpdateException ? error.getNextException() : null;
        return cause == null
                ? first
                : Objects.toString(
                        reflect(() -> cause.getClass().getMethod("getSQL").invoke(cause)), first);
    }

    /** Returns the quoted names of the stored tables that a query reads, also through views. */
    static List<String> tablesOf(PreparedStatement query) {
        return ((Set<?>) get(commandOf(query), "getDependencies"))
                .stream()
                        .filter(object -> object.getClass().getName().endsWith(".MVTable"))
                        .map(table -> String.valueOf(reflect(() ->
                                table.getClass().getMethod("getSQL", int.class).invoke(table, 0))))
                        .sorted()
                        .toList();
    }

    /** Returns false for a query with a side effect, such as advancing a sequence. */
    static boolean isReadOnly(PreparedStatement query) {
        Object command = commandOf(query);
        // The other kind of command is a list of statements.
        return command.getClass().getName().endsWith(".CommandContainer") && (Boolean) get(command, "isReadOnly");
    }

    static void copyParameters(PreparedStatement from, PreparedStatement to) throws SQLException {
        int index = 0;
        for (Object parameter : (List<?>) get(commandOf(from), "getParameters")) {
            to.setObject(++index, get(parameter, "getParamValue"));
        }
    }

    private static Object commandOf(PreparedStatement statement) {
        return read(statement, "org.h2.jdbc.JdbcPreparedStatement", "command");
    }

    private static Object read(Object target, String className, String name) {
        H2 h2 = new H2(target.getClass().getClassLoader());
        return Objects.requireNonNull(reflect(() -> h2.field(className, name).get(target)));
    }

    private static Object get(Object target, String getter) {
        return Objects.requireNonNull(reflect(() -> {
            Method method = target.getClass().getMethod(getter);
            method.setAccessible(true);
            return method.invoke(target);
        }));
    }

    void register() {
        reflect(() -> type(DRIVER).getMethod("load").invoke(null));
    }

    void deregister() {
        reflect(() -> type(DRIVER).getMethod("unload").invoke(null));
    }

    /** Opens a session without the driver, which is patched. All sessions use one account. */
    Connection connect(DatabaseUrl url) throws SQLException {
        Properties account = new Properties();
        account.putAll(url.properties());
        account.setProperty("user", "sa");
        account.setProperty("password", "");
        try {
            for (var constructor : type("org.h2.jdbc.JdbcConnection").getConstructors()) {
                Class<?>[] parameters = constructor.getParameterTypes();
                if (parameters.length > 1 && parameters[0] == String.class && parameters[1] == Properties.class) {
                    // Versions differ in the optional parameters that follow: user, password and forbidCreation.
                    Object[] arguments = {url.text(), account, null, null, false};
                    return (Connection) constructor.newInstance(Arrays.copyOf(arguments, parameters.length));
                }
            }
            throw new NoSuchMethodException("JdbcConnection(String, Properties, ..)");
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof SQLException refused) {
                throw refused;
            }
            throw unsupported(e);
        }
    }

    /** Forgets all in-memory databases, and what earlier runs have left in static fields. */
    void reset() {
        databases().keySet().removeIf(name -> name.toString().startsWith("mem:"));
        reflect(() -> {
            field("org.h2.engine.SessionLocal", "nextSerialId").setInt(null, 0); // a session's hash code
            return type("org.h2.util.DateTimeUtils").getMethod("resetCalendar").invoke(null);
        });
    }

    /** Forgets one database. Its open sessions keep using the old data. */
    void forget(String name) {
        databases().remove("mem:" + name);
    }

    private Map<?, ?> databases() {
        return (Map<?, ?>) Objects.requireNonNull(
                reflect(() -> field("org.h2.engine.Engine", "DATABASES").get(null)));
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(name, true, loader);
    }

    private Field field(String className, String name) throws ReflectiveOperationException {
        Field field = type(className).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private interface Reflection {
        @Nullable
        Object run() throws ReflectiveOperationException;
    }

    private static @Nullable Object reflect(Reflection reflection) {
        try {
            return reflection.run();
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static RuntimeException unsupported(ReflectiveOperationException e) {
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        RuntimeException failure = new UnsupportedDatabaseException(
                "This version of H2 cannot be simulated; use 2.5 or 2.6, which are tested: " + e);
        failure.initCause(e);
        return failure;
    }
}
