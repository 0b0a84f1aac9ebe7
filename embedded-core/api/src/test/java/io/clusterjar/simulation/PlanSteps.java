package io.clusterjar.simulation;

import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.fault.FaultInjector;
import io.clusterjar.internal.fault.spec.FaultSyntax;

/** Injects single faults as a plan does, which skips nodes that are in the wrong state. */
public final class PlanSteps {
    private PlanSteps() {}

    public static Fault inject(RedisDeployment deployment, String fault) {
        return FaultInjector.injectStep(Handles.deployment(deployment), FaultSyntax.parse(fault));
    }
}
