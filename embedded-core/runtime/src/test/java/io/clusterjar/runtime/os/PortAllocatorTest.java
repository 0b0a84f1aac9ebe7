package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.tcp.TcpPlatform;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortAllocatorTest {
    private static final Address ANY = new Address("127.0.0.1", 0);

    private int next = Address.MAX_PORT;

    /** Simulates a system that assigns ephemeral ports sequentially, in a range too high for a bus port. */
    private ServerSocketChannel bindSequentially(String host, int port) {
        if (port != 0) {
            return TcpListener.bind(host, port);
        }
        while (true) {
            try {
                return TcpListener.bind(host, next--);
            } catch (UncheckedIOException e) {
                assertThat(e).hasMessageContaining("in use");
            }
        }
    }

    @Test
    void shouldFindPortsWhenEphemeralPortsAreTooHigh() throws IOException {
        PortAllocator ports = new PortAllocator(new ListenerRegistry(), this::bindSequentially);
        try (ServerSocketChannel first = ports.bind(ANY, true);
                ServerSocketChannel second = ports.bind(ANY, false)) {
            assertThat(first.socket().getLocalPort()).isLessThanOrEqualTo(55_535);
            assertThat(second.socket().getLocalPort())
                    .isLessThanOrEqualTo(55_535)
                    .isNotEqualTo(first.socket().getLocalPort());
        } finally {
            ports.reserved().releaseAll();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Address.BUS_PORT_OFFSET})
    void shouldSkipAPortWhenAnotherDeploymentHasReservedIt(int offset) throws IOException {
        int usual = allocate();
        ReservedPorts other = new ReservedPorts(TcpPlatform.SYSTEM);
        try {
            assertThat(other.reserve(ANY.withPort(usual + offset), "node-1")).isTrue();

            assertThat(allocate()).isNotEqualTo(usual);
        } finally {
            other.releaseAll();
        }
    }

    /** Returns the first port that a new allocator chooses, and frees it. */
    private int allocate() throws IOException {
        next = Address.MAX_PORT;
        PortAllocator ports = new PortAllocator(new ListenerRegistry(), this::bindSequentially);
        try (ServerSocketChannel channel = ports.bind(ANY, true)) {
            return channel.socket().getLocalPort();
        } finally {
            ports.reserved().releaseAll();
        }
    }
}
