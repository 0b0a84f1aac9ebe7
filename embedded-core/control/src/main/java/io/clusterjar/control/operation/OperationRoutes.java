package io.clusterjar.control.operation;

import io.clusterjar.control.fault.Actions;
import io.clusterjar.control.fault.Actions.ActionResult;
import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.stream.Stream;

/** Routes for nodes, the clock, waits, failover, resharding, reset and the journal. */
public final class OperationRoutes {
    private OperationRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        Route reset = Route.post("/v1/reset", "Restores the initial state, stops the writers and clears the action log")
                .json(ActionResult.class, request -> reset(request.session()));
        return Stream.of(
                        NodeRoutes.routes(),
                        FailoverRoutes.routes(),
                        ReshardRoutes.routes(),
                        ClockRoutes.routes(),
                        WaitRoutes.routes(),
                        List.of(reset),
                        JournalRoutes.routes())
                .flatMap(List::stream)
                .toList();
    }

    private static ActionResult reset(Session session) {
        return TopologyLock.call(session, () -> {
            session.reset();
            return Actions.result(
                    session, "Reset the deployment", session.variable() + ".reset();", Quoting.cli("reset"));
        });
    }
}
