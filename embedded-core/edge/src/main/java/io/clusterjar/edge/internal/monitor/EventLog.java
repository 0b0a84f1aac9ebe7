package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.util.LazyLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * Logs events. {@code java.util.logging} closes its handlers in a shutdown hook of its own, which runs at the same time
 * as the one that closes a machine. The events that it would have published then go to standard error. Used by one
 * thread at a time.
 */
final class EventLog implements Consumer<EdgeEvent> {
    private final Logger log;
    private final boolean usesJdkLogging;

    // What the log published before the JVM began to exit.
    private boolean publishedInfo;
    private boolean publishedWarnings;

    EventLog(LazyLogger log) {
        this.log = log;
        usesJdkLogging = log.usesJdkLogging();
        if (usesJdkLogging) {
            readConfiguration();
        }
    }

    @Override
    public void accept(EdgeEvent event) {
        log.log(event.level(), event.toString());
        // The check comes second, so that a reset in between prints the event twice and does not lose it.
        if (usesJdkLogging
                && !readConfiguration()
                && (event.level() == Level.INFO ? publishedInfo : publishedWarnings)
                && !JdkLogging.publishes(log.getName(), event.level())) {
            System.err.println(event.time().truncatedTo(ChronoUnit.MILLIS) + " " + event.level() + " " + event);
        }
    }

    /** Returns false, and keeps the previous values, if the JVM is exiting. */
    private boolean readConfiguration() {
        boolean info = JdkLogging.publishes(log.getName(), Level.INFO);
        boolean warnings = JdkLogging.publishes(log.getName(), Level.WARNING);
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // has no effect, but throws during an exit
        } catch (IllegalStateException exiting) {
            return false;
        }
        publishedInfo = info;
        publishedWarnings = warnings;
        return true;
    }

    /** A separate class, because a runtime may lack the module {@code java.logging}. */
    private static final class JdkLogging {
        private JdkLogging() {}

        static boolean publishes(String name, Level level) {
            java.util.logging.Logger logger = java.util.logging.Logger.getLogger(name);
            if (!logger.isLoggable(java.util.logging.Level.parse(level.getName()))) {
                return false;
            }
            for (; logger != null; logger = logger.getUseParentHandlers() ? logger.getParent() : null) {
                for (java.util.logging.Handler handler : logger.getHandlers()) {
                    if (handler.getLevel().intValue() <= level.getSeverity()) {
                        return true;
                    }
                }
            }
            return false;
        }
    }
}
