package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.RequestFault;

/** A request fault of a plan. Its end also restarts the nodes that it has crashed. */
record RequestStep(Fault healing, RequestFault counts) implements RequestFault {
    @Override
    public long matched() {
        return counts.matched();
    }

    @Override
    public long acted() {
        return counts.acted();
    }

    @Override
    public void close() {
        healing.close();
    }

    @Override
    public boolean isActive() {
        return healing.isActive();
    }

    @Override
    public String description() {
        return healing.description();
    }

    @Override
    public String toString() {
        return description();
    }
}
