package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis replicates the commands of a module as they were sent. {@code DEBUG REPLICATE} does the same here. */
@Tag("slow")
class EdgeReplicaModulesTest {
    private final EmbeddedRedis central =
            EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();
    private final EdgeRedis edge;

    EdgeReplicaModulesTest(@TempDir Path directory) {
        edge = EdgeRedis.builder(directory)
                .version(ServerVersion.REDIS_8_8)
                .modules(RedisModule.TIMESERIES)
                .config("ts-compaction-policy", "sum:1s:1d")
                .config("ts-retention-policy", "2000")
                .replicaOf(Upstream.at("127.0.0.1", central.port()))
                .start();
        central.await().until("the replica is ready", () -> edge.health().isReady());
    }

    @AfterEach
    void close() {
        edge.close();
        central.close();
    }

    private void replicate(String command) {
        central.initialMaster().execute(("DEBUG REPLICATE " + command).split(" ", -1));
    }

    private List<?> awaitSamples() {
        central.initialMaster().execute("SET", "end", "1");
        central.await().until("the replica has all writes", () -> edge.client().exists("end"));
        return (List<?>) edge.client().execute("TS.RANGE", "load", "-", "+");
    }

    @Test
    void shouldApplyItsParametersToTheCentralServersCommands() {
        for (int second = 0; second < 10; second++) {
            replicate("TS.ADD load " + second * 1000 + " 1");
        }

        assertThat(awaitSamples()).hasSize(3);
        assertThat(edge.client().exists("load_SUM_1000")).isTrue();
    }

    @Test
    void shouldIncrementWhenTheCentralClockIsAhead() {
        long tomorrowMs = System.currentTimeMillis() + 86_400_000;
        replicate("TS.ADD load " + tomorrowMs + " 1");
        replicate("TS.INCRBY load 1");

        assertThat(awaitSamples()).hasToString("[[" + tomorrowMs + ", 2]]");
    }
}
