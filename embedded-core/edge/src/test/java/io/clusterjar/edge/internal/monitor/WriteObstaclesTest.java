package io.clusterjar.edge.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.node.WriteObstacles;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.site.backup.RestoreNote;
import io.clusterjar.internal.deployment.OperationalState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Puts an edge node, in virtual time, into the states in which it accepts no writes, and checks its health. */
class WriteObstaclesTest {
    private final List<EdgeEvent> events = new CopyOnWriteArrayList<>();
    private final Monitor monitor = new Monitor("shop", List.of(events::add), false);
    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().config("appendonly", "yes").startStepped(1);
    private final ClusterNode node = redis.initialMaster();
    private AutoCloseable watcher;

    @BeforeEach
    void watch() {
        Handles.server(node).managedNode().definition().config().edge(new EdgeSettings.Machine(false, null, false));
        node.crash();
        node.restart();
        watcher = monitor.watch(Handles.deployment(redis), List.of(Handles.server(node)));
    }

    @AfterEach
    void close() throws Exception {
        watcher.close();
        monitor.close();
        redis.close();
    }

    private String healthAfter(long durationMs) {
        redis.clock().advance(Duration.ofMillis(durationMs));
        return monitor.health().toString();
    }

    private void assertWriteFails(String error) {
        assertThatThrownBy(() -> node.execute("SET", "k", "v")).hasMessageContaining(error);
        assertThat(OperationalState.of(Handles.server(node)).isWritable()).isFalse();
    }

    private void assertRecovers() {
        assertThat(healthAfter(3000)).isEqualTo("ready");
        assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");
    }

