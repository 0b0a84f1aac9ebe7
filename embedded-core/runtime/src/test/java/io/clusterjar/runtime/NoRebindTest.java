package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.tcp.TcpPlatform;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Listeners on a system that cannot bind a port again while connections accepted on it are open. */
class NoRebindTest extends TwoHostFixture {
    @Override
    NodeRuntime create() {
        TcpPlatform windows = new TcpPlatform() {
            @Override
            public boolean rebindsWithOpenConnections() {
                return false;
            }
        };
        return new RealTimeRuntime("no-rebind", 42, 1, memory -> new Poller(memory, windows));
    }

    @Test
    void shouldKeepTheListenerOpenDuringABlackHole() throws IOException {
        Address at = listen(b, StreamPlane.CLIENT, true).address();
        try (Socket early = SocketSuite.open(at)) {
            assertThat(SocketSuite.roundTrip(early, "before")).isEqualTo("before");
            InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE);
            try (Socket late = SocketSuite.open(at)) {
                SocketSuite.send(late, "during");
                settle();
                assertThat(accepted).hasSize(1);

                cut.close();

                assertThat(SocketSuite.read(late, 6)).isEqualTo("during");
                assertThat(SocketSuite.roundTrip(early, "after")).isEqualTo("after");
            }
        }
    }
}
