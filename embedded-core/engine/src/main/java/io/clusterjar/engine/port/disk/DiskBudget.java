package io.clusterjar.engine.port.disk;

import java.util.Map;
import java.util.TreeMap;

/**
 * Divides the free space of a machine's disk. Each AOF claims what its next rewrite needs, and what remains is
 * <i>spare</i>. As that shrinks, the users of the disk give way in turn, so that deletions and rewrites always fit.
 * Thread-safe.
 */
public final class DiskBudget {
    private static final long MIN_UNIT_BYTES = 128 << 10;
    private static final long MAX_UNIT_BYTES = 16 << 20;
    private static final int UNITS_PER_VOLUME = 50;
    private static final long MAX_AMPLE_BYTES = 256 << 20;

    /** The states of a disk, from the best to the worst. Each begins below a number of {@linkplain #unitBytes units}. */
    public enum Level {
        ENOUGH(0),
        /** Health warns, and old backups are deleted. */
        LOW(4),
        NO_EVENTS(3),
        /** Masters refuse the writes that can add data. */
        NO_GROWTH(2),
        /** Replicas stop, and scripts cannot write. */
        EXHAUSTED(0.5);

        private final double units;

        Level(double units) {
            this.units = units;
        }

        /** Returns the spare space below which this level begins. */
        public long limitBytes(Volume volume) {
            return (long) (units * unitBytes(volume));
        }

        public boolean isAtLeast(Level other) {
            return compareTo(other) >= 0;
        }

        /** Returns the level of a volume with this spare space. */
        public static Level of(long spareBytes, Volume volume) {
            if (volume.totalBytes() == 0 || spareBytes >= LOW.limitBytes(volume)) {
                return ENOUGH;
            } else if (spareBytes >= NO_EVENTS.limitBytes(volume)) {
                return LOW;
            } else if (spareBytes >= NO_GROWTH.limitBytes(volume)) {
                return NO_EVENTS;
            }
            return spareBytes >= EXHAUSTED.limitBytes(volume) ? NO_GROWTH : EXHAUSTED;
        }
    }

    private record Claim(long volumeBytes, long bytes) {}

    /** A claim outlasts its node, which restarts. */
    private final Map<String, Claim> claims = new TreeMap<>();

    /** Returns 2% of a volume, within 128 KiB and 16 MiB. */
    public static long unitBytes(Volume volume) {
        return Math.clamp(volume.totalBytes() / UNITS_PER_VOLUME, MIN_UNIT_BYTES, MAX_UNIT_BYTES);
    }

    /** Sets what the node in a directory needs for its next rewrite, less the temporary files that it has now. */
    public synchronized void claim(String directory, Volume volume, long bytes) {
        claims.put(directory, new Claim(volume.totalBytes(), bytes));
    }

    public synchronized long claimedBytes(Volume volume) {
        long sum = 0;
        for (Claim claim : claims.values()) {
            sum += volume.mayBe(claim.volumeBytes()) ? claim.bytes() : 0;
        }
        return sum;
    }

    public long spareBytes(Volume volume) {
        return volume.freeBytes() - claimedBytes(volume);
    }

    public Level levelOf(Volume volume) {
        return Level.of(spareBytes(volume), volume);
    }

    /** Returns true if there is space for files that only give further safety, such as delivered events. */
    public boolean isAmple(Volume volume) {
        long limitBytes = Math.min(MAX_AMPLE_BYTES, volume.totalBytes() / 4) + claimedBytes(volume);
        return volume.totalBytes() == 0 || spareBytes(volume) >= limitBytes;
    }
}
