package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** A request that has matched a route. Its query parameters have been validated. */
public final class Request {
    private final Router router;
    private final Session session;
    private final Map<String, String> path;
    private final Map<String, Object> query;
    private final Function<String, Optional<String>> headers;
    private final String body;

    Request(
            Router router,
            Session session,
            Map<String, String> path,
            Map<String, Object> query,
            Function<String, Optional<String>> headers,
            String body) {
        this.router = router;
        this.session = session;
        this.path = path;
        this.query = query;
        this.headers = headers;
        this.body = body;
    }

    /** Returns the addressed session: that of the demo for {@code ?deployment=demo}. */
    public Session session() {
        return session;
    }

    /** Returns the router, for calls of other routes. */
    public Router router() {
        return router;
    }

    /** Returns a decoded path parameter. */
    public String path(String name) {
        return Objects.requireNonNull(path.get(name), name);
    }

    /** Returns a path parameter that must be an integer. */
    public long pathLong(String name) {
        return (Long) Target.convert(name, Long.class, path(name));
    }

    /** Returns a query parameter. {@code type} is the type of its declaration. */
    public <T> Optional<T> query(String name, Class<T> type) {
        return Optional.ofNullable(type.cast(query.get(name)));
    }

    /** Returns a required query parameter. */
    public <T> T requiredQuery(String name, Class<T> type) {
        return query(name, type).orElseThrow(() -> ApiException.missing(name));
    }

    /** Returns the first value of a header. */
    public Optional<String> header(String name) {
        return headers.apply(name);
    }

    String body() {
        return body;
    }
}
