package io.clusterjar.anyboot;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings about clients that a cleanup could not recover. */
final class CleanupWarnings extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.clusterjar.frameworks.recovery.ClientRecovery");
    private final List<String> messages = new CopyOnWriteArrayList<>();

    CleanupWarnings() {
        logger.addHandler(this);
        logger.setUseParentHandlers(false);
        enable();
    }

    /** Must follow the start of an application, which sets the levels. */
    void enable() {
        logger.setLevel(Level.WARNING);
    }

    List<String> take() {
        List<String> taken = List.copyOf(messages);
        messages.clear();
        return taken;
    }

    @Override
    public void publish(LogRecord entry) {
        messages.add(entry.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setUseParentHandlers(true);
    }
}
