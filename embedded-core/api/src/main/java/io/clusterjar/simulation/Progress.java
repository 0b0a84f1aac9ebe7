package io.clusterjar.simulation;

import java.util.Objects;

/**
 * The progress of {@link Simulation#run}.
 *
 * @param done the number of completed runs
 * @param total the total number of seeds
 * @param failed the number of failed runs so far
 * @param last the result of the latest run
 * @since 0.1.0
 */
public record Progress(long done, long total, long failed, SeedResult last) {
    /** Rejects a null result. */
    public Progress {
        Objects.requireNonNull(last, "last");
    }
}
