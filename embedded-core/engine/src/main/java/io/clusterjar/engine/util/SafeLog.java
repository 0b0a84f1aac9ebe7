package io.clusterjar.engine.util;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Logging for error paths. These methods never throw, so the caller's clean-up can continue. */
public final class SafeLog {
    private SafeLog() {}

    /** Logs a failure. Drops the message if there is no memory for it. */
    public static void log(Logger logger, Level level, String message, Throwable thrown) {
        log(logger, level, message, "", "", thrown);
    }

    /** Logs a failure with a three-part message. Concatenates here, where an {@link OutOfMemoryError} is caught. */
    public static void log(Logger logger, Level level, String before, Object subject, String after, Throwable thrown) {
        try {
            logger.log(level, before + subject + after, thrown);
        } catch (OutOfMemoryError _) {
            return; // the JVM may reuse one instance, so it cannot be added as suppressed
        } catch (RuntimeException | Error e) {
            if (e != thrown) {
                thrown.addSuppressed(e); // report the logging failure with the original one
            }
        }
    }

    /** Writes a warning and its cause to a node's log. Drops the line if there is no memory for it. */
    public static void log(NodeLog log, String message, Throwable thrown) {
        log(log, message, "", "", thrown);
    }

    /** Writes {@code before + what + after} to a node's log. Concatenates here, where a failure is caught. */
    public static void log(NodeLog log, String before, Object subject, String after, Throwable thrown) {
        try {
            log.warning(before + subject + after + " (" + thrown + ")");
        } catch (OutOfMemoryError _) {
            return; // the JVM may reuse one instance, so it cannot be added as suppressed
        } catch (RuntimeException | Error e) {
            if (e != thrown) {
                thrown.addSuppressed(e);
            }
        }
    }
}
