package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.DirectStream;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.TlsSettings;
import io.clusterjar.net.TlsSettings.KeyFiles;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two TLS endpoints over a transport that fragments data randomly. */
class TlsStreamTest {
    private static KeyRing ring;
    private static final Address SOMEWHERE = new Address("localhost", 1);

    /** Background tasks and their completion callbacks, in order. */
    private final Deque<Runnable> aside = new ArrayDeque<>();

    private final End client = new End();
    private final End server = new End();

    @BeforeAll
    static void make() {
        ring = KeyRing.make(List.of("localhost"));
    }

    @AfterAll
    static void throwAway() {
        ring.delete();
    }

    private TlsLayer layer(String protocol, TlsSettings.Clients clients) {
        TlsSettings settings = new TlsSettings(
                new KeyFiles(ring.serverFile().toString(), ring.serverKeyFile().toString(), ""),
                new KeyFiles(ring.clientFile().toString(), ring.clientKeyFile().toString(), ""),
                true,
                ring.authorityFile().toString(),
                "",
                clients,
                protocol,
                "",
                "",
                false,
                new TlsSettings.Sessions(0, 300));
        return new TlsLayer(new TlsContexts(settings), this::later);
    }

    private void later(Runnable work, Consumer<@Nullable Throwable> whenDone) {
        aside.add(work);
        aside.add(() -> whenDone.accept(null));
    }

    /** One side's socket and its application handler. */
    private static final class End extends DirectStream implements StreamHandler {
        private final ByteArrayOutputStream wire = new ByteArrayOutputStream();
        private final ByteArrayOutputStream heard = new ByteArrayOutputStream();
        private boolean connected;
        private @Nullable CloseCause cause;

        End() {
            super(SOMEWHERE, SOMEWHERE, "client", StreamPlane.CLIENT);
        }

        // socket side

        @Override
        public void write(byte[] bytes, int offset, int length) {
            wire.write(bytes, offset, length);
        }

        // application side

        @Override
        public void onOpen(Stream stream) {
            connected = true;
        }

        @Override
        public void onData(Stream stream, byte[] bytes, int offset, int length) {
            heard.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream stream, CloseCause why) {
            cause = why;
        }
    }

    /** Transfers random fragments in both directions, interleaved with background tasks, until nothing is pending. */
    private void carry(Random random, StreamHandler toClient, StreamHandler toServer) {
        while (client.wire.size() + server.wire.size() + aside.size() > 0) {
            if (!aside.isEmpty() && random.nextBoolean()) {
                aside.remove().run();
            }
            carry(random, client, server, toServer);
            carry(random, server, client, toClient);
        }
    }

