package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.simulation.ReplayLine;
import io.clusterjar.simulation.SeedResult;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replay lines that a release printed still parse, select the same faults and produce the same run. */
class SavedReplayLinesTest {
    static List<String> savedLines() {
        return Baseline.lines("replay-lines.txt");
    }

    @ParameterizedTest
    @MethodSource("savedLines")
    void shouldReproduceTheRunWhenASavedLineIsReplayed(String line) {
        ReplayScenario scenario = ReplayScenario.valueOf(line.substring(0, line.indexOf(' ')));
        ReplayLine released = ReplayLine.parse(line);

        SeedResult result = scenario.simulation().replay(line);

        assertThat(ReplayLine.parse(released.toString())).isEqualTo(released);
        assertThat(ReplayLine.parse(result.replayLine()))
                .returns(4, ReplayLine::version)
                .returns(released.steps(), ReplayLine::steps);
        String releasedTrace = HexFormat.of().toHexDigits(released.trace());
        String trace = HexFormat.of().toHexDigits(result.traceHash());
        assertThat(trace)
                .as(
                        "The nodes received other bytes than in the release. Restore the order of messages and random"
                                + " draws. Only if a bug fix requires the change, put \"%s %s <reason>\" into"
                                + " changed-traces.txt",
                        releasedTrace, trace)
                .isEqualTo(expectedTrace(releasedTrace));
    }

    @ParameterizedTest
    @ValueSource(strings = {" v=3 ", " v=4 "})
    void shouldRejectASavedLineWhenItsStepsWereEdited(String version) {
        String line = savedLines().stream()
                .filter(saved -> saved.startsWith("CLUSTER ") && saved.contains(version) && saved.contains(" steps="))
                .findFirst()
                .orElseThrow();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ReplayScenario.CLUSTER.simulation().replay(line.replace("node-2", "node-3")))
                .withMessageContaining("was changed");
    }

    private static String expectedTrace(String releasedTrace) {
        return Baseline.lines("changed-traces.txt").stream()
                .map(line -> line.split(" ", 3))
                .filter(fields -> fields.length == 3 && fields[0].equals(releasedTrace))
                .map(fields -> fields[1])
                .findFirst()
                .orElse(releasedTrace);
    }
}
