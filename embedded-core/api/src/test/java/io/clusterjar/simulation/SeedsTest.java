package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeedsTest {
    private final List<Long> ran = new ArrayList<>();
    private String before;

    @BeforeEach
    void clearProperty() {
        before = System.clearProperty(Seeds.PROPERTY);
    }

    @AfterEach
    void restore() {
        if (before == null) {
            System.clearProperty(Seeds.PROPERTY);
        } else {
            System.setProperty(Seeds.PROPERTY, before);
        }
    }

    private Simulation simulation() {
        return Simulation.of(EmbeddedCluster.builder().masters(1))
                .workload(run -> ran.add(run.seed()))
                .duration(Duration.ofMillis(1));
    }

    @Test
    void shouldRunEachSeedOnceWhenATextNamesThem() {
        assertThat(simulation().seeds("7, 3..5, 4").run().runs()).isEqualTo(4);

        assertThat(ran).containsExactly(7L, 3L, 4L, 5L);
    }

    @Test
    void shouldRunOnlyTheSeedOfThePropertyWhenItIsSet() {
        System.setProperty(Seeds.PROPERTY, "17");

        SimulationResult result =
                simulation().seedRange(1, 5).probes(Probe.reached("never")).run();

        assertThat(ran).containsExactly(17L);
        assertThat(result.passed()).isTrue();
    }

    /** Runs in a new JVM, because a JVM cannot change its own environment variables. */
    static final class PrintSeeds {
        private PrintSeeds() {}

        public static void main(String[] args) {
            System.out.print(Seeds.range(1, 5).orOverride().all());
        }
    }

    @Test
    void shouldRunTheSeedOfTheEnvironmentVariable() throws IOException {
        Process jvm = OtherJvm.start(
                Map.of("CLUSTERJAR_SEED", "17"),
                System.getProperty("java.home"),
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                PrintSeeds.class);

        assertThat(new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("[17]");
    }

    @Test
    void shouldRunTheConfiguredSeedsWhenThePropertyIsEmpty() {
        System.setProperty(Seeds.PROPERTY, "");

        simulation().seedRange(1, 2).run();

        assertThat(ran).containsExactly(1L, 2L);
    }

    @Test
    void shouldRefuseWhenThePropertyNamesNoSeeds() {
        System.setProperty(Seeds.PROPERTY, "1-3");

        assertThatThrownBy(() -> simulation().run())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("-Dclusterjar.seed=\"1-3\" must consist of numbers and ranges");
    }

    @Test
    void shouldAcceptTheMinimumAndMaximumSeed() {
        simulation()
                .seeds(Long.MAX_VALUE - 1 + ".." + Long.MAX_VALUE + ", " + Long.MIN_VALUE)
                .run();

        assertThat(ran).containsExactly(Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);
        assertThatThrownBy(() -> simulation().seeds("9223372036854775808"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "9223372036854775808 must be between -9223372036854775808 and 9223372036854775807");
        assertThatThrownBy(() -> simulation().seeds(Long.MIN_VALUE + ".." + Long.MAX_VALUE))
                .hasMessageContaining("must select 1 to 10000 seeds");
    }

    @Test
    void shouldRefuseWhenATextNamesNothing() {
        assertThatThrownBy(() -> simulation().seeds(",")).hasMessageContaining("must consist of numbers and ranges");
        assertThatThrownBy(() -> simulation().seeds("")).hasMessageContaining("must consist of numbers and ranges");
    }

    @Test
    void shouldIncludeBothEndsOfARange() {
        assertThat(Seeds.range(100, 120).count()).isEqualTo(21);
        assertThat(Seeds.range(100, 120).all())
                .isEqualTo(Seeds.parse("seeds", "100..120").all());
        assertThat(Seeds.range(Long.MIN_VALUE, -2).seed(1)).isEqualTo(Long.MIN_VALUE + 1);
    }

    @Test
    void shouldRejectAnEmptyOrOverflowingRange() {
        assertThatThrownBy(() -> simulation().seedRange(2, 1)).hasMessage("last=1 is less than first=2");
        assertThatThrownBy(() -> simulation().seedRange(-1, Long.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("spans more than Long.MAX_VALUE seeds");
    }
}
