package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** {@code unixsocket} and {@code unixsocketperm}. The expected replies are those of {@code redis-server} 7.2. */
@DisabledOnOs(OS.WINDOWS)
class UnixSocketTest {
    @TempDir
    private Path directory;

    private Path socket;

    /** Sends inline commands and reads replies line by line. */
    private final class Client implements AutoCloseable {
        private final SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        private final BufferedReader in =
                new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8));

        Client() throws IOException {}

        String call(String command) throws IOException {
            channel.write(ByteBuffer.wrap((command + "\r\n").getBytes(StandardCharsets.UTF_8)));
            String line = in.readLine();
            if (!line.startsWith("$")) {
                return line;
            }
            char[] bulk = new char[Integer.parseInt(line.substring(1)) + 2];
            for (int at = 0; at < bulk.length; at++) {
                bulk[at] = (char) in.read();
            }
            return new String(bulk, 0, bulk.length - 2);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @BeforeEach
    void nameSocket() {
        socket = directory.resolve("r.sock");
    }

    private Path configure(String lines) throws IOException {
        String port = "port " + FreePorts.next() + "\n";
        return Files.writeString(directory.resolve("redis.conf"), port + "unixsocket r.sock\n" + lines);
    }

    @Test
    void shouldServeBothTransportsWhenASocketAndAPortAreConfigured() throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure("unixsocketperm 750\n"));
                Jedis tcp = server.client();
                Client unix = new Client()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                    .isEqualTo("rwxr-x---");
            String largerThanSocketBuffer = "x".repeat(1_000_000);
            tcp.set("cart", largerThanSocketBuffer);
            assertThat(unix.call("GET cart")).isEqualTo(largerThanSocketBuffer);
            assertThat(server.log())
                    .contains("Ready to accept connections tcp", "Ready to accept connections unix")
                    .doesNotContain("is ignored");
        }
        assertThat(socket).doesNotExist();
    }

    @Test
    void shouldShowThePathAndCountAsLocalWhenAClientUsesTheSocket() throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure("enable-debug-command local\n"));
                Jedis tcp = server.client();
                Client unix = new Client();
                Client monitor = new Client()) {
            assertThat(unix.call("CLIENT INFO"))
                    .contains(" addr=" + socket + ":0 laddr=" + socket + ":0 ", " flags=U ");
            assertThat(tcp.clientInfo()).contains(" flags=N ");
            assertThat(unix.call("INFO server")).contains("listener1:name=unix,bind=" + socket + "\r\n");
            assertThat(unix.call("DEBUG SLEEP 0")).isEqualTo("+OK");
            assertThat(monitor.call("MONITOR")).isEqualTo("+OK");
            unix.call("PING");
            assertThat(monitor.in.readLine()).endsWith(" [0 unix:" + socket + "] \"PING\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"port 0", "bind \"\""})
    void shouldListenOnlyOnTheSocketWhenTcpIsDisabled(String line) throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure(line + "\n"));
                Client unix = new Client()) {
            assertThat(unix.call("INFO server")).contains("listener1:").doesNotContain("listener0:");
            assertThat(server.log()).contains("connections unix").doesNotContain("connections t");
            assertThat(unix.call("CONFIG REWRITE")).isEqualTo("+OK");
            assertThat(directory.resolve("redis.conf")).content().contains(line + "\n");
        }
    }

    @Test
    void shouldOpenAPortLaterWhenItStartedWithTheSocketOnly() throws IOException {
        int port = FreePorts.next();
        try (InProcessServer server = InProcessServer.redis(configure("port 0\n"));
                Client unix = new Client()) {
            assertThat(server.port()).isZero();
            assertThat(unix.call("CONFIG SET port " + port)).isEqualTo("+OK");
            try (Jedis tcp = ForkedServer.client(port)) {
                assertThat(tcp.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void shouldReplaceTheSocketWhenACrashLeftItBehind() throws IOException {
        try (ServerSocketChannel stale = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            stale.bind(UnixDomainSocketAddress.of(socket));
        }
        try (InProcessServer sentinel = InProcessServer.sentinel(configure(""));
                Client unix = new Client()) {
            assertThat(unix.call("INFO server")).contains("redis_mode:sentinel", "tcp_port:" + sentinel.port());
        }
    }

    @Test
    void shouldNotStartWhenItCannotListen() throws IOException {
        Files.writeString(socket, "data");
        assertThatThrownBy(() -> InProcessServer.redis(configure("")))
                .hasMessage("Failed opening Unix socket " + socket + ": Address already in use");
        assertThat(socket).hasContent("data");

        assertThatThrownBy(() -> InProcessServer.redis(configure("unixsocket missing/r.sock\n")))
                .hasMessageEndingWith("r.sock: No such file or directory");
        assertThatThrownBy(() -> InProcessServer.redis(configure("unixsocket \"\"\nbind\n")))
                .hasMessage("Configured to not listen anywhere, exiting.");
        assertThatThrownBy(() -> InProcessServer.redis(configure("port 0\ncluster-enabled yes\n")))
                .hasMessageStartingWith("cluster-enabled yes needs a TCP port");
    }
}
