package io.clusterjar.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.simulation.Reruns;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("replaces System.err")
class DivergentReplayTest {
    private static final Simulation SIMULATION =
            Simulation.of(EmbeddedRedis.builder()).duration(Duration.ofSeconds(1));
    private static final Workload FAILING = run -> run.fail("charges", "charged twice");
    private static final String LINE = SIMULATION.runSeed(7).replayLine();
    private static final String OTHER_LINE = LINE.replaceFirst("trace=\\w+", "trace=1");

    private final PrintStream original = System.err;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @BeforeEach
    void captureConsole() {
        System.setErr(new PrintStream(console, true, UTF_8));
    }

    @AfterEach
    void restoreConsole() {
        System.setErr(original);
    }

    @Test
    void shouldWarnWhenAReplayDiffersAndPasses() {
        assertThat(SIMULATION.replay(OTHER_LINE).passed()).isTrue();

        assertThat(console.toString(UTF_8))
                .containsOnlyOnce("the replay differs")
                .contains("does not prove", "run seed 7,");
    }

    @Test
    void shouldWarnWhenATestFrameworkPlaysTheReplay() {
        try (PreparedRun prepared = SIMULATION.prepare(OTHER_LINE)) {
            prepared.play(run -> {});
        }

        assertThat(console.toString(UTF_8)).containsOnlyOnce("the replay differs");
    }

    @Test
    void shouldNotWarnWhenAReplayIsExactOrFailsOrChecksAFailure() {
        SIMULATION.replay(LINE);
        try (PreparedRun prepared = SIMULATION.prepare(OTHER_LINE)) {
            assertThat(Reruns.play(SIMULATION, prepared, FAILING, run -> {}, violation -> true)
                            .report())
                    .contains("the replay differs")
                    .doesNotContain("does not prove");
        }

        assertThat(console.toString(UTF_8)).doesNotContain("replay");
    }

    @ParameterizedTest
    @CsvSource({
        "1.0.0, 1.0.0, true",
        "1.0.0, 1.0.1, false",
        "1.0.0-SNAPSHOT, 1.0.0-SNAPSHOT, false",
        "unreleased, unreleased, false"
    })
    void shouldBlameTheCodeUnderTestOnlyWhenTheBuildIsTheSame(String printedBy, String running, boolean blames) {
        assertThat(ReplayVersion.cause(printedBy, running).contains("code under test"))
                .isEqualTo(blames);
    }
}
