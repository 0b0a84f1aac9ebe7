package io.clusterjar.engine.aof;

import io.clusterjar.engine.Engine;
import org.jspecify.annotations.Nullable;

/** What is wrong with the disk, in the operating system's words: clients may not write as long as anything is. */
final class AofTrouble {
    private static final long WARN_EVERY_MS = 30_000;

    private final Engine engine;
    private long warnedMs = Long.MIN_VALUE / 2;
    private @Nullable String writing;
    private @Nullable String syncing;

    AofTrouble(Engine engine) {
        this.engine = engine;
    }

    /** Says that something could not be written; null when it can be again. */
    void writing(@Nullable String why) {
        if (why == null && writing != null) {
            engine.log().warning("AOF write error looks solved. The AOF can be written again.");
        }
        writing = why;
        engine.conditionsChanged();
    }

    /** Says that something could not be made to last; null when it can be again. */
    void syncing(@Nullable String why) {
        syncing = why;
        engine.conditionsChanged();
    }

    /** Why clients may not write, or null. */
    @Nullable
    String why() {
        return writing != null ? writing : syncing;
    }

    /** Whether the last attempt to write failed. */
    boolean isWriting() {
        return writing != null;
    }

    /** Whether the last attempt to make the file last failed. */
    boolean isSyncing() {
        return syncing != null;
    }

    void clear() {
        writing = null;
        syncing = null;
        engine.conditionsChanged();
    }

    /** Tells whoever reads the log, but not all the time. */
    void warn(String message) {
        long nowMs = engine.clock().monotonicNs() / 1_000_000;
        if (nowMs - warnedMs >= WARN_EVERY_MS) {
            warnedMs = nowMs;
            engine.log().warning(message);
        }
    }

    /** The operating system's words, with which messages of disks end. */
    static String words(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        int colon = message.lastIndexOf(": ");
        return colon < 0 ? message : message.substring(colon + 2);
    }
}
