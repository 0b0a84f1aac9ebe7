package io.clusterjar.agent.database;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static io.clusterjar.agent.database.JdbcService.beginSale;
import static io.clusterjar.agent.database.JdbcService.connectionOf;
import static io.clusterjar.agent.database.JdbcService.number;
import static io.clusterjar.agent.database.JdbcService.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.simulation.Run;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.h2.jdbc.JdbcConnection;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class JdbcTest {
    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1..3")
    void shouldShareOneDatabaseThatIsEmptyInEachSeed(Instances apps) throws SQLException {
        assertThat(number("select count(*) from item")).isZero();

        update(apps.get("app-1"), "insert into item values (1, 10)");

        assertThat(update(apps.get("app-2"), "update item set stock = stock + 1"))
                .isOne();
        assertThat(number("select stock from item")).isEqualTo(11);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1..2")
    void shouldLoseUpdatesWithoutALockAndNoneWithIt(Instances apps) throws SQLException {
        update(apps.any(), "insert into item values (1, 0), (2, 0)");

        incrementConcurrently(apps, 1, "");
        incrementConcurrently(apps, 2, " for update");

        assertThat(number("select stock from item where id = 1")).isLessThan(40);
        assertThat(number("select stock from item where id = 2")).isEqualTo(40);
    }

    private static void incrementConcurrently(Instances apps, int id, String lock) {
        List<CompletableFuture<Boolean>> writers = apps.all().stream()
                .map(app -> app.submit(() -> {
                    Connection connection = connectionOf(app);
                    connection.setAutoCommit(false);
                    for (int i = 0; i < 20; i++) {
                        int stock = number(connection, "select stock from item where id = " + id + lock);
                        update(connection, "update item set stock = " + (stock + 1) + " where id = " + id);
                        connection.commit();
                    }
                    return true;
                }))
                .toList();
        writers.forEach(CompletableFuture::join);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldRollBackWhenTheInstanceIsKilled(Instances apps, Run run) throws SQLException {
        Instance second = apps.get("app-2");
        beginSale(apps.get("app-1"));
        CompletableFuture<Integer> waiting =
                second.submit(() -> update(connectionOf(second), "update item set stock = stock - 5"));
        run.sleep(Duration.ofSeconds(10));
        assertThat(waiting).isNotDone();

        apps.get("app-1").kill();

        assertThat(waiting.join()).isOne();
        assertThat(number("select stock from item")).isEqualTo(5);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldKeepTheEngineUsableWhenAnInstanceIsKilledInALockWait(Instances apps, Run run) throws SQLException {
        Instance first = apps.get("app-1");
        Instance second = apps.get("app-2");
        beginSale(first);
        var _ = second.submit(() -> {
            connectionOf(second).setAutoCommit(false);
            return update(connectionOf(second), "update item set stock = 0");
        });
        run.sleep(Duration.ofSeconds(1));

        second.kill();
        first.execute(() -> connectionOf(first).commit());

        assertThat(number("select stock from item for update")).isEqualTo(9);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldTimeOutInVirtualTimeWhenAPausedInstanceHoldsTheLock(Instances apps, Run run) {
        beginSale(apps.get("app-1"));
        apps.get("app-1").pause();
        long startMs = run.nowMs();

        assertThatThrownBy(() -> update(apps.get("app-2"), "update item set stock = 8"))
                .hasMessageContaining("Timeout trying to lock");

        assertThat(run.nowMs() - startMs).isBetween(50_000L, 151_000L); // H2 may retry the wait
    }

    @SimulatedApplication(
            value = JdbcService.class,
            deployment = STANDALONE,
            instances = 2,
            properties = "url=jdbc:h2:mem:shop;lock_timeout=300;DB_CLOSE_DELAY=0;IFEXISTS=TRUE;MODE=MySQL",
            seeds = "1")
    void shouldApplyTheSettingsOfTheUrl(Instances apps, Run run) {
        beginSale(apps.get("app-1"));
        long startMs = run.nowMs();

        assertThatThrownBy(() -> update(apps.get("app-2"), "insert ignore into item values (1, 1)"))
                .hasMessageContaining("Timeout trying to lock");

        assertThat(run.nowMs() - startMs).isBetween(300L, 1000L);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldAbortOneTransactionOfADeadlock(Instances apps, Run run) {
        update(apps.any(), "insert into item values (0, 0), (1, 0)");
        List<CompletableFuture<Integer>> writers = apps.all().stream()
                .map(app -> app.submit(() -> {
                    int own = apps.all().indexOf(app);
                    connectionOf(app).setAutoCommit(false);
                    update(connectionOf(app), "update item set stock = 1 where id = " + own);
                    run.sleep(Duration.ofMillis(100));
                    return update(connectionOf(app), "update item set stock = 2 where id = " + (1 - own));
                }))
                .toList();
        run.sleep(Duration.ofSeconds(1));

        assertThat(writers).allMatch(CompletableFuture::isDone);
        assertThat(writers)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(1);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldExplainWhyATableExistsAfterARestart(Instances apps) {
        update(apps.any(), "create table note (id int)");
        apps.any().restart();

        assertThatThrownBy(() -> update(apps.any(), "create table note (id int)"))
                .hasMessageContainingAll("already exists", "an earlier start of app-1 created this table");
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldKeepTheDataWhenTheLastClientShutsDown(Instances apps) throws SQLException {
        update(apps.any(), "insert into item values (1, 10)");
        update(apps.any(), "shutdown");

        apps.any().restart();

        assertThat(number("select count(*) from item")).isOne();
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldPairTheRandomNamesOfInstances(Instances apps) {
        for (Instance app : apps.all()) {
            int rows = app.call(() -> {
                Connection first = DriverManager.getConnection("jdbc:h2:mem:" + UUID.randomUUID());
                Connection second = DriverManager.getConnection("jdbc:h2:mem:" + UUID.randomUUID());
                update(first, "create table if not exists t (a int); insert into t values (1)");
                update(second, "create table if not exists t (a int)");
                assertThat(number(second, "select count(*) from t")).isZero();
                return number(first, "select count(*) from t");
            });
            assertThat(rows).isEqualTo(apps.all().indexOf(app) + 1);
        }
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldNeverExposeTheConnectionOfH2() throws SQLException {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL(JdbcService.URL);
        Connection connection = source.getConnection();
        PreparedStatement query = connection.prepareStatement("select count(*), null from item where id > ?");
        query.setInt(1, 0);
        ResultSet rows = query.executeQuery();

        assertThat(rows.next()).isTrue();
        assertThat(rows.getObject(2)).isNull();
        assertThat(rows.getStatement()).isSameAs(query);
        assertThat(query.getConnection()).isSameAs(connection);
        assertThat(connection.getMetaData().getConnection()).isSameAs(connection);
        assertThatThrownBy(() -> connection.unwrap(JdbcConnection.class)).hasMessageContaining("bypass");

        connection.close();

        assertThat(query.isClosed()).isTrue();
        assertThat(connection.isValid(1)).isFalse();
        assertThatThrownBy(query::executeQuery).hasMessage("The connection to the database is closed");
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldShowTransactionsInTheTimeline(Instances apps, Run run) {
        Instance app = apps.any();
        beginSale(app);
        app.execute(() -> {
            connectionOf(app).commit();
            PreparedStatement delete = connectionOf(app).prepareStatement("delete from item where id = ?");
            delete.setInt(1, 1);
            delete.executeUpdate();
        });
        app.kill();
        run.sleep(Duration.ofSeconds(1));

        assertThat(run.deployment().timeline().jsonLines().replace("\\u003e", ">"))
                .containsSubsequence(
                        "app-1 SQL",
                        "\"insert into item values (1, 10) -> rows: 1",
                        "tx 1: update item set stock = 9 -> rows: 1",
                        "tx 1: COMMIT",
                        "tx 2: delete from item where id = ? {1: 1} -> rows: 1",
                        "tx 2: ROLLBACK, because the connection closed");
    }
}
