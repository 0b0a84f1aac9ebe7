package io.clusterjar.control.operation;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes for nodes, the clock, waits, failover, resharding, reset and the journal. */
public final class OperationRoutes {
    private OperationRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
