package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeCluster;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.testing.Poll;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DamagedSiteTest {
    private static final int KEYS = 30;

    @Test
    @Tag("long")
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

    @Test
    void shouldNameTheFilesAndStayDownWhenEveryNodesFileIsTruncated(@TempDir Path parent) throws Exception {
        Path directory = parent.resolve("shop data");
        try (LoopbackSite site = new LoopbackSite(directory, 0, machine -> machine)) {
            site.start();
            awaitHealth(site);
            site.machines.get(0).client().set("order", "paid");
            site.machines.forEach(EdgeRedis::close);
            site.machines.clear();
            for (int i = 0; i < LoopbackSite.MACHINES; i++) {
                Files.write(directory.resolve("machine-" + i + "/node-1/nodes.conf"), new byte[0]);
            }

            site.startMachines();

            EdgeRedis first = site.machines.get(0);
            String place = directory.resolve("machine-2") + File.separator + "node-*/damaged-* on " + site.peers.get(2);
            Poll.until(
                    "health names the files",
                    () -> first.health().reasons().stream().anyMatch(reason -> reason.contains(place)));
            assertThat(first.health().isReady()).isFalse();

            EdgeCluster.acceptDataLoss(Upstream.at("127.0.0.1", site.port(1)));

            awaitHealth(site);
            assertThat(first.client().get("order")).isNull();
        }
        List<String> rescued = new ArrayList<>();
        for (int i = 0; i < LoopbackSite.MACHINES; i++) {
            Path rescue = parent.resolve("rescue-" + i);
            Files.move(
                    directory.resolve("machine-" + i + "/node-1/damaged-1.appendonlydir"),
                    Files.createDirectories(rescue.resolve("node-1")).resolve("appendonlydir"));
            try (EdgeRedis single = EdgeRedis.builder(rescue).start()) {
                rescued.add(single.client().get("order"));
            }
        }
        assertThat(rescued).containsOnlyOnce("paid");
    }

    private static void awaitHealth(LoopbackSite site) throws Exception {
        Poll.until(
                "no machine has a reason",
                () -> site.machines.stream()
                        .allMatch(machine -> machine.health().reasons().isEmpty()));
    }
}
