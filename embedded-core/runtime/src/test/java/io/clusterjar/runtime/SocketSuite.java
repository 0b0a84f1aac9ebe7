package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the real-time runtime with clients on real sockets. */
abstract class SocketSuite extends RuntimeSuite {
    static final int TIMEOUT_MS = 60_000;

    static Socket open(Address to) throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.connect(new InetSocketAddress(to.host(), to.port()), TIMEOUT_MS);
        return socket;
    }

    /** Asserts that a connection attempt times out. */
    static void assertUnreachable(Address at) throws IOException {
        try (Socket socket = new Socket()) {
            assertThatThrownBy(() -> socket.connect(new InetSocketAddress(at.host(), at.port()), 100))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    static String roundTrip(Socket socket, String request) throws IOException {
        send(socket, request);
        return read(socket, request.length());
    }

    static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String read(Socket socket, int length) throws IOException {
        return new String(socket.getInputStream().readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    Address echo(NodeHost host) {
        return listen(host, StreamPlane.CLIENT, true).address();
    }

    @SuppressWarnings("try") // the test closes the socket explicitly
    @Test
    void shouldServeRealClients() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "PING")).isEqualTo("PING");
            String payload = "x".repeat(3_000_000);
            Thread writer = new Thread(() -> {
                try {
                    send(client, payload);
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            writer.start();
            assertThat(read(client, payload.length())).isEqualTo(payload);
            writer.join();
        }
        assertThat(server().stream.local().port()).isPositive();
    }

    @Test
    void shouldDetectAClientDisconnect() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        Address at = runtime.call(
                b,
                () -> b.net()
                        .listen(
                                Listener.ofClients(new Address("127.0.0.1", 0)),
                                stream -> new io.clusterjar.engine.port.net.StreamHandler() {
                                    @Override
                                    public void onData(
                                            io.clusterjar.engine.port.net.Stream from,
                                            byte[] bytes,
                                            int offset,
                                            int length) {}

                                    @Override
                                    public void onClose(
                                            io.clusterjar.engine.port.net.Stream closed,
                                            io.clusterjar.engine.port.net.CloseCause cause) {
                                        if (cause == io.clusterjar.engine.port.net.CloseCause.END_OF_STREAM) {
                                            ended.countDown();
                                        }
                                    }
                                })
                        .address());
        open(at).close();
        assertThat(ended.await(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    }

    /** Sends exactly one read buffer of data, immediately followed by the end of the stream. */
    @Test
    void shouldAnswerDataThatPrecedesAHalfClose() throws Exception {
        String payload = "x".repeat(65_536);
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "PING")).isEqualTo("PING");
            runtime.call(
                    b,
                    () -> { // keeps the loop from reading meanwhile
                        send(client, payload);
                        client.shutdownOutput();
                        return payload;
                    });
            assertThat(client.getInputStream().readAllBytes()).hasSize(payload.length());
        }
    }

    @Test
    void shouldSendWhatIsQueuedBeforeItCloses() throws Exception {
        byte[] payload = new byte[4_000_000];
        Address at = runtime.call(
                b,
                () -> b.net()
                        .listen(Listener.ofClients(new Address("127.0.0.1", 0)), stream -> {
                            stream.write(payload, 0, payload.length);
                            stream.close();
                            return new StreamRecorder();
                        })
                        .address());
        try (Socket client = open(at)) {
            assertThat(client.getInputStream().readAllBytes()).hasSize(payload.length);
        }
    }

    @Test
    void shouldReachAServerOutside() throws Exception {
        try (ServerSocket outside = new ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress())) {
            CountDownLatch callbacks = new CountDownLatch(2);
            StreamRecorder recorder = new StreamRecorder();
            runtime.call(a, () -> {
                recorder.stream = a.net()
                        .connect(
                                new Listener(
                                        new Address("127.0.0.1", outside.getLocalPort()),
                                        StreamPlane.REPLICATION,
                                        Transport.TCP),
                                new io.clusterjar.engine.port.net.StreamHandler() {
                                    @Override
                                    public void onOpen(io.clusterjar.engine.port.net.Stream opened) {
                                        callbacks.countDown();
                                    }

                                    @Override
                                    public void onData(
                                            io.clusterjar.engine.port.net.Stream from,
                                            byte[] bytes,
                                            int offset,
                                            int length) {
                                        recorder.onData(from, bytes, offset, length);
                                        callbacks.countDown();
                                    }

                                    @Override
                                    public void onClose(
                                            io.clusterjar.engine.port.net.Stream closed,
                                            io.clusterjar.engine.port.net.CloseCause cause) {}
                                });
                recorder.stream.write(StreamRecorder.bytes("PSYNC"), 0, 5);
                return a;
            });
            try (Socket peer = outside.accept()) {
                peer.setSoTimeout(TIMEOUT_MS);
                assertThat(read(peer, 5)).isEqualTo("PSYNC");
                send(peer, "+OK");
                assertThat(callbacks.await(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
                assertThat(recorder.text).hasToString("+OK");
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
    void shouldLeaveSocketsAloneInABlackHole() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE);
            send(client, "during");
            assertUnreachable(at);
            advance(Duration.ofSeconds(30));
            assertThat(client.getInputStream().available()).isZero();
            assertThat(accepted).hasSize(1);
            cut.close();
            assertThat(read(client, 6)).isEqualTo("during");
            try (Socket late = open(at)) {
                assertThat(roundTrip(late, "late")).isEqualTo("late");
            }
        }
    }

    @Test
    void shouldKeepRepliesWhenCutOnTheWayBackOnly() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network()
                    .cut(Links.between("b", ViewPorts.DEFAULT_ENDPOINT).oneWay(), LinkCut.HOLD);
            send(client, "x");
            assertThat(runtime.time().advanceUntil(() -> server().text.length() == 7, Duration.ofHours(10)))
                    .isTrue();
            settle();
            assertThat(client.getInputStream().available()).isZero();
            cut.close();
            assertThat(read(client, 1)).isEqualTo("x");
        }
    }

    @Test
    void shouldResetSocketsUnderReset() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network().isolate("b", LinkCut.RESET);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> {
                        try (Socket late = open(at)) {
                            late.getInputStream().read();
                        }
                    })
                    .isInstanceOf(SocketException.class);
            cut.close();
        }
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "after")).isEqualTo("after");
        }
    }

    @Test
    void shouldDelaySocketsInClusterTime() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(3), Duration.ZERO));
            long startNs = runtime.time().nowNs();
            send(client, "x");
            runtime.time().unfreeze();
            runtime.time().setSpeed(1000);
            assertThat(read(client, 1)).isEqualTo("x");
            assertThat(runtime.time().nowNs() - startNs).isGreaterThanOrEqualTo(6_000_000_000L);
        }
    }

    @Test
    void shouldNotAnswerWhilePausedAndAnswerWhenResumed() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            b.pause();
            send(client, "x");
            try (Socket late = open(at)) {
                send(late, "y");
                settle();
                assertThat(client.getInputStream().available()).isZero();
                assertThat(accepted).hasSize(1);
                b.resume();
                assertThat(read(client, 1)).isEqualTo("x");
                assertThat(read(late, 1)).isEqualTo("y");
            }
        }
    }

    @Test
    void shouldResumeAfterClosingAStreamWhilePaused() throws Exception {
        Address at = echo(b);
        try (Socket first = open(at);
                Socket second = open(at)) {
            assertThat(roundTrip(first, "before")).isEqualTo("before");
            assertThat(roundTrip(second, "before")).isEqualTo("before");
            b.pause();
            runtime.call(b, () -> {
                accepted.get(0).stream.close();
                return b;
            });
            b.resume();
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            assertThat(roundTrip(second, "after")).isEqualTo("after");
        }
    }

    @Test
    void shouldDeliverDataInFlightWhenPaused() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(3), Duration.ZERO));
            write(b, server(), "x");
            b.pause();
            advance(Duration.ofSeconds(3));
            assertThat(read(client, 1)).isEqualTo("x");
        }
    }

    @Test
    void shouldEndSocketsWhenKilledAndServeTheSamePortWhenHostedAgain() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            b.kill();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThatThrownBy(() -> open(at)).isInstanceOf(IOException.class);
        NodeHost again = runtime.createHost("b");
        runtime.call(again, () -> again.net().listen(Listener.ofClients(at), stream -> new StreamRecorder(true)));
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "after")).isEqualTo("after");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
    void shouldBeSilentWithoutPowerAndResetOrServeWhenHostedAgain() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            b.losePower();
            send(client, "during");
            assertUnreachable(at);
            advance(Duration.ofSeconds(30));
            assertThat(client.getInputStream().available()).isZero();
            NodeHost again = runtime.createHost("b");
            runtime.call(again, () -> again.net().listen(Listener.ofClients(at), stream -> new StreamRecorder(true)));
            try (Socket late = open(at)) {
                assertThat(roundTrip(late, "late")).isEqualTo("late");
            }
            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection reset");
        }
    }

    @Test
    void shouldCloseSocketsWhenTheRuntimeClosesDuringAPowerLoss() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            b.losePower();
            runtime.close();
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        assertThatThrownBy(() -> open(at)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldGiveUpASocketThatAcknowledgesNothing() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE);
            write(b, server(), "anybody there?");
            advance(Duration.ofSeconds(924));
            assertThat(server().events).containsExactly("before");
            advance(Duration.ofSeconds(1));
            assertThat(server().events).containsExactly("before", "TIMED_OUT");
            client.setSoTimeout(20);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            cut.close();
            client.setSoTimeout(TIMEOUT_MS);
            send(client, "x");
            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection reset");
        }
    }

    @Test
    void shouldNotGiveUpASocketWhenHealedInTime() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            runtime.call(b, () -> {
                server().stream.keepAlive(300);
                return b;
            });
            InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE);
            write(b, server(), "late");
            advance(Duration.ofSeconds(599));
            cut.close();
            advance(Duration.ofHours(1));
            assertThat(read(client, 4)).isEqualTo("late");
            assertThat(server().events).doesNotContain("TIMED_OUT");
        }
    }

    @Test
    void shouldGiveUpAnIdleSocketThatIsKeptAlive() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            runtime.call(b, () -> {
                server().stream.keepAlive(300);
                return b;
            });
            runtime.network().isolate("b", LinkCut.BLACKHOLE);
            advance(Duration.ofSeconds(599));
            assertThat(server().events).containsExactly("before");
            advance(Duration.ofSeconds(1));
            assertThat(server().events).containsExactly("before", "TIMED_OUT");
        }
    }

    @Test
    void shouldDeliverTheFinOfAKilledProcessWhenTheLinkIsHealed() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE);
            b.kill();
            advance(Duration.ofSeconds(1));
            client.setSoTimeout(20);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            cut.close();
            advance(Duration.ofSeconds(1));
            client.setSoTimeout(TIMEOUT_MS);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
