package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.Transport;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.net.virtual.Rules;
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
abstract class SocketSuite extends WorldSuite {
    static final int PATIENCE_MS = 10_000;

    static Socket open(Address to) throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MS);
        socket.connect(new InetSocketAddress(to.host(), to.port()), PATIENCE_MS);
        return socket;
    }

    /** Asserts that a connection attempt times out. */
    static void assertOutOfReach(Address at) throws IOException {
        try (Socket socket = new Socket()) {
            assertThatThrownBy(() -> socket.connect(new InetSocketAddress(at.host(), at.port()), 100))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    static String ask(Socket socket, String question) throws IOException {
        say(socket, question);
        return read(socket, question.length());
    }

    static void say(Socket socket, String text) throws IOException {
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
            assertThat(ask(client, "PING")).isEqualTo("PING");
            String much = "x".repeat(3_000_000);
            Thread writer = new Thread(() -> {
                try {
                    say(client, much);
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            writer.start();
            assertThat(read(client, much.length())).isEqualTo(much);
            writer.join();
        }
        assertThat(server().stream.local().port()).isPositive();
    }

    @Test
    void shouldHearWhenARealClientLeaves() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        Address at = world.call(b, () -> b.net()
                .listen(Door.ofClients(new Address("127.0.0.1", 0)), stream -> new io.clusterjar.net.StreamHandler() {
                    @Override
                    public void onData(io.clusterjar.net.Stream from, byte[] bytes, int offset, int length) {}

                    @Override
                    public void onClose(io.clusterjar.net.Stream closed, io.clusterjar.net.CloseCause cause) {
                        if (cause == io.clusterjar.net.CloseCause.END_OF_STREAM) {
                            ended.countDown();
                        }
                    }
                })
                .address());
        open(at).close();
        assertThat(ended.await(PATIENCE_MS, TimeUnit.MILLISECONDS)).isTrue();
    }

    /** Sends exactly one read buffer of data, immediately followed by the end of the stream. */
    @Test
    void shouldAnswerWhatComesRightBeforeTheEnd() throws Exception {
        String much = "x".repeat(65_536);
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "PING")).isEqualTo("PING");
            world.call(
                    b,
                    () -> { // keeps the loop from reading meanwhile
                        say(client, much);
                        client.shutdownOutput();
                        return much;
                    });
            assertThat(client.getInputStream().readAllBytes()).hasSize(much.length());
        }
    }

    @Test
    void shouldSendWhatIsQueuedBeforeItCloses() throws Exception {
        byte[] much = new byte[4_000_000];
        Address at = world.call(b, () -> b.net()
                .listen(Door.ofClients(new Address("127.0.0.1", 0)), stream -> {
                    stream.write(much, 0, much.length);
                    stream.close();
                    return new StreamRecorder();
                })
                .address());
        try (Socket client = open(at)) {
            assertThat(client.getInputStream().readAllBytes()).hasSize(much.length);
        }
    }

    @Test
    void shouldReachAServerOutside() throws Exception {
        try (ServerSocket outside = new ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress())) {
            CountDownLatch heard = new CountDownLatch(2);
            StreamRecorder recorder = new StreamRecorder();
            world.call(a, () -> {
                recorder.stream = a.net()
                        .connect(
                                new Door(
                                        new Address("127.0.0.1", outside.getLocalPort()),
                                        StreamPlane.REPLICATION,
                                        Transport.TCP),
                                new io.clusterjar.net.StreamHandler() {
                                    @Override
                                    public void onOpen(io.clusterjar.net.Stream opened) {
                                        heard.countDown();
                                    }

                                    @Override
                                    public void onData(
                                            io.clusterjar.net.Stream from, byte[] bytes, int offset, int length) {
                                        recorder.onData(from, bytes, offset, length);
                                        heard.countDown();
                                    }

                                    @Override
                                    public void onClose(
                                            io.clusterjar.net.Stream closed, io.clusterjar.net.CloseCause cause) {}
                                });
                recorder.stream.write(StreamRecorder.bytes("PSYNC"), 0, 5);
                return a;
            });
            try (Socket peer = outside.accept()) {
                peer.setSoTimeout(PATIENCE_MS);
                assertThat(read(peer, 5)).isEqualTo("PSYNC");
                say(peer, "+OK");
                assertThat(heard.await(PATIENCE_MS, TimeUnit.MILLISECONDS)).isTrue();
                assertThat(recorder.text).hasToString("+OK");
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
    void shouldLeaveSocketsAloneInABlackHole() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(ask(client, "before")).isEqualTo("before");
            InjectedFault cut = world.network().isolate("b", LinkCut.BLACKHOLE);
            say(client, "during");
            assertOutOfReach(at);
            pass(Duration.ofSeconds(30));
            assertThat(client.getInputStream().available()).isZero();
            assertThat(accepted).hasSize(1);
            cut.close();
            assertThat(read(client, 6)).isEqualTo("during");
            try (Socket late = open(at)) {
                assertThat(ask(late, "late")).isEqualTo("late");
            }
        }
    }

    @Test
    void shouldKeepRepliesWhenCutOnTheWayBackOnly() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            InjectedFault cut = world.network()
                    .cut(Links.between("b", ViewPorts.DEFAULT_ENDPOINT).oneWay(), LinkCut.HOLD);
            say(client, "x");
            assertThat(world.time().advanceUntil(() -> server().text.length() == 7, Duration.ofHours(10)))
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
            assertThat(ask(client, "before")).isEqualTo("before");
            InjectedFault cut = world.network().isolate("b", LinkCut.RESET);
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
            assertThat(ask(client, "after")).isEqualTo("after");
        }
    }

    @Test
    void shouldDelaySocketsInClusterTime() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(3), Duration.ZERO));
            long startNs = world.time().nowNs();
            say(client, "x");
            world.time().unfreeze();
            world.time().speed(1000);
            assertThat(read(client, 1)).isEqualTo("x");
            assertThat(world.time().nowNs() - startNs).isGreaterThanOrEqualTo(6_000_000_000L);
        }
    }

    @Test
    void shouldNotAnswerWhilePausedAndAnswerWhenResumed() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(ask(client, "before")).isEqualTo("before");
            b.pause();
            say(client, "x");
            try (Socket late = open(at)) {
                say(late, "y");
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
    void shouldGoOnWhenItHadClosedAStreamWhilePaused() throws Exception {
        Address at = echo(b);
        try (Socket first = open(at);
                Socket second = open(at)) {
            assertThat(ask(first, "before")).isEqualTo("before");
            assertThat(ask(second, "before")).isEqualTo("before");
            b.pause();
            world.call(b, () -> {
                accepted.get(0).stream.close();
                return b;
            });
            b.resume();
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            assertThat(ask(second, "after")).isEqualTo("after");
        }
    }

    @Test
    void shouldDeliverWhatHadLeftWhenPaused() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(3), Duration.ZERO));
            write(b, server(), "x");
            b.pause();
            pass(Duration.ofSeconds(3));
            assertThat(read(client, 1)).isEqualTo("x");
        }
    }

    @Test
    void shouldEndSocketsWhenKilledAndServeTheSamePortWhenHostedAgain() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(ask(client, "before")).isEqualTo("before");
            b.kill();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThatThrownBy(() -> open(at)).isInstanceOf(IOException.class);
        NodeHost again = world.host("b");
        world.call(again, () -> again.net().listen(Door.ofClients(at), stream -> new StreamRecorder(true)));
        try (Socket client = open(at)) {
            assertThat(ask(client, "after")).isEqualTo("after");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
    void shouldBeSilentWithoutPowerAndResetOrServeWhenHostedAgain() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(ask(client, "before")).isEqualTo("before");
            b.losePower();
            say(client, "during");
            assertOutOfReach(at);
            pass(Duration.ofSeconds(30));
            assertThat(client.getInputStream().available()).isZero();
            NodeHost again = world.host("b");
            world.call(again, () -> again.net().listen(Door.ofClients(at), stream -> new StreamRecorder(true)));
            try (Socket late = open(at)) {
                assertThat(ask(late, "late")).isEqualTo("late");
            }
            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection reset");
        }
    }

    @Test
    void shouldLeaveNothingWhenTheWorldEndsBeforeThePowerIsBack() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(ask(client, "before")).isEqualTo("before");
            b.losePower();
            world.close();
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        assertThatThrownBy(() -> open(at)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldGiveUpASocketThatAcknowledgesNothing() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            InjectedFault cut = world.network().isolate("b", LinkCut.BLACKHOLE);
            write(b, server(), "anybody there?");
            pass(Duration.ofSeconds(924));
            assertThat(server().events).containsExactly("before");
            pass(Duration.ofSeconds(1));
            assertThat(server().events).containsExactly("before", "TIMED_OUT");
            client.setSoTimeout(20);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            cut.close();
            client.setSoTimeout(10_000);
            say(client, "x");
            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection reset");
        }
    }

    @Test
    void shouldNotGiveUpASocketWhenHealedInTime() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            world.call(b, () -> {
                server().stream.keepAlive(300);
                return b;
            });
            InjectedFault cut = world.network().isolate("b", LinkCut.BLACKHOLE);
            write(b, server(), "late");
            pass(Duration.ofSeconds(599));
            cut.close();
            pass(Duration.ofHours(1));
            assertThat(read(client, 4)).isEqualTo("late");
            assertThat(server().events).doesNotContain("TIMED_OUT");
        }
    }

    @Test
    void shouldGiveUpAnIdleSocketThatIsKeptAlive() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            world.call(b, () -> {
                server().stream.keepAlive(300);
                return b;
            });
            world.network().isolate("b", LinkCut.BLACKHOLE);
            pass(Duration.ofSeconds(599));
            assertThat(server().events).containsExactly("before");
            pass(Duration.ofSeconds(1));
            assertThat(server().events).containsExactly("before", "TIMED_OUT");
        }
    }

    @Test
    void shouldSayTheEndOfAKilledProcessWhenTheLinkIsHealed() throws Exception {
        try (Socket client = open(echo(b))) {
            assertThat(ask(client, "before")).isEqualTo("before");
            InjectedFault cut = world.network().isolate("b", LinkCut.BLACKHOLE);
            b.kill();
            pass(Duration.ofSeconds(1));
            client.setSoTimeout(20);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            cut.close();
            pass(Duration.ofSeconds(1));
            client.setSoTimeout(10_000);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
