package io.clusterjar.edge.internal.cluster;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Copies the nodes' log lines into the trace of a site, in virtual time. */
final class NodeLogs extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.clusterjar.node");
    private final Level formerLevel = logger.getLevel();
    private final SimulatedSite site;

    NodeLogs(SimulatedSite site) {
        this.site = site;
    }

    void start() {
        logger.setLevel(Level.ALL);
        logger.addHandler(this);
    }

    @Override
    public void publish(LogRecord line) {
        site.log.add(site.nowMs() + "ms     " + line.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setLevel(formerLevel);
    }
}
