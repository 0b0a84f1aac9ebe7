package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.tcp.TcpPlatform;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedPortsPlatformTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReserveAPortOnlyWhenABoundPortRefusesConnections(boolean refuses) throws IOException {
        ReservedPorts reserved = new ReservedPorts(new TcpPlatform() {
            @Override
            public boolean refusesOnBoundPort() {
                return refuses;
            }
        });
        Address address;
        try (ServerSocketChannel free = TcpListener.bind("127.0.0.1", 0)) {
            address = new Address("127.0.0.1", free.socket().getLocalPort());
        }
        try {
            reserved.reserveIfRefusing(address, "node-1");

            assertThat(isBound(address)).isEqualTo(refuses);
        } finally {
            reserved.releaseAll();
        }
    }

    private static boolean isBound(Address address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(false);
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            return false;
        } catch (BindException e) {
            return true;
        }
    }
}
