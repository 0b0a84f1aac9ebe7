package io.clusterjar.agent;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.kiosk.Kiosk;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.logging.Handler;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.util.ClassUtils;

/** Also runs with Spring Boot 3.5, Spring MVC, Tomcat and Logback. */
@Tag("slow")
@Isolated
class SpringStartTest {
    private static final ApplicationWorkload KIOSK = ApplicationWorkload.of(Kiosk.class);

    private static Simulation standalone(ApplicationWorkload workload) {
        return Simulation.of(EmbeddedRedis.builder()).workload(workload).endsWithThreads();
    }

    @Test
    void shouldOverrideTheSettingsOfTheApplication() {
        ApplicationWorkload production = KIOSK.profiles("production")
                .property("spring.config.name", "kiosk")
                .property("kiosk.currency", "EUR")
                .scenario(Settings.class);

        Simulation.of(EmbeddedCluster.builder())
                .workload(production)
                .endsWithThreads()
                .seeds("1")
                .run()
                .assertPassed();
    }

    @Test
    void shouldCloseTheContextWhenTheInstanceExits() {
        SeedResult result = standalone(KIOSK.scenario(Exit.class)).runSeed(1);

        assertThat(result.passed()).as(result::report).isTrue();
        assertThat(result.probes()).contains("closed");
    }

    static final class Exit implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance app = instances.any();
            var _ = app.submit(() -> {
                app.bean(ConfigurableApplicationContext.class).addApplicationListener(event -> {
                    if (event instanceof ContextClosedEvent) {
                        app.run().reached("closed");
                    }
                });
                System.exit(0);
                return 0;
            });
            instances.run().sleep(Duration.ofSeconds(20));

            assertThat(app.isRunning()).isTrue();
        }
    }

    static final class Settings implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance app = instances.any();
            app.execute(() -> {
                ApplicationContext context = app.bean(ApplicationContext.class);
                StringRedisTemplate redis = app.bean("stringRedisTemplate", StringRedisTemplate.class);

                assertThat(context.getEnvironment().getProperty("kiosk.name")).isEqualTo("Production");
                assertThat(context.getEnvironment().getProperty("kiosk.currency"))
                        .isEqualTo("EUR");
                assertThat(redis.opsForValue().get("open")).isEqualTo("yes");
                assertThat(context.containsBean("counter"))
                        .as("is a web application")
                        .isEqualTo(ClassUtils.isPresent("jakarta.servlet.Servlet", context.getClassLoader()));
            });
        }
    }

    @Test
    void shouldServeHttpIfTomcatIsPresent() {
        assumeTrue(ClassUtils.isPresent("org.apache.catalina.Server", null), "this class path has no Tomcat");
        Simulation simulation = standalone(KIOSK.webServer(true).scenario(MissingPage.class));

        SeedResult result = simulation.runSeed(1);

        assertThat(result.passed()).as(result::report).isTrue();
        assertThat(simulation.runSeed(1).traceHash()).isEqualTo(result.traceHash());
    }

    static final class MissingPage implements Scenario {
        @Override
        public void run(Instances instances) throws IOException {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create("http://app:8080/missing").toURL().openConnection();

            assertThat(http.getResponseCode()).isEqualTo(404);
        }
    }

    @Test
    void shouldFailWithTheCauseOfABrokenContext() {
        SeedResult result = standalone(KIOSK.profiles("broken")).runSeed(1);

        assertThat(result.violation().orElseThrow()).hasRootCauseMessage("The till is broken");
    }

    @Test
    void shouldStartAgainUntilRedisIsBack() {
        SeedResult result = standalone(KIOSK.scenario(Recovery.class))
                .faults(FaultPlan.parse("@1s+1s crash client(app-1); @1s+4s crash node-1"))
                .duration(ofSeconds(30))
                .runSeed(1);

        assertThat(result.violation()).isEmpty();
        assertThat(result.probes()).contains("start-up-failed", "incarnation 3");
    }

    static final class Recovery implements Scenario {
        @Override
        public void run(Instances instances) {
            instances.awaitRecovery();
            instances.run().reached("incarnation " + instances.any().incarnation());
        }
    }

    @Test
    void shouldNeitherPrintNorChangeTheLoggingOfTheJvm() {
        Handler[] handlers = Logger.getLogger("").getHandlers();
        PrintStream original = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(standalone(KIOSK).runSeed(1).violation()).isEmpty();
        } finally {
            System.setOut(original);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(Logger.getLogger("").getHandlers()).isEqualTo(handlers);
    }
}
