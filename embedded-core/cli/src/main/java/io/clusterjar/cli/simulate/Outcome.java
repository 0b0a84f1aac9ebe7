package io.clusterjar.cli.simulate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a sweep or a replay.
 *
 * @param runs the number of seeds that ran
 * @param simulated the virtual time of all runs
 * @param elapsed the real time of all runs, without shrinking
 * @param coverage the number of runs that reached each probe
 * @param failures the failed runs, ordered by seed
 * @param unchecked the sanity checks that have failed although all runs passed
 * @param remark how a replay differed from the original run, or null
 */
record Outcome(
        long runs,
        Duration simulated,
        Duration elapsed,
        Map<String, Long> coverage,
        List<Failure> failures,
        List<String> unchecked,
        @Nullable String remark) {
    boolean passed() {
        return failures.isEmpty() && unchecked.isEmpty();
    }
}
