package io.clusterjar.engine.port.disk;

/**
 * The space on a file system.
 *
 * @param freeBytes the space that an unprivileged process can use
 * @param totalBytes the size, or 0 if it is unknown
 */
public record Volume(long freeBytes, long totalBytes) {
    public static final Volume UNKNOWN = new Volume(0, 0);
    public static final long UNKNOWN_FREE_BYTES = -1;

    private static final long MAX_MARGIN_BYTES = 256 << 20;
    private static final int MARGIN_DIVISOR = 10;
    private static final int TOLERANCE_DIVISOR = 10;

    /** Returns the free space, or {@link #UNKNOWN_FREE_BYTES}. */
    public long knownFreeBytes() {
        return totalBytes == 0 ? UNKNOWN_FREE_BYTES : freeBytes;
    }

    /** Returns how much is missing for {@code bytes} and a margin of a tenth of the volume, at most 256 MiB. */
    public long missingBytes(long bytes) {
        return totalBytes == 0 ? 0 : Math.max(0, bytes + marginBytes() - freeBytes);
    }

    /**
     * Returns true unless a volume of the given size must be another one. Paths cannot decide that, because containers
     * mount a volume in different places. The size of some file systems varies, so a tenth is tolerated.
     */
    public boolean mayBe(long otherTotalBytes) {
        return otherTotalBytes == 0 || Math.abs(totalBytes - otherTotalBytes) <= totalBytes / 10;
    }

    /**
     * Returns true unless a volume must be another one, judged by its free space. A tenth of the margin is tolerated.
     *
     * @param otherFreeBytes measured after this value and before {@code later}, or {@link #UNKNOWN_FREE_BYTES}
     * @param later this volume, measured again
     */
    public boolean mayHaveHadFree(long otherFreeBytes, Volume later) {
        long toleranceBytes = marginBytes() / TOLERANCE_DIVISOR;
        return otherFreeBytes == UNKNOWN_FREE_BYTES
                || (otherFreeBytes >= Math.min(freeBytes, later.freeBytes) - toleranceBytes
                        && otherFreeBytes <= Math.max(freeBytes, later.freeBytes) + toleranceBytes);
    }

    private long marginBytes() {
        return Math.min(MAX_MARGIN_BYTES, totalBytes / MARGIN_DIVISOR);
    }
}
