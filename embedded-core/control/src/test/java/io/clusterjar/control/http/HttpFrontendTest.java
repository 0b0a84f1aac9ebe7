package io.clusterjar.control.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.control.session.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends raw HTTP to a server with test routes and small limits. */
@Timeout(120)
class HttpFrontendTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final String HEADERS = "Host: localhost\r\nAuthorization: Bearer secret\r\n";
    private static final String JSON = "Content-Type: application/json\r\n";
    private static EmbeddedRedis redis;

    record Echo(String text) {}

    private final Semaphore entered = new Semaphore(0);
    private final CountDownLatch release = new CountDownLatch(1);
    private final CountDownLatch streamEnded = new CountDownLatch(1);
    private final List<Socket> sockets = new ArrayList<>();
    private HttpFrontend frontend;

    @BeforeAll
    static void startRedis() {
        redis = EmbeddedRedis.builder().start();
    }

    @AfterAll
    static void stopRedis() {
        redis.close();
    }

    @AfterEach
    void stop() throws IOException {
        frontend.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void shouldRefuseWhenTokenIsMissingOrWrong() throws IOException {
        start(NEVER);
        for (String header : List.of("", "Authorization: Bearer secre\r\n", "Authorization: Basic secret\r\n")) {
            for (String path : List.of("/v1/ping", "/v1/absent", "/v1")) {
                assertThat(send("GET " + path, "Host: localhost\r\n" + header, ""))
                        .startsWith("HTTP/1.1 401")
                        .containsIgnoringCase("WWW-Authenticate: Bearer")
                        .doesNotContain("secre");
            }
        }
        assertThat(send("GET /v1/ping", "Host: localhost\r\nauthorization: bearer secret\r\n", ""))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldRefuseWhenHostOrOriginIsForeign() throws IOException {
        start(NEVER);
        String token = "Authorization: Bearer secret\r\n";
        for (String host : List.of("", "Host: localhost.test\r\n", "Host: localhost\r\nHost: other.test\r\n")) {
            assertThat(send("GET /v1/ping", host + token, "")).contains(" 403 ", "forbidden-host");
            assertThat(send("GET /", host, "")).contains(" 403 ", "forbidden-host");
        }
        for (String origin : List.of("http://other.test", "null", "http://localhost:1", "")) {
            assertThat(send("OPTIONS /v1/ping", HEADERS + "Origin: " + origin + "\r\n", ""))
                    .contains(" 403 ", "forbidden-origin")
                    .doesNotContainIgnoringCase("Access-Control");
        }
        for (String host : List.of("LOCALHOST:8", "[::1]:8", "127.0.0.1", "allowed.test:8")) {
            assertThat(send("GET /v1/ping", token + "Host: " + host + "\r\nOrigin: http://" + host + "\r\n", ""))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void shouldServeOnlyConsoleFilesWhenThereIsNoToken() throws IOException {
        start(NEVER);
        assertThat(send("GET /", "Host: localhost\r\n", ""))
                .contains(" 200 ", "text/html", "default-src 'none'", "nosniff", "no-store", "</html>");
        assertThat(send("HEAD /main.js", HEADERS, ""))
                .contains(" 200 ", "text/javascript")
                .endsWith("\r\n\r\n");
        assertThat(send("POST /", HEADERS, "")).contains(" 405 ", "Allow: GET, HEAD");
        for (String path : List.of(
                "/../console/main.js", "/%2e%2e/console/main.js", "/..\\main.js", "/{}", "/panels", "/absent.js")) {
            assertThat(send("GET " + path, HEADERS, "")).contains(" 404 ", "not-found");
        }
    }

    @Test
    void shouldRefuseWhenRouteOrQueryIsWrong() throws IOException {
        start(NEVER);
        assertThat(send("GET /v1/absent", HEADERS, "")).contains(" 404 ", "/v1/absent");
        assertThat(send("PUT /v1/ping", HEADERS, "")).contains(" 405 ", "Allow: GET");
        assertThat(send("GET /v1/ping?x=1", HEADERS, "")).contains(" 400 ", "unknown-field", "\"field\":\"x\"");
        assertThat(send("GET /v1/ping?n=1&n=2", HEADERS, "")).contains(" 400 ", "duplicate-field");
        assertThat(send("GET /v1/ping?n=1.5", HEADERS, "")).contains(" 400 ", "\"field\":\"n\"");
        assertThat(send("GET /v1/ping?deployment=x", HEADERS, "")).contains(" 400 ", "[demo]");
        assertThat(send("GET /v1/ping?deployment=demo", HEADERS, "")).contains(" 404 ", "No demo");
        assertThat(send("GET /v1/ping?" + "x".repeat(RequestReader.MAX_URL_BYTES), HEADERS, ""))
                .contains(" 414 ");
        assertThat(send("GET /v1/ping", HEADERS + JSON + "Content-Length: 7\r\n", "{\"a\":1}"))
                .contains(" 400 ", "\"field\":\"a\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {user}:1          | {user}:1
            %7Buser%7d%3A1    | {user}:1
            caf\u00e9         | caf\u00e9
            caf%C3%A9         | caf\u00e9
            \u65e5\u672c\u00e0 | \u65e5\u672c\u00e0
            [a]^<b>`*=        | [a]^<b>`*=
            a%20%25%26%23%2Bb | a %&#+b
            """)
    void shouldDecodePathAndQueryWhetherTheyAreEncodedOrNot(String sent, String expected) throws IOException {
        start(NEVER);
        String bytes = new String(sent.getBytes(UTF_8), ISO_8859_1);

        String response = send("GET /v1/echo/+" + bytes + "?q=+" + bytes, HEADERS, "");

        assertThat(new String(response.getBytes(ISO_8859_1), UTF_8))
                .endsWith("{\"text\":\"+" + expected + " and  " + expected + "\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100%", "%4", "%zz", "%-1", "caf\u00e9", "caf%E9", "a#b"})
    void shouldRefuseWhenUrlCannotBeDecoded(String text) throws IOException {
        start(NEVER);
        assertThat(send("GET /v1/echo/x?q=" + text, HEADERS, "")).contains(" 400 ", "malformed-url");
        assertThat(send("GET /v1/echo/" + text + "?q=x", HEADERS, "")).contains(" 400 ", "malformed-url");
    }

    @Test
    void shouldRefuseWithJsonWhenRequestIsNotValidHttp() throws IOException {
        start(NEVER);
        String chunked = HEADERS + JSON + "Transfer-Encoding: chunked\r\n";
        assertThat(List.of(
                        send("GET /v1/echo/x?q=a b", HEADERS, ""),
                        send("GET", HEADERS, ""),
                        send("GET /v1/ping", HEADERS + "No colon\r\n", ""),
                        send("POST /v1/echo", HEADERS + "Content-Length: -1\r\n", ""),
                        send("POST /v1/echo", HEADERS + "Content-Length: 2\r\nContent-Length: 3\r\n", "{}"),
                        send("POST /v1/echo", HEADERS + "Transfer-Encoding: gzip\r\n", ""),
                        send("POST /v1/echo", chunked + "Content-Length: 5\r\n", "0\r\n\r\n"),
                        send("POST /v1/echo", chunked, "x\r\n"),
                        send("POST /v1/echo", chunked, "1\r\n{}\r\n0\r\n\r\n")))
                .allSatisfy(response -> assertThat(response).contains(" 400 ", "\"code\":\"malformed-request\""));
    }

    @Test
    void shouldContinueHeaderWhenLineIsFolded() throws IOException {
        start(NEVER);
        assertThat(send("GET /v1/ping", HEADERS + " Folded: line\r\n", "")).contains(" 401 ", "The token is wrong");
        assertThat(send("GET /v1/ping", HEADERS + "A: b\r\n Origin: null\r\n", ""))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldRefuseWhenHeadersExceedLimit() throws IOException {
        start(NEVER);
        String atLimit = HEADERS + "A: " + "x".repeat(RequestReader.MAX_HEADER_BYTES - HEADERS.length() - 7) + "\r\n";
        assertThat(send("GET /v1/ping", atLimit, "")).startsWith("HTTP/1.1 200");
        assertThat(send("GET /v1/ping", atLimit + "B: x\r\n", "")).contains(" 431 ", "too-large");
        String most = HEADERS + "A: x\r\n".repeat(RequestReader.MAX_HEADERS - 2);
        assertThat(send("GET /v1/ping", most, "")).startsWith("HTTP/1.1 200");
        assertThat(send("GET /v1/ping", most + "B: x\r\n", "")).contains(" 431 ", "too-large");
        assertThat(send("GET /" + "x".repeat(RequestReader.MAX_HEADER_BYTES), HEADERS, ""))
                .contains(" 414 ");
    }

    @Test
    void shouldReadBodyWhenClientExpectsContinueAndSendsChunks() throws IOException {
        start(NEVER);
        Socket socket = open(request(
                "POST http://localhost/v1/echo",
                HEADERS + JSON + "Expect: 100-continue\r\nTransfer-Encoding: chunked\r\n",
                ""));
        assertThat(socket.getInputStream().readNBytes(25)).asString().isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");

        socket.getOutputStream().write("8;a=b\r\n{\"text\":\r\n4\r\n\"x\"}\r\n0\r\nA: b\r\n\r\n".getBytes(UTF_8));

        assertThat(socket.getInputStream().readAllBytes()).asString().endsWith("{\"text\":\"x\"}");
    }

    @Test
    void shouldSendNoResponseWhenBodyIsCutOff() throws IOException {
        start(NEVER);
        Socket socket = open(request("POST /v1/echo", HEADERS + JSON + "Content-Length: 13\r\n", "{\"text\":\"x\"}"));

        socket.shutdownOutput();

        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "A: b", "Transfer-Encoding: chunked\r\n\r\n2\r\n{", "Transfer-Encoding: chunked\r\n\r\n0\r\n"
            })
    void shouldSendNoResponseWhenHeadersOrChunksAreCutOff(String end) throws IOException {
        start(NEVER);
        Socket socket = open("GET /v1/ping HTTP/1.1\r\n" + HEADERS + end);

        socket.shutdownOutput();

        assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void shouldStreamInChunksOnlyWhenClientUsesHttp11() throws IOException {
        start(NEVER);
        assertThat(send("GET /v1/once", HEADERS, "")).endsWith("\r\n\r\n1\r\nx\r\n0\r\n\r\n");
        assertThat(open("GET /v1/once HTTP/1.0\r\n" + HEADERS + "\r\n")
                        .getInputStream()
                        .readAllBytes())
                .asString()
                .endsWith("\r\n\r\nx");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseWhenBodyExceedsLimit(boolean chunked) throws IOException {
        start(NEVER);
        String body = "{\"text\":\"x\"}";
        String atLimit = body + " ".repeat(RequestReader.MAX_BODY_BYTES - body.length());
        assertThat(post(atLimit, chunked)).startsWith("HTTP/1.1 200").endsWith(body);
        assertThat(post(atLimit + " ", chunked)).contains(" 413 ", "too-large");
        assertThat(post(atLimit.repeat(4), chunked)).contains(" 413 ", "too-large");
    }

    @Test
    void shouldRefuseBeforeReadingWhenDeclaredLengthExceedsLimit() throws IOException {
        start(NEVER);
        assertThat(status(open(request("POST /v1/echo", HEADERS + JSON + "Content-Length: 9000000000\r\n", ""))))
                .isEqualTo(413);
    }

    @Test
    void shouldRefuseWhenBodyIsNotJsonInUtf8() throws IOException {
        start(NEVER);
        assertThat(post("\u00ef\u00bb\u00bf{\"text\":\"x\"}", false)).startsWith("HTTP/1.1 200");
        assertThat(post("\u00ef\u00bb\u00bf{\"text\":\"a\"}\r\n", false)).contains(" 200 ");
        assertThat(post("\u00fe\u00ff" + "{\"text\":\"a\"}".replaceAll("(?s).", "\0$0"), false))
                .contains(" 200 ");
        assertThat(post("{\"text\":\"\u00ff\"}", false)).contains(" 400 ", "not valid UTF-8");
        for (String header : List.of("", "Content-Type: text/plain\r\n", JSON + "Content-Encoding: gzip\r\n")) {
            assertThat(send("POST /v1/echo", HEADERS + header + "Content-Length: 2\r\n", "{}"))
                    .contains(" 415 ");
        }
    }

    @Test
    void shouldLogAndRespondWhenHandlerHasBug() throws IOException {
        start(NEVER);
        Logger logger = Logger.getLogger(RequestHandler.class.getName());
        List<LogRecord> logged = new ArrayList<>();
        logger.setFilter(entry -> !logged.add(entry));
        try {
            assertThat(send("GET /v1/bug", HEADERS, "")).contains(" 500 ", "internal-error", "broken");
            assertThat(send("GET /v1/huge", HEADERS, "")).contains(" 500 ", "OutOfMemoryError");
        } finally {
            logger.setFilter(null);
        }
        assertThat(logged).extracting(LogRecord::getLevel).containsExactly(Level.SEVERE, Level.SEVERE);
    }

    @Tag("slow")
    @Test
    void shouldServeOthersWhenWaitsAndStreamsAreAtTheirLimits() throws Exception {
        start(NEVER);
        Socket waiting = open(request("GET /v1/await", HEADERS, ""));
        open(request("GET /v1/idle", HEADERS, ""));
        entered.acquire(2);

        assertThat(send("GET /v1/await", HEADERS, "")).contains(" 429 ", "At most 1 waits");
        assertThat(send("GET /v1/idle", HEADERS, "")).contains(" 429 ", "At most 1 event streams");
        assertThat(send("GET /v1/slow", HEADERS, "")).startsWith("HTTP/1.1 200");
        assertThat(send("GET /v1/ping", HEADERS, "")).startsWith("HTTP/1.1 200");
        open(request("GET /v1/busy", HEADERS, ""));
        entered.acquire();
        assertThat(send("GET /v1/ping", HEADERS, "")).contains(" 429 ", "At most 1 requests");

        release.countDown();
        assertThat(status(waiting)).isEqualTo(200);
        assertThat(send("GET /v1/await", HEADERS, "")).startsWith("HTTP/1.1 200");
    }

    @Tag("slow")
    @Test
    void shouldServeOthersWhenStalledClientsOccupyEveryThread() throws IOException {
        start(NEVER);
        for (int i = 0; i < 3; i++) {
            open("GET /v1/ping HTTP/1.1\r\nHo");
            open(request("POST /v1/echo", HEADERS + JSON + "Content-Length: 10\r\n", "{"));
        }
        assertThat(send("GET /v1/ping", HEADERS, "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldDropClientWhenItStopsSendingOrReading() throws Exception {
        start(Duration.ofMillis(200));
        Socket head = open("GET /v1/ping HTTP/1.1\r\nHo");
        Socket body = open(request("POST /v1/echo", HEADERS + JSON + "Content-Length: 10\r\n", "{"));
        Socket waiting = openUntilHandled("GET /v1/await");
        openUntilHandled("GET /v1/flood");

        assertThat(head.getInputStream().read()).isEqualTo(-1);
        assertThat(body.getInputStream().read()).isEqualTo(-1);
        streamEnded.await();
        release.countDown();
        assertThat(status(waiting)).as("a handler has no timeout").isEqualTo(200);
    }

    /** Retries, because a short timeout can expire before a slow server has read the request. */
    private Socket openUntilHandled(String line) throws Exception {
        Socket socket;
        do {
            socket = open(request(line, HEADERS, ""));
        } while (!entered.tryAcquire(5, TimeUnit.SECONDS));
        return socket;
    }

    @Test
    void shouldEndEveryDaemonThreadWhenClosed() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        start(NEVER);
        open("GET /v1/ping HTTP/1.1\r\nHo");
        open(request("GET /v1/await", HEADERS, ""));
        open(request("GET /v1/flood", HEADERS, ""));
        entered.acquire(2);
        List<Thread> started = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .toList();
        assertThat(started).hasSizeGreaterThan(4).allMatch(Thread::isDaemon);

        Thread.currentThread().interrupt();
        frontend.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(started).noneMatch(Thread::isAlive);
    }

    private void start(Duration ioTimeout) throws IOException {
        List<Route> routes = List.of(
                Route.get("/v1/ping", "").query("n", Long.class, "").json(Echo.class, request -> new Echo("pong")),
                Route.post("/v1/echo", "").json(Echo.class, Echo.class, (request, body) -> body),
                Route.get("/v1/echo/{name}", "")
                        .query("q", String.class, "")
                        .json(
                                Echo.class,
                                request -> new Echo(request.path("name") + " and "
                                        + request.query("q", String.class).orElseThrow())),
                Route.get("/v1/once", "").events(Echo.class, request -> out -> out.write('x')),
                Route.get("/v1/await", "").slow().json(Echo.class, request -> block()),
                Route.get("/v1/slow", "").slow().json(Echo.class, request -> new Echo("done")),
                Route.get("/v1/busy", "").json(Echo.class, request -> block()),
                Route.get("/v1/bug", "").json(Echo.class, request -> {
                    throw new AssertionError("broken");
                }),
                Route.get("/v1/huge", "").json(Echo.class, request -> {
                    throw new OutOfMemoryError("Java heap space");
                }),
                Route.get("/v1/idle", "").events(Echo.class, request -> out -> block()),
                Route.get("/v1/flood", "").events(Echo.class, request -> out -> {
                    entered.release();
                    try {
                        while (release.getCount() > 0) {
                            out.write(new byte[1 << 16]);
                        }
                    } finally {
                        streamEnded.countDown();
                    }
                }));
        frontend = new HttpFrontend(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new Guard("secret", List.of("Allowed.test"), false),
                new Limits(1, 1, 1, ioTimeout),
                new Router(routes),
                new Session(redis));
    }

    private Echo block() {
        entered.release();
        try {
            release.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return new Echo("released");
    }

    private String post(String body, boolean chunked) throws IOException {
        return chunked
                ? send(
                        "POST /v1/echo",
                        HEADERS + JSON + "Transfer-Encoding: chunked\r\n",
                        Integer.toHexString(body.length()) + "\r\n" + body + "\r\n0\r\n\r\n")
                : send("POST /v1/echo", HEADERS + JSON + "Content-Length: " + body.length() + "\r\n", body);
    }

    /** Returns the whole response, which also shows that the server closes the connection. */
    private String send(String line, String headers, String body) throws IOException {
        try (Socket socket = open(request(line, headers, body))) {
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static String request(String line, String headers, String body) {
        return line + " HTTP/1.1\r\n" + headers + "\r\n" + body;
    }

    private static int status(Socket socket) throws IOException {
        return Integer.parseInt(new String(socket.getInputStream().readNBytes(12), ISO_8859_1).substring(9));
    }

    private Socket open(String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), frontend.port());
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        return socket;
    }
}
