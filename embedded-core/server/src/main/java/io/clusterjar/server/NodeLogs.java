package io.clusterjar.server;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Logging configuration that routes each {@code java.util.logging} record to the log of the node whose thread
 * created it. The class is public only so that the JVM can instantiate it when logging is first used.
 *
 * @since 0.1.0
 */
public final class NodeLogs {
    private static final InheritableThreadLocal<ServerLog> THREAD_LOG = new InheritableThreadLocal<>();
    private static final String ROOT = "io.clusterjar";

    /** A strong reference, because the logger and its handler would otherwise be garbage-collected. */
    private final Logger logger;

    /** Installs the handler on the {@code io.clusterjar} logger. Called by {@code LogManager}. */
    public NodeLogs() {
        logger = Logger.getLogger(ROOT);
        logger.setUseParentHandlers(false);
        logger.addHandler(new NodeHandler());
    }

    /** Registers this class as the logging configuration. Has no effect if logging is already initialised. */
    static void install() {
        System.setProperty("java.util.logging.config.class", NodeLogs.class.getName());
    }

    /** Runs {@code action}. It and the threads that it creates log to {@code log}. */
    static void runWith(ServerLog log, Runnable action) {
        THREAD_LOG.set(log);
        try {
            action.run();
        } finally {
            THREAD_LOG.remove();
        }
    }

    private static final class NodeHandler extends Handler {
        @Override
        public void publish(@Nullable LogRecord line) {
            ServerLog log = THREAD_LOG.get();
            if (line == null || log == null) {
                return;
            }
            boolean isWarning = line.getLevel().intValue() >= Level.WARNING.intValue();
            log.log(isWarning ? ServerLog.Level.WARNING : ServerLog.Level.NOTICE, line.getMessage() + trace(line));
        }

        private static String trace(LogRecord line) {
            Throwable thrown = line.getThrown();
            if (thrown == null) {
                return "";
            }
            if (line.getLevel().intValue() < Level.SEVERE.intValue()) {
                return ": " + thrown;
            }
            StringWriter text = new StringWriter();
            thrown.printStackTrace(new PrintWriter(text, true));
            return "\n" + text.toString().stripTrailing();
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
