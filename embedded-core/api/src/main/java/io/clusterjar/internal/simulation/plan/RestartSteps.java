package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.deployment.LoadingHolds;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Restart;
import io.clusterjar.simulation.plan.Selector;
import java.util.function.UnaryOperator;

/** Injects {@link Restart} steps. A disk fault of another step may prevent a start, which must not fail the plan. */
public final class RestartSteps {
    private RestartSteps() {}

    /** Runs {@code move}, which gives {@code node} a new address. */
    public static Fault relocate(FaultSpec spec, ServerNode node, Runnable move) {
        return inject(spec, node, NodeFault.Kind.ADDRESS, move);
    }

    /** Holds a node in the loading state, without waiting for it. */
    public static Fault load(FaultSpec spec, ClusterNode node, LoadCause cause) {
        if (cause == LoadCause.FULL_SYNC && !LoadingHolds.canSynchronise(Handles.server(node))) {
            return FaultCombinators.inactive(spec);
        }
        LoadingHolds holds = Internals.nodeController(node.deployment()).loadingHolds();
        return inject(spec, node, NodeFault.Kind.LOADING, () -> holds.begin(Handles.server(node), cause));
    }

    private static Fault inject(FaultSpec spec, ServerNode node, NodeFault.Kind kind, Runnable injection) {
        var unused = FaultCombinators.tryStart(node, injection);
        Fault fault = Internals.faults(node.deployment()).find(kind, Handles.server(node));
        if (fault == null) {
            return FaultCombinators.inactive(spec);
        }
        return FaultCombinators.healedBy(fault.description(), () -> FaultCombinators.tryStart(node, fault::close));
    }

    /** Returns a copy of the fault with each selector transformed. */
    static Restart map(Restart fault, UnaryOperator<Selector> mapper) {
        if (fault instanceof Restart.Relocate relocate) {
            return new Restart.Relocate(mapper.apply(relocate.nodes()), relocate.oldAddress());
        }
        if (fault instanceof Restart.Reassign reassign) {
            return new Restart.Reassign(mapper.apply(reassign.node()), mapper.apply(reassign.successor()));
        }
        Restart.Loading loading = (Restart.Loading) fault;
        return new Restart.Loading(mapper.apply(loading.nodes()), loading.cause());
    }
}
