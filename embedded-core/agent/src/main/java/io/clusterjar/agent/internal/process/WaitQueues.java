package io.clusterjar.agent.internal.process;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.boot.JdkAccess;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer.ConditionObject;
import org.jspecify.annotations.Nullable;

/**
 * Removes a killed thread from the queue of a lock, latch or condition. The JDK does not expect {@code park} to throw,
 * and a dead entry would block the waiters behind it. They exist if instances share a fake, or runs share a library's
 * static field.
 */
final class WaitQueues {
    private static final VarHandle TAIL;
    private static final VarHandle PREVIOUS;
    private static final VarHandle WAITER;
    private static final VarHandle STATUS;
    private static final VarHandle FIRST_WAITER;
    private static final VarHandle NEXT_WAITER;
    private static final VarHandle LOCK_OF_CONDITION;
    private static final MethodHandle CANCEL;

    static {
        try {
            Class<?> queue = AbstractQueuedSynchronizer.class;
            MethodHandles.Lookup lookup = JdkAccess.lookupIn(queue);
            Class<?> node = Class.forName(queue.getName() + "$Node");
            Class<?> conditionNode = Class.forName(queue.getName() + "$ConditionNode");
            TAIL = lookup.findVarHandle(queue, "tail", node);
            PREVIOUS = lookup.findVarHandle(node, "prev", node);
            WAITER = lookup.findVarHandle(node, "waiter", Thread.class);
            STATUS = lookup.findVarHandle(node, "status", int.class);
            FIRST_WAITER = lookup.findVarHandle(ConditionObject.class, "firstWaiter", conditionNode);
            NEXT_WAITER = lookup.findVarHandle(conditionNode, "nextWaiter", conditionNode);
            LOCK_OF_CONDITION = lookup.findVarHandle(ConditionObject.class, "this$0", queue);
            CANCEL = lookup.findVirtual(
                    queue, "cancelAcquire", methodType(int.class, node, boolean.class, boolean.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot access the JDK's lock queues", e);
        }
    }

    private WaitQueues() {}

    /** Removes the calling thread from the queues of the object on which it parked. */
    static void leave(@Nullable Object blocker) {
        if (blocker instanceof ConditionObject condition) {
            for (Object node = FIRST_WAITER.get(condition); node != null; node = NEXT_WAITER.get(node)) {
                if (WAITER.get(node) == Thread.currentThread()) {
                    STATUS.setVolatile(node, 0); // a signal skips this node
                }
            }
            leave(LOCK_OF_CONDITION.get(condition)); // a signal may have moved the node there
        } else if (blocker instanceof AbstractQueuedSynchronizer queue) {
            for (Object node = TAIL.getVolatile(queue); node != null; node = PREVIOUS.getVolatile(node)) {
                if (WAITER.get(node) == Thread.currentThread()) {
                    cancel(queue, node);
                    return;
                }
            }
        }
    }

    private static void cancel(AbstractQueuedSynchronizer queue, Object node) {
        try {
            CANCEL.invoke(queue, node, false, false);
        } catch (Throwable e) {
            throw JdkThreads.unchecked(e);
        }
    }
}
