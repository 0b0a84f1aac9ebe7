package io.clusterjar.agent.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.internal.net.HostHooks;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.simulation.SeedResult;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test aims at a real loopback server of its own, which must receive nothing. */
class NetworkGuardsTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private ServerSocketChannel server;
    private InetSocketAddress address;
    private String hostAndPort;

    @BeforeEach
    void startServer() throws IOException {
        server = ServerSocketChannel.open().bind(ANY_PORT);
        server.configureBlocking(false);
        address = (InetSocketAddress) server.getLocalAddress();
        hostAndPort = "127.0.0.1:" + address.getPort();
    }

    @AfterEach
    void assertNothingConnected() throws IOException {
        try (ServerSocketChannel closing = server) {
            assertThat(closing.accept()).isNull();
        }
    }

    /** Asserts that the run fails although the application catches everything. */
    private static void assertFails(String message, NetworkRuns.Body body) {
        SeedResult result =
                NetworkRuns.play((run, node) -> run.reached("caught " + catchThrowable(() -> body.run(run, node))));

        assertThat(result.violation().orElseThrow().getMessage())
                .contains("Thread main of app-1 ", message, "at " + NetworkGuardsTest.class.getName() + ".");
        Throwable failure = result.violation().orElseThrow().getCause();
        assertThat(failure.getClass().getSimpleName()).isEqualTo("OutsideSimulationException");
        assertThat(failure.getStackTrace()).isEmpty();
    }

    @Test
    void shouldFailWhenASocketConnectsOutside() {
        String message = "connected to " + hostAndPort + ", which is outside the simulation. If it is Redis, use";

        assertFails(message, (run, node) -> new Socket("127.0.0.1", address.getPort()).close());
        assertFails(message, (run, node) -> new Socket(Proxy.NO_PROXY).connect(address));
        assertFails(message, (run, node) -> SocketChannel.open(address).close());
    }

    @Test
    void shouldFailWhenAnUnknownNameIsResolved() {
        assertFails("resolved the host name database, which", (run, node) -> HostHooks.lookUp("database"));
    }

    @Test
    void shouldFailWhenAProxyOrAStaticInitializerConnects() {
        assertFails(
                "goes through a proxy", (run, node) -> new Socket(new Proxy(Proxy.Type.SOCKS, address)).connect(node));
        assertFails("used a real socket", (run, node) -> {
            Task task = Task.leave();
            try {
                SocketChannel.open(address).close();
            } finally {
                Task.reenter(task);
            }
        });
    }

    @Test
    void shouldFailWhenASocketFromOutsideIsUsed() throws IOException {
        server.configureBlocking(true);
        try (Socket socket = new Socket(address.getAddress(), address.getPort());
                SocketChannel socketPeer = server.accept();
                SocketChannel channel = SocketChannel.open(address);
                SocketChannel channelPeer = server.accept()) {
            server.configureBlocking(false);
            channel.configureBlocking(false);

            assertFails("used a real socket", (run, node) -> NetworkRuns.send(socket, "PING"));
            assertFails("used a real socket", (run, node) -> channel.write(ByteBuffer.allocate(1)));
            assertFails("used a real socket", (run, node) -> channel.register(Selector.open(), SelectionKey.OP_READ));

            socket.shutdownOutput();
            channel.shutdownOutput();
            assertThat(socketPeer.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            assertThat(channelPeer.read(ByteBuffer.allocate(1))).isEqualTo(-1);
        }
    }

    @Test
    void shouldFailWhenAnHttpRequestIsSent() {
        URI uri = URI.create("http://" + hostAndPort + "/prices");
        HttpClient createdOutside = HttpClient.newHttpClient();

        assertFails(
                "sent the HTTP request GET " + uri + ",",
                (run, node) -> createdOutside.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()));
        assertFails(
                "connected to " + hostAndPort,
                (run, node) -> uri.toURL().openConnection(Proxy.NO_PROXY).connect());
    }

    @Test
    void shouldAllowAnHttpClientUntilItSends() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + hostAndPort)).build();

        NetworkRuns.assertPasses((run, node) -> {
            assertThat(HttpClient.newHttpClient()).isNotNull();
            run.sleep(Duration.ofSeconds(10));
        });
        SeedResult result =
                NetworkRuns.play((run, node) -> HttpClient.newHttpClient().send(request, BodyHandlers.discarding()));
        assertThat(result.violation().orElseThrow()).hasMessageContaining("connected to " + hostAndPort);
    }

    @Test
    void shouldFailWhenADatagramIsSent() throws IOException {
        try (DatagramChannel receiver = DatagramChannel.open().bind(ANY_PORT);
                DatagramSocket openedOutside = new DatagramSocket(ANY_PORT)) {
            DatagramPacket packet = new DatagramPacket(new byte[1], 1, receiver.getLocalAddress());

            assertFails("opened a datagram socket", (run, node) -> new DatagramSocket(ANY_PORT).send(packet));
            assertFails(
                    "opened a datagram socket",
                    (run, node) -> DatagramChannel.open().close());
            assertFails("used a real socket", (run, node) -> openedOutside.send(packet));

            receiver.configureBlocking(false);
            assertThat(receiver.receive(ByteBuffer.allocate(1))).isNull();
        }
    }

    @Test
    void shouldFailWhenARealSocketIsBound() throws IOException {
        try (ServerSocket socket = new ServerSocket();
                ServerSocketChannel channel = ServerSocketChannel.open()) {
            assertFails("bound a real socket", (run, node) -> socket.bind(ANY_PORT));
            assertFails("bound a real socket", (run, node) -> channel.bind(ANY_PORT));
        }
    }

    @Test
    void shouldFailWhenAnUnsupportedChannelIsOpened() {
        assertFails(
                "asynchronous socket channel",
                (run, node) -> AsynchronousSocketChannel.open().close());
        assertFails(
                "asynchronous socket channel",
                (run, node) -> AsynchronousServerSocketChannel.open().close());
        assertFails(
                "Unix domain socket",
                (run, node) -> SocketChannel.open(StandardProtocolFamily.UNIX).close());
        assertFails("operating system pipe", (run, node) -> Pipe.open());
    }

    @Test
    void shouldFailWhenAHostIsPinged() {
        // Without the guard, the JDK would reject the timeout and send nothing.
        assertFails(
                "InetAddress.isReachable", (run, node) -> address.getAddress().isReachable(-1));
    }

    @Test
    void shouldFailWhenAChildProcessStarts(@TempDir Path directory) {
        String program = directory.resolve("missing").toString();

        assertFails("started the child process " + program, (run, node) -> new ProcessBuilder(program).start());
    }

    @Test
    void shouldFailWhenATlsHandshakeStarts() {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();

        SeedResult result = NetworkRuns.play(EmbeddedRedis.builder(), (run, node) -> {
            ((SSLSocket) factory.createSocket(node.getAddress(), node.getPort())).startHandshake();
        });

        assertThat(result.violation().orElseThrow()).hasMessageContaining("Disable TLS in the client");
    }
}
