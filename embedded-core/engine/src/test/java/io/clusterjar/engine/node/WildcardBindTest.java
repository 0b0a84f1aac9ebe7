package io.clusterjar.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.EngineFixture;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how wildcards in {@code bind} map to listening addresses. No socket is opened. */
class WildcardBindTest {
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, true, 0.0.0.0",
        "*, true, 0.0.0.0",
        "* -::*, true, ::",
        "* -::*, false, 0.0.0.0",
        "0.0.0.0 ::, true, ::",
        "::* *, true, ::",
        "0.0.0.0 ::1, true, 0.0.0.0 ::1"
    })
    void shouldListenOnIpv6OnlyWhenBindNamesIt(String bind, boolean hasIpv6, String expected) {
        ServerConfig config = new ServerConfig();
        config.set(ConfigKey.BIND, bind);
        EngineFixture fixture = new EngineFixture(List.of());

        ClientListeners listeners = new ClientListeners(
                new FakeNet(hasIpv6),
                config,
                new Address("127.0.0.1", 7000),
                fixture.engine().acceptor());

        assertThat(listeners.hosts()).containsExactly(expected.split(" "));
        config.set(ConfigKey.PORT, 7001);
        assertThat(listeners.hosts()).containsExactly(expected.split(" "));
    }

    private record FakeNet(boolean hasIpv6) implements Net {
        @Override
        public Binding listen(Listener listener, StreamAcceptor acceptor) {
            if (!hasIpv6 && listener.address().host().contains(":")) {
                throw new UncheckedIOException(new IOException("Address family not supported"));
            }
            return new Binding() {
                @Override
                public Address address() {
                    return listener.address();
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Stream connect(Listener listener, StreamHandler handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void configureTls(TlsSettings settings) {
            throw new UnsupportedOperationException();
        }
    }
}
