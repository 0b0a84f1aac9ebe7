package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.concurrent.atomic.AtomicBoolean;

/** A fault that is active until it is closed, which runs an action once. */
final class HealedBy implements Fault {
    private final FaultValue fault;
    private final Runnable heal;
    private final AtomicBoolean active = new AtomicBoolean(true);

    HealedBy(FaultValue fault, Runnable heal) {
        this.fault = fault;
        this.heal = heal;
    }

    @Override
    public void close() {
        if (active.getAndSet(false)) {
            heal.run();
        }
    }

    @Override
    public boolean isActive() {
        return active.get();
    }

    @Override
    public String description() {
        return fault.toString();
    }
}
