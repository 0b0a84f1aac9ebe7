package io.clusterjar.frameworks.recovery;

import io.clusterjar.frameworks.Reflected;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Replaces the topology refresh of a master/replica connection, and skips the run that was scheduled before a cleanup.
 * Lettuce schedules a refresh five seconds after a Sentinel event, and keeps no handle that could cancel it. If the
 * next test has crashed the master by then, the connection would forget that master.
 *
 * @param window Lettuce's rate limit, which is null until an event arrives, and then drops events for five seconds
 */
record MutedRefresh(Runnable refresh, AtomicReference<?> window, long untilNs) implements Runnable {
    /** Lettuce's delay, less a tick of the system clock with which it is computed. A later event is never muted. */
    private static final long DURATION_NS = TimeUnit.MILLISECONDS.toNanos(4_980);

    /** Makes the connection treat the next event as the first. Does nothing if it does not use sentinels. */
    @SuppressWarnings("unchecked")
    static void install(Reflected connection) {
        Reflected writer = connection.call("getChannelWriter");
        if (!writer.as(Object.class).getClass().getName().contains(".SentinelConnector$")) {
            return;
        }
        Reflected events = writer.field("val$sentinelTopologyRefresh");
        AtomicReference<?> window = events.field("topologyRefresh")
                .field("timedSemaphore")
                .field("timeoutRef")
                .as(AtomicReference.class);
        long untilNs = System.nanoTime() + DURATION_NS;
        List<Runnable> refreshes = events.field("refreshRunnables").as(List.class);
        refreshes.replaceAll(
                it -> new MutedRefresh(it instanceof MutedRefresh muted ? muted.refresh : it, window, untilNs));
        window.set(null);
    }

    @Override
    public void run() {
        if (window.get() != null && System.nanoTime() - untilNs >= 0) {
            refresh.run();
        }
    }
}
