package io.clusterjar.agent.internal.process;

import io.clusterjar.internal.simulation.app.AppCall;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Follows replies from an event loop, such as that of Lettuce, to the threads that wait for them. The threads that a
 * loop unparks after a read are taken as the callers, in the order of the replies.
 *
 * <p>A caller sometimes wakes late. A shared connection keeps its order, so its delays alone would never let one
 * request overtake another. Used only by the thread that has control.
 */
public final class ReplyRelay {
    private record Reply(AppCall call, long stallNs) {}

    private final Task task;
    private final Queue<Reply> replies = new ArrayDeque<>();
    private long stallNs;

    ReplyRelay(Task task) {
        this.task = task;
    }

    /** Records a reply that this task has read from a non-blocking channel. */
    public void onRead(AppCall call, long callerStallNs) {
        replies.add(new Reply(call, callerStallNs));
    }

    void onSuspend() {
        replies.clear();
    }

    /** Records that the running task ends the park of this one. */
    void onUnparked() {
        Task loop = Task.running();
        Reply reply = loop == null ? null : loop.permit().relay().replies.poll();
        if (reply != null) {
            reply.call.setThread(task.label());
            stallNs = reply.stallNs;
        }
    }

    /** Called on this task's thread when its park has ended. */
    void afterPark() {
        if (stallNs > 0) {
            long untilNs = task.process().scheduler().deadlineNs(stallNs);
            stallNs = 0;
            task.yieldUntil(untilNs);
        }
    }
}
