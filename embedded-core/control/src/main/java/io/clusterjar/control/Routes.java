package io.clusterjar.control;

import io.clusterjar.control.client.ClientRoutes;
import io.clusterjar.control.demo.DemoRoutes;
import io.clusterjar.control.export.ExportRoutes;
import io.clusterjar.control.fault.ChaosRoutes;
import io.clusterjar.control.fault.FaultRoutes;
import io.clusterjar.control.http.OpenApi;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.operation.OperationRoutes;
import io.clusterjar.control.state.StateRoutes;
import java.util.List;
import java.util.stream.Stream;

/** The routes of all areas, in the order of the OpenAPI document. */
final class Routes {
    private Routes() {}

    static List<Route> all() {
        return Stream.of(
                        StateRoutes.routes(),
                        FaultRoutes.routes(),
                        ChaosRoutes.routes(),
                        OperationRoutes.routes(),
                        ClientRoutes.routes(),
                        ExportRoutes.routes(),
                        DemoRoutes.routes(),
                        List.of(OpenApi.route()))
                .flatMap(List::stream)
                .map(ExportRoutes::observed)
                .toList();
    }
}
