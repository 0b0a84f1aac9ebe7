package io.clusterjar.engine.core;

import java.util.List;

/** The warnings about clients that are closed without a confirmation. Confined to the node's thread. */
final class UnconfirmedLog {
    /** The time for which further clients are summed up, because they reconnect for as long as a fault lasts. */
    private static final long INTERVAL_MS = 60_000;

    private final NodeEnvironment env;
    private boolean collecting;
    private long count;
    private String latest = "";

    UnconfirmedLog(NodeEnvironment env) {
        this.env = env;
    }

    void onClosed(List<Connection> clients, String when) {
        count += clients.size();
        latest = when + ", such as " + clients.get(0).describe();
        if (!collecting) {
            write();
        }
    }

    private void write() {
        collecting = count > 0;
        if (collecting) {
            env.timers().after(INTERVAL_MS, this::write);
            env.log().warning("Closed " + count + " client(s) whose replies were not confirmed " + latest);
            count = 0;
        }
    }
}
