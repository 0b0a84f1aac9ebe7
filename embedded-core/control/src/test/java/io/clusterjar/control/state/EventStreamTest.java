package io.clusterjar.control.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Timeline;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.http.Guard;
import io.clusterjar.control.http.HttpFrontend;
import io.clusterjar.control.http.Limits;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.http.Router;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
class EventStreamTest {
    private static final String DATA = "data: ";

    private final EmbeddedRedis redis = EmbeddedRedis.builder().start();
    private final Timeline timeline = redis.timeline();
    private final ApiFixture api = new ApiFixture(redis);

    @AfterEach
    void close() {
        api.close();
    }

    private static Stream<JsonNode> events(Stream<String> lines) {
        return lines.filter(line -> line.startsWith(DATA)).map(line -> parse(line.substring(DATA.length())));
    }

    private static JsonNode parse(String json) {
        return JsonMapper.shared().readTree(json);
    }

    private Stream<String> follow() {
        return ApiFixture.send(
                        api.request("/v1/events?cursor=" + timeline.cursor()), HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    @Test
    void shouldDeliverNewEventsAcrossResetWhenFollowing() {
        try (Stream<String> lines = follow()) {
            Iterator<JsonNode> events = events(lines).iterator();
            timeline.note("two\n\ndata: lines");
            assertThat(events.next().get("text").asString()).isEqualTo("two\n\ndata: lines");

            redis.node(0).pause();
            assertThat(events.next().get("lane").asString()).isEqualTo("node-1");
            redis.network().isolate(redis.node(0));
            assertThat(events.next().get("text").asString()).isEqualTo("fault 2 begins: isolate node-1");
            assertThat(api.get("/v1/timeline?format=text").text()).contains("fault 2 begins: isolate node-1\n");
            assertThat(api.get("/v1/timeline").text()).contains("\"faultId\":2");

            redis.reset();
            JsonNode event = events.next();
            while (!event.get("text").asString().equals("reset")) {
                assertThat(event.get("kind").asString()).isNotEqualTo("gap");
                event = events.next();
            }
        }
    }

    @Test
    void shouldResumeWhenLastEventIdIsSent() {
        timeline.note("first");
        long cursor = timeline.cursor();
        timeline.note("second");

        String text = ApiFixture.send(
                        api.request("/v1/events?cursor=0&follow=false").header("Last-Event-ID", "" + cursor))
                .text();

        assertThat(text).startsWith("id: " + (cursor + 1) + "\n");
        assertThat(events(text.lines()))
                .extracting(event -> event.at("/fields/note").asString())
                .containsExactly("second");
        assertThat(ApiFixture.send(api.request("/v1/events").header("Last-Event-ID", "x"))
                        .error(400)
                        .get("field")
                        .asString())
                .isEqualTo("Last-Event-ID");
    }

    @Tag("slow")
    @Test
    void shouldSendGapWhenEventsWereEvicted() {
        long cursor = timeline.cursor();
        int notes = 17_000;
        for (int i = 0; i < notes; i++) {
            timeline.note("note");
        }

        String text = api.get("/v1/events?follow=false&cursor=" + cursor).text();

        JsonNode gap = events(text.lines()).findFirst().orElseThrow();
        assertThat(gap.get("kind").asString()).isEqualTo("gap");
        assertThat(gap.at("/fields/missed").asLong()
                        + text.lines().filter(line -> line.contains("\"note\"")).count())
                .isEqualTo(notes);
    }

    @Test
    void shouldSendLastEventsAndEndWhenDeploymentCloses() {
        try (Stream<String> lines = follow()) {
            timeline.note("last");
            redis.close();

            assertThat(events(lines))
                    .extracting(event -> event.get("text").asString())
                    .contains("last");
        }
    }

    @Test
    void shouldEndWhenServerCloses() throws IOException {
        try (Socket socket = request(api.server().uri().getPort(), api.server().token())) {
            InputStream in = socket.getInputStream();
            assertThat(in.readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

            api.server().close();

            assertThat(in.readAllBytes()).asString().contains("text/event-stream");
        }
    }

    @Tag("slow")
    @Test
    void shouldDropReaderAndKeepNodesRunningWhenSocketIsNotRead() throws Exception {
        String large = "x".repeat(4096);
        for (int i = 0; i < 4000; i++) {
            timeline.note(large); // 32 MB of events, more than the socket buffers hold
        }
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch dropped = new CountDownLatch(1);
        Route observed = Route.get("/v1/events", "Reports the end of the stream")
                .events(Event.class, request -> out -> {
                    started.countDown();
                    try {
                        new EventStream(request.session(), 0, true).writeTo(out);
                    } finally {
                        dropped.countDown();
                    }
                });
        try (HttpFrontend frontend = new HttpFrontend(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        new Guard("secret", List.of(), false),
                        new Limits(2, 1, 1, Duration.ofMillis(200)),
                        new Router(List.of(observed)),
                        api.session());
                Socket socket = requestUntilStarted(frontend.port(), started)) {
            do {
                assertThat(redis.node(0).execute("PING")).isEqualTo("PONG");
                timeline.note("the recorder is not locked");
            } while (!dropped.await(20, TimeUnit.MILLISECONDS));

            assertThat(socket.getInputStream().readAllBytes().length).isLessThan(4000 * 2 * large.length());
        }
    }

    /** Retries, because a short timeout can expire before a slow server has read the request. */
    private static Socket requestUntilStarted(int port, CountDownLatch started) throws Exception {
        while (true) {
            Socket socket = request(port, "secret");
            if (started.await(10, TimeUnit.SECONDS)) {
                return socket;
            }
            socket.close();
        }
    }

    private static Socket request(int port, String token) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        String request = "GET /v1/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
