package io.clusterjar.cli.simulate;

import io.clusterjar.check.InvariantViolation;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A failed run with what the command derived from it.
 *
 * @param run the failed run
 * @param shrunk its reduction, or null if it was not shrunk
 * @param timeline the timeline page of the shrunk run if there is one, otherwise of the original; null if not written
 */
record Failure(
        SeedResult run, @Nullable Shrunk shrunk, @Nullable Path timeline) {
    InvariantViolation violation() {
        return run.violation().orElseThrow();
    }
}
