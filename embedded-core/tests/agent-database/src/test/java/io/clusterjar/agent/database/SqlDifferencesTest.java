package io.clusterjar.agent.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.database.shop.Items;
import io.clusterjar.agent.database.shop.Shop;
import io.clusterjar.agent.database.shop.Stock;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.internal.database.h2.H2DatabaseType;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.h2.engine.ConnectionInfo;
import org.h2.engine.SessionRemote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("slow")
class SqlDifferencesTest {
    private static final ApplicationWorkload SERVICE =
            ApplicationWorkload.of(JdbcService.class).property("url", JdbcService.MYSQL);

    public static class Refused implements Scenario {
        @Override
        public void run(Instances apps) throws SQLException {
            Statement statement = DriverManager.getConnection(JdbcService.MYSQL).createStatement();
            statement.addBatch("delete from item");
            statement.addBatch("optimize table item");
            assertThatThrownBy(statement::executeBatch).isInstanceOf(SQLException.class);
        }
    }

    @Test
    void shouldFailAtAStatementThatH2LacksAlthoughItsErrorIsCaught() {
        assertThat(Refusals.of(SERVICE.scenario(Refused.class)))
                .singleElement()
                .asString()
                .contains("syntax error", "optimize table item", "properties.hibernate.dialect=");
    }

    public static class UnknownFunction implements Scenario {
        @Override
        public void run(Instances apps) throws SQLException {
            Statement statement = DriverManager.getConnection(JdbcService.MYSQL).createStatement();
            assertThatThrownBy(() -> statement.execute("select f7('key', 1), " + "id, ".repeat(1000) + "id from item"))
                    .isInstanceOf(SQLException.class);
        }
    }

    @Test
    void shouldQuoteAStatementBrieflyAndWithoutItsValues() {
        String message = Refusals.of(SERVICE.scenario(UnknownFunction.class)).getFirst();

        assertThat(message).contains("unknown function", "select f7(?, ..)").doesNotContain("'key'");
        assertThat(message.lines()).allMatch(line -> line.length() < 1400);
    }

    public static class Unchecked implements Scenario {
        @Override
        public void run(Instances apps) throws SQLException {
            Connection reader = DriverManager.getConnection(JdbcService.MYSQL + ";INIT=create sequence ids");
            reader.setAutoCommit(false);
            JdbcService.number(reader, "select count(*) from item");
            JdbcService.update(apps.any(), "insert into item values (1, 1)");

            assertThat(JdbcService.number(reader, "select next value for ids from item"))
                    .isOne();
            assertThat(JdbcService.number(reader, "select next value for ids from item"))
                    .isEqualTo(2);
            try (Statement own = reader.createStatement()) {
                own.execute("insert into item values (2, 1)");
            }
            JdbcService.number(reader, "select id as beyond from item, system_range(1, 10001)");
            JdbcService.number(reader, "select id as inside from item, system_range(1, 10000)");
        }
    }

    @Test
    void shouldNotRepeatSideEffectsOrCompareResultsBeyondTheLimit() {
        assertThat(Refusals.of(SERVICE.scenario(Unchecked.class)))
                .singleElement()
                .asString()
                .contains("older snapshot", "id as inside");
    }

    public static class Probing implements Scenario {
        @Override
        public void run(Instances apps) throws SQLException {
            Connection connection = DriverManager.getConnection("jdbc:h2:mem:probed;MODE=PostgreSQL");
            connection.setAutoCommit(false);
            JdbcTemplate flyway = new JdbcTemplate(connection, new H2DatabaseType());

            assertThatThrownBy(() -> flyway.queryForInt("select aurora_version()"))
                    .isInstanceOf(SQLException.class);
            assertThat(flyway.queryForInt("select 1")).isOne();
            assertThatThrownBy(() -> flyway.execute("create table page (words tsvector)"))
                    .isInstanceOf(SQLException.class);
        }
    }

    @Test
    void shouldIgnoreTheProbesOfASchemaToolButNotItsTables() {
        assertThat(Refusals.of(SERVICE.scenario(Probing.class)))
                .singleElement()
                .asString()
                .contains("tsvector");
    }

    /** Opens a session as H2's R2DBC driver does. */
    public static class WithoutJdbc implements Scenario {
        @Override
        public void run(Instances apps) {
            new SessionRemote(new ConnectionInfo("jdbc:h2:mem:reactive", new Properties(), "sa", ""))
                    .connectEmbeddedOrServer(false)
                    .close();
        }
    }

    @Test
    void shouldNotAdviseJdbcPropertiesForR2dbc() {
        assertThat(Refusals.of(SERVICE.scenario(WithoutJdbc.class)))
                .singleElement()
                .asString()
                .contains("R2DBC")
                .doesNotContain("spring.");
    }

    public static class ReadCommitted implements Scenario {
        @Override
        public void run(Instances shop) {
            Instance app = shop.any();
            app.execute(() -> {
                TransactionTemplate template = new TransactionTemplate(app.bean(PlatformTransactionManager.class));
                template.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
                template.executeWithoutResult(status -> {
                    long before = app.bean(Items.class).count();
                    CompletableFuture.runAsync(() -> app.bean(Stock.class).add(7), task -> new Thread(task).start())
                            .join();
                    assertThat(app.bean(Items.class).count()).isEqualTo(before + 1);
                });
            });
        }
    }

    @Test
    @Tag("long")
    void shouldAcceptFlywayHibernateAndSpringsReadCommitted() {
        ApplicationWorkload shop = ApplicationWorkload.of(Shop.class)
                .property("spring.datasource.url", JdbcService.MYSQL)
                .property("spring.flyway.enabled", "true")
                .property("spring.jpa.hibernate.ddl-auto", "update")
                .property("spring.jpa.database-platform", "org.hibernate.dialect.MySQLDialect")
                .property("spring.jpa.properties.hibernate.dialect", "org.hibernate.dialect.H2Dialect");

        assertThat(Refusals.of(shop.scenario(ReadCommitted.class))).isEmpty();
    }
}
