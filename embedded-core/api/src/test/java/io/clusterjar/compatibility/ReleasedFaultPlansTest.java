package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultType;
import io.clusterjar.internal.fault.spec.Parameter;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.testing.ReleasedSurface;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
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

    @Test
    void shouldHaveExactlyTheRecordedKindsAndParameters() throws IOException {
        ReleasedSurface current = new ReleasedSurface();
        for (FaultType type : FaultTable.all()) {
            String kind = "fault " + type.name();
            current.add(kind);
            type.parameters().forEach(parameter -> addParameter(current, kind, parameter));
        }
        Stream.of(Selector.Group.values()).forEach(group -> current.add("selector " + group));
        Stream.of(FaultMix.Kind.values()).forEach(kind -> current.add("mix " + kind));

        current.assertMatches(Baseline.file("fault-syntax.txt"));
    }

    private static void addParameter(ReleasedSurface current, String kind, Parameter parameter) {
        String item = kind + " " + parameter.name();
        Object defaultValue = parameter.defaultValue();
        current.add(
                item,
                Parameter.kebabCase(parameter.type()),
                parameter.isList() ? "list" : "",
                parameter.isPositional() ? "positional" : "");
        current.addInput(item, kind, parameter.isRequired());
        if (defaultValue != null) { // one trait per element, because a default of all choices grows with them
            List<?> values = defaultValue instanceof List<?> list ? list : List.of(defaultValue);
            values.forEach(value -> current.add(item, "default=" + parameter.format(value)));
        }
        parameter.choiceNames().forEach(choice -> current.add(item, "=" + choice));
    }

    private static String canonical(String text) {
        return text.startsWith("@")
                ? FaultPlan.parse(text).inOneLine()
                : FaultMix.parse(text).toString();
    }
}
