package io.clusterjar.devtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Collects the log lines of the Spring integration instead of printing them. */
final class LoggedLines implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.clusterjar.spring");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    LoggedLines() {
        logger.setLevel(Level.INFO);
        logger.setFilter(line -> {
            lines.add(line.getMessage());
            return false;
        });
    }

    List<String> lines() {
        return lines;
    }

    @Override
    public void close() {
        logger.setFilter(null);
        logger.setLevel(null);
    }
}
