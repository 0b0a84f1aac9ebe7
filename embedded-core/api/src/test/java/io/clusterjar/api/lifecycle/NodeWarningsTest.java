package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Checks the log output of embedded nodes under the JVM's default logging configuration. */
@Isolated
class NodeWarningsTest {
    private final Logger logger = Logger.getLogger("io.clusterjar");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            lines.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void record() {
        logger.addHandler(handler);
        logger.setUseParentHandlers(false);
    }

    @AfterEach
    void restore() {
        logger.removeHandler(handler);
        logger.setUseParentHandlers(true);
    }

    @Test
    void shouldLogANoticeWhenMaxheapIsIgnored() {
        assertThat(EmbeddedRedis.builder().config("MaxHeap", "128M").spec())
                .isEqualTo(EmbeddedRedis.builder().spec());

        assertThat(lines)
                .containsExactly(
                        "MaxHeap=128M is ignored: only the Windows port of Redis has this parameter. Remove it");
    }

    @Test
    void shouldNameTheNodeWhenAScriptLogs() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1)) {
            cluster.node(1).execute("EVAL", "redis.log(redis.LOG_WARNING, 'low', 'stock')", "0");
        }

        assertThat(lines).containsExactly("node-2: low stock");
    }

    @Test
    void shouldPrintNothingWhenClusterFailsOverAndIsReset() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .config("requirepass", "secret")
                .config("masterauth", "secret")
                .startStepped(1)) {
            cluster.masterOf("k").execute("SET", "k", "v");
            cluster.masterOf("k").crash();
            cluster.clock().advance(Duration.ofMinutes(1));
            cluster.reset();
        }

        assertThat(lines).isEmpty();
    }

    private static EmbeddedRedis startWithAof(Path directory) {
        return EmbeddedRedis.builder()
                .directory(directory)
                .config("appendonly", "yes")
                .start();
    }

    @Test
    void shouldExplainHowToRestoreWhenTheAofHidesACopiedRdbFile(@TempDir Path directory) throws IOException {
        Path copied = directory.resolve("node-1").resolve("dump.rdb");
        try (EmbeddedRedis source = EmbeddedRedis.builder().start()) {
            source.initialMaster().execute("SET", "k", "v");
            source.exportData(copied);
        }

        try (EmbeddedRedis redis = startWithAof(directory)) {
            assertThat(redis.initialMaster().keyCount()).isZero();
        }
        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("node-1: Starting without keys")
                .contains("dump.rdb is not loaded, because the append only file", "rename it to appendonly.aof");

        Files.move(copied.resolveSibling("appendonlydir"), directory.resolve("old"));
        Files.move(copied, copied.resolveSibling("appendonly.aof"));
        try (EmbeddedRedis redis = startWithAof(directory)) {
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("v");
        }
        assertThat(lines).hasSize(1);
    }

    @Test
    void shouldPrintNothingWhenANodeWithAnAofRestartsBesideItsOwnRdbFile(@TempDir Path directory) {
        try (EmbeddedRedis redis = startWithAof(directory)) {
            redis.initialMaster().execute("SAVE");
        }
        try (EmbeddedRedis redis = startWithAof(directory)) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.initialMaster().execute("SAVE");
        }
        startWithAof(directory).close();

        assertThat(lines).isEmpty();
    }

    @Test
    void shouldWarnOnceWhenReplicaRetriesWithWrongPassword() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            redis.initialMaster().execute("CONFIG", "SET", "requirepass", "right");
            redis.node("node-2").execute("CONFIG", "SET", "masterauth", "wrong");
            redis.node("node-2").execute("CLIENT", "KILL", "TYPE", "master");
            redis.clock().advance(Duration.ofSeconds(10));
        }

        assertThat(lines).singleElement().asString().startsWith("node-2: Unable to AUTH to MASTER: -WRONGPASS");
    }

    @Test
    void shouldWarnFiveTimesPerResetWhenACronRepeatsAFailure() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().config("save", "1 1").startStepped(1)) {
            for (int test = 0; test < 2; test++) {
                lines.clear();
                redis.node(0).disk().full();
                redis.client().set("k", "v");

                redis.clock().advance(Duration.ofMinutes(10));

                assertThat(lines).hasSize(5).last().asString().endsWith("(further repeats are logged at DEBUG)");
                redis.reset();
            }
        }
    }

    @Test
    void shouldWarnWhenSaveFailsAtShutdown() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.disk().full();

            assertThatThrownBy(() -> node.execute("SHUTDOWN", "SAVE", "NOW")).isInstanceOf(RedisErrorException.class);
        }

        assertThat(lines).endsWith("node-1: Error trying to save the DB, can't exit.");
    }

    @Test
    void shouldWarnEveryTenSecondsWhenReplicaIgnoresDiskErrors() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config("save", "100000 1")
                .config("replica-ignore-disk-write-errors", "yes")
                .startStepped(1)) {
            redis.node("node-2").disk().full();
            redis.node("node-2").execute("BGSAVE");
            for (int second = 0; second < 15; second++) {
                redis.clock().advance(Duration.ofSeconds(1));
                redis.initialMaster().execute("INCR", "n");
            }
        }

        assertThat(lines)
                .filteredOn("node-2: Replica is applying a command even though it is unable to write to disk."::equals)
                .hasSize(2);
    }
}
