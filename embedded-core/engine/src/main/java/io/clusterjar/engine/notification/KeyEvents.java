package io.clusterjar.engine.notification;

import io.clusterjar.engine.store.Database;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dispatcher of key events. Listeners are called in registration order. Without enabled listeners it costs nothing.
 */
public final class KeyEvents {
    private final List<ListenerHandle> registrations = new ArrayList<>();
    private int enabledCount;
    private boolean muted;

    public KeyEvents() {}

    /** A listener's registration. The listener enables it only while it needs events. */
    public final class ListenerHandle {
        private final KeyListener listener;
        private boolean enabled;

        private ListenerHandle(KeyListener listener) {
            this.listener = listener;
        }

        public void setEnabled(boolean value) {
            if (enabled != value) {
                enabled = value;
                enabledCount += value ? 1 : -1;
            }
        }
    }

    /** Registers a listener, initially disabled. */
    public ListenerHandle add(KeyListener listener) {
        ListenerHandle registration = new ListenerHandle(listener);
        registrations.add(registration);
        return registration;
    }

    /** Adds a listener like {@link #add}, but before all others. */
    public ListenerHandle addFirst(KeyListener listener) {
        ListenerHandle registration = new ListenerHandle(listener);
        registrations.addFirst(registration);
        return registration;
    }

    /** Suppresses all key events while set. */
    public void setMuted(boolean value) {
        muted = value;
    }

    /** Returns true if no listener receives events, so that keys need not be copied. */
    public boolean isIdle() {
        return enabledCount == 0 || muted;
    }

    public void notifyChanged(Database db, byte[] key) {
        for (int i = 0; !isIdle() && i < registrations.size(); i++) {
            ListenerHandle registration = registrations.get(i);
            if (registration.enabled) {
                registration.listener.onChanged(db, key);
            }
        }
    }

    /** Reports a key that expired or was evicted. */
    public void notifyExpiredOrEvicted(Database db, byte[] key) {
        for (int i = 0; !isIdle() && i < registrations.size(); i++) {
            ListenerHandle registration = registrations.get(i);
            if (registration.enabled) {
                registration.listener.onExpiredOrEvicted(db, key);
            }
        }
    }

    /** Reports that a database is about to be emptied or replaced. */
    public void notifyReplace(Database db, @Nullable Database replacement) {
        for (ListenerHandle registration : registrations) {
            if (registration.enabled && !muted) {
                registration.listener.beforeReplace(db, replacement);
            }
        }
    }

    /** Reports that the databases are about to be flushed. The list may be empty. */
    public void notifyFlush(List<Database> databases) {
        for (Database db : databases) {
            notifyReplace(db, null);
        }
        for (ListenerHandle registration : registrations) {
            if (registration.enabled && !muted) {
                registration.listener.beforeFlush();
            }
        }
    }

    public void endIteration() {
        for (int i = 0; enabledCount > 0 && i < registrations.size(); i++) {
            ListenerHandle registration = registrations.get(i);
            if (registration.enabled) {
                registration.listener.endIteration();
            }
        }
    }

    public void notifyRenamed(Database db, byte[] from, byte[] to) {
        for (int i = 0; !isIdle() && i < registrations.size(); i++) {
            ListenerHandle registration = registrations.get(i);
            if (registration.enabled) {
                registration.listener.onRenamed(db, from, to);
            }
        }
    }

    /** Signals that keys may arrive without {@link #notifyChanged}. */
    public void notifyLoad() {
        for (ListenerHandle registration : registrations) {
            if (registration.enabled) {
                registration.listener.beforeLoad();
            }
        }
    }

    public void notifyReplayedCommand() {
        for (ListenerHandle registration : registrations) {
            if (registration.enabled) {
                registration.listener.afterReplayedCommand();
            }
        }
    }
}
