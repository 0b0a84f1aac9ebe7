package io.clusterjar.control.export;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.control.http.Reply;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import java.util.List;

/** Routes for the action log and its export as a JUnit test. */
public final class ExportRoutes {
    private static final String JAVA_SOURCE = "text/plain";

    record ActionList(
            @JsonPropertyDescription("The actions, oldest first.")
            List<Action> actions) {}

    private ExportRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of(
                Route.get("/v1/actions", "Lists the recorded actions")
                        .query("after", Long.class, "Lists only the actions with a greater ID.")
                        .json(
                                ActionList.class,
                                request -> new ActionList(request.session()
                                        .actions()
                                        .after(request.query("after", Long.class)
                                                .orElse(0L)))),
                Route.delete("/v1/actions", "Clears the recorded actions").json(ActionList.class, request -> {
                    Recording.of(request.session()).restart();
                    return new ActionList(List.of());
                }),
                Route.get("/v1/actions/junit", "Exports the recorded actions as the JUnit test RecordedTest")
                        .text(
                                List.of(JAVA_SOURCE),
                                request -> new Reply.Text(
                                        JAVA_SOURCE, TestSource.of(request.session()), "RecordedTest.java")));
    }

    /** Returns a route that records the deployment's state before and after each request that can be an action. */
    public static Route observed(Route route) {
        if (route.method().equals("GET") || route.serverWide()) {
            return route;
        }
        return new Route(
                route.method(),
                route.path(),
                route.summary(),
                route.query(),
                route.status(),
                route.requestType(),
                route.responseType(),
                route.mediaTypes(),
                route.serverWide(),
                route.slow(),
                request -> handleInOrder(route, request));
    }

    private static Reply handleInOrder(Route route, Request request) {
        if (route.path().equals("/v1/await")) {
            return handleObserved(route, request); // its condition may hold only during the advance
        }
        AdvanceGate gate = request.session().state(AdvanceGate.class, _ -> new AdvanceGate(AdvanceGate.MAX_DELAY));
        return route.path().equals("/v1/clock/advance")
                ? gate.advance(() -> handleObserved(route, request))
                : gate.change(() -> handleObserved(route, request));
    }

    private static Reply handleObserved(Route route, Request request) {
        Recording recording = Recording.of(request.session());
        Recording.Observed before = recording.observe();
        try {
            return route.handler().apply(request);
        } finally {
            recording.endRequest(before);
        }
    }
}
