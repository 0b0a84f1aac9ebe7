package io.clusterjar.control.demo;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes for the guided demos. */
public final class DemoRoutes {
    private DemoRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
