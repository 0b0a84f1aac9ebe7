package io.clusterjar.control.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/** The most recent actions of a session. Thread-safe. */
public final class ActionLog {
    /** The number of actions that are kept. Older ones are dropped. */
    public static final int MAX_ACTIONS = 10_000;

    /** The total length of the text of the actions that are kept. */
    public static final int MAX_CHARS = 8 << 20;

    private final LongSupplier timeMs;
    private final JavaWriter java;
    private final Deque<Action> actions = new ArrayDeque<>();
    private long lastId;
    private long chars;
    private long dropped;

    ActionLog(LongSupplier timeMs, TopologyStrategy topology) {
        this.timeMs = timeMs;
        java = new JavaWriter(topology, _ -> true);
    }

    /** Appends an action and returns it. Its Java uses only variables that actions in the log declare. */
    public Action add(Operation operation) {
        Operation.Forms forms = operation.render();
        long nowMs = timeMs.getAsLong();
        synchronized (this) {
            Action action =
                    new Action(++lastId, nowMs, forms.description(), java.write(forms.java()), forms.cli(), operation);
            actions.addLast(action);
            chars += length(action);
            while (actions.size() > MAX_ACTIONS || chars > MAX_CHARS) {
                removeOldest();
                dropped++;
            }
            return action;
        }
    }

    /** Returns the actions, oldest first. */
    public synchronized List<Action> all() {
        return List.copyOf(actions);
    }

    /** Returns the actions whose ID is greater than {@code id}, oldest first. */
    public synchronized List<Action> after(long id) {
        return actions.stream().filter(action -> action.id() > id).toList();
    }

    /** Returns the number of actions in the log. */
    public synchronized int size() {
        return actions.size();
    }

    /** Returns the ID of the latest action, or 0. */
    public synchronized long lastId() {
        return lastId;
    }

    /** Returns the number of actions that the limits have dropped since the last {@link #clear()}. */
    public synchronized long dropped() {
        return dropped;
    }

    /** Removes all actions. IDs are not reused. */
    public synchronized void clear() {
        while (!actions.isEmpty()) {
            removeOldest();
        }
        dropped = 0;
    }

    private void removeOldest() {
        Action oldest = actions.removeFirst();
        chars -= length(oldest);
        oldest.operation().render().java().forEach(java::forget);
    }

    private static long length(Action action) {
        return (long) action.description().length()
                + action.java().length()
                + action.cli().length();
    }
}
