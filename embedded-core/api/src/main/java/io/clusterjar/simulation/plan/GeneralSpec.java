package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.Map;

/** The implementation of {@link FaultSpec} for any kind and arguments. */
record GeneralSpec(FaultValue value) implements FaultSpec {
    @Override
    public ActiveFault.Kind faultKind() {
        return value.kind();
    }

    @Override
    public Map<String, Object> arguments() {
        return value.arguments();
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
