package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The driver's observations of a machine that keeps failing, on blocking sockets like those of the outbox. */
@Tag("slow")
class ObserverEnduranceTest {
    @ParameterizedTest
    @TieredSource(
            value = "RESET, 60000",
            addsLong = {"REFUSED, 60000", "SILENT, 1", "REJECTED, 60000"})
    void shouldNotGrowWhenAPeerFails(Failure failure, int timeoutMs, @TempDir Path directory) throws Exception {
        var options = new SocketConnection.Options(
                timeoutMs, 1000, new SocketConnection.Login(List.of("secret"), true), null);
        try (BrokenPeer peer = new BrokenPeer(failure);
                NameResolver names = new NameResolver((name, onAnswer) -> {}, System::nanoTime);
                SocketAccess access = new SocketAccess(names, () -> options)) {
            Observer observer =
                    new Observer(new ClusterSettings(List.of(new Address("127.0.0.1", peer.port())), 1, 0, 0), access);

            new Endurance(directory)
                    .assertNoGrowth(peer.counting(
                            1,
                            () -> assertThat(observer.observe(null).missing()).hasSize(1)));
        }
    }
}
