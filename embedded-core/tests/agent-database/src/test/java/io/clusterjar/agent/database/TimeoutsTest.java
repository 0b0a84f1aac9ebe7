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
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class TimeoutsTest {
    private static final String SALE = "update item set stock = stock - 1";

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1..2")
    void shouldEndALockWaitAtTheQueryTimeoutAndKeepTheSessionUsable(Instances apps, Run run) throws SQLException {
        Instance holder = apps.get("app-1");
        beginSale(holder);
        Connection connection = DriverManager.getConnection(JdbcService.URL);
        Statement statement = connection.createStatement();
        statement.setQueryTimeout(2);
        long startMs = run.nowMs();

        assertThatThrownBy(() -> statement.executeUpdate(SALE)).isInstanceOf(SQLTimeoutException.class);

        assertThat(run.nowMs() - startMs).isBetween(2000L, 2050L);
        var _ = holder.submit(() -> {
            run.sleep(Duration.ofSeconds(10));
            connectionOf(holder).commit();
            return true;
        });
        assertThat(update(connection, SALE)).isOne();
        assertThat(number("select stock from item")).isEqualTo(8);
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldEndALockWaitWhenTheStatementIsCancelled(Instances apps, Run run) throws SQLException {
        beginSale(apps.get("app-1"));
        Statement statement = DriverManager.getConnection(JdbcService.URL).createStatement();
        long startMs = run.nowMs();
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> {
            try {
                statement.cancel();
            } catch (SQLException e) {
                run.fail("cancel", e.toString());
            }
        });

        assertThatThrownBy(() -> statement.executeUpdate(SALE)).isInstanceOf(SQLTimeoutException.class);

        assertThat(run.nowMs() - startMs).isBetween(1000L, 1050L);
    }

    @SimulatedApplication(
            value = JdbcService.class,
            deployment = STANDALONE,
            faults = "@1s+1m request database commands=INSERT delay=10s",
            seeds = "1")
    void shouldNotExecuteASlowStatementAfterItsQueryTimeout(Run run) throws SQLException {
        Statement statement = DriverManager.getConnection(JdbcService.URL).createStatement();
        statement.setQueryTimeout(2);
        run.sleep(Duration.ofSeconds(2));

        assertThatThrownBy(() -> statement.executeUpdate("insert into item values (1, 1)"))
                .isInstanceOf(SQLTimeoutException.class);

        run.sleep(Duration.ofSeconds(20));
        assertThat(number(statement.getConnection(), "select count(*) from item"))
                .isZero();
    }

    @SimulatedApplication(value = JdbcService.class, deployment = STANDALONE, seeds = "1")
    void shouldReadTheSocketTimeoutInTheUnitOfTheEmulatedDriver() throws SQLException {
        Properties five = new Properties();
        five.setProperty("socketTimeout", "5");

        assertThat(DriverManager.getConnection("jdbc:h2:mem:a;MODE=PostgreSQL", five)
                        .getNetworkTimeout())
                .isEqualTo(5000);
        assertThat(DriverManager.getConnection("jdbc:h2:mem:b;MODE=MySQL;socketTimeout=700")
                        .getNetworkTimeout())
                .isEqualTo(700);
    }
}
