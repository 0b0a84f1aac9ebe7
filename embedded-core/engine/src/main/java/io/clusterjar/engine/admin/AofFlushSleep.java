package io.clusterjar.engine.admin;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.protocol.Args;

/** Implements {@code DEBUG AOF-FLUSH-SLEEP}: the node sleeps in each event-loop iteration that writes to the AOF. */
final class AofFlushSleep implements PropagationSink {
    private static final long MICROS_PER_MILLI = 1000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final EngineCommands server;
    private long durationUs;
    private boolean registered;
    private boolean written;

    AofFlushSleep(NodeEnvironment env, Dataset dataset, EngineCommands server) {
        this.env = env;
        this.dataset = dataset;
        this.server = server;
    }

    /** Sets the duration. Registers for propagation on first use, so that other nodes do not pay for it. */
    void set(long micros) {
        durationUs = micros;
        if (micros > 0 && !registered) {
            registered = true;
            dataset.propagation().add(this);
        }
    }

    @Override
    public int kind() {
        return AOF;
    }

    @Override
    public boolean isIdle() {
        return durationUs <= 0 || !env.config().flag(ConfigKey.APPENDONLY);
    }

    @Override
    public void feed(int database, Args args) {
        written = true;
    }

    @Override
    public void endIteration() {
        if (written && !isIdle()) {
            server.host().sleep(Math.ceilDiv(durationUs, MICROS_PER_MILLI));
        }
        written = false;
    }
}
