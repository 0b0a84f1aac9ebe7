package io.clusterjar.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.ActiveFault;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class FaultMixTest {
    private static final Topology SIX = new Topology(3, 1, 15_000);
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    @ParameterizedTest
    @CsvSource({"3,1", "5,2"})
    @Tag("long")
    void shouldKeepTheRateOfEveryFaultKindInALongRun(int masters, int replicas) {
        Topology topology = new Topology(masters, replicas, 15_000);
        Duration hours = Duration.ofHours(3);
        Map<String, Integer> first = new TreeMap<>();
        Map<String, Integer> last = new TreeMap<>();
        for (long seed = 0; seed < 300; seed++) {
            for (FaultStep step :
                    FaultMix.standard().plan(seed, topology, hours).steps()) {
                if (step.at().compareTo(TEN_MINUTES) < 0) {
                    first.merge(family(step), 1, Integer::sum);
                } else if (step.at().compareTo(hours.minus(TEN_MINUTES)) >= 0) {
                    last.merge(family(step), 1, Integer::sum);
                }
            }
        }

        assertThat(last).containsOnlyKeys(first.keySet());
        last.forEach((verb, count) ->
                assertThat((double) count / first.get(verb)).as(verb).isCloseTo(1, within(0.2)));
    }

    /** Returns the kind, with one name for all message faults and one for all disk faults, as a mix selects them. */
    private static String family(FaultStep step) {
        return step.fault()
                .faultKind()
                .name()
                .replaceFirst(".*_(MESSAGES|DISK)", "$1")
                .replace("FAIL_FSYNC", "DISK");
    }

    @Test
    void shouldGenerateFaultsByWeight() {
        FaultMix mix = FaultMix.of(FaultMix.Kind.CRASH, FaultMix.Kind.LOSS).weight(FaultMix.Kind.LOSS, 3);
        int crashes = 0;
        int lossy = 0;
        for (long seed = 0; seed < 200; seed++) {
            for (FaultStep step : mix.plan(seed, SIX, TEN_MINUTES).steps()) {
                crashes += step.fault().faultKind() == ActiveFault.Kind.CRASH ? 1 : 0;
                lossy += step.fault().faultKind() == ActiveFault.Kind.LOSS ? 1 : 0;
            }
        }

        assertThat(lossy).isGreaterThan(2 * crashes);
        assertThat(crashes).isPositive();
        assertThat(mix.weight(FaultMix.Kind.LOSS, 0)
                        .weight(FaultMix.Kind.CRASH, 0)
                        .plan(1, SIX, TEN_MINUTES))
                .isEqualTo(FaultPlan.NONE);
    }

    @Test
    @Tag("long")
    void shouldGenerateEveryKindAndOmitOnlyTheLaterKindsFromTheStandardMix() {
        for (FaultMix.Kind kind : FaultMix.Kind.values()) {
            if (kind.compareTo(FaultMix.Kind.APP_PAUSE) >= 0) { // InstanceFaultsTest generates these
                assertThat(FaultMix.of(kind).plan(1, SIX, TEN_MINUTES)).isEqualTo(FaultPlan.NONE);
                continue;
            }
            assertThat(kind.standardWeight() > 0).as("%s", kind).isEqualTo(kind.compareTo(FaultMix.Kind.REQUEST) < 0);
            assertThat(FaultMix.of(kind).plan(1, SIX, TEN_MINUTES).steps())
                    .as("%s", kind)
                    .isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"standard", "standard perMinute=12.0", "standard perMinute=0.5 latency=20 crash=0"})
    @Tag("long")
    void shouldRoundTripThroughText(String text) {
        assertThat(FaultMix.parse(text)).hasToString(text).isEqualTo(FaultSource.parse(text));
        assertThat(FaultMix.parse(text).plan(1, SIX, TEN_MINUTES))
                .isEqualTo(FaultMix.parse(text).plan(1, SIX, TEN_MINUTES));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standard crash      | crash must have the form name=number
            standard crash=x    | crash=x must have the form name=number
            standard crash=-1   | weight=-1 must be between 0 and 1000000
            standard crush=1    | kind=crush must be perMinute or one of [isolate, halves
            standard perMinute=-1 | faults=-1.0 must be 0 or more
            other               | must start with standard
            """)
    @Tag("long")
    void shouldRejectInvalidText(String text, String message) {
        assertThatThrownBy(() -> FaultMix.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("mix=" + text)
                .hasMessageContaining(message);
    }
}
