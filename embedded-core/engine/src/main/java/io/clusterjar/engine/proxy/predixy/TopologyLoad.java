package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a pool's first topology, during which requests are deferred. A test can send a request at the moment of
 * the start, when it would fail or be misrouted.
 */
final class TopologyLoad {
    /** Ends the wait if no source replies. */
    private static final long MAX_WAIT_MS = 1000;

    private final Timers timers;
    private Runnable listener = () -> {};
    private Timers.@Nullable Timer deadline;
    private Timers.@Nullable Timer nextPoll;
    private int pendingSources;

    TopologyLoad(Timers timers) {
        this.timers = timers;
    }

    void onEnd(Runnable action) {
        listener = action;
    }

    boolean isActive() {
        return deadline != null;
    }

    /** Starts to wait for the queries to this number of servers or sentinels. */
    void begin(int sources) {
        Timers.cancel(deadline);
        Timers.cancel(nextPoll);
        pendingSources = sources;
        deadline = sources > 0 ? timers.after(MAX_WAIT_MS, this::end) : null;
        if (isActive() && timers.processor().isRealTime()) {
            pollRealTime(timers.processor().realNs());
        }
    }

    /** Limits the wait in real time too, because the deadline does not pass while a test freezes the clock. */
    private void pollRealTime(long startNs) {
        Processor processor = timers.processor();
        if (TimeUnit.NANOSECONDS.toMillis(processor.realNs() - startNs) >= MAX_WAIT_MS) {
            end();
        } else {
            nextPoll = processor.nextSlice(MAX_WAIT_MS, () -> pollRealTime(startNs));
        }
    }

    /** Records that the query to a source has ended. */
    void onSourceDone(boolean hasTopology) {
        if (--pendingSources == 0 || hasTopology) {
            end();
        }
    }

    private void end() {
        if (isActive()) {
            Timers.cancel(deadline);
            Timers.cancel(nextPoll);
            deadline = null;
            listener.run();
        }
    }
}
