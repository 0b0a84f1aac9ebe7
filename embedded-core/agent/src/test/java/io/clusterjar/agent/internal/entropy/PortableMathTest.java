package io.clusterjar.agent.internal.entropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** With HotSpot's intrinsics for x86-64, up to a tenth of the results of {@link Math} differ from the expected ones. */
class PortableMathTest {
    private static final ProcessProbe PROBE = new ProcessProbe();

    @Test
    void shouldUseStrictMathWhenAnApplicationCallsMath() {
        assertThat(PROBE.call(1, Results.class, "calls", "app-1"))
                .containsExactly(Results.of(StrictMath::pow, StrictMath::exp, StrictMath::log, StrictMath::sin)
                        .toString());
    }

    @Test
    void shouldUseStrictMathWhenAnApplicationRefersToMethodsOfMath() {
        assertThat(PROBE.call(1, Results.class, "references", "app-1"))
                .containsExactly(Results.of(StrictMath::pow, StrictMath::log10, StrictMath::cos, StrictMath::tan)
                        .toString());
    }

    static final class Results {
        private Results() {}

        static List<Double> calls() {
            return of((x, y) -> Math.pow(x, y), x -> Math.exp(x), x -> Math.log(x), x -> Math.sin(x));
        }

        static List<Double> references() {
            return of(Math::pow, Math::log10, Math::cos, Math::tan);
        }

        static List<Double> of(DoubleBinaryOperator power, DoubleUnaryOperator... functions) {
            List<Double> results = new ArrayList<>();
            for (int attempt = 1; attempt <= 200; attempt++) {
                results.add(power.applyAsDouble(1.1, attempt));
                for (DoubleUnaryOperator function : functions) {
                    results.add(function.applyAsDouble(attempt / 7.0));
                }
            }
            return results;
        }
    }
}
