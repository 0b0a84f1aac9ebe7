package io.clusterjar.agent.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.database.shop.Items;
import io.clusterjar.agent.database.shop.Shop;
import io.clusterjar.agent.database.shop.Stock;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.TransactionException;

/** Whole runs of a JPA application. {@code -Ddatabase.seeds=50} runs a longer sweep. */
@Tag("slow")
class SpringRunTest {
    private static final int SEEDS = Integer.getInteger("database.seeds", 2);
    private static final ApplicationWorkload SHOP =
            ApplicationWorkload.of(Shop.class).instances(2);

    private static Simulation simulation(ApplicationWorkload workload) {
        return Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(40))
                .workload(workload);
    }

    /** {@code runSeed} would load Spring again to repeat a failure. */
    private static SeedResult playOnce(ApplicationWorkload workload) {
        try (PreparedRun run = simulation(workload).prepare(1)) {
            return run.play(workload);
        }
    }

    /** Checks that every acknowledged row survives, and that a pool recovers. */
    public static class Writer implements Scenario {
        @Override
        public void run(Instances shop) {
            Run run = shop.run();
            List<Integer> acknowledged = new ArrayList<>();
            for (int next = 0; !run.isOver(); next++) {
                Instance app = shop.any();
                int id = next;
                try {
                    app.execute(() -> app.bean(Stock.class).add(id));
                    acknowledged.add(id);
                } catch (InstanceDownException | DataAccessException | TransactionException e) {
                    run.reached("write-failed");
                }
                run.sleep(Duration.ofMillis(500));
            }
            shop.awaitRecovery();
            run.sleep(Duration.ofSeconds(1)); // HikariCP validates only connections that have been idle
            for (Instance app : shop.all()) {
                assertThat(app.call(() -> app.bean(Items.class).findAllById(acknowledged)))
                        .hasSameSizeAs(acknowledged);
            }
        }
    }

    @Test
    void shouldKeepAcknowledgedRowsAndRepeatUnderFaults() {
        Simulation simulation = simulation(SHOP.scenario(Writer.class))
                .faults(FaultMix.of(
                                FaultMix.Kind.APP_DATABASE,
                                FaultMix.Kind.APP_COMMIT,
                                FaultMix.Kind.APP_CRASH,
                                FaultMix.Kind.APP_PAUSE)
                        .perMinute(9));
        List<SeedResult> results = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            SeedResult result = simulation.runSeed(seed);
            assertThat(result.passed()).as(result.report()).isTrue();
            results.add(result);
        }

        assertThat(results).anyMatch(result -> result.probes().contains("write-failed"));
        for (SeedResult result : results.subList(0, SEEDS / 2)) {
            assertThat(simulation.runSeed(result.seed()).traceHash()).isEqualTo(result.traceHash());
        }
    }

    @Test
    void shouldNameTheSettingsThatReplacePostgres() {
        SeedResult result = playOnce(SHOP.property("spring.datasource.url", "jdbc:postgresql://localhost/shop"));

        assertThat(result.report()).contains("connected to PostgreSQL", "jdbc:h2:mem:testdb;MODE=PostgreSQL");
    }

    static class OwnScript {
        @Bean
        InitializingBean recreate(DataSource database) {
            return () -> new ResourceDatabasePopulator(new ClassPathResource("shop/recreate.sql")).execute(database);
        }
    }

    @Test
    void shouldRefuseAStartThatDropsTheTablesOfAnother() {
        SeedResult result = playOnce(SHOP.imports(OwnScript.class));

        assertThat(result.report()).contains("dropped the table NOTE, which an earlier start of app-");
    }
}
