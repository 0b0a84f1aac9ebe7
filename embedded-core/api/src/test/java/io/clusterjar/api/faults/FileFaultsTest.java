package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.StartFailedException;
import io.clusterjar.Storage;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that damage, delete or roll back a node's files. */
class FileFaultsTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .config("appendonly", "yes")
            .config("appendfsync", "always")
            .startStepped(1);
    private final ClusterNode node = redis.node(0);

    @BeforeEach
    void write() {
        node.execute("SET", "key", "first");
        node.execute("SET", "key", "second");
    }

    @AfterEach
    void close() {
        redis.close();
    }

    private Fault inject(String text) {
        return redis.inject(FaultSpec.parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            damage-file node-1 mode=torn-tail                  | first
            damage-file node-1 mode=torn-tail bytes=16777216   |
            damage-file node-1 mode=changed-byte bytes=3       | secone
            damage-file node-1 mode=empty                      |
            lose-disk node-1                                   |
            """)
    void shouldLoadWhatIsLeftWhenHealed(String text, String value) {
        Fault fault = inject(text);
        assertThat(node.isRunning()).isFalse();
        assertThat(redis.faults()).containsExactly("crash node-1", text);

        fault.close();

        assertThat(node.execute("GET", "key")).isEqualTo(value);
        assertThat(redis.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zeroed-tail bytes=36", "extra-zeros", "missing", "changed-byte file=*.base.rdb bytes=1"})
    void shouldNotStartUntilResetWhenRedisRejectsTheFile(String mode) {
        Fault fault = inject("damage-file node-1 mode=" + mode);

        assertThatThrownBy(fault::close).isInstanceOf(StartFailedException.class);

        redis.reset();
        assertThat(node.execute("DBSIZE")).isEqualTo(0L);
        assertThat(redis.faults()).isEmpty();
    }

    @Test
    void shouldLeaveTheNodeDownWhenAnotherFaultHasStoppedIt() {
        Fault full = inject("full-disk node-1");
        Fault crash = node.crash(CrashMode.POWER_LOSS);

        inject("damage-file node-1 mode=torn-tail").close();
        assertThat(node.isRunning()).isFalse();

        full.close();
        crash.close();
        assertThat(node.execute("GET", "key")).isEqualTo("first");
    }

    @Test
    void shouldEndWhenTheNodeIsRestarted() {
        Fault fault = inject("lose-disk node-1");

        node.restart();
        node.crash();

        assertThat(fault.isActive()).isFalse();
        fault.close();
        assertThat(node.isRunning()).isFalse();
    }

    @Test
    void shouldReturnToTheCopyAtEachStopUntilHealed() {
        Fault rollback = inject("rollback-disk node-1");
        for (CrashMode mode : CrashMode.values()) {
            node.execute("SET", "key", "third");
            node.execute("BGREWRITEAOF");
            redis.clock().advance(Duration.ofSeconds(1));
            node.crash(mode).close();
            assertThat(node.execute("GET", "key")).isEqualTo("second");
        }

        node.execute("SET", "key", "fourth");
        rollback.close();
        node.restart();
        assertThat(node.execute("GET", "key")).isEqualTo("fourth");
    }

    @ParameterizedTest
    @CsvSource({"rollback-disk, 1", "lose-disk, 2"})
    void shouldReportTheLostWritesWhenRequestsAreRecorded(String kind, int lost) throws IOException {
        try (EmbeddedRedis recorded = EmbeddedRedis.builder()
                        .config("appendonly", "yes")
                        .config("appendfsync", "always")
                        .recordRequests(true)
                        .start();
                RespClient client = new RespClient(
                        new Socket(recorded.node(0).host(), recorded.node(0).port()))) {
            client.call("SET", "old", "1");
            Fault rollback = recorded.inject(FaultSpec.parse("rollback-disk node-1"));
            client.call("SET", "new", "1");
            recorded.node(0).crash();
            rollback.close();
            if (kind.equals("lose-disk")) {
                recorded.inject(FaultSpec.parse("lose-disk node-1"));
            }
            recorded.healAll();

            assertThat(recorded.lostWrites())
                    .hasSize(lost)
                    .anyMatch(write -> write.args().contains("new"));
        }
    }

    @Test
    void shouldApplyInAPlanAndSkipAMissingFile() {
        redis.chaos(FaultPlan.parse("""
                @0s+1s damage-file node-1 mode=missing file=dump.rdb
                @1s+1s damage-file node-1 mode=torn-tail
                @3s+2s rollback-disk node-1
                @4s+2s crash node-1
                """));

        redis.clock().advance(Duration.ofMillis(500));
        assertThat(node.isRunning()).isTrue();
        redis.clock().advance(Duration.ofSeconds(3));
        assertThat(node.execute("APPEND", "key", "!")).isEqualTo(6L);
        redis.chaos().await();

        assertThat(node.execute("GET", "key")).isEqualTo("first");
    }

    @Test
    void shouldListTheFilesAndChangeNothingWhenNoneMatches() {
        assertThatThrownBy(() -> inject("damage-file node-1 mode=empty file=dump.rdb"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("file=dump.rdb matches no file of node-1", "appendonly.aof.manifest");
        assertThatThrownBy(() -> inject("damage-file node-1 mode=extra-zeros bytes=16777217"))
                .hasMessageContaining("must be between 1 and 16777216");
        assertThat(node.isRunning()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"damage-file node-1 mode=empty", "lose-disk node-1", "rollback-disk node-1"})
    void shouldRefuseWhenTheFilesAreReal(String text, @TempDir Path directory) {
        try (EmbeddedRedis real =
                EmbeddedRedis.builder().storage(Storage.directory(directory)).start()) {
            assertThatThrownBy(() -> real.inject(FaultSpec.parse(text)))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageEndingWith("stores its files in a directory. Use in-memory storage");
            assertThat(real.node(0).isRunning()).isTrue();
        }
    }
}
