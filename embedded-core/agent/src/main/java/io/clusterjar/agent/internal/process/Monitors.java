package io.clusterjar.agent.internal.process;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The monitors of one run. Application code enters the real monitor, but first waits in virtual time while a suspended
 * task holds it. A monitor matters only if it is held across a switch, so exits need no hook: a task checks which
 * monitors it still holds when it suspends.
 */
public final class Monitors {
    /** The number of noted monitors at which a running task forgets those that it has left. */
    private static final int PRUNE_INTERVAL = 32;

    /** The suspended tasks that hold monitors. */
    private final List<Task> holders = new ArrayList<>();
    /** The tasks in {@link Object#wait} that have not been notified, oldest first. */
    private final List<Task> waiters = new ArrayList<>();

    Monitors() {}

    /** Blocks the current task until it can enter the monitor. */
    public void beforeEnter(Task task, Object monitor) {
        if (!holders.isEmpty() && holder(monitor) != null) {
            task.awaitMonitor(monitor);
        }
        List<Object> entered = task.enteredMonitors();
        int size = entered.size();
        for (int i = size - 1; i >= 0; i--) {
            if (entered.get(i) == monitor) {
                return;
            }
        }
        if (size % PRUNE_INTERVAL == PRUNE_INTERVAL - 1) {
            prune(entered);
        }
        entered.add(monitor);
    }

    /** Implements {@link Object#wait} for the current task, which holds the monitor. */
    public void await(Task task, Object monitor, long untilNs) throws InterruptedException {
        if (!task.thread().isInterrupted()) {
            waiters.add(task);
            try {
                if (task.awaitNotification(monitor, untilNs) != Task.Wake.INTERRUPT) {
                    return;
                }
            } finally {
                waiters.remove(task);
            }
        }
        Thread.interrupted();
        throw new InterruptedException();
    }

    /** Wakes the oldest task that waits on the monitor, or all of them. Returns false if none waits. */
    public boolean signal(Object monitor, boolean all) {
        boolean found = false;
        for (int i = 0; i < waiters.size() && (all || !found); i++) {
            found |= waiters.get(i).notifyIfWaitingOn(monitor);
        }
        return found;
    }

    /** Returns a task of any run that waits on the monitor. Any thread that holds the monitor may call this method. */
    public static @Nullable Task findWaiter(Object monitor) {
        for (Task task : TaskLookup.all()) {
            if (task.wantedMonitor() == monitor && task.isBlockedIn(Wait.NOTIFICATION)) {
                return task;
            }
        }
        return null;
    }

    /** Returns the suspended task that holds the monitor, if any. */
    @Nullable
    Task holder(Object monitor) {
        for (int i = 0; i < holders.size(); i++) {
            Task task = holders.get(i);
            if (task.wantedMonitor() != monitor) {
                for (Object held : task.enteredMonitors()) {
                    if (held == monitor) {
                        return task;
                    }
                }
            }
        }
        return null;
    }

    /** Called on the task's thread before it gives up control. */
    void onSuspend(Task task) {
        prune(task.enteredMonitors());
        if (!task.enteredMonitors().isEmpty()) {
            holders.add(task);
        }
    }

    void onResume(Task task) {
        if (!task.enteredMonitors().isEmpty()) {
            holders.remove(task);
        }
    }

    private static void prune(List<Object> entered) {
        for (int i = entered.size() - 1; i >= 0; i--) {
            if (!Thread.holdsLock(entered.get(i))) {
                entered.remove(i);
            }
        }
    }
}
