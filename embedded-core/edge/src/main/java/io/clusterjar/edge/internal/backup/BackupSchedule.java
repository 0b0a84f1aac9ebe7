package io.clusterjar.edge.internal.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options of scheduled backups. Immutable. */
public record BackupSchedule(Path directory, Duration interval, int keep) {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofDays(366);
    private static final int MAX_KEEP = 10_000;

    public BackupSchedule {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(interval, "interval");
        if (directory.toString().isBlank()) {
            throw new IllegalArgumentException("directory is empty. Name a directory for the backups");
        } else if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException("interval=" + interval + " must be from 1 second to 366 days");
        } else if (keep < 1 || keep > MAX_KEEP) {
            throw new IllegalArgumentException("keep=" + keep + " must be from 1 to " + MAX_KEEP);
        }
    }

    /**
     * Returns the time until the next backup, which is negative if it is late. If the last one seems to lie in the
     * future, the clock has been set back and its age is unknown, so the next is due at once.
     */
    Duration delayAfter(@Nullable Instant last, Instant now) {
        if (last == null || last.isAfter(now)) {
            return Duration.ZERO;
        }
        Duration delay = interval.minus(Duration.between(last, now));
        return delay.compareTo(interval.negated()) < 0 ? interval.negated() : delay;
    }
}
