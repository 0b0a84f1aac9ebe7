package io.clusterjar.engine.util;

/**
 * The log of one node. Lines use Redis' wording, so that searches written for Redis find them. The standalone server
 * writes them at Redis' levels. A test's node prints only {@link Severity#WARNING}, so that tests stay quiet. An edge
 * machine also prints {@link Severity#FAULT}.
 */
public interface NodeLog {
    enum Severity {
        /** A notice in Redis that every healthy run produces. Embedded nodes drop it, to avoid initialising logging. */
        PROGRESS,
        /** A notice in Redis. Embedded nodes log it at DEBUG. */
        NOTICE,
        /** A warning in Redis that a planned restart causes, or a known repeat. Embedded nodes log it at DEBUG. */
        EXPECTED,
        /**
         * A warning in Redis that tests provoke on purpose, such as a timeout. A test's node logs it at DEBUG. Quote a
         * peer only after a colon and a space, where the rate limit stops comparing.
         */
        FAULT,
        /** A warning in Redis that points to lost data or a wrong configuration. */
        WARNING
    }

    /** Writes a line. By default, warnings go to the JVM's logger and all other lines are dropped. */
    default void log(Severity severity, String text) {
        if (severity == Severity.WARNING) {
            LazyLogger.of("io.clusterjar.node").log(System.Logger.Level.WARNING, text);
        }
    }

    /** Returns the text that identifies the node at the start of a line that goes to another logger. */
    default String prefix() {
        return "";
    }

    default void progress(String text) {
        log(Severity.PROGRESS, text);
    }

    default void notice(String text) {
        log(Severity.NOTICE, text);
    }

    default void fault(String text) {
        log(Severity.FAULT, text);
    }

    default void warning(String text) {
        log(Severity.WARNING, text);
    }
}
