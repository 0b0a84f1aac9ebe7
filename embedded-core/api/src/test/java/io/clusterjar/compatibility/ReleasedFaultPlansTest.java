package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fault plans and fault mixes keep their syntax and their canonical text, which replay lines hash. */
class ReleasedFaultPlansTest {
    private static final String ARROW = " => ";

    static List<String> releasedTexts() {
        return Baseline.lines("fault-plans.txt");
    }

    @ParameterizedTest
    @MethodSource("releasedTexts")
    void shouldPrintTheReleasedTextWhenAPlanOrMixIsParsed(String line) {
        String[] texts = line.split(ARROW);
        String canonical = texts[texts.length - 1];

        assertThat(canonical(texts[0])).isEqualTo(canonical);
        assertThat(canonical(canonical)).isEqualTo(canonical);
    }

    @Test
    void shouldSkipCommentsAndSortStepsWhenAPlanHasSeveralLines() {
        FaultPlan plan = FaultPlan.parse("# a comment\r\n@9+1 pause node-2\n\n  @1+1 pause node-1; @5+1 pause all;\n");

        assertThat(plan.inOneLine()).isEqualTo("@1+1 pause node-1; @5+1 pause all; @9+1 pause node-2");
    }

    private static String canonical(String text) {
        return text.startsWith("@")
                ? FaultPlan.parse(text).inOneLine()
                : FaultMix.parse(text).toString();
    }
}
