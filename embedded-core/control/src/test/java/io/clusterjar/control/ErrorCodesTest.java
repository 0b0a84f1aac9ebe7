package io.clusterjar.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.ApiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Each failure has the status, error code and field that clients rely on. */
class ErrorCodesTest {
    private static ApiFixture api;

    @BeforeAll
    static void start() {
        api = new ApiFixture(EmbeddedRedis.builder().start());
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST /v1/faults {                                       | 400 | malformed-json     |
            GET /v1/clock?x=1                                       | 400 | unknown-field      | x
            GET /v1/keys/owner?key=a&key=b                          | 400 | duplicate-field    | key
            GET /v1/keys/owner?key=%E9                              | 400 | malformed-url      |
            GET /v1/keys/owner                                      | 400 | missing-field      | key
            POST /v1/faults {'kind':'pause','node':'node-1','a':[]} | 400 | inapplicable-field | a
            PUT /v1/clock {'frozen':1}                              | 400 | wrong-type         | frozen
            GET /v1/timeline?format=x                               | 400 | invalid-value      | format
            POST /v1/nodes/node-1/commands {'line':'MONITOR'}       | 400 | command-refused    | line
            GET /v1/nothing                                         | 404 | not-found          |
            POST /v1/nodes/node-9/stop                              | 404 | unknown-node       | node
            DELETE /v1/state                                        | 405 | method-not-allowed |
            POST /v1/rebalance                                      | 409 | unsupported        |
            POST /v1/failover                                       | 409 | wrong-state        |
            POST /v1/await {'condition':'down','node':'node-1','timeout':'1ms'} | 409 | timeout |
            """)
    void shouldReturnTheErrorCodeWhenARequestIsRefused(String request, int status, String code, String field) {
        String[] words = request.replace('\'', '"').split(" ", 3);

        JsonNode error =
                api.send(words[0], words[1], words.length == 3 ? words[2] : "").error(status);

        assertThat(error.path("code").stringValue(null)).isEqualTo(code);
        assertThat(error.path("field").stringValue(null)).isEqualTo(field);
    }

    @Test
    void shouldReturnTheErrorCodeWhenAHeaderOrTheSizeIsRefused() {
        assertRefused(api.request("/v1/state").setHeader("Authorization", "Bearer wrong"), 401, "unauthorized");
        assertRefused(api.request("/v1/state").header("Origin", "null"), 403, "forbidden-origin");
        assertRefused(api.request("/v1/" + "x".repeat(100_000)), 414, "too-large");
        assertRefused(api.request("/v1/clock").PUT(BodyPublishers.ofString("{}")), 415, "unsupported-media-type");
    }

    @Test
    void shouldReturnTheErrorCodeWhenTheHostIsForeign() throws IOException {
        try (ControlServer server = ControlServer.start(api.session().deployment());
                Socket socket = new Socket(server.uri().getHost(), server.uri().getPort())) {
            socket.getOutputStream().write("GET /v1/state HTTP/1.1\r\nHost: other.test\r\n\r\n".getBytes(UTF_8));

            assertThat(socket.getInputStream().readAllBytes())
                    .asString(UTF_8)
                    .contains(" 403 ", "\"code\":\"forbidden-host\"");
        }
    }

    @Test
    void shouldReturnTheErrorCodeWhenAHandlerFails() {
        EmbeddedRedis closed = EmbeddedRedis.builder().start();
        closed.close();

        assertFails(() -> closed.nodes().get(0).restart(), 409, "closed");
        assertFails(
                () -> {
                    throw ApiException.tooMany("full");
                },
                429,
                "too-many");
        assertFails(
                () -> {
                    throw new UncheckedIOException(new IOException("disk"));
                },
                409,
                "io-failure");
        assertFails(
                () -> {
                    throw new ArithmeticException("bug");
                },
                500,
                "internal-error");
    }

    @Test
    void shouldSendTheCursorAsTheIdWhenEventsAreStreamed() {
        api.session().deployment().timeline().note("first");
        long cursor = api.get("/v1/state").ok().get("cursor").asLong();
        api.session().deployment().timeline().note("second");

        String stream = ApiFixture.send(
                        api.request("/v1/events?follow=false").header("Last-Event-ID", Long.toString(cursor)))
                .text();

        assertThat(stream)
                .containsPattern("(?m)^id: (\\d+)\ndata: \\{.*\"cursor\":\\1,.*\"note\":\"second\".*}\n\n")
                .doesNotContain("first", "event:");
    }

    private static void assertFails(Runnable handler, int status, String code) {
        Router router = new Router(List.of(Route.get("/v1/fail", "").json(String.class, request -> {
            handler.run();
            return "";
        })));
        assertThatThrownBy(() -> router.call(api.session(), "GET", "/v1/fail", null))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        e -> assertThat(e.status() + " " + e.code()).isEqualTo(status + " " + code));
    }

    private static void assertRefused(HttpRequest.Builder request, int status, String code) {
        assertThat(ApiFixture.send(request).error(status).path("code").asString())
                .isEqualTo(code);
    }
}
