package io.clusterjar.control.state;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes for topology, events, the timeline and lost writes. */
public final class StateRoutes {
    private StateRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
