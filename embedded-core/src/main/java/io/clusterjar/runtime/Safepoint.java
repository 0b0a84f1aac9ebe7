package io.clusterjar.runtime;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stops all loops of a real-time runtime, so that an action can run alone. Each loop checks for requests between
 * iterations. Once all have stopped, one of them runs the requests in arrival order; that thread is the conductor.
 *
 * <p>Loops must pass a safepoint even when the heap is full, so they block on monitors, which do not allocate.
 */
final class Safepoint {
    private static final VarHandle CONDUCTOR = Fields.handle(MethodHandles.lookup(), "conductor", Thread.class);

    private final List<EventLoop> loops;
    private volatile @Nullable Request first;
    private @Nullable Request last;
    /** Number of stopped loops, including those that wait for their own request inside a callback. */
    private int standing;
    /** Number of loops stopped between iterations. */
    private int standingBetweenTurns;
    /** Number of requests waiting inside a node's callback. */
    private int ownRequests;

    private volatile boolean wanted;
    private volatile @Nullable Thread conductor;
    private volatile boolean closed;
    private boolean ended;

    /** An action that runs while all loops are stopped. */
    interface Action {
        void run();

        /** Called on any thread when the requester is interrupted. The action decides when to stop. */
        default void interrupted() {}
    }

    private static final class Request {
        private final Action action;
        private @Nullable Request next;
        private boolean done;
        private @Nullable Throwable failure;

        Request(Action action) {
            this.action = action;
        }
    }

    Safepoint(List<EventLoop> loops) {
        this.loops = loops;
    }

    // ---- loop side

    boolean isWanted() {
        return wanted;
    }

    /** Blocks the loop while requests are pending. Returns true if the runtime has terminated. */
    boolean stand(EventLoop loop) {
        Request request;
        synchronized (this) {
            standing++;
            standingBetweenTurns++;
            notifyAll();
            request = nextRequest();
        }
        while (request != null) {
            carryOut(request);
            synchronized (this) {
                done(request);
                request = nextRequest();
            }
        }
        loop.readTime();
        return hasEnded();
    }

    /** Waits for a request for this thread to run. Returns null when the loop may continue. */
    private @Nullable Request nextRequest() {
        while (wanted && !ended) {
            Request request = first;
            if (request != null && standingBetweenTurns == loops.size() && conductor == null) {
                first = request.next;
                conductor = Thread.currentThread();
                return request;
            }
            waitForChange();
        }
        standing--;
        standingBetweenTurns--;
        return null;
    }

    private void carryOut(Request request) {
        try {
            for (int i = 0; i < loops.size(); i++) {
                loops.get(i).readTime();
            }
            if (closed) {
                throw new WorldClosedException("The deployment was closed during the call");
            }
            request.action.run();
        } catch (Throwable e) { // includes the undeclared checked exceptions of other JVM languages
            request.failure = e;
        }
        if (Thread.interrupted()) {
            request.action.interrupted(); // an interrupt left on the loop's thread would close its sockets
        }
    }

    private void done(Request request) {
        conductor = null;
        request.done = true;
        wanted = closed || first != null || ownRequests > 0; // loops stay stopped once closed
        notifyAll();
    }

    /** Waits on the monitor and swallows interrupts, which would close the loop's sockets. */
    @SuppressWarnings("WaitNotInLoop") // all callers loop
    private void waitForChange() {
        try {
            wait();
        } catch (InterruptedException e) {
            assert !Thread.currentThread().isInterrupted();
        }
    }

    // ---- requester side

    /** Returns true if this thread is the conductor. */
    boolean isInside() {
        return conductor == Thread.currentThread();
    }

    /** Returns true if requests are waiting. Long actions poll this to yield. */
    boolean isWantedByOthers() {
        return first != null;
    }

    /** Runs an action on a loop's thread, waits for it and rethrows its failure. */
    void run(Action action) {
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
            halt();
            while (!request.done && !ended) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    interrupted = true;
                    action.interrupted();
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!request.done) {
            throw new WorldClosedException("The deployment was closed during the call");
        }
        Calls.rethrow(request.failure);
    }

    /** Runs an action on the calling loop's thread, from inside a callback, once the other loops have stopped. */
    void runInsideCallback(Action action) {
        Request request = new Request(action);
        synchronized (this) {
            requireOpen();
            ownRequests++;
            standing++;
            halt();
            notifyAll();
            while (standing < loops.size() || conductor != null) {
                waitForChange();
            }
            ownRequests--;
            conductor = Thread.currentThread();
        }
        carryOut(request);
        synchronized (this) {
            done(request);
            standing--;
        }
        Calls.rethrow(request.failure);
    }

    /**
     * Makes an in-process caller the conductor. A release write is enough: the caller only checks for itself, and the
     * leases order everything else.
     */
    void guestCame() {
        CONDUCTOR.setRelease(this, Thread.currentThread());
    }

    void guestLeft() {
        CONDUCTOR.setRelease(this, (Thread) null);
    }

    private void halt() {
        wanted = true;
        for (int i = 0; i < loops.size(); i++) {
            loops.get(i).wakeup();
        }
    }

    // ---- shutdown

    private void requireOpen() {
        if (closed) {
            throw new WorldClosedException("The deployment is closed");
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Rejects further requests. Called by the conductor. */
    void close() {
        closed = true;
    }

    /** Lets the loops exit. */
    synchronized void end() {
        ended = true;
        halt();
        notifyAll();
    }

    private synchronized boolean hasEnded() {
        return ended;
    }
}
