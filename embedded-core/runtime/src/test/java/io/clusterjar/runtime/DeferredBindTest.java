package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** Binds a name that resolves to loopback only later, which is retried like an address that is not assigned. */
class DeferredBindTest {
    private static final Net.StreamAcceptor NO_CLIENTS = stream -> {
        throw new AssertionError("unexpected client");
    };

    private final RealTimeRuntime runtime = new RealTimeRuntime("DeferredBindTest", 42);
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
                        () -> runtime.bindProblems().toString().contains(text), Duration.ofSeconds(60), Duration.ZERO))
                .as("%s contains %s", runtime.bindProblems(), text)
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

    @Test
    void shouldStopRetryingWhenTheNodeDies() {
        listenWhenAssigned("box.test", 0);
        assertThat(runtime.bindProblems()).hasSize(1);

        node.kill();

        assertThat(runtime.bindProblems()).isEmpty();
    }

    @Test
    void shouldFailAtOnceWhenTheListenerMayNotWait() {
        Listener listener = Listener.ofClients(new Address("box.test", 0));

        assertThatThrownBy(() -> runtime.call(node, () -> node.net().listen(listener, NO_CLIENTS)))
                .hasMessageContaining("the name does not resolve");
        assertThat(runtime.bindProblems()).isEmpty();
    }
}
