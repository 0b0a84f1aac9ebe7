package io.clusterjar.server;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import io.clusterjar.testing.endurance.VanishingClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A standalone server or sentinel under faults that last. */
@Tag("slow")
class ServerEnduranceTest {
    @TempDir
    Path directory;

    private Path config(String... lines) throws IOException {
        String common = "port " + FreePorts.next() + "\n";
        return Files.writeString(directory.resolve("server.conf"), common + String.join("\n", lines));
    }

    private Endurance endurance(InProcessServer server) {
        return new Endurance(directory)
                .firstRound(500)
                .withLog(() -> server.log().lines().count());
    }

    private static Endurance.Step nextSecond(InProcessServer server, BrokenPeer peer) {
        return peer.counting(1, () -> server.server().runtime().time().advance(Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotGrowWhenTheMasterOfAReplicaFails(Failure failure) throws Exception {
        try (BrokenPeer master = new BrokenPeer(failure);
                InProcessServer replica = InProcessServer.redis(config(
                        "replicaof 127.0.0.1 " + master.port(), "masterauth secret", "repl-timeout 5", "hz 1"))) {
            endurance(replica).assertNoGrowth(nextSecond(replica, master));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "RESET", "SILENT", "REJECTED"})
    void shouldNotGrowWhenTheMasterOfASentinelFails(Failure failure) throws Exception {
        try (BrokenPeer master = new BrokenPeer(failure);
                InProcessServer sentinel = InProcessServer.sentinel(config(
                        "sentinel monitor cart 127.0.0.1 " + master.port() + " 2",
                        "sentinel auth-pass cart secret",
                        "sentinel down-after-milliseconds cart 5000"))) {
            Endurance.Step step = nextSecond(sentinel, master);
            int rejectedPings = failure == Failure.REJECTED ? 1 : 0; // the connection stays open
            endurance(sentinel).assertNoGrowth(() -> step.run() + rejectedPings);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotGrowWhenClientsVanish(boolean sentinel) throws Exception {
        try (InProcessServer server = sentinel ? InProcessServer.sentinel(config()) : InProcessServer.redis(config())) {
            endurance(server)
                    .firstRound(250)
                    .assertNoGrowthPer(new VanishingClients(server.port(), VanishingClients.PROBES));
            endurance(server)
                    .firstRound(250)
                    .assertNoGrowthPer(new VanishingClients(server.port(), VanishingClients.SESSIONS));
        }
    }
}
