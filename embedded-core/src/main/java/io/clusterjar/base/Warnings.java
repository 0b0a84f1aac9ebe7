package io.clusterjar.base;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Messages about what went wrong, which must not make it worse. */
public final class Warnings {
    private Warnings() {}

    /**
     * Logs what was thrown; when there is no memory for the message, it is left out, and whoever had to clean up can go
     * on.
     */
    public static void log(Logger logger, Level level, String message, Throwable thrown) {
        log(logger, level, message, "", "", thrown);
    }

    /** Logs {@code before + what + after} and what was thrown. The message is put together here, where it may fail. */
    public static void log(Logger logger, Level level, String before, Object what, String after, Throwable thrown) {
        try {
            logger.log(level, before + what + after, thrown);
        } catch (OutOfMemoryError e) {
            return; // the JVM may throw the same one again and again: nothing can be attached to it
        } catch (RuntimeException | Error e) {
            if (e != thrown) {
                thrown.addSuppressed(e); // a log that fails is told to whoever hears of the first failure
            }
        }
    }

    /** Writes a warning and its cause to a node's log. Drops the line if there is no memory for it. */
    public static void log(NodeLog log, String message, Throwable thrown) {
        log(log, message, "", "", thrown);
    }

    /** Writes {@code before + what + after} to a node's log. Concatenates here, where a failure is caught. */
    public static void log(NodeLog log, String before, Object what, String after, Throwable thrown) {
        try {
            log.warning(before + what + after + " (" + thrown + ")");
        } catch (OutOfMemoryError e) {
            return; // the JVM may reuse one instance, so it cannot be added as suppressed
        } catch (RuntimeException | Error e) {
            if (e != thrown) {
                thrown.addSuppressed(e);
            }
        }
    }
}
