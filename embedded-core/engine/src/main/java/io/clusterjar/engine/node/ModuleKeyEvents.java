package io.clusterjar.engine.node;

import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers key events to the listeners of modules. The engine signals a change in the middle of a command, so the
 * events wait until the command has ended. The queue never outlives an event-loop iteration.
 */
final class ModuleKeyEvents implements KeyListener, CallListener {
    private sealed interface Event {}

    private record Changed(Database db, byte[] key) implements Event {}

    private record Renamed(Database db, byte[] from, byte[] to) implements Event {}

    private record Swapped(Database first, Database second) implements Event {}

    private final List<KeyspaceListener> listeners;
    private final NodeRole role;
    private final Memory memory;
    private final ArrayDeque<Event> pending = new ArrayDeque<>();
    /** True while the listeners must rebuild their state, which makes single events redundant. */
    private boolean stale = true;

    ModuleKeyEvents(List<KeyspaceListener> listeners, NodeRole role, Memory memory) {
        this.listeners = listeners;
        this.role = role;
        this.memory = memory;
    }

    @Override
    public void onChanged(Database db, byte[] key) {
        if (!stale && !covers(pending.peekLast(), db, key)) {
            add(new Changed(db, key));
        }
    }

    private static boolean covers(@Nullable Event last, Database db, byte[] key) {
        if (last instanceof Renamed renamed) {
            return renamed.db == db && (Arrays.equals(renamed.from, key) || Arrays.equals(renamed.to, key));
        }
        return last instanceof Changed changed && changed.db == db && Arrays.equals(changed.key, key);
    }

    @Override
    public void onRenamed(Database db, byte[] from, byte[] to) {
        add(new Renamed(db, from, to));
    }

    @Override
    public void beforeReplace(Database db, @Nullable Database replacement) {
        if (replacement == null) {
            deliverPending();
            listeners.forEach(listener -> listener.onFlushed(db));
        } else if (db.index() < replacement.index()) { // a swap is signalled once for each side
            deliverPending();
            add(new Swapped(db, replacement));
        }
    }

    @Override
    public void beforeLoad() {
        pending.clear();
        stale = true;
    }

    private void add(Event event) {
        if (!stale) {
            pending.add(event);
        }
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        endIteration();
    }

    /** Delivers the events now, because a rename is only correct against the keys as that command left them. */
    @Override
    public void afterReplayedCommand() {
        if (!stale) {
            endIteration();
        }
    }

    @Override
    public void endIteration() {
        if (stale || !pending.isEmpty()) {
            try {
                deliver(false);
            } catch (OutOfMemoryError _) {
                memory.await(); // the command has succeeded; the next command of a module retries or fails
            }
        }
    }

    /**
     * Brings the listeners up to date.
     *
     * @param replaying true for a command of the AOF or the master, which follows the complete snapshot
     */
    void deliver(boolean replaying) {
        if (stale && (replaying || !role.isLoading())) {
            listeners.forEach(KeyspaceListener::onLoaded);
            stale = false;
        }
        deliverPending();
    }

    private void deliverPending() {
        try {
            for (Event event = pending.poll(); event != null; event = pending.poll()) {
                for (KeyspaceListener listener : listeners) {
                    deliver(event, listener);
                }
            }
        } catch (OutOfMemoryError e) {
            beforeLoad(); // a listener may have applied half of the event
            throw e;
        }
    }

    private static void deliver(Event event, KeyspaceListener listener) {
        if (event instanceof Changed changed) {
            listener.onChanged(changed.db, changed.key);
        } else if (event instanceof Renamed renamed) {
            listener.onRenamed(renamed.db, renamed.from, renamed.to);
        } else if (event instanceof Swapped swapped) {
            listener.onSwapped(swapped.first, swapped.second);
        }
    }
}
