package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.simulation.SanityCheck;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Hooks in JDBC drivers. They send connections to in-memory H2 to the run's {@link Database}, and refuse database
 * servers. Any other embedded database runs as an ordinary library if the test waives that.
 */
public final class JdbcHooks {
    private static final String CONNECT = ".connect(Ljava/lang/String;Ljava/util/Properties;)Ljava/sql/Connection;";

    private static final int LOCK_RETRY_NS = 1000;

    private JdbcHooks() {}

    /** Registers the rules. */
    public static void register(Rules rules) {
        Class<?> hooks = JdbcHooks.class;
        rules.replaceIf("org/h2/Driver" + CONNECT, hooks, "isH2", "connect");
        for (String parameters : new String[] {"", "Ljava/lang/String;Ljava/lang/String;"}) {
            rules.replaceIf(
                    "org/h2/jdbcx/JdbcDataSource.getConnection(" + parameters + ")Ljava/sql/Connection;",
                    hooks,
                    "isH2DataSource",
                    "connectDataSource");
        }
        rules.onEntry(
                        "org/h2/engine/Engine.createSession(Lorg/h2/engine/ConnectionInfo;)"
                                + "Lorg/h2/engine/SessionLocal;",
                        hooks,
                        "onSession")
                .optional(); // H2 1.4 is reported when it connects
        // H2 would seed its generator once per class loader, on a thread of its own.
        rules.replaceIf(
                "org/h2/util/MathUtils.getSecureRandom()Ljava/security/SecureRandom;",
                hooks,
                "isSimulated",
                "secureRandom");
        for (String timeout : new String[] {"", "I"}) { // versions differ
            rules.replaceIf(
                            "org/h2/mvstore/tx/Transaction.waitFor(Lorg/h2/mvstore/tx/Transaction;"
                                    + "Ljava/lang/String;Ljava/lang/Object;" + timeout + ")Z",
                            hooks,
                            "wouldSpin",
                            "retryLock")
                    .optional();
        }
        for (String driver : OtherDatabase.allDrivers()) {
            rules.onEntry(driver + CONNECT, hooks, "onOtherDriver").optional();
        }
        rules.onEntry("java/sql/DriverManager.ensureDriversInitialized()V", hooks, "onDriverLookup");
        rules.onEntry(
                "java/sql/DriverManager.getConnection(Ljava/lang/String;Ljava/util/Properties;Ljava/lang/Class;)"
                        + "Ljava/sql/Connection;",
                hooks,
                "onUrl");
        rules.onEntry("java/sql/DriverManager.getDriver(Ljava/lang/String;)Ljava/sql/Driver;", hooks, "onDriverUrl");
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    /** Returns true for a connection to the simulated database. */
    public static boolean isH2(Object driver, @Nullable String url) {
        Task task = Task.current();
        if (task == null || url == null || !url.startsWith(DatabaseUrl.H2)) {
            return false;
        } else if (url.startsWith(DatabaseUrl.H2 + "tcp:") || url.startsWith(DatabaseUrl.H2 + "ssl:")) {
            throw refuse(task, OtherDatabase.refusalOfH2Server());
        } else if (!H2.isSupported(driver.getClass().getClassLoader())) {
            refuseUnlessWaived(task, OtherDatabase.limitation("H2 1.x", ""));
            return false;
        }
        return url.startsWith(DatabaseUrl.IN_MEMORY);
    }

    public static boolean isH2DataSource(Object dataSource) {
        return isSimulated() && isH2(dataSource, H2.urlOf(dataSource));
    }

    public static Connection connect(Object driver, String url, @Nullable Properties info) throws SQLException {
        Task task = Objects.requireNonNull(Task.current());
        H2 h2 = new H2(driver.getClass().getClassLoader());
        Database database = Database.of(task.process().scheduler(), h2);
        return JdbcProxy.connect(task, database, DatabaseUrl.parse(url, info, task.process()));
    }

    public static Connection connectDataSource(Object dataSource) throws SQLException {
        return connect(dataSource, H2.urlOf(dataSource), null);
    }

    /** Reports a connection to H2 that bypasses the hooks above. */
    public static void onSession() {
        Task task = Task.running();
        if (task != null && !Database.isServer(task.process())) {
            refuseUnlessWaived(
                    task,
                    isCalledFrom(List.of("org.h2.jdbc."))
                            ? OtherDatabase.limitation("H2 in a file, or through XA or JdbcConnectionPool", "")
                            : OtherDatabase.limitationOfR2dbc());
        }
    }

    /** H2 retries a lock in a busy loop, without a timeout, once its holder has rolled back part of its work. */
    public static boolean wouldSpin(Object waiter, Object holder) {
        Task task = Task.current();
        return task != null && Database.isServer(task.process()) && H2.hasPartialRollback(holder);
    }

    /** Lets the other waiters see the rollback, and makes the next attempt an ordinary wait. */
    public static boolean retryLock(Object waiter, Object holder) {
        Task task = Objects.requireNonNull(Task.current());
        task.block(task.process().scheduler().deadlineNs(LOCK_RETRY_NS));
        H2.forgetPartialRollback(holder);
        return true;
    }

    /** Returns a generator whose bytes follow the seed, like those of every other in a simulated process. */
    public static SecureRandom secureRandom() {
        Task task = Task.leave();
        try {
            return new SecureRandom();
        } finally {
            Task.reenter(task);
        }
    }

    /** Checks the URL, because {@code DriverManager} also offers H2's URLs to every driver. */
    public static void onOtherDriver(Object driver, @Nullable String url) {
        onUrl(url);
    }

    public static void onUrl(@Nullable String url) {
        Task task = Task.running();
        OtherDatabase other = task == null || url == null ? null : OtherDatabase.of(url);
        if (task == null || other == null) {
            return;
        } else if (!other.isEmbedded()) {
            throw refuse(task, other.refusal());
        }
        refuseUnlessWaived(task, other.limitation());
        Drivers.of(task).load(other);
    }

    public static void onDriverUrl(@Nullable String url) {
        Task task = Task.current();
        OtherDatabase other = task == null || url == null ? null : OtherDatabase.of(url);
        if (task != null && other != null) {
            Drivers.of(task).load(other);
        }
    }

    public static void onDriverLookup() {
        Task task = Task.current();
        if (task != null) {
            Drivers.of(task).loadCommon();
        }
    }

    static boolean isCalledFrom(List<String> packages) {
        Task task = Task.leave();
        try {
            return StackWalker.getInstance()
                    .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                            .anyMatch(type -> packages.stream().anyMatch(type::startsWith)));
        } finally {
            Task.reenter(task);
        }
    }

    /** Fails the run, unless the test accepts that its database differs from the one in production. */
    static void refuseUnlessWaived(Task task, String reason) {
        if (!RunEvidence.of(task.process().scheduler().run()).isWaived(SanityCheck.DATABASE)) {
            throw refuse(task, reason + "\n" + RunEvidence.howToWaive(SanityCheck.DATABASE) + ". The call was made");
        }
    }

    static Error refuse(Task task, String reason) {
        return task.fail(reason, UnsupportedDatabaseException::new);
    }
}
