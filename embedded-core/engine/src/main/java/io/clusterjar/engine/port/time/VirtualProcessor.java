package io.clusterjar.engine.port.time;

/** The processor in virtual time: real time is not observable, and slices are ordinary timers. */
record VirtualProcessor(Timers timers) implements Processor {
    @Override
    public boolean isRealTime() {
        return false;
    }

    @Override
    public long realNs() {
        return 0;
    }

    @Override
    public void limitClockSpeed(boolean limited) {
        // Virtual time has no speed.
    }

    @Override
    public Timers.Timer nextSlice(long delayMs, Runnable slice) {
        return timers.after(delayMs, slice);
    }
}
