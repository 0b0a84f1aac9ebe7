package io.clusterjar.api.skipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.api.skipping.ScenarioRun.Result;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs generated scenarios twice, skipping idle time and playing every heartbeat, and compares what clients and tests
 * can observe. {@code -Dclusterjar.test.seeds=2000} runs more seeds, and {@code -Dclusterjar.test.firstSeed} sets the
 * first one.
 */
class SkippingMatchesPlayingTest {
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.firstSeed", 1);
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.isLong() ? 4 : 2);
    private static final int MAX_REPORTED_SEEDS = 5;

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldObserveTheSameWhenIdleTimeIsSkipped(DeploymentKind kind) {
        List<String> failures = new ArrayList<>();
        long skippingSeeds = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && failures.size() < MAX_REPORTED_SEEDS; seed++) {
            Result played = ScenarioRun.run(kind, seed, false);
            Result skipped = ScenarioRun.run(kind, seed, true);
            assertThat(played.skippedNs()).as("skipped by the oracle").isZero();
            skippingSeeds += skipped.skippedNs() > 0 ? 1 : 0;
            String differences = differences(played, skipped);
            if (!differences.isEmpty()) {
                failures.add("\n" + kind + " seed " + seed + "\n" + String.join("\n", played.steps()) + differences);
            }
        }

        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
        assertThat(skippingSeeds).as("seeds that skipped").isGreaterThanOrEqualTo(Math.max(1, SEEDS * 9 / 10));
    }

    /** Describes the differences. Sentinels retry a failed election after a random delay, each time in a new epoch. */
    static String differences(Result played, Result skipped) {
        boolean epochsAreRandom = played.hadFailedElection() || skipped.hadFailedElection();
        return differences(played.observed(), skipped.observed())
                + (epochsAreRandom ? "" : differences(played.epochs(), skipped.epochs()));
    }

    /** Describes the first difference of each source. */
    private static String differences(Map<String, List<String>> played, Map<String, List<String>> skipped) {
        Set<String> sources = new TreeSet<>(played.keySet());
        sources.addAll(skipped.keySet());
        StringBuilder text = new StringBuilder();
        for (String source : sources) {
            List<String> expected = played.getOrDefault(source, List.of());
            List<String> actual = skipped.getOrDefault(source, List.of());
            if (!expected.equals(actual)) {
                int at = 0;
                while (lineAt(expected, at).equals(lineAt(actual, at))) {
                    at++;
                }
                text.append("\n  ").append(source);
                text.append("\n    played:  ").append(lineAt(expected, at));
                text.append("\n    skipped: ").append(lineAt(actual, at));
            }
        }
        return text.toString();
    }

    private static String lineAt(List<String> lines, int index) {
        return index < lines.size() ? lines.get(index) : "nothing more";
    }
}
