package io.clusterjar.control.http;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The declaration and handler of one route. Dispatch, validation and the OpenAPI document all derive from it.
 *
 * @param path a template such as {@code /v1/nodes/{node}/restart}
 * @param requestType the record or struct of the request body, or null if the route takes none
 * @param responseType the record of a JSON response or of one event, or null for text
 * @param serverWide true if the route does not take {@code ?deployment=demo}
 * @param slow true if the route can wait for a long time, and therefore counts against {@link Limits#waits}
 */
public record Route(
        String method,
        String path,
        String summary,
        List<Parameter> query,
        int status,
        @Nullable Type requestType,
        @Nullable Class<?> responseType,
        List<String> mediaTypes,
        boolean serverWide,
        boolean slow,
        Function<Request, Reply> handler) {
    /** The path of the route that waits for a condition. */
    public static final String AWAIT_PATH = "/v1/await";

    static final String JSON = "application/json";
    static final String EVENT_STREAM = "text/event-stream";

    /**
     * A query parameter.
     *
     * @param type {@code String}, {@code Long}, {@code Integer}, {@code Boolean}, {@code Duration} or an enum
     */
    public record Parameter(String name, Class<?> type, String description, boolean required) {}

    record NoFields() {}

    /** Starts the declaration of a GET route. */
    public static Builder get(String path, String summary) {
        return new Builder("GET", path, summary);
    }

    /** Starts the declaration of a POST route. */
    public static Builder post(String path, String summary) {
        return new Builder("POST", path, summary);
    }

    /** Starts the declaration of a PUT route. */
    public static Builder put(String path, String summary) {
        return new Builder("PUT", path, summary);
    }

    /** Starts the declaration of a DELETE route. */
    public static Builder delete(String path, String summary) {
        return new Builder("DELETE", path, summary);
    }

    boolean streams() {
        return mediaTypes.contains(EVENT_STREAM);
    }

    /** Declares a route. The method that takes the handler completes it. */
    public static final class Builder {
        private final String method;
        private final String path;
        private final String summary;
        private final List<Parameter> query = new ArrayList<>();
        private int status = 200;
        private boolean serverWide;
        private boolean slow;

        private Builder(String method, String path, String summary) {
            this.method = method;
            this.path = path;
            this.summary = summary;
        }

        /** Adds an optional query parameter. See {@link Parameter} for the types. */
        public Builder query(String name, Class<?> type, String description) {
            query.add(new Parameter(name, type, description, false));
            return this;
        }

        /** Adds a required query parameter. */
        public Builder requiredQuery(String name, Class<?> type, String description) {
            query.add(new Parameter(name, type, description, true));
            return this;
        }

        /** Makes 201 the status of a successful response. */
        public Builder created() {
            status = 201;
            return this;
        }

        /** Marks a route that does not take {@code ?deployment=demo}. */
        public Builder serverWide() {
            serverWide = true;
            return this;
        }

        /** Marks a route that can wait for a long time. */
        public Builder slow() {
            slow = true;
            return this;
        }

        /** Completes a route that takes no body and returns JSON. */
        public <R> Route json(Class<R> response, Function<Request, R> handler) {
            return build(null, response, List.of(JSON), request -> new Reply.Value(handler.apply(request)));
        }

        /** Completes a route that takes and returns JSON. */
        public <B, R> Route json(Class<B> body, Class<R> response, BiFunction<Request, B, R> handler) {
            return build(
                    body,
                    response,
                    List.of(JSON),
                    request -> new Reply.Value(handler.apply(request, JsonBinder.bind(request.body(), body))));
        }

        /** Completes a route that takes a struct and returns JSON. */
        public <R> Route json(JsonType.Struct body, Class<R> response, BiFunction<Request, Map<?, ?>, R> handler) {
            return build(
                    body,
                    response,
                    List.of(JSON),
                    request -> new Reply.Value(
                            handler.apply(request, (Map<?, ?>) JsonBinder.bindType(request.body(), body))));
        }

        /** Completes a route that returns text of one of the media types. */
        public Route text(List<String> mediaTypes, Function<Request, Reply.Text> handler) {
            return build(null, null, mediaTypes, handler::apply);
        }

        /** Completes a route that streams server-sent events. The handler validates, and returns the writer. */
        public Route events(Class<?> event, Function<Request, Reply.EventWriter> handler) {
            return build(null, event, List.of(EVENT_STREAM), request -> new Reply.Events(handler.apply(request)));
        }

        private Route build(
                @Nullable Type body,
                @Nullable Class<?> response,
                List<String> mediaTypes,
                Function<Request, Reply> handler) {
            return new Route(
                    method,
                    path,
                    summary,
                    List.copyOf(query),
                    status,
                    body,
                    response,
                    List.copyOf(mediaTypes),
                    serverWide,
                    slow,
                    handler);
        }
    }
}