    @Test
    void shouldNotBeReadyAtMaxMemoryUnlessAKeyCanBeEvicted() {
        String reason = "has reached maxmemory, and maxmemory-policy allows no eviction";
        node.execute("SETRANGE", "large", "20000000", "x");
        node.execute("CONFIG", "SET", "maxmemory", "10mb");
        assertWriteFails("OOM");
        assertThat(healthAfter(300)).isEqualTo("not ready: node-1: " + reason);

        node.execute("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
        assertThat(healthAfter(5000)).isEqualTo("not ready: node-1: " + reason);
        assertWriteFails("OOM");

        node.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        assertRecovers();
        monitor.close();
        assertThat(events)
                .filteredOn(event -> event.type() == EdgeEvent.Type.HEALTH_CHANGED)
                .extracting(event -> event.level() + " " + event)
                .containsExactly("WARNING shop node-1: " + reason, "INFO shop node-1: resolved: " + reason);
    }

    @Test
    void shouldReportMaxMemoryWhenItWasReachedOnlyBetweenTwoSamples() {
        node.execute("CONFIG", "SET", "maxmemory", "1");
        assertWriteFails("OOM");
        node.execute("CONFIG", "SET", "maxmemory", "0");

        assertThat(healthAfter(1000)).contains("has reached maxmemory");
        assertRecovers();
    }

    @Test
    void shouldReportAPauseByItsLength() {
        node.execute("CLIENT", "PAUSE", "8000", "WRITE");
        assertWriteFails("paused");

        assertThat(healthAfter(ObstacleProblems.LONG_PAUSE_MS - 200)).isEqualTo("ready");
        assertThat(healthAfter(700)).isEqualTo("ready: node-1: writes are paused by CLIENT PAUSE");
        assertThat(healthAfter(4000)).isEqualTo("not ready: node-1: writes are paused by CLIENT PAUSE");
        assertRecovers();
    }

    @Test
    void shouldNotBeReadyWithTooFewReplicas() {
        node.execute("CONFIG", "SET", "min-replicas-to-write", "1");
        assertWriteFails("NOREPLICAS");
        assertThat(healthAfter(300)).isEqualTo("not ready: node-1: has fewer replicas than min-replicas-to-write");

        node.execute("CONFIG", "SET", "min-replicas-to-write", "0");
        assertRecovers();
    }

    @Test
    void shouldNotBeReadyAfterAFailedFsync() {
        Fault fault = node.disk().failFsync();
        node.execute("SET", "k", "v");
        assertThat(healthAfter(2000)).startsWith("not ready: node-1: cannot write the AOF");
        assertWriteFails("MISCONF");

        fault.close();
        assertRecovers();
    }

    @Test
    void shouldNotBeReadyAfterAFailedSave() {
        node.execute("CONFIG", "SET", "save", "3600 1");
        Fault fault = node.disk().full();
        node.execute("BGSAVE");
        assertThat(healthAfter(2000)).isEqualTo("not ready: node-1: the last RDB save failed");
        fault.close();
        assertWriteFails("MISCONF");

        node.execute("BGSAVE");
        assertRecovers();
    }

    @Test
    void shouldReportAnFsyncThatDoesNotReturn() {
        Fault fault = node.disk().slow(Duration.ofSeconds(20));
        node.execute("SET", "k", "v");
        assertThat(healthAfter(8000)).isEqualTo("ready: node-1: an fsync of the AOF has been running for more than 5s");

        fault.close();
        assertThat(healthAfter(20_000)).isEqualTo("ready");
    }

    @Test
    void shouldNotBeReadyWithThePartialDataOfAnInterruptedRestore() {
        node.execute("SET", "clusterjar:unfinished-restore", "Restoring my shop.rdb. The old data is in old.rdb");
        assertThat(healthAfter(300))
                .startsWith("not ready: node-1: a restore has not finished")
                .contains("restore 'my shop.rdb' --replace", "restore old.rdb --replace");

        node.execute("DEL", "clusterjar:unfinished-restore");
        assertRecovers();
    }

    @Test
    void shouldCountAnObstacleAsAnOutageOnlyWhereClientsDependOnIt() {
        long stallMs = ObstacleProblems.STALL_MS;
        WriteObstacles all = new WriteObstacles(
                true,
                true,
                false,
                new WriteObstacles.Pause("SHUTDOWN", false, stallMs),
                stallMs,
                true,
                RestoreNote.parse(new byte[0]),
                false,
                List.of(),
                false,
                DiskBudget.Level.ENOUGH,
                false);
        assertThat(ObstacleProblems.of(all, true, false))
                .hasSize(5)
                .allMatch(problem -> problem.impact() == Impact.NOT_READY);
        assertThat(ObstacleProblems.of(all, false, false))
                .hasSize(5)
                .allMatch(problem -> problem.impact() == Impact.DEGRADED);

        WriteObstacles reads = new WriteObstacles(
                false,
                false,
                false,
                new WriteObstacles.Pause("x", true, stallMs),
                0,
                false,
                null,
                false,
                List.of(),
                false,
                DiskBudget.Level.ENOUGH,
                false);
        assertThat(ObstacleProblems.of(reads, false, false))
                .containsExactly(new Problem(Impact.NOT_READY, ReasonCode.BLOCKED, "all commands are paused by x"));
        assertThat(ObstacleProblems.of(reads, false, true))
                .extracting(Problem::impact)
                .containsExactly(Impact.DEGRADED);
    }

    @Test
    void shouldKnowEveryCheckThatCanRejectAWrite() {
        String dependOnTheClient =
                "CONNECTION PROTECTED_COMMANDS AUTHENTICATION TRANSACTION PERMISSIONS SUBSCRIPTION REPLICA_LINK";
        String inHealth =
                "SLOTS SITE RESTORE MEMORY DISK AOF SPACE REPLICAS ROLE STALENESS LOADING BUSY PAUSE CONFIRMATION";

        assertThat(CommandCheck.Stage.values())
                .as("a new check needs a reason in the health of an edge machine")
                .extracting(Enum::name)
                .containsExactlyInAnyOrder((dependOnTheClient + " " + inHealth).split(" "));
    }
}
