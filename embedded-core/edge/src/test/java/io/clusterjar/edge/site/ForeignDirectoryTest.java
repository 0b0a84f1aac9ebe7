package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The third machine of a site starts with a directory that is not its own. */
@Tag("slow")
class ForeignDirectoryTest {
    @TempDir
    Path directory;

    private LoopbackSite newSite() {
        return new LoopbackSite(directory, machine -> machine.config("cluster-node-timeout", "1000"));
    }

    @Test
    void shouldServeEveryKeyAndNameTheMachineWhenItHasTheDirectoryOfAnotherSite() throws Exception {
        try (LoopbackSite site = newSite()) {
            fillAndStop(site, "theirs");
            for (int machine = 0; machine < LoopbackSite.MACHINES; machine++) {
                Files.move(directory.resolve("machine-" + machine), directory.resolve("other-" + machine));
            }
            fillAndStop(site, "ours");
            replaceThirdWith("other-2");

            site.startMachines();

            EdgeRedis first = site.machines.get(0);
            awaitReason(first, site.peers.get(2) + " (has the directory of another site");
            Poll.until(first + " is ready", () -> first.health().isReady());
            assertThat(Counters.KEYS)
                    .allSatisfy(key -> assertThat(first.client().get(key)).isEqualTo("ours"));
            awaitReason(site.machines.get(2), "has the directory of another site");
        }
    }

    @Test
    @Tag("long")
    void shouldServeEveryKeyAndNameTheCopyWhenOneHasACopyOfTheOthersDirectory() throws Exception {
        try (LoopbackSite site = newSite()) {
            fillAndStop(site, "ours");
            replaceThirdWith("machine-1");

            site.startMachines();

            for (EdgeRedis machine : site.machines) {
                awaitReason(machine, "has a copy of the directory of " + site.peers.get(1));
            }
            assertThat(Counters.KEYS)
                    .allSatisfy(key ->
                            assertThat(site.machines.get(0).client().get(key)).isEqualTo("ours"));

            site.machines.remove(2).close();
            Files.move(directory.resolve("machine-2"), directory.resolve("clone"));
            site.machines.add(site.start(2));
            site.awaitPlacement();
            assertThat(Counters.KEYS)
                    .allSatisfy(key ->
                            assertThat(site.machines.get(2).client().get(key)).isEqualTo("ours"));
        }
    }

    private static void fillAndStop(LoopbackSite site, String value) throws Exception {
        site.start();
        for (String key : Counters.KEYS) {
            site.machines.get(0).client().waitingForMajority().set(key, value);
        }
        site.close();
        site.machines.clear();
    }

    private void replaceThirdWith(String name) throws IOException {
        Path source = directory.resolve(name);
        Path target = directory.resolve("machine-2");
        Files.move(target, directory.resolve("replaced"));
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        }
    }

    private static void awaitReason(EdgeRedis machine, String text) throws Exception {
        Poll.until(machine + " reports: " + text, () -> {
            List<String> reasons = machine.health().reasons();
            return reasons.stream().anyMatch(reason -> reason.contains(text));
        });
    }
}
