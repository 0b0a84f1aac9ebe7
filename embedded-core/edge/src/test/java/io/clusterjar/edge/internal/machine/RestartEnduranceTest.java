package io.clusterjar.edge.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Machines;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.endurance.Endurance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A node whose restarts keep failing. The test replaces the supervisor's thread, to skip its back-off. */
@Tag("slow")
class RestartEnduranceTest {
    enum Obstacle {
        UNWRITABLE_DISK,
        MISSING_FILE,
        CRASH_AFTER_START
    }

    @ParameterizedTest
    @TieredSource(
            value = "CRASH_AFTER_START, 150",
            addsLong = {"UNWRITABLE_DISK, 1000", "MISSING_FILE, 300"})
    void shouldNotGrowWhenRestartsFail(Obstacle obstacle, int attempts, @TempDir Path directory) throws Exception {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            Machine machine = Machines.of(edge);
            Server node = machine.nodes().get(0);
            Objects.requireNonNull(machine.supervisor()).close();
            NodeSupervisor supervisor = new NodeSupervisor(machine);
            machine.nodeHandles().get(0).stop();
            if (obstacle == Obstacle.UNWRITABLE_DISK) {
                Files.createDirectory(directory.resolve("node-1/disk-probe.tmp"));
            } else if (obstacle == Obstacle.MISSING_FILE) {
                Files.delete(directory.resolve("node-1/appendonlydir/appendonly.aof.1.base.rdb"));
            }

            new Endurance(directory).firstRound(attempts).assertNoGrowthPer(() -> {
                supervisor.restartAll();
                if (obstacle == Obstacle.CRASH_AFTER_START) {
                    assertThat(node.isRunning()).isTrue();
                    machine.deployment()
                            .atSafepoint(() -> node.managedNode().host().fail(new AssertionError("a bug")));
                }
                machine.deployment().await().until("the node is down", () -> node.state() == NodeState.DOWN);
            });
        }
    }
}
