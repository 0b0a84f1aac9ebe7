package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.testing.RespClient;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Formation, the cluster bus, replication, the handover and the client's redirects, all over TLS. */
@Tag("slow")
class TlsSiteTest {
    private final KeyRing keys = KeyRing.generate(List.of("127.0.0.1"));

    @AfterEach
    void deleteKeys() {
        keys.delete();
    }

    @Test
    void shouldServeEverySlotThroughRestartWhenLinksUseTls(@TempDir Path directory) throws Exception {
        try (LoopbackSite site = new LoopbackSite(directory, machine -> machine.password("secret")
                .tls(keys.serverFile(), keys.serverKeyFile(), keys.authorityFile()))) {
            site.start();
            EdgeClient client = site.machines.get(0).client();
            assertThat(client.execute("CONFIG", "GET", "tls-cluster")).isEqualTo(List.of("tls-cluster", "yes"));
            assertThat(client.execute("CONFIG", "GET", "tls-replication")).isEqualTo(List.of("tls-replication", "yes"));
            assertPlaintextIsRefused(site.port(1));

            long count;
            try (Counters counters = new Counters(client)) {
                counters.awaitProgress();
                site.machines.get(1).close();
                counters.awaitProgress();
                site.machines.set(1, site.start(1));
                site.awaitPlacement();
                count = counters.stop();
            }

            EdgeRedis edge = site.machines.get(1);
            EdgeClient confirming = edge.client().waitingForMajority().withTimeout(Duration.ofSeconds(20));
            confirming.set("order:42", "paid");
            for (EdgeRedis machine : site.machines) {
                assertThat(machine.client().get("order:42")).isEqualTo("paid");
                count++;
                for (String key : Counters.KEYS) {
                    assertThat(machine.client().waitingForReplicas(1).incr(key)).isEqualTo(count);
                }
            }
        }
    }

    private static void assertPlaintextIsRefused(int port) throws Exception {
        try (RespClient plain = new RespClient(new Socket(InetAddress.getByName("127.0.0.1"), port))) {
            assertThatThrownBy(() -> plain.call("PING"))
                    .isInstanceOfAny(UncheckedIOException.class, IllegalStateException.class);
        }
    }
}
