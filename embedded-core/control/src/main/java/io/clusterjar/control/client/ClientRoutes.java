package io.clusterjar.control.client;

import io.clusterjar.control.http.Route;
import java.util.List;

/** Routes for client views, writers and commands. */
public final class ClientRoutes {
    private ClientRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of();
    }
}
