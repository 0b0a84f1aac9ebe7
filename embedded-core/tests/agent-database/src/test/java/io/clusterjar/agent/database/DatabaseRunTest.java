package io.clusterjar.agent.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import org.h2.jdbc.JdbcConnection;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs: their traces, their plans and their refusals. */
@Tag("slow")
class DatabaseRunTest {
    private static Simulation simulation(ApplicationWorkload workload) {
        return Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(2))
                .workload(workload);
    }

    private static String failureOf(ApplicationWorkload workload) {
        SeedResult result = simulation(workload).runSeed(1);
        assertThat(result.passed()).isFalse();
        return result.report();
    }

    /** Sends H2's random values and its clock back to it, so that they enter the trace. */
    public static class Dice implements Application {
        @Override
        public void start(Instance instance) throws SQLException {
            Connection connection = DriverManager.getConnection(JdbcService.URL);
            String value = "ora_hash(concat(random_uuid(), rand(), secure_rand(4), now(), session_id()), 1000000)";
            for (int i = 0; i < 5; i++) {
                JdbcService.number(connection, "select " + JdbcService.number(connection, "select " + value));
            }
        }
    }

    @Test
    void shouldRepeatASeedAloneAndAfterOthers() {
        Simulation warm = simulation(ApplicationWorkload.of(Dice.class).instances(2));
        SeedResult first = warm.runSeed(1);
        SeedResult second = warm.runSeed(2);

        assertThat(first.passed()).as(first.report()).isTrue();
        assertThat(warm.runSeed(1).traceHash()).isEqualTo(first.traceHash()).isNotEqualTo(second.traceHash());
        assertThat(simulation(ApplicationWorkload.of(Dice.class).instances(2))
                        .runSeed(2)
                        .traceHash())
                .isEqualTo(second.traceHash());
    }

    @Test
    void shouldLeaveH2ToOrdinaryTests() throws SQLException {
        assertThat(simulation(ApplicationWorkload.of(JdbcService.class))
                        .runSeed(1)
                        .passed())
                .isTrue();

        try (Connection connection = DriverManager.getConnection(JdbcService.URL)) {
            assertThat(connection).isInstanceOf(JdbcConnection.class);
            assertThatThrownBy(() -> JdbcService.number(connection, "select 1 from item"))
                    .hasMessageContaining("not found");
        }
    }

    @Test
    void shouldNameTheSettingsThatReplaceAnotherDatabase() {
        ApplicationWorkload service = ApplicationWorkload.of(JdbcService.class);

        assertThat(failureOf(service.property("url", "jdbc:mysql://localhost/shop?password=hunter2")))
                .contains("connected to MySQL", "\"spring.datasource.url=jdbc:h2:mem:testdb;MODE=MySQL;")
                .contains("spring.jpa.properties.hibernate.dialect=org.hibernate.dialect.H2Dialect")
                .doesNotContain("hunter2");
        assertThat(failureOf(service.property("url", "jdbc:h2:tcp://localhost/shop")))
                .contains("an H2 server", "\"spring.datasource.url=jdbc:h2:mem:testdb\"");
    }

    /** Adds a row to the database of its URL, and records how many it sees. */
    public static class Embedded implements Application {
        @Override
        public void start(Instance instance) throws SQLException {
            String url = instance.properties().get("url");
            try (Connection connection = url.endsWith("pooled")
                            ? JdbcConnectionPool.create(url, "sa", "").getConnection()
                            : DriverManager.getConnection(url, "sa", "");
                    Statement statement = connection.createStatement()) {
                statement.execute("create table if not exists start (id int)");
                statement.execute("insert into start values (1)");
                instance.run().reached("rows=" + JdbcService.number(connection, "select count(*) from start"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:hsqldb:mem:shop, HSQLDB, MODE=HSQLDB",
        "jdbc:h2:file:DIRECTORY/shop, H2 in a file, jdbc:h2:mem:testdb",
        "jdbc:h2:mem:pooled, H2 in a file, JdbcConnectionPool"
    })
    void shouldRunAnotherEmbeddedDatabaseOnlyWithAWaiver(String url, String product, String detail) {
        ApplicationWorkload workload = ApplicationWorkload.of(Embedded.class)
                .instances(2)
                .property("url", url.replace("DIRECTORY", "./target/" + UUID.randomUUID()));
        try (PreparedRun run = simulation(workload).prepare(1)) {
            assertThat(run.play(workload).report()).contains("used " + product, "not simulated", detail);
        }

        SeedResult result = simulation(workload).waive(SanityCheck.DATABASE).runSeed(1);

        assertThat(result.passed()).as(result.report()).isTrue();
        assertThat(result.probes()).contains("rows=2");
    }

    public static class WithoutDatabase implements Application {
        @Override
        public void start(Instance instance) {}
    }

    @Test
    void shouldRejectFaultsOfADatabaseThatDoesNotExist() {
        FaultPlan plan = FaultPlan.parse("@1s+1s isolate database");

        assertThat(simulation(ApplicationWorkload.of(WithoutDatabase.class))
                        .runSeed(1, plan)
                        .report())
                .contains("no instance has connected to in-memory H2");
        assertThatThrownBy(() ->
                        Simulation.of(EmbeddedRedis.builder()).faults(plan).runSeed(1))
                .hasMessageContaining("database exists only in a simulation of an application");
    }

    @Test
    void shouldRejectFaultsThatDoNotApplyToADatabase() {
        assertThatThrownBy(() -> FaultSpec.parse("crash database")).hasMessageContaining("must be nodes");
        assertThatThrownBy(() -> FaultSpec.parse("request database,node-1 delay=1s"))
                .hasMessageContaining("only the database");
        assertThatThrownBy(() -> FaultSpec.parse("request database commands=COMIT delay=1s"))
                .hasMessageContaining("commands=COMIT must be among");
        assertThatThrownBy(() -> FaultSpec.parse("request database error=OOM"))
                .hasMessageContaining("error does not apply to the database");
        assertThatThrownBy(() -> FaultSpec.parse("request database drop=within-reply"))
                .hasMessageContaining("must be before-command or before-reply");
    }

    @Test
    void shouldGenerateDatabaseFaultsOnlyOnRequest() {
        Simulation simulation =
                simulation(ApplicationWorkload.of(JdbcService.class)).duration(Duration.ofMinutes(30));
        FaultPlan plan = simulation
                .faults(FaultMix.parse("standard app-database=6 app-commit=6"))
                .planOf(1);

        assertThat(simulation.faults(FaultMix.standard()).planOf(1).toString()).doesNotContain("database");
        assertThat(plan.toString()).contains("latency database", "partition database", "database commands=COMMIT");
        assertThat(FaultPlan.parse(plan.toString())).isEqualTo(plan);
    }
}
