package io.clusterjar.agent.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.catalogue.Catalogue.Trial;
import io.clusterjar.simulation.SeedResult;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation finds each bug of the catalogue, and passes each correct twin. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CatalogueTest {
    private final Catalogue catalogue = new Catalogue();

    @Test
    void shouldTellARaceFromItsTwin() {
        assertFound(Bug.EXISTS_THEN_SET);
        assertPasses(Trial.correct(Bug.EXISTS_THEN_SET), 1);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(
            names = {
                "COUNT_THEN_ADD",
                "NO_TRANSACTION",
                "LEASE_WITHOUT_FENCING",
                "RETRIED_COMMIT",
                "WRITE_BEHIND_20S",
                "READ_FROM_REPLICA"
            })
    void shouldTellABugFromItsTwin(Bug bug) {
        assertFound(bug);
        assertPasses(Trial.correct(bug), 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void shouldFailOnTheRuleOfEveryBug(Bug bug) {
        int seed = assertFound(bug);

        SeedResult result = catalogue.playOnce(Trial.wrong(bug), seed);

        assertThat(result.violation().orElseThrow().invariant()).isEqualTo(Traffic.RULE);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 15, unit = TimeUnit.MINUTES) // A case runs up to 105 simulations, beside the other legs of CI.
    void shouldPassEveryTwin(Bug bug) {
        Trial twin = Trial.correct(bug);
        assertPasses(twin, 100);
        if (bug.kind == Bug.Kind.RACE || bug.kind == Bug.Kind.FAULT) {
            assertPasses(twin.withFaults(!twin.faults()), 5);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("faultBugs")
    void shouldPassWithoutFaultsWhenABugNeedsOne(Bug bug) {
        assertPasses(Trial.wrong(bug).withFaults(false), 2);
    }

    static Stream<Bug> faultBugs() {
        return Stream.of(Bug.values()).filter(bug -> bug.kind == Bug.Kind.FAULT);
    }

    private int assertFound(Bug bug) {
        List<Integer> found = catalogue.failingSeeds(Trial.wrong(bug), bug.kind.seeds, 1);
        assertThat(found).as("seeds up to %d that find %s", bug.kind.seeds, bug).isNotEmpty();
        return found.getFirst();
    }

    private void assertPasses(Trial trial, int seeds) {
        assertThat(catalogue.failingSeeds(trial, seeds, 1))
                .as("failing seeds of %s", trial)
                .isEmpty();
    }
}
