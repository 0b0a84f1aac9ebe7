package io.clusterjar.engine.keys;

import io.clusterjar.store.Database;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dispatcher of key events. Listeners are called in registration order. Without enabled listeners it costs nothing.
 */
public final class KeyEvents {
    private final List<Ear> ears = new ArrayList<>();
    private int listening;
    private boolean muted;

    public KeyEvents() {}

    /** A listener's registration. The listener enables it only while it needs events. */
    public final class Ear {
        private final KeyListener listener;
        private boolean open;

        private Ear(KeyListener listener) {
            this.listener = listener;
        }

        public void listen(boolean wanted) {
            if (open != wanted) {
                open = wanted;
                listening += wanted ? 1 : -1;
            }
        }
    }

    /** Registers a listener, initially disabled. */
    public Ear add(KeyListener listener) {
        Ear ear = new Ear(listener);
        ears.add(ear);
        return ear;
    }

    /** Suppresses all key events while set. */
    public void mute(boolean wanted) {
        muted = wanted;
    }

    /** Returns true if no listener receives events, so that keys need not be copied. */
    public boolean isIdle() {
        return listening == 0 || muted;
    }

    public void changed(Database db, byte[] key) {
        for (int i = 0; !isIdle() && i < ears.size(); i++) {
            Ear ear = ears.get(i);
            if (ear.open) {
                ear.listener.changed(db, key);
            }
        }
    }

    /** Reports a key that expired or was evicted. */
    public void vanished(Database db, byte[] key) {
        for (int i = 0; !isIdle() && i < ears.size(); i++) {
            Ear ear = ears.get(i);
            if (ear.open) {
                ear.listener.vanished(db, key);
            }
        }
    }

    /** Reports that a database is about to be emptied or replaced. */
    public void replacing(Database going, @Nullable Database replacement) {
        for (Ear ear : ears) {
            if (ear.open && !muted) {
                ear.listener.replacing(going, replacement);
            }
        }
    }

    /** Reports that the databases are about to be flushed. The list may be empty. */
    public void flushing(List<Database> going) {
        for (Database db : going) {
            replacing(db, null);
        }
        for (Ear ear : ears) {
            if (ear.open && !muted) {
                ear.listener.flushing();
            }
        }
    }

    public void endOfTurn() {
        for (int i = 0; listening > 0 && i < ears.size(); i++) {
            Ear ear = ears.get(i);
            if (ear.open) {
                ear.listener.endOfTurn();
            }
        }
    }
}
