package io.clusterjar.agent.database;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.SimulatedService;
import io.clusterjar.agent.database.shop.Items;
import io.clusterjar.agent.database.shop.Shop;
import io.clusterjar.agent.database.shop.Stock;
import io.clusterjar.agent.database.worker.Worker;
import io.clusterjar.simulation.Run;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.junit.jupiter.api.Tag;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
class SpringDatabaseTest {
    private static int number(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:testdb")) {
            return JdbcService.number(connection, sql);
        }
    }

    @SimulatedApplication(value = Shop.class, deployment = STANDALONE, instances = 2, seeds = "1")
    void shouldKeepRowsWhenAnInstanceRestarts(Instances shop) {
        Instance first = shop.get("app-1");
        Instance second = shop.get("app-2");
        first.execute(() -> first.bean(Stock.class).add(1));

        first.restart();

        assertThat(second.call(() -> second.bean(Items.class).count())).isOne();
    }

    @SimulatedApplication(
            value = Shop.class,
            deployment = STANDALONE,
            instances = 2,
            properties = {
                "spring.jpa.hibernate.ddl-auto=validate",
                "spring.sql.init.schema-locations=classpath:shop/schema.sql",
                "spring.sql.init.data-locations=classpath:shop/data.sql"
            },
            seeds = "1")
    void shouldRunScriptsOnceAndLoseUnlockedUpdates(Instances shop) throws SQLException {
        for (int i = 0; i < 10; i++) {
            List<CompletableFuture<Integer>> pair = shop.all().stream()
                    .map(app -> app.submit(() -> app.bean(Stock.class).increment(1)))
                    .toList();
            pair.forEach(CompletableFuture::join);
        }

        assertThat(number("select stock from item")).isBetween(10, 19);
    }

    private static final String DATA = "spring.sql.init.data-locations=classpath:shop/data.sql";
    private static final String AFTER_HIBERNATE = "spring.jpa.defer-datasource-initialization=true";

    @Tag("long")
    @SimulatedApplication(
            value = Shop.class,
            deployment = STANDALONE,
            properties = {DATA, AFTER_HIBERNATE},
            services =
                    @SimulatedService(
                            name = "worker",
                            value = Worker.class,
                            properties = {DATA, AFTER_HIBERNATE}),
            seeds = "1")
    void shouldShareTablesWithAnotherApplication(Instances all) throws SQLException {
        Instance shop = all.get("app-1");
        shop.execute(() -> shop.bean(Stock.class).increment(1));

        all.get("worker-1").restart();

        assertThat(number("select sum(stock) from item")).isOne();
        assertThat(number("select count(*) from job")).isZero();
    }

    interface StockMapper {
        @Update("update item set stock = stock + #{amount}")
        void add(int amount);

        @Select("select stock from item")
        int stock();
    }

    @SimulatedApplication(
            value = Shop.class,
            deployment = STANDALONE,
            instances = 2,
            properties = {
                "spring.flyway.enabled=true",
                "spring.datasource.url=jdbc:h2:mem:testdb;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
                "spring.datasource.driver-class-name=org.h2.Driver",
                "spring.jpa.database-platform=org.hibernate.dialect.H2Dialect",
                "spring.jpa.properties.hibernate.dialect=org.hibernate.dialect.H2Dialect"
            },
            seeds = "1")
    void shouldMigrateWithFlywayAndQueryWithMyBatis(Instances shop) {
        int stock = 0;
        for (Instance app : shop.all()) {
            stock = app.call(() -> {
                Configuration mybatis = new Configuration(
                        new Environment("test", new JdbcTransactionFactory(), app.bean(DataSource.class)));
                mybatis.addMapper(StockMapper.class);
                try (SqlSession session =
                        new SqlSessionFactoryBuilder().build(mybatis).openSession()) {
                    session.getMapper(StockMapper.class).add(3);
                    session.commit();
                    return session.getMapper(StockMapper.class).stock();
                }
            });
        }

        assertThat(stock).isEqualTo(6);
    }

    /** Spring closes the context if a start fails late, and create-drop would then drop the tables. */
    @SimulatedApplication(value = Shop.class, deployment = STANDALONE, seeds = "1")
    void shouldKeepRowsWhenTheFirstContextCloses(Instances shop) throws SQLException {
        Instance app = shop.any();
        app.execute(() -> app.bean(Stock.class).add(1));

        app.execute(() -> app.bean(ConfigurableApplicationContext.class).close());

        assertThat(number("select count(*) from item")).isOne();
    }

    /** The crash strikes while the delay holds back data.sql. */
    @SimulatedApplication(
            value = Shop.class,
            deployment = STANDALONE,
            properties = {
                "spring.sql.init.schema-locations=classpath:shop/schema.sql",
                "spring.sql.init.data-locations=classpath:shop/data.sql",
                "spring.jpa.hibernate.ddl-auto=none"
            },
            faults = "@0s+6s request database commands=INSERT delay=10s; @5s+2s crash client(app-1)",
            seeds = "1")
    void shouldStartAgainWhenTheSetUpIsKilled(Instances shop, Run run) throws SQLException {
        run.sleep(Duration.ofSeconds(10));

        assertThat(shop.any().incarnation()).isEqualTo(2);
        assertThat(number("select count(*) from item")).isOne();
    }
}
