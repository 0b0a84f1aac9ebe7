package io.clusterjar.control.fault;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes that inject, list and heal faults. */
public final class FaultRoutes {
    private FaultRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
