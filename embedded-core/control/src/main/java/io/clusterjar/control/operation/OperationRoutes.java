package io.clusterjar.control.operation;

import io.clusterjar.control.fault.TopologyLock;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Routes for nodes, the clock, waits, failover, resharding, reset and the journal. */
public final class OperationRoutes {
    private record Reset() implements Operation {
        @Override
        public Forms render() {
            return new Forms("Reset the deployment", Quoting.cli("reset"), Code.of("#.reset();"));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.IMPLIED); // a recording starts with it
        }
    }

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
            return session.record(new Reset());
        });
    }
}
