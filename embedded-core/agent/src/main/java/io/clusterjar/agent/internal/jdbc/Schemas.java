package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates each schema of a run once. In production the schema exists before instances start, whereas the configuration
 * of an embedded database lets every start drop and create it. Used only by the thread that has control.
 */
public final class Schemas {
    /** Only the end of the run bounds the wait for another instance's set-up. */
    private static final Duration UNBOUNDED = Duration.ofDays(3650);

    private static final Pattern TABLE =
            Pattern.compile("(CREATE|DROP)\\s+TABLE\\s+(?:IF\\s+(?:NOT\\s+)?EXISTS\\s+)?([^\\s(;,]+)");

    /** H2's error code for a table that already exists. */
    private static final int TABLE_EXISTS = 42_101;

    /** The classes that drop tables in order to create them again. */
    private static final List<String> SCHEMA_TOOLS =
            List.of("org.hibernate.tool.schema.", "org.springframework.jdbc.datasource.init.");

    private final Scheduler scheduler;
    private final Map<String, Catalog> catalogs = new LinkedHashMap<>();
    private final Map<String, Progress> progress = new HashMap<>();
    private Consumer<String> discard = _ -> {};

    /** The completed set-ups of one database, and the process that is running one. */
    private static final class Progress {
        final Set<String> applications = new HashSet<>();
        final Set<String> scripts = new HashSet<>();

        @Nullable
        SimProcess running;
    }

    private Schemas(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    static Schemas of(Scheduler scheduler) {
        return scheduler.run().shared(Schemas.class, () -> new Schemas(scheduler));
    }

    /** Returns true if a data source with this URL, or with Spring Boot's default if it is null, is simulated. */
    public static boolean isSimulated(@Nullable String url, ClassLoader loader) {
        return H2.isSupported(loader) && (url == null || url.contains(":h2:mem:"));
    }

    /**
     * Begins the part of a start-up that may create tables. Blocks while another process creates this database's.
     *
     * @param url a URL for which {@link #isSimulated} is true
     * @param scripts identifies the SQL scripts that the application runs
     */
    public static Setup beginSetup(@Nullable String url, String application, String scripts) {
        SimProcess process = Objects.requireNonNull(Task.current()).process();
        Schemas schemas = of(process.scheduler());
        String name = url == null ? DatabaseUrl.DEFAULT_NAME : DatabaseUrl.stableName(url);
        Progress state = name.isEmpty() ? new Progress() : schemas.progress.computeIfAbsent(name, _ -> new Progress());
        while (state.running != null && !state.applications.contains(application)) {
            schemas.scheduler.run().await(() -> state.running == null, UNBOUNDED);
        }
        return process.attachment(Setup.class, _ -> schemas.new Setup(state, process, application, scripts));
    }

    /** The schema set-up of one start. */
    public final class Setup implements SimProcess.Resource {
        private final Progress state;
        private final SimProcess process;
        private final String application;
        private final String scripts;

        private Setup(Progress state, SimProcess process, String application, String scripts) {
            this.state = state;
            this.process = process;
            this.application = application;
            this.scripts = scripts;
            if (!hasOwnTables()) {
                state.running = process;
            }
        }

        /** Returns true if any application has set up this database. */
        public boolean hasTables() {
            return !state.applications.isEmpty();
        }

        /** Returns true if an earlier start of this application has set up this database. */
        public boolean hasOwnTables() {
            return state.applications.contains(application);
        }

        public boolean hasRunScripts() {
            return state.scripts.contains(scripts);
        }

        /** Lets the other instances continue. */
        public void complete() {
            if (state.running == process) {
                state.applications.add(application);
                state.scripts.add(scripts);
                state.running = null;
            }
        }

        /** Discards a half-made schema, because H2 cannot roll back DDL. The next start begins again. */
        @Override
        public void onKill() {
            if (state.running == process) {
                state.running = null;
                for (Catalog catalog : List.copyOf(catalogs.values())) {
                    if (catalog.users.equals(List.of(process))) {
                        catalogs.remove(catalog.name);
                        discard.accept(catalog.name);
                    }
                }
            }
        }
    }

    /** Sets the action that empties the database with a given name. */
    void onDiscard(Consumer<String> action) {
        discard = action;
    }

    /** Records that a process connects to a database. */
    Catalog use(String name, SimProcess process) {
        Catalog catalog = name.isEmpty() ? new Catalog(name) : catalogs.computeIfAbsent(name, Catalog::new);
        if (!catalog.users.contains(process)) {
            catalog.users.add(process);
        }
        return catalog;
    }

    /** One named database. */
    static final class Catalog {
        private final String name;
        private final List<SimProcess> users = new ArrayList<>();
        private final Map<String, SimProcess> tableCreators = new HashMap<>();

        private Catalog(String name) {
            this.name = name;
        }

        /**
         * Fails the run if a schema tool that Spring Boot's properties do not control drops another start's table.
         *
         * @param statement in upper case
         */
        void beforeStatement(String statement, SimProcess process) {
            Matcher matcher = TABLE.matcher(statement);
            if (!matcher.lookingAt()) {
                return;
            }
            String table = matcher.group(2);
            if (matcher.group(1).equals("CREATE")) {
                tableCreators.putIfAbsent(table, process);
                return;
            }
            SimProcess creator = tableCreators.remove(table);
            Task task = Task.current();
            if (task != null && creator != null && creator != process && isStartUp(task)) {
                throw JdbcHooks.refuse(
                        task,
                        "dropped the table " + table + ", which an earlier start of " + creator.name() + " created."
                                + " All instances share one database, so each start would delete its rows. Use"
                                + " hibernate.hbm2ddl.auto=update, CREATE TABLE IF NOT EXISTS or a migration tool");
            }
        }

        /** Adds the reason to the error of a statement, in upper case, that creates another start's table again. */
        SQLException explain(SQLException error, String statement, SimProcess process) {
            Matcher matcher = TABLE.matcher(statement);
            SimProcess creator = matcher.lookingAt() ? tableCreators.get(matcher.group(2)) : null;
            if (error.getErrorCode() != TABLE_EXISTS || creator == null || creator == process) {
                return error;
            }
            return new SQLSyntaxErrorException(
                    error.getMessage() + "\nAll instances share one simulated database, and an earlier start of "
                            + creator.name() + " created this table. Use CREATE TABLE IF NOT EXISTS, a migration"
                            + " tool, or Spring Boot's spring.sql.init properties, whose scripts run once",
                    error.getSQLState(),
                    error.getErrorCode(),
                    error);
        }

        /** An instance starts on its thread "main". A test may drop tables on purpose. */
        private static boolean isStartUp(Task task) {
            return task.name().equals("main") && JdbcHooks.isCalledFrom(SCHEMA_TOOLS);
        }
    }
}
