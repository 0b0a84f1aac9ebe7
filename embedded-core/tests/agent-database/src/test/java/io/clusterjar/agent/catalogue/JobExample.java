package io.clusterjar.agent.catalogue;

import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An example whose bug is in a periodic job of the first instance. Both twins have the same handler. */
abstract class JobExample implements Example {
    private final long periodMs;
    private final Timing timing;

    enum Timing {
        FIXED_RATE,
        FIXED_DELAY
    }

    JobExample(long periodMs, Timing timing) {
        this.periodMs = periodMs;
        this.timing = timing;
    }

    abstract void runJob(Service app, boolean twin) throws Exception;

    @Override
    public void correct(Service app, Request request) throws Exception {
        wrong(app, request);
    }

    /** Starts the job. An exception ends it, and becomes the result of the future. */
    Future<?> schedule(ScheduledExecutorService timer, Service app, boolean twin) {
        Runnable job = () -> {
            try {
                runJob(app, twin);
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        };
        return timing == Timing.FIXED_RATE
                ? timer.scheduleAtFixedRate(job, periodMs, periodMs, TimeUnit.MILLISECONDS)
                : timer.scheduleWithFixedDelay(job, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }
}
