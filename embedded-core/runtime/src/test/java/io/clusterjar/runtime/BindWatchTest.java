package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Binds a name whose loopback address appears later or changes, as an address from DHCP does. */
class BindWatchTest {
    private static final Net.StreamAcceptor NO_CLIENTS = stream -> {
        throw new AssertionError("unexpected client");
    };

    private final RealTimeRuntime runtime = new RealTimeRuntime("BindWatchTest", 42);
    private final NodeHost node = runtime.createHost("a");
    private volatile List<String> addresses = List.of();

    @BeforeEach
    void useFakeNames() {
        runtime.useInProduction();
        runtime.names().use((name, onAnswer) -> onAnswer.accept(addresses));
    }

    @AfterEach
    void closeRuntime() {
        runtime.close();
    }

    private void listenWhenAssigned(String host, int port) {
        runtime.call(
                node, () -> node.net().listenWhenAssigned(Listener.ofClients(new Address(host, port)), NO_CLIENTS));
    }

    private void awaitProblems(String text) {
        assertThat(runtime.await(
                        () -> runtime.binds().outages().toString().contains(text),
                        Duration.ofSeconds(60),
                        Duration.ZERO))
                .as("%s contains %s", runtime.binds().outages(), text)
                .isTrue();
    }

    @Tag("slow")
    @Test
    void shouldRetryUntilTheAddressExistsAndItsPortIsFree() throws IOException {
        int port;
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = other.getLocalPort();
            listenWhenAssigned("box.test", port);
            awaitProblems("the bind address box.test is not assigned");

            addresses = List.of("127.0.0.1");
            awaitProblems("cannot listen on 127.0.0.1:" + port);
        }
        awaitProblems("[]");

        assertThatThrownBy(() -> listenWhenAssigned("127.0.0.1", port))
                .as("a port in use is not waited for")
                .isInstanceOf(UncheckedIOException.class);
    }

    @Tag("slow")
    @Test
    void shouldMoveTheListenerWhenItsNameMoves() {
        assumeTrue(canBind("127.0.0.2", 0), "needs a second loopback address");
        addresses = List.of("127.0.0.1");
        Listener listener = Listener.ofClients(new Address("box.test", 0));
        int port = runtime.call(node, () -> node.net().listenWhenAssigned(listener, NO_CLIENTS))
                .address()
                .port();

        addresses = List.of("127.0.0.2");

        assertThat(runtime.await(() -> canBind("127.0.0.1", port), Duration.ofSeconds(20), Duration.ZERO))
                .isTrue();
        assertThat(canBind("127.0.0.2", port)).isFalse();
    }

    private static boolean canBind(String host, int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getByName(host)).close();
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    @Test
    void shouldStopRetryingWhenTheNodeDies() {
        listenWhenAssigned("box.test", 0);
        assertThat(runtime.binds().outages()).hasSize(1);

        node.kill();

        assertThat(runtime.binds().outages()).isEmpty();
    }

    @Test
    void shouldFailAtOnceWhenTheListenerMayNotWait() {
        Listener listener = Listener.ofClients(new Address("box.test", 0));

        assertThatThrownBy(() -> runtime.call(node, () -> node.net().listen(listener, NO_CLIENTS)))
                .hasMessageContaining("the name does not resolve");
        assertThat(runtime.binds().outages()).isEmpty();
    }
}
