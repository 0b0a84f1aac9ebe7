package io.clusterjar.engine.aof;

import io.clusterjar.engine.Engine;
import org.jspecify.annotations.Nullable;

/** The current AOF write and fsync errors, as operating system messages. Writes are rejected while either is set. */
final class AofTrouble {
    private static final long WARN_EVERY_MS = 30_000;

    private final Engine engine;
    private long warnedMs = Long.MIN_VALUE / 2;
    private @Nullable String writing;
    private @Nullable String syncing;

    AofTrouble(Engine engine) {
        this.engine = engine;
    }

    /** Sets the write error, or clears it if null. */
    void writing(@Nullable String why) {
        if (why == null && writing != null) {
            engine.log().warning("AOF write error looks solved. The AOF can be written again.");
        }
        writing = why;
        engine.conditionsChanged();
    }

    /** Sets the fsync error, or clears it if null. */
    void syncing(@Nullable String why) {
        syncing = why;
        engine.conditionsChanged();
    }

    /** Returns the current error, or null. */
    @Nullable
    String why() {
        return writing != null ? writing : syncing;
    }

    boolean isWriting() {
        return writing != null;
    }

    boolean isSyncing() {
        return syncing != null;
    }

    void clear() {
        writing = null;
        syncing = null;
        engine.conditionsChanged();
    }

    /** Logs a warning, at most once every 30 seconds. */
    void warn(String message) {
        long nowMs = engine.clock().monotonicNs() / 1_000_000;
        if (nowMs - warnedMs >= WARN_EVERY_MS) {
            warnedMs = nowMs;
            engine.log().warning(message);
        }
    }

    /** Extracts the operating system's message, which ends the message of a disk exception. */
    static String words(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        int colon = message.lastIndexOf(": ");
        return colon < 0 ? message : message.substring(colon + 2);
    }
}
