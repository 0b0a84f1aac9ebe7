package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Takes a request through the guard, the limits and the router, and turns every refusal into an error response. */
final class RequestHandler {
    private record Quota(String what, int limit, Semaphore free) {
        Quota(String what, int limit) {
            this(what, limit, new Semaphore(limit));
        }
    }

    private final Guard guard;
    private final Router router;
    private final Session session;
    private final Workers workers;

    private final Quota requests;
    private final Quota waits;
    private final Quota operations;
    private final Quota streams;

    RequestHandler(Guard guard, Router router, Session session, Workers workers, Limits limits) {
        this.guard = guard;
        this.router = router;
        this.session = session;
        this.workers = workers;

        requests = new Quota("requests", limits.requests());
        waits = new Quota("waits", limits.waits());
        operations = new Quota("long operations", limits.waits());
        streams = new Quota("event streams", limits.streams());
    }

    void handle(Exchange exchange) throws IOException {
        try {
            serve(exchange);
        } catch (RuntimeException | AssertionError | LinkageError | VirtualMachineError e) {
            fail(exchange, Errors.translate(e));
        }
    }

    private void serve(Exchange exchange) throws IOException {
        RequestReader request = exchange.request();
        request.readHead();
        guard.checkSite(request::header);
        String path = request.path();
        String method = request.method();
        if (!path.equals("/v1") && !path.startsWith("/v1/")) {
            workers.endIo();
            Reply file = ConsoleFiles.read(path);
            Router.checkMethod(method, path, allow(exchange, method, List.of("GET", "HEAD")));
            exchange.send(200, file);
            return;
        }
        guard.checkToken(request::header);
        Target target = Target.parse(request.target().getBytes(StandardCharsets.ISO_8859_1));
        allow(exchange, method, router.methods(target));
        Route route = router.find(method, target);
        String body = exchange.readBody();
        Quota quota = quotaOf(route);
        if (!quota.free().tryAcquire()) {
            throw ApiException.tooMany("At most " + quota.limit() + " " + quota.what() + " can run at one time");
        }
        Reply reply;
        try {
            reply = router.run(route, session, target, request::header, body);
            if (route.streams()) {
                exchange.send(route.status(), reply);
                return;
            }
        } finally {
            quota.free().release();
        }
        exchange.send(route.status(), reply);
    }

    /** Waits have their own quota, so that they cannot block the operations that would end them. */
    private Quota quotaOf(Route route) {
        if (route.path().equals(Route.AWAIT_PATH)) {
            return waits;
        }
        return route.streams() ? streams : route.slow() ? operations : requests;
    }

    private static List<String> allow(Exchange exchange, String method, List<String> methods) {
        if (!methods.isEmpty() && !methods.contains(method)) {
            exchange.setHeader("Allow", String.join(", ", methods));
        }
        return methods;
    }

    private static void fail(Exchange exchange, ApiException error) throws IOException {
        // An interrupt means that the server is closing, which can fail a handler in any way.
        if (error.status() == 500 && !Thread.currentThread().isInterrupted()) {
            String path = ApiException.quote(exchange.request().path());
            System.getLogger(RequestHandler.class.getName())
                    .log(Level.ERROR, "Control API request for " + path + " failed", error.getCause());
        }
        if (exchange.hasResponded()) {
            throw new IOException("The response failed after its headers were sent", error);
        }
        if (error.status() == 401) {
            exchange.setHeader("WWW-Authenticate", "Bearer");
        } else if (error.status() == 429) {
            exchange.setHeader("Retry-After", "1");
        }
        exchange.send(error.status(), new Reply.Value(Errors.ErrorResponse.of(error)));
    }
}
