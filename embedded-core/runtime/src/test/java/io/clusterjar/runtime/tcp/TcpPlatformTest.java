package io.clusterjar.runtime.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class TcpPlatformTest {
    private static final String LOOPBACK = "127.0.0.1";

    @ParameterizedTest
    @CsvSource({"0.0.0.0,INET", "127.0.0.1,INET", "::,INET6", "::1,INET6"})
    void shouldChooseTheProtocolFamilyOfTheAddress(String host, StandardProtocolFamily family) throws IOException {
        assertThat(TcpListener.familyOf(InetAddress.getByName(host))).isEqualTo(family);
    }

    /** Linux lists an IPv6 socket in {@code tcp6}, even if it is bound to an IPv4 address. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldOpenAnIpv4SocketWhenBindingAnIpv4Address() throws IOException {
        try (ServerSocketChannel listener = TcpListener.bind(LOOPBACK, 0)) {
            String entry =
                    String.format(":%04X 00000000:0000 0A", listener.socket().getLocalPort());
            assertThat(Files.readString(Path.of("/proc/self/net/tcp"))).contains(entry);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldDetectTheRulesOfLinux() {
        assertThat(TcpPlatform.SYSTEM.refusesOnBoundPort()).isTrue();
        assertThat(TcpPlatform.RebindProbe.run()).isTrue();
    }

    @Test
    void shouldFinishAConnectThatCompletedAtOnce() throws IOException {
        Poller poller = new Poller(Memory.UNLIMITED);
        List<String> events = new ArrayList<>();
        try (ServerSocketChannel listener = TcpListener.bind(LOOPBACK, 0);
                SocketChannel connected = SocketChannel.open(listener.getLocalAddress());
                SocketChannel peer = listener.accept()) {
            TcpConnection connection = TcpConnection.outgoing(poller, connected, recorder(events));
            connection.write(new byte[] {42}, 0, 1);

            assertThat(poller.selectNow()).isTrue();
            poller.handleReady();

            assertThat(events).containsExactly("connected");
            assertThat(peer.socket().getInputStream().read()).isEqualTo(42);
            assertThat(poller.selectNow()).as("the event loop spins").isFalse();
        } finally {
            poller.close();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFillTheBacklogWithOpenConnectionsWhenResetOnesLeaveIt() throws IOException {
        TcpPlatform macOs = new TcpPlatform() {
            @Override
            public boolean keepsResetConnectionsInBacklog() {
                return false;
            }
        };
        int port;
        try (ServerSocketChannel free = TcpListener.bind(LOOPBACK, 0)) {
            port = free.socket().getLocalPort();
        }
        try (SilentPort silent = SilentPort.open(new Address(LOOPBACK, port), List.of(), macOs);
                SocketChannel client = SocketChannel.open()) {
            client.configureBlocking(false);
            assertThat(client.connect(new InetSocketAddress(LOOPBACK, port)) || client.finishConnect())
                    .isFalse();
            try (SocketChannel filler = silent.listener().accept()) {
                filler.configureBlocking(false);
                assertThat(filler.read(ByteBuffer.allocate(1)))
                        .as("neither reset nor closed")
                        .isZero();
            }
        }
    }

    private static TcpConnection.Handler recorder(List<String> events) {
        return new TcpConnection.Handler() {
            @Override
            public void onConnected() {
                events.add("connected");
            }

            @Override
            public void onBytes(byte[] bytes, int lengthBytes) {
                events.add("bytes");
            }

            @Override
            public void onEnd(boolean reset) {
                events.add("end");
            }
        };
    }
}
