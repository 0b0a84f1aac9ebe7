package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.internal.cluster.SiteWorkload.Violation;
import io.clusterjar.engine.config.InjectedBug;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the guarantee of a site under random faults. {@code -Dclusterjar.test.siteSeeds=FIRST-LAST} selects seeds. */
@Tag("slow")
class SiteSimulationTest {
    static LongStream seeds() {
        String[] ends = System.getProperty("clusterjar.test.siteSeeds", "0-9").split("-", -1);
        return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBeSafeAvailableAndTruthful(long seed) throws InterruptedException {
        Violation violation = new SiteRun(seed, null).check();
        if (violation != null) {
            throw violation;
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverTheEventOfEachWriteOnce(long seed) throws InterruptedException {
        Violation violation = new SiteRun(seed, null).checkWithEvents();
        if (violation != null) {
            throw violation;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {110, 125, 1148, 1740})
    void shouldKeepTheGuaranteeInSeedsThatHaveFoundAFault(long seed) throws InterruptedException {
        shouldBeSafeAvailableAndTruthful(seed);
    }

    /** Each search starts at a seed that is known to fail, and continues if a change has moved the failure. */
    @ParameterizedTest
    @CsvSource({
        "SITE_CONFIRMS_ALONE, 11",
        "SITE_NEEDS_NO_WITNESS, 22",
        "SITE_REPLACES_NEWER_DATA, 22",
        "SITE_TRUSTS_A_RESTART, 11"
    })
    void shouldFindALostWriteWhenASafetyRuleIsBroken(InjectedBug bug, long firstSeed) throws InterruptedException {
        Violation found = null;
        for (long seed = firstSeed; found == null && seed < firstSeed + 200; seed++) {
            Violation violation = new SiteRun(seed, bug).check();
            found = violation != null && violation.property == Violation.Property.SAFE ? violation : null;
        }
        assertThat(found).hasMessageContaining("Write[");
    }
}
