package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Restores of a site, with faults between their requests. */
@Tag("slow")
class RestoreSimulationTest extends TransferFixture {
    /** Leaves a backup with the value {@code old}, and a site with the value {@code new} and one more key. */
    private void startWithNewerData() {
        start(3);
        backUp();
        fill("new");
        execute("SET", "later", "new");
        execute("SET", OUTBOX_KEY, "event");
    }

    private void assertIsRestored() throws IOException {
        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", "later")).isNull();
        assertThat(execute("GET", MARKER)).isNull();
        assertThat(execute("GET", OUTBOX_KEY)).isEqualTo("event");
        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsLong = "false")
    void shouldRefuseAnElementAboveATenthOfTheHeapInTheFileOrTheOldData(boolean inFile) {
        startWithNewerData();
        execute("RPUSH", "scans", "x".repeat(2_000_000));
        if (inFile) {
            backUp();
            execute("DEL", "scans");
        }
        heapBytes = 19_000_000;
        before("CLEAR", 1, TransferFixture::kill);

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("scans", "cannot be divided", "The data is unchanged");
        assertThat(items()).containsOnly("new");

        heapBytes = 21_000_000;
        beforeRequest = (node, request) -> {};
        restore();
        assertThat(execute("LLEN", "scans")).isEqualTo(inFile ? "1" : "0");
    }

    @Test
    @Tag("long")
    void shouldSpreadTheMastersOnlyAfterTheRestore() throws Exception {
        startWithNewerData();
        site.close(1);
        site.start(1, false);
        site.run(3000);
        AtomicInteger writes = new AtomicInteger();
        beforeRequest =
                (node, request) -> site.run(request.equals("WRITE") && writes.incrementAndGet() <= 3 ? 15_000 : 0);

        restore();

        assertThat(writes).as(site::describe).hasValue(3); // one for each master
        site.awaitPlacement(3);
        assertIsRestored();
    }

