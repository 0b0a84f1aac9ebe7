package io.clusterjar.edge;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Collects the log of every test in this module, and prints it only if the test fails. Registered as a service. */
public final class CapturedLog implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    /** Held here, because the log manager refers to its loggers weakly. */
    private static final Logger ROOT = Logger.getLogger("io.clusterjar");

    private static final List<String> LINES = new CopyOnWriteArrayList<>();

    private static final Handler COLLECTOR = new Handler() {
        @Override
        public void publish(LogRecord line) {
            String cause = line.getThrown() == null ? "" : " (" + line.getThrown() + ")";
            LINES.add(line.getLevel() + " " + line.getMessage() + cause);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    /** Returns the lines that the current test has logged, each starting with its level. */
    public static List<String> lines() {
        return List.copyOf(LINES);
    }

    /** Returns the warnings of the engine. Unlike events, they do not start with the machine's name. */
    static List<String> nodeWarnings() {
        return LINES.stream().filter(line -> line.startsWith("WARNING node-")).toList();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        ROOT.setUseParentHandlers(false);
        ROOT.removeHandler(COLLECTOR);
        ROOT.addHandler(COLLECTOR);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        LINES.clear();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            LINES.forEach(System.err::println);
        }
    }
}
