package io.clusterjar.control.state;

import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the built-in writers know about their clients beyond what the nodes record. Cleared on reset. Thread-safe. */
public final class WriterActivity implements SessionState {
    /** The client name of commands, and the view that they use during network faults. It is not listed as a view. */
    public static final String COMMAND_VIEW = "control-api";

    private final Set<String> writing = new HashSet<>();
    private final Set<String> deleted = new LinkedHashSet<>();
    private final Map<String, Long> unknown = new HashMap<>();

    /** Creates the state of a session. The parameter makes this a factory for {@link Session#state}. */
    public WriterActivity(Session unused) {}

    /** Records that a client has started or stopped writing continuously. */
    public synchronized void setWriting(String client, boolean active) {
        if (active) {
            writing.add(client);
        } else {
            writing.remove(client);
        }
    }

    /** Counts writes that got no reply, including those that never reached a node. */
    public synchronized void addUnknown(String client, long count) {
        unknown.merge(client, count, Long::sum);
    }

    /** Records that a view was deleted. Its counts stay under its name. */
    public synchronized void setDeleted(String client) {
        deleted.add(client);
    }

    synchronized List<String> deleted() {
        return List.copyOf(deleted);
    }

    synchronized boolean isWriting(String client) {
        return writing.contains(client);
    }

    synchronized long unknown(String client) {
        return unknown.getOrDefault(client, 0L);
    }

    @Override
    public synchronized void afterReset() {
        writing.clear();
        deleted.clear();
        unknown.clear();
    }
}
