package io.clusterjar.control.demo;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.ApiException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Routes for the guided demos. */
public final class DemoRoutes {
    record DemoEntry(
            @JsonPropertyDescription("The name to pass to PUT /v1/demo.")
            String name,

            @JsonPropertyDescription("Its heading.") String title,

            @JsonPropertyDescription("What it shows, in one sentence.")
            String summary,

            @JsonPropertyDescription("The number of steps.") int steps) {}

    record DemoList(
            @JsonPropertyDescription("The available demos.") List<DemoEntry> demos,

            @JsonPropertyDescription("The name of the running demo, or null.") @Nullable
            String running) {}

    record StartDemo(
            @JsonPropertyDescription("A name from GET /v1/demos.")
            String name) {}

    record DemoEnded(
            @JsonPropertyDescription("The name of the ended demo, or null if none was running.") @Nullable
            String ended) {}

    private DemoRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of(
                Route.get("/v1/demos", "Lists the guided demos").serverWide().json(DemoList.class, DemoRoutes::list),
                Route.put("/v1/demo", "Starts a demo on its own deployment, and ends the previous one")
                        .serverWide()
                        .slow()
                        .json(StartDemo.class, DemoStatus.class, DemoRoutes::start),
                Route.get("/v1/demo", "Returns the progress of the running demo")
                        .serverWide()
                        .json(DemoStatus.class, request -> running(request).status()),
                Route.post("/v1/demo/next", "Runs the next step of the demo")
                        .serverWide()
                        .slow()
                        .json(DemoStatus.class, request -> running(request).next()),
                Route.delete("/v1/demo", "Ends the demo and stops its deployment")
                        .serverWide()
                        .json(DemoEnded.class, DemoRoutes::end));
    }

    private static DemoList list(Request request) {
        List<DemoEntry> entries = Demo.all().stream()
                .map(demo -> new DemoEntry(
                        demo.name(),
                        demo.title(),
                        demo.summary(),
                        demo.story().get().steps().size()))
                .toList();
        return new DemoList(entries, runningName(request));
    }

    private static DemoStatus start(Request request, StartDemo body) {
        return DemoRun.start(
                        Demo.named(body.name()),
                        request.router(),
                        request.session().demo())
                .status();
    }

    private static DemoEnded end(Request request) {
        String name = runningName(request);
        request.session().demo().replace(null);
        return new DemoEnded(name);
    }

    private static @Nullable String runningName(Request request) {
        return find(request).map(run -> run.status().name()).orElse(null);
    }

    private static DemoRun running(Request request) {
        return find(request).orElseThrow(() -> ApiException.notFound("No demo is running; PUT /v1/demo starts one"));
    }

    private static Optional<DemoRun> find(Request request) {
        return request.session().demo().current().flatMap(session -> session.findState(DemoRun.class));
    }
}
