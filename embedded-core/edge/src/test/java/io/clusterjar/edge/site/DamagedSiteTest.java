package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.testing.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DamagedSiteTest {
    private static final int KEYS = 30;

    @Test
    void shouldRecoverBothNodesOfADamagedMachineFromItsPeers(@TempDir Path directory) throws Exception {
        List<EdgeEvent> events = new CopyOnWriteArrayList<>();
        try (LoopbackSite site = new LoopbackSite(directory, machine -> machine.listener(events::add))) {
            site.start();
            awaitHealth(site);
            for (int i = 0; i < KEYS; i++) {
                site.machines.get(0).client().waitingForMajority().set("order:" + i, "paid");
            }
            site.machines.get(2).close();
            Files.write(directory.resolve("machine-2/node-1/nodes.conf"), new byte[512]);
            try (var files =
                    Files.newDirectoryStream(directory.resolve("machine-2/node-2/appendonlydir"), "*.incr.aof")) {
                Files.write(files.iterator().next(), new byte[0]);
            }

            site.machines.set(2, site.start(2));

            site.awaitPlacement();
            awaitHealth(site);
            for (int i = 0; i < KEYS; i++) {
                assertThat(site.machines.get(2).client().get("order:" + i)).isEqualTo("paid");
            }
        }
        assertThat(events)
                .filteredOn(event -> event.type() == EdgeEvent.Type.FILES_DAMAGED)
                .extracting(event -> event.machine() + " " + event.node().orElseThrow())
                .containsExactly("machine-2 node-1", "machine-2 node-2");
    }

    private static void awaitHealth(LoopbackSite site) throws Exception {
        Poll.until("no machine has a reason", () -> site.machines.stream()
                .allMatch(machine -> machine.health().reasons().isEmpty()));
    }
}
