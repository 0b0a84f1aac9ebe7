package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the route of a request, validates the request and runs the handler. Thread-safe. */
public final class Router {
    private enum Deployment {
        DEMO
    }

    static final Route.Parameter DEPLOYMENT = new Route.Parameter(
            "deployment", Deployment.class, "Addresses the deployment of the running demo instead.", false);

    private final List<Route> routes;

    /** Creates a router. The first matching route handles a request. */
    public Router(List<Route> routes) {
        this.routes = List.copyOf(routes);
    }

    /** Returns the routes. */
    public List<Route> routes() {
        return routes;
    }

    /**
     * Runs a request in this thread, with the same validation as over HTTP.
     *
     * @param target the path and query
     * @param body JSON text, an object to write as JSON, or null
     * @return the JSON response, or a text node for a route that returns text
     * @throws ApiException if the request fails
     */
    public JsonNode call(Session session, String method, String target, @Nullable Object body) {
        Target parsed = Target.parse(target.getBytes(StandardCharsets.UTF_8));
        String text = body == null ? "" : body instanceof String json ? json : Json.write(body);
        return switch (run(find(method, parsed), session, parsed, _ -> Optional.empty(), text)) {
            case Reply.Value(Object value) -> Json.tree(value);
            case Reply.Text plain -> Json.tree(plain.text());
            case Reply.Events _ -> throw ApiException.unsupported(target + " streams events and requires HTTP");
        };
    }

    Route find(String method, Target target) {
        for (Route route : routes) {
            if (route.method().equals(method) && target.match(route.path()).isPresent()) {
                return route;
            }
        }
        String path = String.join("/", target.segments());
        List<String> allowed = methods(target);
        if (!allowed.isEmpty()) {
            checkMethod(method, path, allowed);
        }
        throw ApiException.notFound("There is no route " + ApiException.quote(path) + hint(method, path)
                + "; GET /v1/openapi.json lists the routes");
    }

    /** Returns the right route for a common wrong guess, or an empty string. */
    private static String hint(String method, String path) {
        if (path.matches("/?v1/nodes/[^/]+/(crash|kill|pause|isolate|partition)")) {
            return "; inject a fault with POST /v1/faults, such as {\"kind\":\"crash\",\"node\":\"node-1\"}";
        }
        return method.equals("GET") && path.matches("/?v1/nodes(/[^/]+)?") ? "; GET /v1/topology lists the nodes" : "";
    }

    static void checkMethod(String method, String path, List<String> allowed) {
        if (!allowed.contains(method)) {
            String message = ApiException.quote(path) + " allows " + allowed + ", not " + ApiException.quote(method)
                    + hint(method, path);
            throw new ApiException(405, "method-not-allowed", message, null);
        }
    }

    List<String> methods(Target target) {
        return routes.stream()
                .filter(route -> target.match(route.path()).isPresent())
                .map(Route::method)
                .distinct()
                .toList();
    }

    Reply run(Route route, Session session, Target target, Function<String, Optional<String>> headers, String body) {
        try {
            List<Route.Parameter> declared = new ArrayList<>(route.query());
            if (!route.serverWide()) {
                declared.add(DEPLOYMENT);
            }
            var query = target.bindQuery(declared);
            if (route.requestType() == null) {
                JsonBinder.bind(body, Route.NoFields.class);
            }
            Session addressed = query.containsKey(DEPLOYMENT.name())
                    ? session.demo().current().orElseThrow(() -> ApiException.notFound("No demo is running"))
                    : session;
            var path = target.match(route.path()).orElseThrow();
            return route.handler().apply(new Request(this, addressed, path, query, headers, body));
        } catch (RuntimeException e) {
            throw Errors.translate(e);
        }
    }
}
