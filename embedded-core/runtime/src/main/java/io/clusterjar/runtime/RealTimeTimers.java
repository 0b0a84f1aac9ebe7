package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;

/** The timers and the processor of a node that runs in real time. Used on the node's loop or at a safepoint. */
final class RealTimeTimers implements Timers, Processor {
    private final NodeHost host;
    private boolean limitsClockSpeed;

    RealTimeTimers(NodeHost host) {
        this.host = host;
    }

    @Override
    public Timer after(long delayMs, Runnable task) {
        return host.after(delayMs, task);
    }

    @Override
    public Processor processor() {
        return this;
    }

    @Override
    public boolean isRealTime() {
        return true;
    }

    @Override
    public long realNs() {
        return System.nanoTime();
    }

    @Override
    public void limitClockSpeed(boolean limited) {
        if (limited != limitsClockSpeed) {
            limitsClockSpeed = limited;
            host.runtime().time().speedLimitChanged();
        }
    }

    boolean limitsClockSpeed() {
        return limitsClockSpeed;
    }

    @Override
    public Timer nextSlice(long delayMs, Runnable slice) {
        Timer timer = host.after(delayMs, slice);
        if (timer instanceof ScheduledTask scheduled) { // a dead node schedules nothing
            host.loop().slices.add(scheduled);
        }
        return timer;
    }
}
