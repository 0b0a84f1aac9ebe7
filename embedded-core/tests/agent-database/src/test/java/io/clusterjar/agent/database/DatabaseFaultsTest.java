package io.clusterjar.agent.database;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static io.clusterjar.agent.database.JdbcService.beginSale;
import static io.clusterjar.agent.database.JdbcService.connectionOf;
import static io.clusterjar.agent.database.JdbcService.number;
import static io.clusterjar.agent.database.JdbcService.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.plan.FaultSpec;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class DatabaseFaultsTest {
    private static Fault inject(Run run, String fault) {
        return run.deployment().inject(FaultSpec.parse(fault));
    }

    private static long durationOfUpdateMs(Instance app, Run run) {
        long startMs = run.nowMs();
        update(app, "delete from item");
        return run.nowMs() - startMs;
    }

    @SimulatedApplication(
            value = JdbcService.class,
            deployment = STANDALONE,
            faults = "@0s+1m request database commands=COMMIT drop=before-reply nth=1",
            seeds = "1")
    void shouldCommitAlthoughTheReplyIsLost(Instances apps, Run run) throws SQLException {
        Instance app = apps.any();
        beginSale(app);

        assertThatThrownBy(() -> app.execute(() -> connectionOf(app).commit()))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08006"));

        assertThat(number("select stock from item")).isEqualTo(9);
        assertThat(run.deployment().activeFaults()).isEmpty();
        assertThat(run.deployment().timeline().jsonLines()).contains("executed, but the reply was lost");
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldRollBackWhenTheCommitIsLost(Instances apps, Run run) throws SQLException {
        Instance app = apps.any();
        beginSale(app);
        var _ = inject(run, "request database access=writes drop=before-command");

        assertThatThrownBy(() -> app.execute(() -> connectionOf(app).commit())).hasMessageContaining("was reset");

        assertThat(number("select stock from item for update")).isEqualTo(10);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldDelayOnlyTheSelectedInstance(Instances apps, Run run) {
        for (String text : new String[] {
            "latency database client(app-1) latency=1s", "request database client=app-1 commands=delete delay=2s"
        }) {
            Fault fault = inject(run, text);
            assertThat(durationOfUpdateMs(apps.get("app-1"), run)).as(text).isBetween(2000L, 2100L);
            assertThat(durationOfUpdateMs(apps.get("app-2"), run)).as(text).isLessThan(100);
            fault.close();
            assertThat(durationOfUpdateMs(apps.get("app-1"), run)).as(text).isLessThan(100);
        }
    }

    @SimulatedApplication(
            value = JdbcService.class,
            deployment = STANDALONE,
            faults = "@1s+30s isolate database",
            seeds = "1")
    void shouldTimeOutOrWaitWhileTheDatabaseIsUnreachable(Instances apps, Run run) throws SQLException {
        Connection impatient = DriverManager.getConnection(JdbcService.URL);
        impatient.setNetworkTimeout(Runnable::run, 3000);
        run.sleep(Duration.ofSeconds(2));

        assertThatThrownBy(() -> update(impatient, "delete from item")).hasMessageEndingWith("timed out after 3000 ms");
        assertThatThrownBy(() -> number("select 1")).hasMessageEndingWith("timed out after 10000 ms");
        assertThat(update(apps.any(), "insert into item values (2, 2)")).isOne();

        assertThat(run.nowMs()).isGreaterThan(31_000);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldReleaseLocksWhenAFaultResetsTheConnection(Instances apps, Run run) throws SQLException {
        beginSale(apps.any());

        var _ = inject(run, "partition database client(app-1) mode=reset");

        assertThat(number("select stock from item for update")).isEqualTo(10);
        assertThatThrownBy(() -> update(apps.any(), "delete from item")).hasMessageContaining("was reset");
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldIgnoreFaultsThatDoNotNameTheDatabase(Instances apps, Run run) {
        for (String text : new String[] {
            "isolate client(app-1)", "latency all rest latency=1s", "isolate clients", "request all delay=1s"
        }) {
            Fault fault = inject(run, text);
            assertThat(durationOfUpdateMs(apps.any(), run)).as(text).isLessThan(100);
            fault.close();
        }
    }
}
