package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.api.support.FailingDisk;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Fails each disk operation of a save, a rewrite and a full resync in turn, while a client writes. */
@Tag("slow")
class DiskErrorSweepTest {
    /** Five of these exceed the size from which a full resync goes through a file. */
    private static final String LARGE = "x".repeat(220_000);

    private static final int MAX_OPERATIONS = 200;

    enum Task {
        BGSAVE,
        BGREWRITEAOF,
        SEND_RESYNC,
        RECEIVE_RESYNC
    }

    static Stream<Arguments> cases() {
        return Stream.of(Task.values())
                .flatMap(task -> Stream.of("always", "everysec")
                        .flatMap(fsync -> Stream.of(1, Integer.MAX_VALUE).map(it -> Arguments.of(task, fsync, it))));
    }

    @ParameterizedTest(name = "{0}, appendfsync {1}, {2} errors")
    @MethodSource("cases")
    void shouldKeepEveryAcknowledgedWriteWhenAnyOperationFails(Task task, String fsync, int errors) {
        int passes = 0;
        while (new Trial(task, fsync).run(passes, errors)) {
            assertThat(++passes).isLessThan(MAX_OPERATIONS);
        }
        assertThat(passes).as("operations that were failed").isGreaterThan(3);
    }

    private static final class Trial {
        private final Map<String, FailingDisk> disks = new HashMap<>();
        private final List<String> acknowledged = new ArrayList<>();
        private final Task task;
        private final boolean fsyncsAlways;
        private final EmbeddedRedis redis;
        private final ClusterNode master;
        private final ClusterNode victim;
        private final FailingDisk disk;

        Trial(Task task, String fsync) {
            this.task = task;
            fsyncsAlways = fsync.equals("always");
            redis = EmbeddedRedis.builder()
                    .replicas(isResync() ? 1 : 0)
                    .storage(TestHooks.storage((name, memory, access) ->
                            disks.computeIfAbsent(name, _ -> new FailingDisk(new MemoryDisk("/" + name, memory)))))
                    .config("appendonly", "yes")
                    .config("appendfsync", fsync)
                    .config("rdbcompression", "no")
                    .config("replica-ignore-disk-write-errors", "yes")
                    .startStepped(1);
            master = redis.initialMaster();
            victim = task == Task.RECEIVE_RESYNC ? redis.node(1) : master;
            disk = disks.get(victim.name());
        }

        /** Returns false if the task needs no more than {@code passes} operations. */
        boolean run(int passes, int errors) {
            try (redis) {
                for (int i = 0; i < 5; i++) {
                    write("large:" + i, isResync() ? LARGE : "x");
                }
                redis.clock().advance(Duration.ofSeconds(2));
                disk.failAfter(passes, errors);
                startTask();
                for (int i = 0; i < 3; i++) {
                    write("during:" + i, "x");
                    redis.clock().advance(Duration.ofSeconds(1));
                }
                disk.repair();
                check();
                return !disk.failed().isEmpty();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("After " + passes + " operations, these failed: " + disk.failed(), e);
            }
        }

        private boolean isResync() {
            return task == Task.SEND_RESYNC || task == Task.RECEIVE_RESYNC;
        }

        private void startTask() {
            if (isResync()) {
                master.execute("DEBUG", "CHANGE-REPL-ID");
                master.execute("CLIENT", "KILL", "TYPE", "replica");
            } else {
                succeeds(task.name());
            }
        }

        private void write(String key, String value) {
            if (succeeds("SET", key, value)) {
                acknowledged.add(key);
            }
        }

        private boolean succeeds(String... command) {
            try {
                master.execute(command);
                return true;
            } catch (IllegalStateException | UncheckedIOException e) {
                assertThat(disk.failed()).as("a disk error before %s", e).isNotEmpty();
                return false;
            }
        }

        private void check() {
            if (fsyncsAlways) {
                losePower(victim); // before the node can repair its files
            }
            redis.clock().advance(Duration.ofSeconds(80)); // as in Redis, three failed rewrites cause a 60s pause
            for (ClusterNode node : redis.nodes()) {
                assertHasAllWrites(node);
                assertThat((String) node.execute("INFO", "persistence"))
                        .contains("rdb_bgsave_in_progress:0", "aof_rewrite_in_progress:0", "aof_last_write_status:ok");
            }
            losePower(victim);
            assertHasAllWrites(victim);
        }

        private static void losePower(ClusterNode node) {
            if (node.isRunning()) {
                node.crash(CrashMode.POWER_LOSS);
            }
            node.restart();
        }

        private void assertHasAllWrites(ClusterNode node) {
            assertThat(acknowledged)
                    .filteredOn(key -> node.execute("GET", key) == null)
                    .as("keys that %s has lost", node.name())
                    .isEmpty();
        }
    }
}
