package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that saved fault plans and mixes still describe the same faults. */
class SavedPlansTest {
    private static final String ARROW = " => ";

    static List<String> savedTexts() {
        return Baseline.lines("fault-plans.txt");
    }

    /** The file has each fault in both spellings, so the printed text is one of its lines. */
    @ParameterizedTest
    @MethodSource("savedTexts")
    void shouldReadTheSameFaultsInEitherSpelling(String line) {
        String[] texts = line.split(ARROW);
        FaultSource faults = FaultSource.parse(texts[0]);
        String printed = faults.toString().strip();

        assertThat(FaultSource.parse(texts[texts.length - 1])).isEqualTo(faults);
        assertThat(FaultSource.parse(printed)).isEqualTo(faults);
        assertThat(savedTexts()).map(saved -> saved.split(ARROW)[0]).contains(printed);
    }

    @Test
    void shouldSkipCommentsAndSortStepsWhenAPlanHasSeveralLines() {
        FaultPlan plan = FaultPlan.parse("# a comment\r\n@9+1 pause node-2\n\n  @1+1 pause node-1; @5+1 pause all;\n");

        assertThat(plan.inOneLine()).isEqualTo("@1ms+1ms pause node-1; @5ms+1ms pause all; @9ms+1ms pause node-2");
    }
}