    @Test
    void shouldKeepTheRestoredDataWhenThePowerFailsAtOnce() throws IOException {
        site = new SimulatedSite(1, 3, 3, 1, false, builder -> builder.config("appendfsync", "no"));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        fill("old");
        backUp();
        fill("new");

        restore();
        IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));

        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", MARKER)).isNull();
    }

    @ParameterizedTest
    @TieredSource(
            value = "WRITE",
            addsLong = {"HOLD", "CLEAR"})
    void shouldFinishTheRestoreWhenAMachineRestarts(String request) throws IOException {
        startWithNewerData();
        site.run(1000);
        before(request, 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.start(1, false);
        });

        assertThat(restore().oldData()).isEqualTo(oldData());

        assertIsRestored();
    }

    @Test
    void shouldRejectClientsDuringARestoreAndRefuseBackupsWhenItWasKilled() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            assertThatThrownBy(() -> site.cluster.masterOf("later").execute("GET", "later"))
                    .hasMessageContaining("LOADING A backup is being restored");
            site.run(10_000);
            assertThat(site.health(0).reasons().toString()).contains("a restore");
            kill(node);
        });
        assertThatThrownBy(this::restore).hasRootCauseInstanceOf(Killed.class);
        Path second = directory.resolve("second.rdb");
        execute("SET", "between", "1");
        before("WRITE", 2, TransferFixture::kill);
        assertThatThrownBy(() -> LiveRestore.run(caller(), file(), second)).hasRootCauseInstanceOf(Killed.class);
        assertThat(contentOf(second)).containsKey("between");

        assertThat(execute("GET", MARKER)).contains(file().toString(), oldData().toString());
        site.run(1000);
        assertThat(IntStream.range(0, site.machines()).mapToObj(site::health))
                .filteredOn(health -> !health.isReady())
                .anySatisfy(health -> assertThat(health.toString())
                        .containsSubsequence(
                                "a restore has not finished",
                                "finish it",
                                "site.rdb",
                                "--replace --member",
                                "undo it",
                                "old.rdb",
                                "second.rdb"));
        assertThatThrownBy(this::backUp).hasMessageContaining("a restore has not finished");
        assertThatThrownBy(() -> LiveRestore.run(caller(), file(), null))
                .hasMessageContaining("the data of a restore that has not finished");
        assertThatThrownBy(this::restore).hasMessageContaining("already exists");

        assertThat(LiveRestore.run(caller(), file(), directory.resolve("partial.rdb"))
                        .warnings())
                .anyMatch(warning -> warning.contains("partial.rdb has only the data of a restore"));
        assertIsRestored();
    }

    @Test
    @Tag("long")
    void shouldChangeNothingWhenAShardCannotConfirmWrites() {
        startWithNewerData();
        site.run(1000);
        site.crash(1, CrashMode.PROCESS);
        site.run(20_000);

        assertThatThrownBy(this::restore).hasMessageContainingAll("cannot confirm writes", "The data is unchanged");

        site.start(1, false);
        site.awaitPlacement(3);
        assertThat(items()).containsOnly("new");
    }

    @Test
    @Tag("long")
    void shouldNameTheOldDataWhenTheSiteFailsForGoodDuringARestore() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.crash(2, CrashMode.PROCESS);
        });

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("MAY BE INCOMPLETE", oldData().toString());

        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }

    @Test
    void shouldSaveTheWritesOfClientsWhenTheRestoreStartsAgain() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> execute("SET", "sale", "1")); // succeeds once the stalled session has ended

        LiveRestore.Result result = restore();

        Path interim = directory.resolve("old-interim-1.rdb");
        assertThat(result.warnings()).singleElement().asString().contains(interim.toString());
        assertThat(contentOf(interim)).containsEntry("sale", "1");
        assertIsRestored();
    }

    @Test
    void shouldBringTheOldDataBackBeforeClientsReturnWhenTheToolFails() throws IOException {
        startWithNewerData();
        for (String request : List.of("CLEAR", "WRITE", "FORCE")) {
            before(request, 2, node -> {
                throw new OutOfMemoryError("Java heap space");
            });
            assertThatThrownBy(this::restore)
                    .hasMessageContaining("-Xmx")
                    .hasMessageEndingWith("restored from " + oldData());
            assertHasOldData();
        }
        before("WRITE", 2, node -> {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted");
        });
        assertThatThrownBy(this::restore).hasMessageEndingWith("restored from " + oldData());
        assertThat(Thread.interrupted()).isTrue();
        assertHasOldData();
    }

    private void setHeapFull(boolean full) {
        for (ClusterNode node : site.cluster.nodes()) {
            Server server = Handles.server(node);
            server.deployment().launcher().machineFaults().fillHeap(server.managedNode(), full);
        }
    }

    private void assertHasOldData() throws IOException {
        assertThat(items()).containsOnly("new");
        assertThat(execute("GET", MARKER)).isNull();
        Files.delete(oldData());
    }

    @Test
    @Tag("long")
    void shouldWaitForAFullHeapAndUndoDespiteIt() throws IOException {
        startWithNewerData();
        setHeapFull(true);

        assertThatThrownBy(this::restore).hasMessageContainingAll("Java heap", "The old data has been restored");
        assertHasOldData();

        before("WRITE", 10, node -> setHeapFull(false));
        assertThat(restore().warnings()).isEmpty();
        assertIsRestored();
    }

    @Test
    void shouldKeepTheEventsOnEveryCopyWhenASiteIsFlushed() {
        start(3);
        List<String> lists = IntStream.range(0, 12)
                .mapToObj(tag -> "clusterjar:outbox:{" + tag + "}")
                .toList();
        lists.forEach(list -> execute("RPUSH", list, "first", "second"));

        site.cluster.masters().forEach(master -> master.execute("FLUSHALL"));
        site.run(2000);
        assertThat(site.cluster.nodes().stream()
                        .mapToLong(ClusterNode::keyCount)
                        .sum())
                .isEqualTo(2L * lists.size());
        IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.PROCESS));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));

        assertThat(lists).allSatisfy(list -> assertThat(execute("LLEN", list)).isEqualTo("2"));
        assertThat(items()).containsOnlyNulls();
    }
}
