package io.clusterjar.compatibility.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalPart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a machine can move what it can hold, however the data is divided into keys. The property
 * {@code clusterjar.test.heap.seed} selects other data, and the pattern {@code clusterjar.test.heap.cases} selects
 * cases such as {@code HASH-CHRONICLE}.
 */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LimitedHeapTest {
    private static final long SEED = Long.getLong("clusterjar.test.heap.seed", 1);
    private static final long MB = 1 << 20;
    private static final int HEAP_MB = 96;
    private static final long HALF_BYTES = HEAP_MB * MB / 2;
    /** Leaves room for the second copy that a machine has while a slot moves. */
    private static final long QUARTER_BYTES = HALF_BYTES / 2;

    enum Storage {
        HEAP,
        CHRONICLE
    }

    @TempDir
    Path directory;

    static Stream<Arguments> cases() {
        return SeededData.shapes()
                .flatMap(shape -> Stream.of(Storage.values())
                        .filter(storage ->
                                (shape + "-" + storage).matches(System.getProperty("clusterjar.test.heap.cases", ".*")))
                        .map(storage -> Arguments.of(shape, storage)));
    }

    private Machines machines(Storage storage) {
        if (storage == Storage.CHRONICLE) {
            OptionalPart.CHRONICLE.assumeAvailable();
        }
        String options = " -XX:TieredStopAtLevel=1 -XX:+Use" + (SEED % 2 == 0 ? "G1" : "Serial") + "GC";
        return new Machines(
                directory,
                "-Xmx" + HEAP_MB + "m" + options,
                "-Xmx48m" + options,
                "--server-version redis-8.8 --modules all --config repl-diskless-sync-delay=0"
                        + (storage == Storage.HEAP ? "" : " --chronicle-entries 4000 --chronicle-average-bytes 30000"));
    }

    @Test
    void shouldCopyOneStreamOfHalfTheHeap() throws Exception {
        checkCopies("STREAM", Storage.HEAP);
    }

    @Tag("long")
    @Test
    void shouldMoveEveryTypeWithChronicleAndRefuseAHugeModuleValue() throws Exception {
        SeededData data = new SeededData("HALVING", QUARTER_BYTES, SEED);
        try (Machines machines = machines(Storage.CHRONICLE)) {
            startSite(machines, 2, 0);
            data.write(machines);
            Map<String, List<String>> written = machines.awaitCopies(data.names(), 1);

            addMachine(machines, 2, 0);

            assertThat(machines.awaitCopies(data.names(), 1)).isEqualTo(written);
            assertThat(machines.call(2, "DBSIZE")).isEqualTo(":" + written.size() + "\r\n");

            new SeededData("JSON", HEAP_MB * MB / 8, SEED).write(machines);
            assertThat(machines.tool(1, "remove-machine " + machines.address(2)))
                    .contains("a module's value of 1", "Raise -Xmx");
            assertThat(machines.awaitCopies(data.names(), 1)).isEqualTo(written);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("cases")
    void shouldBackUpRestoreResyncAndRestart(String shape, Storage storage) throws Exception {
        checkCopies(shape, storage);
    }

    private void checkCopies(String shape, Storage storage) throws Exception {
        SeededData data = new SeededData(shape, HALF_BYTES, SEED);
        try (Machines machines = machines(storage)) {
            machines.start(0, "");
            machines.awaitHealth();
            data.write(machines);
            machines.start(1, "--replica-of " + machines.address(0));
            changeUntilResynced(machines, data, 1);

            machines.call(0, "DEBUG", "CHANGE-REPL-ID"); // the next resync replaces the replica's data
            machines.call(0, "CLIENT", "KILL", "TYPE", "replica");
            changeUntilResynced(machines, data, 2);
            Map<String, List<String>> written = machines.awaitCopies(data.names(), 2);

            machines.tool(0, "backup backup.rdb");
            data.change(machines);
            machines.tool(0, "restore backup.rdb --replace");
            assertThat(machines.awaitCopies(data.names(), 2)).as("restored").isEqualTo(written);

            machines.await(
                    "a rewrite starts", () -> machines.call(0, "BGREWRITEAOF").contains("started"));
            machines.await("it ends", () -> machines.call(0, "INFO").contains("aof_rewrite_in_progress:0"));
            assertThat(machines.call(0, "INFO")).contains("aof_last_bgrewrite_status:ok");
            machines.kill(0);
            machines.start(0, "--backup-directory backups --backup-interval 6h --backup-keep 1");
            machines.await("the machine has verified its own backup", () -> {
                try (Stream<Path> files = Files.list(directory.resolve("backups"))) {
                    return files.anyMatch(file -> file.toString().endsWith(".rdb"));
                }
            });
            assertThat(machines.awaitCopies(data.names(), 2)).as("restarted").isEqualTo(written);
        }
    }

    private static void changeUntilResynced(Machines machines, SeededData data, int count) throws Exception {
        machines.await("full resync " + count + " ends", () -> {
            data.change(machines);
            String info = machines.call(0, "INFO");
            return info.contains("sync_full:" + count) && info.contains("state=online") && machines.areHealthy();
        });
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("cases")
    void shouldResizeASite(String shape, Storage storage) throws Exception {
        SeededData data = new SeededData(shape, QUARTER_BYTES, SEED);
        try (Machines machines = machines(storage)) {
            startSite(machines, 3, 2);
            data.write(machines);
            Map<String, List<String>> written = machines.awaitCopies(data.names(), 3);

            addMachine(machines, 3, 2);

            assertThat(machines.awaitCopies(data.names(), 3)).isEqualTo(written);
            assertThat(machines.call(0, "DBSIZE"))
                    .as("keys that have not moved")
                    .isEqualTo(":0\r\n");
        }
    }

    @Tag("long")
    @Test
    void shouldLeaveAKeyInItsShardWhenTwoCopiesDoNotFit() throws Exception {
        SeededData data = new SeededData("STREAM", HALF_BYTES, SEED);
        try (Machines machines = machines(Storage.HEAP)) {
            startSite(machines, 3, 2);
            data.write(machines);
            Map<String, List<String>> written = machines.awaitCopies(data.names(), 3);

            addMachine(machines, 3, 2);
            assertThat(machines.awaitCopies(data.names(), 3)).isEqualTo(written);

            machines.tool(0, "remove-machine " + machines.address(3));
            machines.kill(3);
            assertThat(machines.awaitCopies(data.names(), 3)).isEqualTo(written);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {15, 150})
    void shouldKeepOneStreamThroughEveryOperation(int streamMb) throws Exception {
        SeededData data = new SeededData("STREAM", streamMb * MB, SEED);
        Path home = Files.createDirectory(directory.resolve("stream-" + streamMb));
        try (Machines machines = new Machines(home, "-Xmx512m", "-Xmx64m", "")) {
            startSite(machines, 3, 2);
            data.write(machines);
            Map<String, List<String>> written = machines.awaitCopies(data.names(), 3);
            Map<String, Callable<?>> steps = new LinkedHashMap<>();
            steps.put("backup", () -> machines.tool(0, "backup backup.rdb"));
            steps.put("restore", () -> {
                data.change(machines);
                return machines.tool(0, "restore backup.rdb --replace");
            });
            steps.put("fourth machine", () -> {
                addMachine(machines, 3, 2);
                return assertThat(machines.call(0, "DBSIZE"))
                        .as("keys that have not moved")
                        .isEqualTo(":0\r\n");
            });
            steps.put("lost disk", () -> {
                machines.loseDisk(3);
                machines.startInSite(3, 4, 2);
                return machines.awaitCopies(data.names(), 3);
            });

            for (Map.Entry<String, Callable<?>> step : steps.entrySet()) {
                long startNs = System.nanoTime();
                step.getValue().call();
                Duration time = Duration.ofNanos(System.nanoTime() - startNs);
                assertThat(machines.awaitCopies(data.names(), 3))
                        .as(step.getKey())
                        .isEqualTo(written);
                System.out.printf(
                        "%d MB, %s: %d ms, peak RSS: %s%n",
                        streamMb, step.getKey(), time.toMillis(), machines.takePeaks());
            }
        }
    }

    private static void startSite(Machines machines, int count, int replicas) throws Exception {
        for (int machine = 0; machine < count; machine++) {
            machines.startInSite(machine, count, replicas);
        }
        machines.awaitHealth();
    }

    private static void addMachine(Machines machines, int machine, int replicas) throws Exception {
        machines.startInSite(machine, machine + 1, replicas);
        machines.await(
                "the new machine answers", () -> machines.call(machine, "PING").startsWith("+"));
        machines.tool(0, "add-machine " + machines.address(machine));
    }
}
