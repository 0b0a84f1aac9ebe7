package io.clusterjar.agent.network;

import static io.clusterjar.agent.network.NetworkRuns.assertPasses;
import static io.clusterjar.agent.network.NetworkRuns.call;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class SocketChannelTest {
    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(US_ASCII));
    }

    private static SocketChannel nonBlocking(InetSocketAddress node) throws IOException {
        SocketChannel channel = SocketChannel.open(node);
        channel.configureBlocking(false);
        return channel;
    }

    @Test
    void shouldSelectEachStepOfAnExchange() {
        assertPasses((run, node) -> {
            Selector selector = Selector.open();
            SocketChannel channel = SocketChannel.open(StandardProtocolFamily.INET);
            SelectionKey key = channel.configureBlocking(false).register(selector, OP_CONNECT);
            ByteBuffer head = ByteBuffer.allocateDirect(2);
            ByteBuffer tail = ByteBuffer.allocate(10);

            assertThat(channel.connect(node)).isFalse();
            assertThatThrownBy(() -> channel.read(head)).isInstanceOf(NotYetConnectedException.class);
            assertThat(selector.select()).isOne();
            assertThat(key.readyOps()).isEqualTo(OP_CONNECT);
            assertThat(channel.finishConnect()).isTrue();

            selector.selectedKeys().clear();
            key.interestOps(OP_READ | OP_WRITE);
            assertThat(selector.selectNow()).isOne();
            assertThat(key.readyOps()).isEqualTo(OP_WRITE);
            assertThat(channel.write(new ByteBuffer[] {bytes("PI"), bytes("NG\r\n")}))
                    .isEqualTo(6);
            assertThat(channel.read(head)).isZero();

            key.interestOps(OP_READ);
            assertThat(selector.select()).isOne();
            assertThat(selector.select()).as("already selected").isZero();
            assertThat(channel.read(new ByteBuffer[] {head, tail})).isEqualTo(7);
            assertThat(tail.flip()).isEqualTo(bytes("ONG\r\n"));

            channel.close();
            assertThat(selector.selectNow()).isZero();
            assertThat(selector.keys()).isEmpty();
            assertThat(selector.selectedKeys()).isEmpty();
            assertThatThrownBy(() -> channel.read(tail)).isInstanceOf(ClosedChannelException.class);
        });
    }

    @Test
    void shouldEndASelectionByTimeoutWakeupInterruptOrClose() {
        assertPasses((run, node) -> {
            Selector selector = Selector.open();
            SelectionKey key = nonBlocking(node).register(selector, OP_READ);
            long startMs = run.nowMs();

            selector.wakeup();
            assertThat(selector.select()).isZero();
            assertThat(selector.select(5_000)).isZero();
            run.schedule(ofSeconds(2), selector::wakeup);
            assertThat(selector.select()).isZero();
            Thread.currentThread().interrupt();
            assertThat(selector.select()).isZero();
            assertThat(Thread.interrupted()).isTrue();
            run.thread("closer", selector::close);
            assertThat(selector.select()).isZero();

            assertThat(run.nowMs() - startMs).isEqualTo(7_000);
            assertThat(key.isValid()).isFalse();
            assertThatThrownBy(selector::select).isInstanceOf(ClosedSelectorException.class);
        });
    }

    @Test
    void shouldLetTimePassWhenPolledInALoop() {
        assertPasses((run, node) -> {
            Selector selector = Selector.open();
            SocketChannel channel = nonBlocking(node);
            channel.register(selector, OP_READ);
            ByteBuffer reply = ByteBuffer.allocate(10);

            channel.write(bytes("BLPOP queue 0.1\r\n"));
            while (selector.selectNow() == 0) {
                assertThat(selector.selectedKeys()).isEmpty();
            }
            assertThat(channel.read(reply)).isEqualTo(5);

            selector.close();
            channel.write(bytes("BLPOP queue 0.1\r\n"));
            while (channel.read(reply) == 0) {
                assertThat(reply.position()).isEqualTo(5);
            }
            assertThat(reply.position()).isEqualTo(10);
        });
    }

    @Test
    void shouldReportTheEndOfTheStreamAndARefusalWhenTheNodeCrashes() {
        assertPasses((run, node) -> {
            SocketChannel channel = SocketChannel.open(node);
            run.deployment().node(0).crash();
            assertThat(channel.read(ByteBuffer.allocate(1))).isEqualTo(-1);

            Selector selector = Selector.open();
            SocketChannel refused = SocketChannel.open();
            refused.configureBlocking(false).register(selector, OP_CONNECT);
            refused.connect(node);
            assertThat(selector.select()).isOne();
            assertThatThrownBy(refused::finishConnect).isInstanceOf(ConnectException.class);
            assertThat(refused.isOpen()).isFalse();
        });
    }

    @Test
    void shouldEndABlockingReadByCloseOrInterrupt() {
        assertPasses((run, node) -> {
            SocketChannel closed = SocketChannel.open(node);
            SocketChannel interrupted = SocketChannel.open(node);
            ByteBuffer into = ByteBuffer.allocate(1);

            run.thread("closer", closed::close);
            assertThatThrownBy(() -> closed.read(into)).isExactlyInstanceOf(AsynchronousCloseException.class);
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> interrupted.read(into)).isInstanceOf(ClosedByInterruptException.class);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(interrupted.isOpen()).isFalse();
        });
    }

    @Test
    void shouldDetectADeadPeerWithTheConfiguredKeepAlive() {
        assertPasses((run, node) -> {
            SocketChannel channel = SocketChannel.open()
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                    .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
            channel.connect(node);
            long startMs = run.nowMs();
            run.deployment().network().isolate(run.deployment().node(0));

            assertThatThrownBy(() -> channel.read(ByteBuffer.allocate(1)))
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Connection timed out");
            assertThat(run.nowMs() - startMs).isEqualTo(16_000);
        });
    }

    @Test
    void shouldShareStateAndOptionsWithItsSocket() {
        assertPasses((run, node) -> {
            SocketChannel channel = SocketChannel.open();
            Socket socket = channel.socket();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(1_000);
            assertThat(socket.getRemoteSocketAddress()).isNull();

            socket.connect(node, 1_000);

            assertThat(channel.getOption(StandardSocketOptions.TCP_NODELAY)).isTrue();
            assertThat(socket.getSoLinger()).isEqualTo(-1);
            assertThat(socket.getRemoteSocketAddress()).isEqualTo(node);
            assertThat(call(socket, "CLIENT INFO")).contains(" addr=127.0.0.1:" + socket.getLocalPort() + " ");
            assertThatThrownBy(() -> call(socket, "BLPOP queue 0")).isInstanceOf(SocketTimeoutException.class);
            socket.close();
            assertThat(channel.isOpen()).isFalse();
        });
    }
}
