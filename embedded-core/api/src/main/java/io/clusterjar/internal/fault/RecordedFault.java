package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.internal.timeline.FaultHistory;

/** Presents a fault to the timeline, which does not depend on API types. */
record RecordedFault(Fault fault) implements FaultHistory.FaultView {
    @Override
    public boolean isActive() {
        return fault.isActive();
    }

    @Override
    public String description() {
        return fault.description();
    }

    /** Compares by identity, and avoids the start-up cost of the generated method. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RecordedFault that && fault == that.fault;
    }

    @Override
    public int hashCode() {
        return fault.getClass().getName().hashCode();
    }
}
