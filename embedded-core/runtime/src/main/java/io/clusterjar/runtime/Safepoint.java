package io.clusterjar.runtime;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stops all loops of a real-time runtime, so that an action can run alone. Each loop checks for requests between
 * iterations. Once all have stopped, one of them runs the requests in arrival order; that thread is the leader.
 *
 * <p>Loops must pass a safepoint even when the heap is full, so they block on monitors, which do not allocate.
 */
final class Safepoint {
    private static final VarHandle LEADER = VarHandles.find(MethodHandles.lookup(), "leader", Thread.class);

    private final List<EventLoop> loops;
    private volatile @Nullable Request first;
    private @Nullable Request last;
    /** Number of stopped loops, including those that wait for their own request inside a callback. */
    private int stoppedLoops;
    /** Number of loops stopped between iterations. */
    private int stoppedBetweenIterations;
    /** Number of requests waiting inside a node's callback. */
    private int callbackRequests;

    private volatile boolean requested;
    private volatile @Nullable Thread leader;
    private volatile boolean closed;
    private boolean terminated;

    /** A long action, which can end early. */
    interface Interruptible extends Runnable {
        /** Called on any thread when the requester is interrupted. The action decides when to stop. */
        void onInterrupt();
    }

    private static final class Request {
        private final Runnable action;
        private @Nullable Request next;
        private boolean done;
        private @Nullable Throwable failure;

        Request(Runnable action) {
            this.action = action;
        }

        void onInterrupt() {
            if (action instanceof Interruptible interruptible) {
                interruptible.onInterrupt();
            }
        }
    }

    Safepoint(List<EventLoop> loops) {
        this.loops = loops;
    }

    // ---- loop side

    boolean isRequested() {
        return requested;
    }

    /** Blocks the loop while requests are pending. Returns true if the runtime has terminated. */
    boolean block(EventLoop loop) {
        Request request;
        synchronized (this) {
            stoppedLoops++;
            stoppedBetweenIterations++;
            notifyAll();
            request = nextRequest();
        }
        while (request != null) {
            execute(request, true);
            synchronized (this) {
                complete(request);
                request = nextRequest();
            }
        }
        loop.updateTime();
        return isTerminated();
    }

    /** Waits for a request for this thread to run. Returns null when the loop may continue. */
    private @Nullable Request nextRequest() {
        while (requested && !terminated) {
            Request request = first;
            if (request != null && stoppedBetweenIterations == loops.size() && leader == null) {
                first = request.next;
                leader = Thread.currentThread();
                return request;
            }
            waitForChange();
        }
        stoppedLoops--;
        stoppedBetweenIterations--;
        return null;
    }

    private void execute(Request request, boolean betweenIterations) {
        try {
            for (int i = 0; i < loops.size(); i++) {
                loops.get(i).updateTime();
            }
            if (closed) {
                throw new RuntimeClosedException("The deployment was closed during the call");
            }
            if (betweenIterations) {
                ReplicationInbox.settle(loops); // the action sees acknowledged writes on the replicas
            }
            request.action.run();
            if (betweenIterations && !closed) {
                ReplicationInbox.settle(loops); // and the requester sees those of the action
            }
        } catch (Throwable e) { // includes the undeclared checked exceptions of other JVM languages
            request.failure = e;
        }
        if (Thread.interrupted()) {
            request.onInterrupt(); // an interrupt left on the loop's thread would close its sockets
        }
    }

    private void complete(Request request) {
        leader = null;
        request.done = true;
        requested = closed || first != null || callbackRequests > 0; // loops stay stopped once closed
        notifyAll();
    }

    /** Waits on the monitor and swallows interrupts, which would close the loop's sockets. */
    @SuppressWarnings("WaitNotInLoop") // all callers loop
    private void waitForChange() {
        try {
            wait();
        } catch (InterruptedException _) {
            assert !Thread.currentThread().isInterrupted();
        }
    }

    // ---- requester side

    /** Returns true if this thread is the leader. */
    boolean isLeader() {
        return leader == Thread.currentThread();
    }

    /** Returns true if requests are waiting. Long actions poll this to yield. */
    boolean hasWaiters() {
        return first != null;
    }

    /** Runs an action on a loop's thread, waits for it and rethrows its failure. */
    void run(Runnable action) {
        Request request = new Request(action);
        boolean interrupted = false;
        synchronized (this) {
            requireOpen();
            if (first == null) {
                first = request;
            } else if (last != null) {
                last.next = request;
            }
            last = request;
            requestStop();
            while (!request.done && !terminated) {
                try {
                    wait();
                } catch (InterruptedException _) {
                    interrupted = true;
                    request.onInterrupt();
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!request.done) {
            throw new RuntimeClosedException("The deployment was closed during the call");
        }
        Callables.rethrow(request.failure);
    }

    /** Runs an action on the calling loop's thread, from inside a callback, once the other loops have stopped. */
    void runInsideCallback(Runnable action) {
        Request request = new Request(action);
        synchronized (this) {
            requireOpen();
            callbackRequests++;
            stoppedLoops++;
            requestStop();
            notifyAll();
            while (stoppedLoops < loops.size() || leader != null) {
                waitForChange();
            }
            callbackRequests--;
            leader = Thread.currentThread();
        }
        execute(request, false);
        synchronized (this) {
            complete(request);
            stoppedLoops--;
        }
        Callables.rethrow(request.failure);
    }

    /**
     * Makes an in-process caller the leader. A release write is enough: the caller only checks for itself, and the
     * leases order everything else.
     */
    void enterInProcess() {
        LEADER.setRelease(this, Thread.currentThread());
    }

    void exitInProcess() {
        LEADER.setRelease(this, (Thread) null);
    }

    private void requestStop() {
        requested = true;
        for (int i = 0; i < loops.size(); i++) {
            loops.get(i).wakeup();
        }
    }

    // ---- shutdown

    private void requireOpen() {
        if (closed) {
            throw new RuntimeClosedException("The deployment is closed");
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Rejects further requests. Called by the leader. */
    void close() {
        closed = true;
    }

    /** Lets the loops exit. */
    synchronized void terminate() {
        terminated = true;
        requestStop();
        notifyAll();
    }

    private synchronized boolean isTerminated() {
        return terminated;
    }
}
