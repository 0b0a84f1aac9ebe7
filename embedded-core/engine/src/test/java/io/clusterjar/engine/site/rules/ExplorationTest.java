package io.clusterjar.engine.site.rules;

import static io.clusterjar.engine.site.rules.Values.ballot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.site.rules.ModelHistory.Fact;
import io.clusterjar.engine.site.rules.ModelHistory.Kind;
import io.clusterjar.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link Explorer}. The bounds have the syntax of {@link Bounds#parse}. */
class ExplorationTest {
    private static final String FAILOVER = "writes=1 candidacies=1 links=2 delays=1 crashes=1";
    private static final String PROPERTY = "clusterjar.test.bounds";

    @ParameterizedTest
    @ValueSource(strings = "writes=1 candidacies=1 links=2 crashes=1")
    void shouldKeepTheInvariantsInEveryState(String bounds) {
        assertThat(Explorer.explore(bounds).mostConfirmingTerms()).isGreaterThan(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                FAILOVER,
                "writes=1 candidacies=2 epochs=2 links=1 changes=1 targets=ab",
                "writes=1 candidacies=1 links=2 delays=1 snapshots=1",
                "writes=1 candidacies=1 links=1 losses=1 changes=1 targets=abd"
            })
    void shouldKeepThemWithinOtherBounds(String bounds) {
        shouldKeepTheInvariantsInEveryState(bounds);
    }

    static List<String> largerBounds() {
        String custom = System.getProperty(PROPERTY);
        return custom != null
                ? List.of(custom)
                : List.of(
                        "writes=1 candidacies=1 links=2 delays=any crashes=1 snapshots=1",
                        "writes=2 candidacies=2 epochs=2 links=2 delays=1",
                        "writes=1 candidacies=1 links=2 delays=1 losses=1 changes=1 targets=abd",
                        "writes=1 candidacies=2 epochs=2 links=3 changes=1 targets=abd");
    }

    @Tag("long")
    @Timeout(1800)
    @ParameterizedTest
    @MethodSource("largerBounds")
    void shouldKeepThemWithinLargerBounds(String bounds) {
        Explorer.Result result = Explorer.explore(bounds);

        System.out.println(bounds + ": " + result.states() + " states");
        assertThat(result.mostConfirmingTerms()).isPositive();
    }

    static List<InjectedBug> bugs() {
        return Tier.select(
                List.of(InjectedBug.SITE_CONFIRMS_ALONE),
                List.of(
                        InjectedBug.SITE_CONFIRMS_ALONE,
                        InjectedBug.SITE_NEEDS_NO_WITNESS,
                        InjectedBug.SITE_REPLACES_NEWER_DATA));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shouldFindAViolationWhenARuleIsBroken(InjectedBug bug) {
        assertThatThrownBy(() -> Explorer.explore(FAILOVER, bug))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Term ");
    }

    @ParameterizedTest
    @CsvSource({
        "BEGUN, 2.b.1, share the ballot",
        "CONFIRMED, 1.a.1, lacks a write",
        "ACKNOWLEDGED, 1.a.1, is acknowledged after"
    })
    void shouldFindEachKindOfViolationInAHistory(Kind kind, String term, String message) {
        ModelHistory history = ModelHistory.EMPTY.with(
                List.of(new Fact(Kind.BEGUN, ballot("2.b.1"), ""), new Fact(Kind.WRITTEN, ballot("1.a.1"), "0")));

        assertThatThrownBy(() -> history.with(List.of(new Fact(kind, ballot(term), "0"))))
                .hasMessageContaining(message);
    }
}
