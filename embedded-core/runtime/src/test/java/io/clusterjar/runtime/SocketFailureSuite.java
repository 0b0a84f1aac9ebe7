package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.tcp.SilentPort;
import io.clusterjar.runtime.tcp.TcpPlatform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a real socket is released however it ends, and that its handler is notified at most once. */
abstract class SocketFailureSuite extends SocketSuite {
    /** Exceeds the kernel's buffers. */
    private static final int LARGE_BYTES = 32 << 20;

    /** The ways in which a node ends a stream. */
    enum Ending {
        CLOSE,
        CLOSE_NOW,
        RESET,
        KILL
    }

    private void end(StreamRecorder recorder, Ending ending) {
        runtime.atSafepoint(
                switch (ending) {
                    case CLOSE -> recorder.stream::close;
                    case CLOSE_NOW -> recorder.stream::closeNow;
                    case RESET -> recorder.stream::reset;
                    case KILL -> a::kill;
                });
    }

    private static SilentPort silence(Address at) {
        return SilentPort.open(at, List.of(), TcpPlatform.SYSTEM);
    }

    private StreamRecorder connectAndWrite(ServerSocket server, int lengthBytes) {
        StreamRecorder client = connect(a, addressOf(server), StreamPlane.REPLICATION);
        await(() -> client.events.contains("open"));
        write(a, client, "x".repeat(lengthBytes));
        settle();
        return client;
    }

    private static ServerSocket outsideServer() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    }

    private static Address addressOf(ServerSocket server) {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    private static Address closedPort() throws IOException {
        try (ServerSocket server = outsideServer()) {
            return addressOf(server);
        }
    }

    private void await(BooleanSupplier condition) {
        assertThat(runtime.await(condition, Duration.ofMinutes(1), Duration.ZERO))
                .isTrue();
    }

    private void assertReleased(StreamRecorder recorder, String... events) {
        await(() -> !recorder.stream.isOpen());
        settle();
        assertThat(runtime.query(a::hasLingeringSockets))
                .as("the host keeps the stream")
                .isFalse();
        advance(Duration.ofHours(1));
        assertThat(recorder.events).containsExactly(events);
    }

    @Test
    void shouldReleaseASocketWhenItsConnectIsRefused() throws IOException {
        assertReleased(connect(a, closedPort(), StreamPlane.BUS), "REFUSED");
    }

    @Test
    void shouldReleaseASocketWhenItsAddressIsInvalid() {
        assertReleased(connect(a, new Address("[invalid]", 1), StreamPlane.BUS), "REFUSED");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @SuppressWarnings("try") // the port only has to exist
    void shouldReleaseASocketWhenItsConnectTimesOut() throws IOException {
        Address at = closedPort();
        try (SilentPort silent = silence(at)) {
            StreamRecorder client = connect(a, at, StreamPlane.BUS);
            advance(Duration.ofSeconds(127));
            assertReleased(client, "TIMED_OUT");
        }
    }

    @ParameterizedTest
    @EnumSource
    @EnabledOnOs(OS.LINUX)
    @SuppressWarnings("try") // the port only has to exist
    void shouldReleaseASocketThatEndsWhileConnecting(Ending ending) throws IOException {
        Address at = closedPort();
        try (SilentPort silent = silence(at)) {
            StreamRecorder client = connect(a, at, StreamPlane.REPLICATION);
            write(a, client, "PING");
            settle();
            end(client, ending);
            assertReleased(client);
        }
    }

    @Test
    void shouldReleaseASocketThatThePeerCloses() throws IOException {
        try (ServerSocket server = outsideServer()) {
            StreamRecorder client = connectAndWrite(server, 0);
            server.accept().close();
            assertReleased(client, "open", "END_OF_STREAM");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, LARGE_BYTES})
    void shouldReleaseASocketThatThePeerResets(int unreadBytes) throws IOException {
        try (ServerSocket server = outsideServer()) {
            StreamRecorder client = connectAndWrite(server, unreadBytes);
            try (Socket peer = server.accept()) {
                peer.setSoLinger(true, 0);
            }
            assertReleased(client, "open", "RESET");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSE_NOW", "RESET", "KILL"})
    void shouldReleaseASocketThatEndsWhileThePeerReadsNothing(Ending ending) throws IOException {
        try (ServerSocket server = outsideServer()) {
            StreamRecorder client = connectAndWrite(server, LARGE_BYTES);
            end(client, ending);
            assertReleased(client, "open");
        }
    }

    @Test
    void shouldReleaseAClosedSocketWhenThePeerResetsBeforeItHasReadEverything() throws IOException {
        try (ServerSocket server = outsideServer()) {
            StreamRecorder client = connectAndWrite(server, LARGE_BYTES);
            end(client, Ending.CLOSE);
            try (Socket peer = server.accept()) {
                peer.setSoLinger(true, 0);
            }
            await(() -> !a.hasLingeringSockets());
            assertReleased(client, "open");
        }
    }

    @Test
    void shouldReleaseAnAcceptedSocketWhenTheClientCloses() throws IOException {
        try (Socket client = open(echo(a))) {
            assertThat(roundTrip(client, "x")).isEqualTo("x");
        }
        assertReleased(server(), "x", "END_OF_STREAM");
    }

    @Test
    void shouldReleaseAnAcceptedSocketWhenTheClientResets() throws IOException {
        try (Socket client = open(echo(a))) {
            assertThat(roundTrip(client, "x")).isEqualTo("x");
            client.setSoLinger(true, 0);
        }
        assertReleased(server(), "x", "RESET");
    }
}
