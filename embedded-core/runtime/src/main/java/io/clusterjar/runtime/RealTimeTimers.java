package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Processor;

/** The timers and the processor of a node that runs in real time. Used on the node's loop or at a safepoint. */
final class RealTimeTimers extends HostTimers implements Processor {
    private boolean limitsClockSpeed;

    RealTimeTimers(NodeHost host) {
        super(host);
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
