package io.clusterjar.internal.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.internal.client.SocketConnection.Login;
import io.clusterjar.internal.client.SocketConnection.Options;
import io.clusterjar.internal.client.SocketConnection.UnusableReplyException;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The test plays the server, and writes each reply before the connection reads it. */
class SocketConnectionTest {
    private static final int MAX_REPLY_BYTES = 1000;

    @AutoClose
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));

    @AutoClose
    private final SocketConnection connection = new SocketConnection(
            "127.0.0.1",
            listener.getLocalPort(),
            new Options(60_000, MAX_REPLY_BYTES, new Login(List.of(), true), null));

    @AutoClose
    private final Socket server = listener.accept();

    SocketConnectionTest() throws IOException {}

    private void reply(String resp) throws IOException {
        server.getOutputStream().write(resp.getBytes(ISO_8859_1));
    }

    @Test
    void shouldApplyTheSizeLimitToEachReply() throws IOException {
        String text = "x".repeat(MAX_REPLY_BYTES - "+\r\n".length());
        reply("+" + text + "\r\n+" + text + "\r\n+" + text + "x\r\n");
        assertThat(connection.receive().text()).isEqualTo(text);
        assertThat(connection.receive().text()).isEqualTo(text);
        assertThatThrownBy(connection::receive)
                .isInstanceOf(UnusableReplyException.class)
                .hasMessage("the reply is larger than 1000 bytes");
    }

    @Test
    void shouldNotWaitForTheEndWhenAReplyIsTooLarge() throws IOException {
        reply("$2000000000\r\n" + "x".repeat(MAX_REPLY_BYTES));
        assertThatThrownBy(connection::receive).isInstanceOf(UnusableReplyException.class);
    }

    @Test
    void shouldFailWhenAReplyIsNestedTooDeeply() throws IOException {
        reply("*1\r\n".repeat(RespReader.DEPTH_LIMIT + 1) + ":1\r\n");
        assertThatThrownBy(connection::receive)
                .isInstanceOf(UnusableReplyException.class)
                .hasMessageContaining("nested");
    }

    @Test
    void shouldFailWhenTheServerDoesNotSpeakResp() throws IOException {
        reply("HTTP/1.1 400 Bad Request\r\n");
        assertThatThrownBy(connection::receive).isInstanceOf(IOException.class).hasMessageContaining("reply type 'H'");
    }

    @Test
    void shouldTimeOutWhenTheServerIsSilent() throws IOException {
        connection.setTimeout(1);
        assertThatThrownBy(connection::receive).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void shouldFailAndBeStaleWhenTheServerClosesInAReply() throws IOException {
        assertThat(connection.isStale()).isFalse();
        reply("$5\r\nab");
        server.close();
        assertThatThrownBy(connection::receive).isInstanceOf(EOFException.class);
        assertThat(connection.isStale()).isTrue();
    }

    @Test
    void shouldStayUsableWhenARequiredCommandFails() throws IOException {
        reply("-ERR no\r\n:7\r\n");
        assertThatThrownBy(() -> connection.require("SAVE")).hasMessage("SAVE: ERR no");
        assertThat(connection.call("DBSIZE").text()).isEqualTo("7");
    }
}
