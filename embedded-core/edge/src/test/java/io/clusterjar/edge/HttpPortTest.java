package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpPortTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_REQUEST_BYTES = 8192;

    @TempDir
    Path directory;

    private int port;

    @BeforeEach
    void findPort() throws IOException {
        port = FreePorts.next();
    }

    private EdgeRedisBuilder options() {
        return EdgeRedis.builder(directory).name("probed").http(LOOPBACK, port);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(LOOPBACK, port);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private String send(String request) {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String get(String path) {
        return send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    private void assertClosed() throws IOException {
        new ServerSocket(port, 1, InetAddress.getByName(LOOPBACK)).close();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("clusterjar-probed-http"));
    }

    @Test
    void shouldFollowTheHealth() throws IOException {
        try (EdgeRedis edge = options().start()) {
            Monitor monitor = edge.machine().monitor();
            assertThat(get("http://localhost:" + port + "/ready?verbose")).startsWith("HTTP/1.1 200 ");
            assertThat(get("/ready?verbose")).startsWith("HTTP/1.1 200 ").endsWith("\r\n\r\nready\n");

            monitor.setCondition("test", Impact.DEGRADED, ReasonCode.BLOCKED.because("slow"));
            assertThat(get("/ready")).startsWith("HTTP/1.1 200 ").endsWith("ready: slow\n");

            monitor.setCondition("test", Impact.NOT_READY, ReasonCode.BLOCKED.because("full"));
            assertThat(get("/ready")).startsWith("HTTP/1.1 503 ").endsWith("not ready: full\n");
            assertThat(get("/live")).startsWith("HTTP/1.1 200 ");

            monitor.setCondition("test", Impact.NOT_LIVE, ReasonCode.BLOCKED.because("broken"));
            assertThat(get("/live")).startsWith("HTTP/1.1 503 ");
            assertThat(send("HEAD /live HTTP/1.0\n\n"))
                    .startsWith("HTTP/1.1 503 ")
                    .endsWith("\r\n\r\n");
        }
        assertClosed();
    }

    @Test
    void shouldReportWhatARollingRestartWaitsFor() throws IOException {
        try (EdgeRedis edge = options().start()) {
            Monitor monitor = edge.machine().monitor();
            assertThat(get("/synced")).startsWith("HTTP/1.1 200 ");
            assertThat(get("/stoppable")).startsWith("HTTP/1.1 409 ").endsWith("this machine has no peers\n");

            monitor.setSynced(false);
            monitor.setStopAdvice(new StopAdvice(StopAdvice.Kind.WAIT, "behind"));
            assertThat(get("/ready")).startsWith("HTTP/1.1 200 ");
            assertThat(get("/synced")).startsWith("HTTP/1.1 503 ");
            assertThat(get("/stoppable")).startsWith("HTTP/1.1 503 ");

            monitor.setSynced(true);
            monitor.setStopAdvice(StopAdvice.SAFE);
            monitor.setCondition("test", Impact.NOT_READY, ReasonCode.BLOCKED.because("full"));
            assertThat(get("/synced")).startsWith("HTTP/1.1 503 ");
            assertThat(get("/stoppable")).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void shouldBeLiveButNotReadyWhileTheMachineStartsAndCloses() throws IOException {
        List<String> answers = new ArrayList<>();
        Runnable probe = () -> answers.addAll(List.of(get("/live"), get("/ready"), get("/metrics")));
        OperatorOptions operator = new OperatorOptions();
        operator.http(LOOPBACK, port);

        operator.start("probed", null, () -> {
                    probe.run();
                    EdgeRedis edge = EdgeRedis.builder(directory).name("probed").start();
                    edge.machine().closeLater(probe::run);
                    return edge;
                })
                .close();

        assertThat(answers)
                .map(answer -> answer.substring(9, 12))
                .containsExactly("200", "503", "200", "200", "503", "200");
        assertThat(answers.get(1)).endsWith("probed is starting\n");
        assertThat(answers.get(2)).contains("\nclusterjar_ready{machine=\"probed\"} 0\n");
        assertThat(answers.get(4)).endsWith("probed is shutting down\n");
        assertClosed();
    }

    @Test
    void shouldServeEachKnownValueOnce() {
        try (EdgeRedis edge = options().name("a\"b\\").start()) {
            edge.machine().monitor().addGauge("queue.age", "seconds", "Age", () -> 0.25);
            String labels = "{machine=\"a\\\"b\\\\\"";

            assertThat(get("/metrics").lines())
                    .doesNotHaveDuplicates()
                    .contains(
                            "Content-Type: text/plain; version=0.0.4; charset=utf-8",
                            "# TYPE clusterjar_live gauge",
                            "clusterjar_live" + labels + "} 1",
                            "clusterjar_ready" + labels + "} 1",
                            "clusterjar_reasons" + labels + "} 0",
                            "clusterjar_heap_max_bytes" + labels + "} "
                                    + Runtime.getRuntime().maxMemory(),
                            "clusterjar_keys" + labels + ",node=\"node-1\"} 0",
                            "clusterjar_queue_age_seconds" + labels + "} 0.25")
                    .anyMatch(line -> line.startsWith("clusterjar_heap_used_bytes{"))
                    .noneMatch(line -> line.contains("NaN") || line.contains("replication_link_up"));
        }
    }

    @Test
    void shouldPublishTheCodeOfEachReason() {
        try (EdgeRedis edge = options().start()) {
            Monitor monitor = edge.machine().monitor();
            String series = "clusterjar_reason_active{machine=\"probed\",code=\"DISK_FULL\"} ";
            assertThat(get("/metrics").lines()).contains(series + 0);
            assertThat(get("/health")).startsWith("HTTP/1.1 200 ");

            monitor.setCondition("a", Impact.DEGRADED, ReasonCode.BLOCKED.because("\"x\"\n"));
            monitor.setCondition("b", Impact.NOT_READY, ReasonCode.DISK_FULL.because("full"));

            assertThat(get("/metrics").lines()).contains(series + 1);
            assertThat(get("/health"))
                    .startsWith("HTTP/1.1 503 ")
                    .endsWith("{\"live\":true,\"ready\":false,\"reasons\":[\"full\",\"\\\"x\\\"\\\\n\"],"
                            + "\"reasonCodes\":[\"DISK_FULL\",\"BLOCKED\"]}\n");
        }
    }

    @Test
    void shouldKeepProbingWhenAGaugeFails() {
        try (EdgeRedis edge = options().start()) {
            edge.machine().monitor().addGauge("broken", null, "Throws", () -> {
                throw new IllegalStateException("no value");
            });

            assertThat(get("/metrics")).startsWith("HTTP/1.1 500 ").contains("no value");
            assertThat(get("/live")).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void shouldRejectEverythingElse() {
        try (EdgeRedis edge = options().start()) {
            String start = "GET /live HTTP/1.1\r\nX: ";
            String longest = start + "x".repeat(MAX_REQUEST_BYTES - start.length() - 4);

            assertThat(send(longest + "\r\n\r\n")).startsWith("HTTP/1.1 200 ");
            assertThat(send(longest + "x\r\n\r\n")).startsWith("HTTP/1.1 431 ");
            assertThat(send("\0".repeat(100_000))).startsWith("HTTP/1.1 431 ");
            assertThat(send("\u00ff\u0016\3\1\n\n")).startsWith("HTTP/1.1 400 ");
            assertThat(send("POST /live HTTP/1.1\r\nContent-Length: 1\r\n\r\nx"))
                    .startsWith("HTTP/1.1 405 ");
            assertThat(get("/../deployment.conf")).startsWith("HTTP/1.1 404 ");
            assertThat(edge.health().reasons()).isEmpty();
        }
    }

    @Test
    void shouldAnswerAProbeAndCloseTheOldestConnectionWhenSlowClientsReachTheLimit() throws IOException {
        List<Socket> slow = new ArrayList<>();
        try (EdgeRedis edge = options().start()) {
            for (int i = 0; i < MAX_CONNECTIONS; i++) {
                slow.add(connect());
            }
            Socket newest = slow.get(MAX_CONNECTIONS - 1);
            newest.getOutputStream().write("GET /ready HTTP/1.1\r\n\r".getBytes(ISO_8859_1));

            assertThat(get("/ready")).startsWith("HTTP/1.1 200 ");

            assertThat(slow.get(0).getInputStream().read()).isEqualTo(-1);
            newest.getOutputStream().write('\n'); // it would have timed out with the oldest
            assertThat(newest.getInputStream().readAllBytes()).asString(UTF_8).endsWith(edge.health() + "\n");
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseAConnectionThatSendsNoRequest() throws IOException {
        try (EdgeRedis edge = options().start();
                Socket silent = connect()) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            assertThat(edge.health().reasons()).isEmpty();
        }
    }

    @Test
    void shouldLeaveNothingOpenWhenTheStartFails() throws IOException {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName(LOOPBACK))) {
            assertThatThrownBy(options()::start)
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageStartingWith("probed cannot listen for HTTP on 127.0.0.1:" + taken.getLocalPort());
        }
        assertThatThrownBy(options().config("appendonly", "no")::start).hasMessageContaining("appendonly");

        assertClosed();
    }
}
