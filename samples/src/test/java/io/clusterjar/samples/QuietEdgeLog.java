package io.clusterjar.samples;

import java.util.logging.Logger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps the link and outbox events of edge machines off the console. */
final class QuietEdgeLog implements BeforeAllCallback {
    /** Held here, because the log manager refers to its loggers weakly. */
    private static final Logger EDGE = Logger.getLogger("io.clusterjar.edge");

    @Override
    public void beforeAll(ExtensionContext context) {
        EDGE.setUseParentHandlers(false);
    }
}
