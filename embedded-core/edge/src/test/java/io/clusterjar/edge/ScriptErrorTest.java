package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisErrorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that write, and then return an error with which a node would reject a command. */
class ScriptErrorTest {
    private static final String SCRIPT = "redis.call('INCR', KEYS[1]) return redis.error_reply(ARGV[1])";

    @TempDir
    Path directory;

    private static void assertRunsOnce(EdgeClient patient, int port) {
        EdgeClient client = patient.withTimeout(Duration.ofSeconds(20));
        List<String> errors = List.of(
                "TRYAGAIN in a minute",
                "CLUSTERDOWN The cluster is down",
                "LOADING Redis is loading the dataset in memory",
                "NOREPLICAS none",
                "MOVED 7629 127.0.0.1:" + port, // the slot of k
                "ASK 7629 127.0.0.1:" + port);
        for (String error : errors) {
            client.set("k", "0");
            for (EdgeClient each : List.of(client, client.waitingForMajority(), client.waitingForFsync())) {
                assertThatThrownBy(() -> each.eval(SCRIPT, List.of("k"), error))
                        .isInstanceOf(RedisErrorException.class)
                        .hasMessageContaining(error);
            }
            List<EdgeClient.Result> batch =
                    client.executeAll(List.of(List.of("EVAL", SCRIPT, "1", "k", error), List.of("GET", "k")));

            assertThatThrownBy(batch.get(0)::value).hasMessageContaining(error);
            assertThat(batch.get(1).value()).as(error).isEqualTo("4");
        }
    }

    @Test
    void shouldRunOnceOnASingleMachine() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertRunsOnce(edge.client(), edge.port());
        }
    }

    @Tag("slow")
    @Test
    void shouldFollowTheRedirectsOfNodesAndRunOnceInASite() {
        try (EdgeSite site = EdgeSite.start(
                EdgeRedis.builder(directory).peers("127.0.0.1:7000", "127.0.0.1:7010", "127.0.0.1:7020"))) {
            for (int machine = 0; machine < 3; machine++) {
                assertRunsOnce(site.machine(machine).client(), site.machine(0).port());
            }
        }
    }
}
