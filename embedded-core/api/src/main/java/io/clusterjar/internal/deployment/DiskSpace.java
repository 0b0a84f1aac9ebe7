package io.clusterjar.internal.deployment;

import java.io.File;
import org.jspecify.annotations.Nullable;

/**
 * The space on the file system of a node's directory.
 *
 * @param freeBytes the space that an unprivileged process can use
 */
public record DiskSpace(long freeBytes, long totalBytes) {
    private static final long FULL_BYTES = 64 << 10;

    /** Asks the file system, which can block. Returns null if there is no such directory. */
    public static @Nullable DiskSpace of(@Nullable String directory) {
        if (directory == null) {
            return null;
        }
        File file = new File(directory);
        long freeBytes = file.getUsableSpace();
        long totalBytes = file.getTotalSpace();
        return totalBytes == 0 ? null : new DiskSpace(freeBytes, totalBytes);
    }

    /** Returns true if less than 64 KiB is free. */
    public boolean isFull() {
        return freeBytes < FULL_BYTES;
    }
}