    private static void carry(Random random, End from, End to, StreamHandler handler) {
        byte[] bytes = from.wire.toByteArray();
        if (bytes.length == 0) {
            return;
        }
        int length = 1 + random.nextInt(Math.min(bytes.length, random.nextBoolean() ? 10 : 70_000));
        from.wire.reset();
        from.wire.write(bytes, length, bytes.length - length);
        if (to.isOpen()) {
            byte[] shared = new byte[length + 7]; // like a loop's shared buffer, it also holds unrelated bytes
            System.arraycopy(bytes, 0, shared, 3, length);
            handler.onData(to, shared, 3, length);
            Arrays.fill(shared, (byte) 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, 1", "TLSv1.3, 2", "TLSv1.2, 3", "TLSv1.3, 4", "TLSv1.3, 5", "TLSv1.3, 6"})
    void shouldCarryEverythingInOrderHoweverItIsCut(String protocol, int seed) {
        Random random = new Random(seed);
        TlsLayer layer = layer(protocol, TlsSettings.Clients.KNOWN);
        Stream[] accepted = new Stream[1];
        StreamHandler toServer = layer.accept(server, stream -> {
            accepted[0] = stream;
            return server;
        });
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(SOMEWHERE, client, heard -> {
            toClient[0] = heard;
            return client;
        });
        toClient[0].onOpen(client);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        ByteArrayOutputStream answered = new ByteArrayOutputStream();
        for (int round = 0; round < 12; round++) {
            say(random, connected, said); // the first rounds precede the handshake
            say(random, accepted[0], answered);
            if (round > 2) {
                carry(random, toClient[0], toServer);
            }
        }
        assertThat(client.connected).isTrue();
        assertThat(server.heard.toByteArray()).isEqualTo(said.toByteArray());
        assertThat(client.heard.toByteArray()).isEqualTo(answered.toByteArray());

        connected.close();
        carry(random, toClient[0], toServer);
        assertThat(server.cause).isEqualTo(CloseCause.END_OF_STREAM);
        assertThat(server.isOpen()).isFalse();
        assertThat(client.cause).isNull(); // the closing side gets no callback
    }

    // ---- closing

    private static byte[] take(ByteArrayOutputStream wire) {
        byte[] bytes = wire.toByteArray();
        wire.reset();
        return bytes;
    }

    private void runAside() {
        while (!aside.isEmpty()) {
            aside.remove().run();
        }
    }

    @Test
    void shouldHearWhatCameBeforeTheEndWhenTheEngineWorksElsewhere() {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.Clients.KNOWN);
        StreamHandler toServer = layer.accept(server, stream -> server);
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(SOMEWHERE, client, heard -> {
            toClient[0] = heard;
            return client;
        });
        toClient[0].onOpen(client);
        connected.write("last".getBytes(StandardCharsets.US_ASCII), 0, 4);
        while (!client.connected) {
            if (!aside.isEmpty()) {
                aside.remove().run();
            } else if (client.wire.size() > 0) {
                byte[] up = take(client.wire);
                toServer.onData(server, up, 0, up.length);
            } else {
                byte[] down = take(server.wire);
                toClient[0].onData(client, down, 0, down.length);
            }
        }

        byte[] up = take(client.wire); // the client's certificate and application data
        toServer.onData(server, up, 0, up.length);
        assertThat(aside).isNotEmpty();
        toServer.onClose(server, CloseCause.END_OF_STREAM);
        assertThat(server.cause).isNull();
        runAside();

        assertThat(server.heard).hasToString("last");
        assertThat(server.cause).isEqualTo(CloseCause.END_OF_STREAM);
    }

    /** Requires TLS 1.3. With older versions the engine sends nothing after it receives {@code close_notify}. */
    @Test
    void shouldSendRepliesToWhatCameTogetherWithTheEnd() {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.Clients.KNOWN);
        Stream[] accepted = new Stream[1];
        StreamHandler toServer = layer.accept(server, stream -> {
            accepted[0] = stream;
            return server;
        });
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(SOMEWHERE, client, heard -> {
            toClient[0] = heard;
            return client;
        });
        toClient[0].onOpen(client);
        carry(new Random(1), toClient[0], toServer);

        connected.write("last".getBytes(StandardCharsets.US_ASCII), 0, 4);
        connected.close();
        byte[] up = take(client.wire);
        toServer.onData(server, up, 0, up.length);
        assertThat(server.heard).hasToString("last");
        assertThat(server.cause).isNull();
        accepted[0].write(new byte[100], 0, 100);
        assertThat(server.wire.size()).isGreaterThan(100);
        runAside();

        assertThat(server.cause).isEqualTo(CloseCause.END_OF_STREAM);
        assertThat(server.isOpen()).isFalse();
    }

    /** The engine rethrows the failure of a delegated task on the node's loop. */
    @Test
    void shouldEndTheStreamAndNothingElseWhenTheEngineFails() throws GeneralSecurityException {
        SSLEngine engine = engine(() -> {
            throw new IllegalStateException("broken");
        });
        TlsStream connected = new TlsStream(engine, new TlsBuffers(), this::later);
        connected.over(client);
        connected.handledBy(client);
        StreamHandler toServer = layer("TLSv1.3", TlsSettings.Clients.UNKNOWN).accept(server, stream -> server);

        connected.onOpen(client);
        carry(new Random(1), connected, toServer);

        assertThat(client.cause).isEqualTo(CloseCause.RESET);
    }

    /** Returns a client engine that trusts any server unless {@code trust} throws. */
    private static SSLEngine engine(Runnable trust) throws GeneralSecurityException {
        X509TrustManager manager = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {
                trust.run();
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {manager}, null);
        SSLEngine engine = context.createSSLEngine("localhost", 1);
        engine.setUseClientMode(true);
        return engine;
    }

    /**
     * The engine updates its keys after {@code jdk.tls.keyLimits} bytes, and on {@code beginHandshake()}. It sends the
     * key update first and consumes no application data meanwhile.
     */
    @Test
    void shouldGoOnWhenTheEngineTakesNewKeys() throws Exception {
        SSLEngine engine = engine(() -> {});
        TlsStream connected = new TlsStream(engine, new TlsBuffers(), this::later);
        connected.over(client);
        connected.handledBy(client);
        StreamHandler toServer = layer("TLSv1.3", TlsSettings.Clients.UNKNOWN).accept(server, stream -> server);
        connected.onOpen(client);
        carry(new Random(1), connected, toServer);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        for (int i = 0; i < 3; i++) {
            engine.beginHandshake();
            say(new Random(i), connected, said);
            carry(new Random(i), connected, toServer);
        }

        assertThat(client.cause).isNull();
        assertThat(server.cause).isNull();
        assertThat(server.heard.toByteArray()).isEqualTo(said.toByteArray());
    }

    private static void say(Random random, Stream stream, ByteArrayOutputStream said) {
        byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 20 : 100_000)];
        random.nextBytes(bytes);
        stream.write(bytes, 0, bytes.length);
        said.writeBytes(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 600, 900})
    void shouldEndWhenWhatComesIsChangedOnItsWay(int at) {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.Clients.KNOWN);
        StreamHandler toServer = layer.accept(server, stream -> server);
        StreamHandler[] toClient = new StreamHandler[1];
        layer.connect(SOMEWHERE, client, heard -> {
            toClient[0] = heard;
            return client;
        });
        toClient[0].onOpen(client);
        int passed = 0;
        while (client.wire.size() + server.wire.size() + aside.size() > 0 && server.cause == null) {
            while (!aside.isEmpty()) {
                aside.remove().run();
            }
            byte[] up = client.wire.toByteArray();
            client.wire.reset();
            if (passed <= at && at < passed + up.length) {
                up[at - passed] ^= 0x55;
            }
            passed += up.length;
            if (up.length > 0) {
                toServer.onData(server, up, 0, up.length);
            }
            byte[] down = server.wire.toByteArray();
            server.wire.reset();
            if (down.length > 0 && client.isOpen()) {
                toClient[0].onData(client, down, 0, down.length);
            }
        }
        assertThat(server.heard.size()).isZero();
        assertThat(server.cause == CloseCause.RESET || client.cause == CloseCause.RESET)
                .as("passed=%s", passed)
                .isTrue();
    }
}
