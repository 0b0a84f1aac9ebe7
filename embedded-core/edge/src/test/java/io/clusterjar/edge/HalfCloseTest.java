package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.Credentials;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Clients that close their sending side before they read, as {@code nc -N} does. */
class HalfCloseTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    private static String exchange(SocketFactory sockets, EdgeRedis edge, String requests) throws IOException {
        try (Socket socket = sockets.createSocket(HOST, edge.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "true, everysec, false",
            addsSlow = {"true, everysec, true", "false, always, false"})
    void shouldSendHeldRepliesWhenTheInputHasEnded(boolean confirms, String fsync, boolean tls) throws Exception {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory.resolve("data"))
                .confirmReplies(confirms)
                .config("appendfsync", fsync);
        SocketFactory sockets = SocketFactory.getDefault();
        if (tls) {
            CertificateAuthority authority = new CertificateAuthority("shop CA");
            Credentials own = authority.issue("shop", List.of(HOST));
            builder.tls(new TlsDirectory(directory.resolve("tls"))
                    .write(own, authority)
                    .path());
            sockets = own.context(List.of(authority.certificate())).getSocketFactory();
        }
        try (EdgeRedis edge = builder.start()) {
            for (int count = 1; count <= 5; count++) {
                assertThat(exchange(sockets, edge, "INCR n\r\n")).isEqualTo(":" + count + "\r\n");
            }
            assertThat(exchange(sockets, edge, ("SET k " + "x".repeat(1000) + "\r\n").repeat(1100)))
                    .isEqualTo("+OK\r\n".repeat(1100));
            assertThat(exchange(sockets, edge, "INCR n\r\nBLPOP list 0\r\nINCR n\r\n"))
                    .isEqualTo(":6\r\n");
            assertThat(exchange(sockets, edge, "RPUSH list a\r\nLLEN list\r\nGET"))
                    .isEqualTo(":1\r\n:1\r\n");
        }
    }
}
