package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.api.support.WindowsDisk;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.runtime.DiskFactory;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes never rename, replace or delete a file that they have open, because Windows refuses that. */
class WindowsFileRulesTest {
    /** Five of these exceed the size from which a full sync goes through a file. */
    private static final String VALUE = "x".repeat(220_000);

    private final List<String> violations = new ArrayList<>();
    private final Map<String, Disk> disks = new HashMap<>();

    enum Interruption {
        RESET(redis -> redis.reset()),
        RESTART(redis -> redis.nodes().forEach(ClusterNode::restart)),
        RESTART_WITHOUT_DATA(redis -> redis.nodes().forEach(ClusterNode::restartWithoutData)),
        CRASH_AND_WIPE(redis -> {
            redis.nodes().forEach(ClusterNode::crash);
            redis.nodes().forEach(ClusterNode::restartWithoutData);
        }),
        NONE(redis -> redis.clock().advance(Duration.ofSeconds(30)));

        private final Consumer<EmbeddedRedis> action;

        Interruption(Consumer<EmbeddedRedis> action) {
            this.action = action;
        }
    }

    private EmbeddedRedis start(boolean valueStore) {
        DiskFactory windows = (name, memory, access) -> disks.computeIfAbsent(name, _ -> {
            WindowsDisk disk = new WindowsDisk(new MemoryDisk("/" + name, memory), violations);
            return valueStore ? disk.withValueStore(1000) : disk;
        });
        return EmbeddedRedis.builder()
                .replicas(1)
                .storage(TestHooks.storage(windows))
                .config("appendonly", "yes")
                .config("rdbcompression", "no")
                .startStepped(1);
    }

    private static void fill(ClusterNode master) {
        for (int i = 0; i < 5; i++) {
            master.execute("SET", "key:" + i, VALUE);
        }
    }

    @Test
    void shouldKeepTheCheckpointOfACleanStop() {
        try (EmbeddedRedis redis = start(true)) {
            ClusterNode master = redis.initialMaster();
            master.execute("SET", "a", "1");

            master.stop();

            assertThat(violations).isEmpty();
            assertThat(disks.get(master.name()).list()).contains("checkpoint", "ended-in-order");
        }
    }

    @ParameterizedTest
    @EnumSource(Interruption.class)
    void shouldCloseFilesFirstWhileACheckpointIsBeingSynced(Interruption interruption) {
        try (EmbeddedRedis redis = start(true)) {
            ClusterNode master = redis.initialMaster();
            fill(master);
            master.disk().slow(Duration.ofSeconds(5));
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(disks.get(master.name()).list()).contains("temp-checkpoint");

            interruption.action.accept(redis);
        }
        assertThat(violations).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Interruption.class)
    void shouldCloseFilesFirstDuringAnAofRewrite(Interruption interruption) {
        interruptDuring("BGREWRITEAOF", interruption);
    }

    @ParameterizedTest
    @EnumSource(Interruption.class)
    void shouldCloseFilesFirstDuringABackgroundSave(Interruption interruption) {
        interruptDuring("BGSAVE", interruption);
    }

    private void interruptDuring(String command, Interruption interruption) {
        try (EmbeddedRedis redis = start(false)) {
            ClusterNode master = redis.initialMaster();
            fill(master);
            master.execute("SAVE");
            master.disk().slow(Duration.ofSeconds(1));
            master.execute(command);
            redis.clock().advance(Duration.ofMillis(300));
            assertThat(master.execute("INFO", "persistence")).asString().contains("_in_progress:1");

            interruption.action.accept(redis);
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void shouldCloseFilesFirstDuringAFullResyncAndAReload() {
        try (EmbeddedRedis redis = start(false)) {
            ClusterNode replica = redis.node(1);
            fill(redis.initialMaster());

            replica.restartWithoutData();
            redis.clock().advance(Duration.ofSeconds(10));
            replica.execute("DEBUG", "RELOAD");
            replica.execute("DEBUG", "LOADAOF");

            assertThat(replica.keyCount()).isEqualTo(5);
        }
        assertThat(violations).isEmpty();
    }
}
