package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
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
    private static final Address ADDRESS = new Address("localhost", 1);

    /** Background tasks and their completion callbacks, in order. */
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    private final TlsPeer client = new TlsPeer();
    private final TlsPeer server = new TlsPeer();

    @BeforeAll
    static void createKeys() {
        ring = KeyRing.generate(List.of("localhost"));
    }

    @AfterAll
    static void deleteKeys() {
        ring.delete();
    }

    private TlsLayer layer(String protocol, TlsSettings.ClientAuth clients) {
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
                new TlsSettings.SessionCache(0, 300),
                null,
                false);
        return new TlsLayer(new RenewableContexts(settings), this::runInBackground);
    }

    private void runInBackground(Runnable work, Consumer<@Nullable Throwable> whenDone) {
        tasks.add(work);
        tasks.add(() -> whenDone.accept(null));
    }

    /** One side's socket and its application handler. */
    private static final class TlsPeer extends DirectStream implements StreamHandler {
        private final ByteArrayOutputStream wire = new ByteArrayOutputStream();
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private boolean connected;
        private @Nullable CloseCause cause;

        TlsPeer() {
            super(ADDRESS, ADDRESS, "client", StreamPlane.CLIENT);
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
            received.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream stream, CloseCause closeCause) {
            cause = closeCause;
        }
    }

    /** Transfers random fragments in both directions, interleaved with background tasks, until nothing is pending. */
    private void transfer(Random random, StreamHandler toClient, StreamHandler toServer) {
        while (client.wire.size() + server.wire.size() + tasks.size() > 0) {
            if (!tasks.isEmpty() && random.nextBoolean()) {
                tasks.remove().run();
            }
            transfer(random, client, server, toServer);
            transfer(random, server, client, toClient);
        }
    }

    private static void transfer(Random random, TlsPeer from, TlsPeer to, StreamHandler handler) {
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
    void shouldDeliverInOrderUnderAnyFragmentation(String protocol, int seed) {
        Random random = new Random(seed);
        TlsLayer layer = layer(protocol, TlsSettings.ClientAuth.REQUIRED);
        Stream[] accepted = new Stream[1];
        StreamHandler toServer = layer.accept(server, false, stream -> {
            accepted[0] = stream;
            return server;
        });
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(ADDRESS, client, handler -> {
            toClient[0] = handler;
            return client;
        });
        toClient[0].onOpen(client);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        ByteArrayOutputStream answered = new ByteArrayOutputStream();
        for (int round = 0; round < 12; round++) {
            writeRandom(random, connected, sent); // the first rounds precede the handshake
            writeRandom(random, accepted[0], answered);
            if (round > 2) {
                transfer(random, toClient[0], toServer);
            }
        }
        assertThat(client.connected).isTrue();
        assertThat(server.received.toByteArray()).isEqualTo(sent.toByteArray());
        assertThat(client.received.toByteArray()).isEqualTo(answered.toByteArray());

        connected.close();
        transfer(random, toClient[0], toServer);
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

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void shouldDeliverDataBeforeCloseWhileADelegatedTaskRuns() {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.ClientAuth.REQUIRED);
        StreamHandler toServer = layer.accept(server, false, stream -> server);
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(ADDRESS, client, handler -> {
            toClient[0] = handler;
            return client;
        });
        toClient[0].onOpen(client);
        connected.write("last".getBytes(StandardCharsets.US_ASCII), 0, 4);
        while (!client.connected) {
            if (!tasks.isEmpty()) {
                tasks.remove().run();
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
        assertThat(tasks).isNotEmpty();
        toServer.onClose(server, CloseCause.END_OF_STREAM);
        assertThat(server.cause).isNull();
        runTasks();

        assertThat(server.received).hasToString("last");
        assertThat(server.cause).isEqualTo(CloseCause.END_OF_STREAM);
    }

    /** Requires TLS 1.3. With older versions the engine sends nothing after it receives {@code close_notify}. */
    @Test
    void shouldReplyToDataThatArrivesWithCloseNotify() {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.ClientAuth.REQUIRED);
        Stream[] accepted = new Stream[1];
        StreamHandler toServer = layer.accept(server, false, stream -> {
            accepted[0] = stream;
            return server;
        });
        StreamHandler[] toClient = new StreamHandler[1];
        Stream connected = layer.connect(ADDRESS, client, handler -> {
            toClient[0] = handler;
            return client;
        });
        toClient[0].onOpen(client);
        transfer(new Random(1), toClient[0], toServer);

        connected.write("last".getBytes(StandardCharsets.US_ASCII), 0, 4);
        connected.close();
        byte[] up = take(client.wire);
        toServer.onData(server, up, 0, up.length);
        assertThat(server.received).hasToString("last");
        assertThat(server.cause).isNull();
        accepted[0].write(new byte[100], 0, 100);
        assertThat(server.wire.size()).isGreaterThan(100);
        runTasks();

        assertThat(server.cause).isEqualTo(CloseCause.END_OF_STREAM);
        assertThat(server.isOpen()).isFalse();
    }

    /** The engine rethrows the failure of a delegated task on the node's loop. */
    @Test
    void shouldCloseOnlyTheStreamWhenTheEngineFails() throws GeneralSecurityException {
        SSLEngine engine = engine(() -> {
            throw new IllegalStateException("broken");
        });
        TlsStream connected = new TlsStream(engine, new TlsBuffers(), this::runInBackground);
        connected.setDelegate(client);
        connected.setHandler(client);
        StreamHandler toServer = layer("TLSv1.3", TlsSettings.ClientAuth.NONE).accept(server, false, stream -> server);

        connected.onOpen(client);
        transfer(new Random(1), connected, toServer);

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
    void shouldContinueAfterAKeyUpdate() throws Exception {
        SSLEngine engine = engine(() -> {});
        TlsStream connected = new TlsStream(engine, new TlsBuffers(), this::runInBackground);
        connected.setDelegate(client);
        connected.setHandler(client);
        StreamHandler toServer = layer("TLSv1.3", TlsSettings.ClientAuth.NONE).accept(server, false, stream -> server);
        connected.onOpen(client);
        transfer(new Random(1), connected, toServer);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (int i = 0; i < 3; i++) {
            engine.beginHandshake();
            writeRandom(new Random(i), connected, sent);
            transfer(new Random(i), connected, toServer);
        }

        assertThat(client.cause).isNull();
        assertThat(server.cause).isNull();
        assertThat(server.received.toByteArray()).isEqualTo(sent.toByteArray());
    }

    private static void writeRandom(Random random, Stream stream, ByteArrayOutputStream sent) {
        byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 20 : 100_000)];
        random.nextBytes(bytes);
        stream.write(bytes, 0, bytes.length);
        sent.writeBytes(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 600, 900})
    void shouldResetWhenTheHandshakeIsCorrupted(int at) {
        TlsLayer layer = layer("TLSv1.3", TlsSettings.ClientAuth.REQUIRED);
        StreamHandler toServer = layer.accept(server, false, stream -> server);
        StreamHandler[] toClient = new StreamHandler[1];
        layer.connect(ADDRESS, client, handler -> {
            toClient[0] = handler;
            return client;
        });
        toClient[0].onOpen(client);
        int passed = 0;
        while (client.wire.size() + server.wire.size() + tasks.size() > 0 && server.cause == null) {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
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
        assertThat(server.received.size()).isZero();
        assertThat(server.cause == CloseCause.RESET || client.cause == CloseCause.RESET)
                .as("passed=%s", passed)
                .isTrue();
    }
}
