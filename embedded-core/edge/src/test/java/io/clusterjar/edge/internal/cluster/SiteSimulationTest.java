package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.testing.Tier;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the guarantee of a site under random faults. {@code -Dclusterjar.test.siteSeeds=7,100-199} selects seeds, and
 * {@code -Dclusterjar.test.siteLogs=true} adds the nodes' logs to the trace of a failure.
 */
class SiteSimulationTest {
    private static final String SEEDS = "clusterjar.test.siteSeeds";
    private static final int MAX_SEARCHED_SEEDS = 50;
    private static final SiteOracle.Totals TOTALS = new SiteOracle.Totals();

    static LongStream seeds() {
        String ranges = Tier.isLong() ? "0-10,560,677,11330,20782,30608,42297,200257,300012" : "560,677,200257";
        return Arrays.stream(System.getProperty(SEEDS, ranges).split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
    }

    @AfterAll
    static void printTotals() {
        if (System.getProperty(SEEDS) != null) {
            System.out.println("Site seeds " + System.getProperty(SEEDS) + ": " + TOTALS);
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "[{index}] seed {0}")
    @MethodSource("seeds")
    void shouldBeSafeAvailableAndTruthful(long seed) throws InterruptedException {
        requireNone(new SiteRun(seed, null, TOTALS).check());
    }

    @ParameterizedTest
    @TieredSource(value = "109", addsLong = "21")
    void shouldKeepConfirmedWritesWhenACopyLags(long seed) throws InterruptedException {
        requireNone(checkTheme(seed, null));
    }

    /** The whole runs of the seeds 0 to 10 begin with the other themes. */
    @Tag("slow")
    @ParameterizedTest(name = "[{index}] seed {0}: {1}")
    @TieredSource(
            value = {"167, a replaced master confirms a DEL", "25, a disk hangs"},
            addsLong = {
                "29, a machine boots late behind a broken link",
                "100007, the links of a master drop large packets",
                "100008, a master has no space for a snapshot"
            })
    void shouldKeepTheGuaranteeInEachTheme(long seed, String fault) throws InterruptedException {
        assertThat(checkTheme(seed, null)).as(fault).isNull();
    }

    /**
     * Each search starts at a seed that is known to fail, and continues in its theme if a change has moved the failure.
     */
    @Tag("slow")
    @ParameterizedTest
    @TieredSource(
            value = "SITE_TRUSTS_A_RESTART, 109",
            addsLong = {"SITE_CONFIRMS_ALONE, 87", "SITE_NEEDS_NO_WITNESS, 43", "SITE_REPLACES_NEWER_DATA, 43"})
    void shouldFindALostWriteWhenASafetyRuleIsBroken(InjectedBug bug, long firstSeed) throws InterruptedException {
        Violation found = null;
        for (long tries = 0; found == null && tries < MAX_SEARCHED_SEEDS; tries++) {
            Violation violation = checkTheme(firstSeed + tries * SiteThemes.Theme.countAt(firstSeed), bug);
            found = violation != null && violation.property == Violation.Property.SAFE ? violation : null;
        }
        assertThat(found).hasMessageContaining("Write[");
    }

    private static Violation checkTheme(long seed, InjectedBug bug) throws InterruptedException {
        return new SiteRun(seed, bug, new SiteOracle.Totals()).checkTheme();
    }

    private static void requireNone(Violation violation) {
        if (violation != null) {
            throw violation;
        }
    }
}
