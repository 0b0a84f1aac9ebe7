package io.clusterjar.control.export;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes for the action log and its export as a JUnit test. */
public final class ExportRoutes {
    private ExportRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
