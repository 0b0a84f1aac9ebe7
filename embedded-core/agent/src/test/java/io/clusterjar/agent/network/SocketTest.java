package io.clusterjar.agent.network;

import static io.clusterjar.agent.network.NetworkRuns.assertPasses;
import static io.clusterjar.agent.network.NetworkRuns.call;
import static io.clusterjar.agent.network.NetworkRuns.receive;
import static io.clusterjar.agent.network.NetworkRuns.send;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketTest {
    private static Socket connect(InetSocketAddress node) throws IOException {
        return new Socket(node.getAddress(), node.getPort());
    }

    @Test
    void shouldTimeOutInVirtualTime() {
        assertPasses((run, node) -> {
            Socket connected = connect(node);
            connected.setSoTimeout(7_000);
            run.deployment().network().isolate(run.deployment().node(0));
            long startMs = run.nowMs();

            assertThatThrownBy(() -> call(connected, "PING")).isInstanceOf(SocketTimeoutException.class);
            assertThatThrownBy(() -> new Socket().connect(node, 2_000)).isInstanceOf(SocketTimeoutException.class);

            assertThat(run.nowMs() - startMs).isEqualTo(9_000);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void shouldRefuseWhenTheNodeIsDown(String bind) {
        assertPasses(EmbeddedRedis.builder().config("bind", bind), (run, node) -> {
            run.deployment().node(0).crash();

            assertThatThrownBy(() -> connect(node)).isInstanceOf(ConnectException.class);
        });
    }

    @Test
    void shouldKeepReadingWhenInterrupted() {
        assertPasses((run, node) -> {
            Socket socket = connect(node);
            Thread.currentThread().interrupt();

            assertThat(call(socket, "BLPOP queue 1")).isEqualTo("*-1");
            assertThat(Thread.interrupted()).isTrue();
        });
    }

    @Test
    void shouldEndAReadWhenAnotherThreadCloses() {
        assertPasses((run, node) -> {
            Socket socket = connect(node);
            run.thread("closer", socket::close);

            assertThatThrownBy(() -> receive(socket)).isInstanceOf(SocketException.class);
        });
    }

    @Test
    void shouldBufferDataWhileTheProcessIsPaused() {
        assertPasses((run, node) -> {
            List<String> replies = new ArrayList<>();
            SimProcess other = Scheduler.of(run).startProcess("app-2");
            Task reader = other.start("main", () -> {
                Socket socket = connect(node);
                socket.setSoTimeout(3_000);
                replies.add(call(socket, "BLPOP queue 2"));
            });
            run.sleep(ofSeconds(1));

            other.pause();
            run.sleep(ofSeconds(10));
            assertThat(replies).isEmpty();
            other.resume();
            reader.join(ofSeconds(1));

            assertThat(replies).containsExactly("*-1");
        });
    }

    @Test
    void shouldCloseSocketsBeforeAKilledProcessUnwinds() {
        assertPasses((run, node) -> {
            List<Throwable> failures = new ArrayList<>();
            SimProcess other = Scheduler.of(run).startProcess("app-2");
            Task holder = other.start("main", () -> {
                Socket socket = connect(node);
                try {
                    call(socket, "SET lock app-2");
                    receive(socket);
                } finally {
                    failures.add(catchThrowable(() -> send(socket, "DEL lock")));
                    failures.add(catchThrowable(() -> send(connect(node), "DEL lock")));
                }
            });
            run.sleep(ofSeconds(1));

            other.kill();
            holder.join(ofSeconds(1));
            run.sleep(ofSeconds(1));

            assertThat(failures).hasSize(2).hasOnlyElementsOfType(SocketException.class);
            Socket socket = connect(node);
            assertThat(call(socket, "EXISTS lock")).isEqualTo(":1");
            assertThat(call(socket, "INFO clients")).contains("connected_clients:1\r\n");
        });
    }

    @Test
    void shouldTraceBytesThatNeverArrive() {
        assertThat(traceOfLostCommand("GET a"))
                .isEqualTo(traceOfLostCommand("GET a"))
                .isNotEqualTo(traceOfLostCommand("GET b"));
    }

    private static long traceOfLostCommand(String command) {
        return assertPasses((run, node) -> {
                    Socket socket = connect(node);
                    socket.setSoLinger(true, 0);
                    send(socket, command);
                    socket.close();
                })
                .traceHash();
    }

    @Test
    void shouldHideTheMachine() {
        assertPasses((run, node) -> {
            assertThat(InetAddress.getLocalHost()).hasToString("app-1/127.0.0.1");
            assertThat(InetAddress.getAllByName("localhost")).singleElement().hasToString("localhost/127.0.0.1");
            assertThat(InetAddress.getByName("127.0.0.9").getCanonicalHostName())
                    .isEqualTo("localhost");
            assertThat(InetAddress.getByName("[::1]").isLoopbackAddress()).isTrue();
            assertThat(Collections.list(NetworkInterface.getNetworkInterfaces()))
                    .singleElement()
                    .satisfies(only -> assertThat(only.isLoopback()).isTrue());
        });
    }

    @Test
    void shouldResolveTheNameThatANodeAnnounces() {
        assertPasses(EmbeddedRedis.builder().config("replica-announce-ip", "redis.localhost"), (run, node) -> {
            ClusterNode master = run.deployment().node(0);

            assertThat(call(new Socket("Redis.localhost", master.port()), "PING"))
                    .isEqualTo("+PONG");
        });
    }
}
