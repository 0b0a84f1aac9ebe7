package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two machines return over real sockets, after the third has accepted their loss. */
@Tag("slow")
class ReturningMachinesTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepBothSidesAndFollowTheRemedyOfHealth() throws Exception {
        try (LoopbackSite site =
                new LoopbackSite(directory, machine -> machine.config("cluster-node-timeout", "1000"))) {
            site.start();
            Counters.KEYS.forEach(key -> site.machines.get(0).client().set(key, "old"));
            site.machines.remove(0).close();
            Counters.KEYS.forEach(key -> site.machines.get(0).client().set(key, "new"));
            site.machines.forEach(EdgeRedis::close);
            site.machines.clear();
            EdgeRedis alone = site.start(0);
            site.machines.add(alone);
            alone.acceptDataLoss();

            site.machines.add(site.start(1));
            site.machines.add(site.start(2));

            for (EdgeRedis machine : site.machines) {
                Poll.until(
                        machine + " reports the split",
                        () -> machine.health().reasonCodes().contains("SITE_SPLIT"));
            }
            Poll.until(alone + " is not ready", () -> !alone.health().isReady());
            assertValues(site.machines.get(1), "new");

            Path backup = directory.resolve("side.rdb");
            alone.backup(backup);
            alone.close();
            Files.move(directory.resolve("machine-0"), directory.resolve("given-up"));
            site.machines.set(0, site.start(0));
            site.machines.get(1).addMachine(site.peers.get(0));

            for (EdgeRedis machine : site.machines) {
                Poll.until(
                        machine + " is healthy",
                        () -> machine.health().reasons().isEmpty());
                assertValues(machine, "new");
            }
            try (EdgeRedis saved = EdgeRedis.builder(directory.resolve("saved"))
                    .restoreFrom(backup)
                    .start()) {
                assertValues(saved, "old");
            }
        }
    }

    private static void assertValues(EdgeRedis machine, String value) {
        assertThat(Counters.KEYS)
                .allSatisfy(key -> assertThat(machine.client().get(key)).isEqualTo(value));
    }
}
