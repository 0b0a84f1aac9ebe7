package io.clusterjar.control.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves a router and the console over HTTP. */
public final class HttpFrontend implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final Router router;
    private final Session session;
    private final String token;

    /** Binds the address and starts serving. */
    public HttpFrontend(InetSocketAddress address, String token, Router router, Session session) throws IOException {
        this.router = router;
        this.session = session;
        this.token = token;
        server = HttpServer.create(address, 0);
        server.createContext("/", this::handle);
        server.setExecutor(workers);
        server.start();
    }

    /** Returns the bound port. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getRawPath();
            if (!path.startsWith("/v1/")) {
                send(exchange, 200, ConsoleFiles.read(path));
                return;
            }
            serve(exchange);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try {
            String given = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            if (!MessageDigest.isEqual(
                    given.getBytes(StandardCharsets.UTF_8), ("Bearer " + token).getBytes(StandardCharsets.UTF_8))) {
                throw new ApiException(401, "unauthorized", "The token is missing or wrong", null);
            }
            Target target = Target.parse(exchange.getRequestURI().toString());
            Route route = router.find(exchange.getRequestMethod(), target);
            String body = new String(exchange.getRequestBody().readNBytes(1 << 20), StandardCharsets.UTF_8);
            send(
                    exchange,
                    route.status(),
                    router.run(
                            route,
                            session,
                            target,
                            name -> Optional.ofNullable(
                                    exchange.getRequestHeaders().getFirst(name)),
                            body));
        } catch (ApiException e) {
            send(exchange, e.status(), new Reply.Value(Errors.ErrorResponse.of(e)));
        }
    }

    private static void send(HttpExchange exchange, int status, Reply reply) throws IOException {
        if (reply instanceof Reply.Value value) {
            send(exchange, status, new Reply.Text(Route.JSON, Json.write(value.value())));
        } else if (reply instanceof Reply.Text text) {
            byte[] bytes = text.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", text.mediaType() + "; charset=utf-8");
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        } else if (reply instanceof Reply.Events events) {
            exchange.getResponseHeaders().set("Content-Type", Route.EVENT_STREAM);
            exchange.sendResponseHeaders(status, 0);
            try {
                events.writer().writeTo(exchange.getResponseBody());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        server.stop(0);
    }
}
