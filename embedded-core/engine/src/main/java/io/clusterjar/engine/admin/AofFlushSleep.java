package io.clusterjar.engine.admin;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.protocol.Args;
import java.util.function.LongConsumer;

/** Implements {@code DEBUG AOF-FLUSH-SLEEP}: the node sleeps in each event-loop iteration that writes to the AOF. */
final class AofFlushSleep implements PropagationSink {
    private static final long MICROS_PER_MILLI = 1000;

    private final Engine engine;
    private final LongConsumer sleepMs;
    private long durationUs;
    private boolean registered;
    private boolean written;

    AofFlushSleep(Engine engine, LongConsumer sleepMs) {
        this.engine = engine;
        this.sleepMs = sleepMs;
    }

    /** Sets the duration. Registers for propagation on first use, so that other nodes do not pay for it. */
    void set(long micros) {
        durationUs = micros;
        if (micros > 0 && !registered) {
            registered = true;
            engine.addSink(this);
        }
    }

    @Override
    public int kind() {
        return AOF;
    }

    @Override
    public boolean isIdle() {
        return durationUs <= 0 || !engine.config().flag(ConfigKey.APPENDONLY);
    }

    @Override
    public void feed(int database, Args args) {
        written = true;
    }

    @Override
    public void endIteration() {
        if (written && !isIdle()) {
            sleepMs.accept((durationUs - 1) / MICROS_PER_MILLI + 1);
        }
        written = false;
    }
}
