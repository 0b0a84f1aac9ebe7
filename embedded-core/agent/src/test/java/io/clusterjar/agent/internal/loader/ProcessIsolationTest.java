package io.clusterjar.agent.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

class ProcessIsolationTest {
    private static final String KEY = "clusterjar.test.owner";

    public static class Idle implements Application {
        @Override
        public void start(Instance instance) {}
    }

    public static class SetsProperties implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance first = instances.get("app-1");
            first.execute(() -> {
                assertThat(System.setProperty(KEY, "0x10")).isNull();
                System.getProperties().put(KEY + ".flag", "TRUE");
                assertThat(System.clearProperty("java.vendor")).isNotNull();
            });
            first.execute(() -> {
                assertThat(System.getProperties()).containsEntry(KEY, "0x10").doesNotContainKey("java.vendor");
                assertThat(Integer.getInteger(KEY)).isEqualTo(16);
                assertThat(Long.getLong(KEY + ".flag", 7)).isEqualTo(7);
                assertThat(Boolean.getBoolean(KEY + ".flag")).isTrue();
                assertThat(System.getProperty("io.netty.transport.noNative")).isEqualTo("true");
            });
            assertThat(instances.get("app-2").call(() -> System.getProperty(KEY, "unset")))
                    .isEqualTo("unset");
            first.kill();
            first.restart();
            instances.awaitRecovery();
            assertThat(first.call(() -> System.getProperty(KEY))).isNull();
        }
    }

    public static class SetsDefaults implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance first = instances.get("app-1");
            Locale locale = Locale.forLanguageTag("de-LU");
            first.execute(() -> {
                TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
                Locale.setDefault(locale);
                Locale.setDefault(Locale.Category.DISPLAY, Locale.KOREA);
            });
            first.execute(() -> {
                assertThat(ZoneId.systemDefault()).hasToString("Pacific/Chatham");
                assertThat(String.format("%.1f", 0.5)).isEqualTo("0,5");
                assertThat(Locale.getDefault()).isEqualTo(locale);
                assertThat(Locale.getDefault(Locale.Category.DISPLAY)).isEqualTo(Locale.KOREA);
            });
            instances.get("app-2").execute(() -> {
                assertThat(TimeZone.getDefault().getID()).isNotEqualTo("Pacific/Chatham");
                assertThat(Locale.getDefault()).isNotEqualTo(locale);
            });
        }
    }

    public static class Exits implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance first = instances.get("app-1");
            List<String> events = new ArrayList<>();
            assertThatThrownBy(() -> first.execute(() -> {
                        Thread removed = new Thread(() -> events.add("removed hook"));
                        Runtime.getRuntime().addShutdownHook(removed);
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                            instances.run().sleep(Duration.ofSeconds(1));
                            events.add("hook");
                        }));
                        assertThat(Runtime.getRuntime().removeShutdownHook(removed))
                                .isTrue();
                        System.exit(3);
                        events.add("after exit");
                    }))
                    .isInstanceOf(InstanceDownException.class);
            assertThat(events).containsExactly("hook");
            assertThat(first.isRunning()).isFalse();
            assertThat(instances.get("app-2").isRunning()).isTrue();

            assertThat(instances.run().await(first::isRunning, Duration.ofSeconds(10)))
                    .isTrue();
            assertThat(first.incarnation()).isEqualTo(2);
            assertThatThrownBy(() -> first.execute(() -> {
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> events.add("hook of halt")));
                        Runtime.getRuntime().halt(1);
                    }))
                    .isInstanceOf(InstanceDownException.class);
            assertThat(events).containsExactly("hook");
        }
    }

    public static class ExitsInTheScenario implements Scenario {
        @Override
        public void run(Instances instances) {
            System.exit(4);
        }
    }

    @Test
    void shouldKeepSystemPropertiesWithinOneProcess() {
        assertPasses(SetsProperties.class);

        assertThat(System.getProperties())
                .containsKey("java.vendor")
                .doesNotContainKeys(KEY, "io.netty.transport.noNative");
    }

    @Test
    void shouldKeepTheDefaultTimeZoneAndLocaleWithinOneProcess() {
        TimeZone zone = TimeZone.getDefault();
        Locale locale = Locale.getDefault();

        assertPasses(SetsDefaults.class);

        assertThat(TimeZone.getDefault()).isEqualTo(zone);
        assertThat(Locale.getDefault()).isEqualTo(locale);
    }

    @Test
    void shouldEndOnlyOneInstanceWhenItExits() {
        assertPasses(Exits.class);
    }

    @Test
    void shouldFailTheRunWhenTheScenarioExits() {
        assertThat(play(ExitsInTheScenario.class).report())
                .contains("tried to exit the JVM with status 4", "ExitsInTheScenario.run");
    }

    private static void assertPasses(Class<? extends Scenario> scenario) {
        SeedResult result = play(scenario);
        assertThat(result.passed()).withFailMessage(result::report).isTrue();
    }

    private static SeedResult play(Class<? extends Scenario> scenario) {
        return Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(30))
                .workload(ApplicationWorkload.of(Idle.class).instances(2).scenario(scenario))
                .runSeed(1, FaultPlan.parse(""));
    }
}
