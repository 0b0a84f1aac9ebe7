package io.clusterjar.runtime;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where all loops of a live world stand still, so that somebody else can do something. Each loop asks between two turns
 * whether it is wanted here; the last to come carries the requests out, one after the other, in the order in which they
 * came.
 *
 * <p>Loops must get past this in whatever state the JVM is, so they wait by monitors, which need no memory of the heap.
 */
final class Safepoint {
    private static final VarHandle CONDUCTOR = Fields.handle(MethodHandles.lookup(), "conductor", Thread.class);

    private final List<EventLoop> loops;
    private volatile @Nullable Request first;
    private @Nullable Request last;
    /** Loops that stand still, between turns or inside a callback that waits for its own request. */
    private int standing;
    /** Those of them that stand between turns. */
    private int standingBetweenTurns;
    /** Requests that wait inside a callback of a node. */
    private int ownRequests;

    private volatile boolean wanted;
    private volatile @Nullable Thread conductor;
    private volatile boolean closed;
    private boolean ended;

    /** What is done here. */
    interface Action {
        /** Does it, while everything stands still. */
        void run();

        /** Whoever waits for it was interrupted. Any thread; the action goes on until it ends of itself. */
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

    // ---- for loops

    /** Whether a loop is wanted here. */
    boolean isWanted() {
        return wanted;
    }

    /** A loop stands still for as long as it is wanted; returns whether the world has ended. */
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

    /** Waits for a request that is this thread's to carry out; null when nothing keeps the loop here any more. */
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
        } catch (Throwable e) { // some languages throw checked exceptions without a word: nothing may get past here
            request.failure = e;
        }
        if (Thread.interrupted()) {
            request.action.interrupted(); // left by the action; on the loop's thread it would close sockets
        }
    }

    private void done(Request request) {
        conductor = null;
        request.done = true;
        wanted = closed || first != null || ownRequests > 0; // nothing happens any more after the end
        notifyAll();
    }

    /**
     * Waits as a loop does. An interruption that somebody left on its thread would close its sockets; it is meant for
     * nobody here.
     */
    @SuppressWarnings("WaitNotInLoop") // all who call it look again
    private void waitForChange() {
        try {
            wait();
        } catch (InterruptedException e) {
            assert !Thread.currentThread().isInterrupted();
        }
    }

    // ---- for those who come

    /** Whether this thread is the one that everything stands still for. */
    boolean isInside() {
        return conductor == Thread.currentThread();
    }

    /** Whether somebody waits for his turn; asked inside, by actions that take long and can go on later. */
    boolean isWantedByOthers() {
        return first != null;
    }

    /** Runs an action on a loop's thread, and returns when it is done; what it throws, this throws. */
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

    /** Runs an action of a callback on the loop's own thread that it is called on, once the others stand still. */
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
     * A guest is inside, who found all loops asleep. Only his own thread looks for itself here, and the loops' leases
     * order the rest.
     */
    void guestCame() {
        CONDUCTOR.setRelease(this, Thread.currentThread());
    }

    /** The guest has left. */
    void guestLeft() {
        CONDUCTOR.setRelease(this, (Thread) null);
    }

    private void halt() {
        wanted = true;
        for (int i = 0; i < loops.size(); i++) {
            loops.get(i).wakeup();
        }
    }

    // ---- the end

    private void requireOpen() {
        if (closed) {
            throw new WorldClosedException("The deployment is closed");
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Nobody comes in any more. Called inside. */
    void close() {
        closed = true;
    }

    /** Lets the loops leave for good. */
    synchronized void end() {
        ended = true;
        halt();
        notifyAll();
    }

    private synchronized boolean hasEnded() {
        return ended;
    }
}
