package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A control server on loopback with an HTTP client. It owns the deployment. In bodies, {@code '} stands for {@code "},
 * except in {@link #send}.
 */
public final class ApiFixture implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private final RedisDeployment deployment;
    private final ControlServer server;

    public record Response(int status, HttpHeaders headers, String text) {
        public JsonNode json() {
            return MAPPER.readTree(text);
        }

        /** Asserts a 2xx status and returns the body. */
        public JsonNode ok() {
            assertThat(status).as(text).isBetween(200, 299);
            return json();
        }

        /** Asserts the status and returns the {@code error} object. */
        public JsonNode error(int expectedStatus) {
            assertThat(status).as(text).isEqualTo(expectedStatus);
            return json().get("error");
        }
    }

    public ApiFixture(RedisDeployment deployment) {
        this.deployment = deployment;
        this.server = ControlServer.start(deployment);
    }

    public ControlServer server() {
        return server;
    }

    public Session session() {
        return server.session();
    }

    public Response get(String path) {
        return send("GET", path, "");
    }

    public Response post(String path, String body) {
        return send("POST", path, body.replace('\'', '"'));
    }

    public Response put(String path, String body) {
        return send("PUT", path, body.replace('\'', '"'));
    }

    public Response delete(String path) {
        return send("DELETE", path, "");
    }

    public Response send(String method, String path, String body) {
        return send(request(path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Returns a request with the token. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(server.uri() + path))
                .timeout(Duration.ofSeconds(60))
                .header("Authorization", "Bearer " + server.token());
    }

    public static Response send(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request, HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.headers(), response.body());
    }

    /** Sends a request with a body handler, such as {@code ofLines()} for an event stream. */
    public static <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) {
        try {
            return CLIENT.send(request.build(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } finally {
            deployment.close();
        }
    }
}
