package io.clusterjar.edge;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeClient.Result;
import io.clusterjar.edge.internal.client.SessionPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link EdgeClient#executeAll} on a machine with one master of a shared cluster, in virtual time. */
class EdgeClientBatchTest {
    private static final String LOCAL = "b";
    private static final String REMOTE = "a";

    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .nodeTimeout(Duration.ofSeconds(2))
            .config("cluster-require-full-coverage", "no")
            .startStepped(1);
    private final SessionPool pool = new SessionPool("m", List.of(Handles.server(cluster.masterOf(LOCAL))));
    private final EdgeClient client = new EdgeClient(pool);

    @AfterEach
    void close() {
        pool.close();
        cluster.close();
    }

    private static List<Result> run(EdgeClient client, String... lines) {
        return client.executeAll(
                Arrays.stream(lines).map(line -> List.of(line.split(" "))).toList());
    }

    @Test
    void shouldReturnAResultOrAnErrorForEachCommandAcrossShards() {
        List<Result> results = run(client, "SET a 1", "SET b x", "INCR b", "INCR a", "SET a", "DBSIZE", "GET c");

        assertThat(results)
                .map(result -> result.error().isPresent() ? "error" : result.value())
                .containsExactly("OK", "OK", "error", 2L, "error", 2L, null);
        assertThatThrownBy(results.get(2)::value).isInstanceOf(RedisErrorException.class);
        assertThat(client.executeAll(List.of())).isEmpty();
    }

    @Test
    void shouldRunTheExampleOfTheManual() {
        List<Result> results = client.executeAll(List.of(List.of("SET", "a", "1"), List.of("INCR", "b")));
        Object count = results.get(1).value(); // throws if INCR has failed

        assertThat(count).isEqualTo(1L);
    }

    @Test
    void shouldSendNothingWhenACommandIsUnsupported() {
        assertThatThrownBy(() -> run(client, "SET a 1", "MULTI")).isInstanceOf(IllegalArgumentException.class);

        assertThat(client.get("a")).isNull();
    }

    @Test
    void shouldExecuteEachCommandOnceAndInOrderWhenMastersHandOver() {
        List<String> keys = List.of("a", "b", "c");
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < 900; i++) {
            commands.add(List.of("RPUSH", keys.get(i % 3), "x".repeat(5000)));
        }
        keys.forEach(key -> cluster.replicaOf(key).execute("CLUSTER", "FAILOVER"));

        assertThat(client.executeAll(commands))
                .map(Result::value)
                .isEqualTo(IntStream.range(0, 900).mapToObj(i -> i / 3 + 1L).toList());
    }

    @Test
    void shouldFollowAskWhenASlotMigrates() {
        client.set(LOCAL, "1");
        try (Resharding _ = cluster.reshard(LOCAL).to(cluster.masterOf(REMOTE), ReshardStep.ALL_MOVED)) {
            assertThat(run(client, "INCR b", "INCR a", "INCR b"))
                    .map(Result::value)
                    .containsExactly(2L, 1L, 3L);
        }
    }

    @Test
    void shouldRepeatRejectedCommandsOnlyWhereThatKeepsTheOrder() {
        cluster.when(command("INCR").first(2)).answerError("TRYAGAIN later");

        List<Result> results = run(client, "INCR a", "SET a 7", "INCR b", "SET b");

        assertThatThrownBy(results.get(0)::value).hasMessageContaining("TRYAGAIN");
        assertThat(client.get("a")).isEqualTo("7");
        assertThat(results.get(2).value()).isEqualTo(1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {LOCAL, REMOTE})
    void shouldNotRepeatWritesWhoseRepliesAreLost(String key) {
        cluster.when(command("INCR").first(1)).dropConnection(Moment.BEFORE_REPLY);

        List<Result> results = run(client, "INCR " + key);

        assertThat(results.get(0).error()).containsInstanceOf(UnconfirmedWriteException.class);
        assertThat(client.get(key)).isEqualTo("1");
    }

    @Test
    void shouldServeTheOtherShardsAndEndAtTheTimeoutWhenOneIsDown() {
        List<ClusterNode> shard = List.of(cluster.replicaOf(REMOTE), cluster.masterOf(REMOTE));
        shard.forEach(ClusterNode::crash);

        List<Result> results = run(client.withTimeout(Duration.ofSeconds(5)), "INCR a", "INCR b", "INCR a", "INCR c");

        assertThat(List.of(results.get(1).value(), results.get(3).value())).containsExactly(1L, 1L);
        assertThatThrownBy(results.get(2)::value).hasMessageContainingAll("Timed out after 5s", "changed nothing");
    }

    @Test
    void shouldWaitForTheReplicasOfEachWrite() {
        client.set(REMOTE, "0");
        try (Fault _ = cluster.network().isolate(cluster.replicaOf(REMOTE))) {
            List<Result> results =
                    run(client.waitingForReplicas(1).withTimeout(Duration.ofSeconds(1)), "INCR b", "INCR a");

            assertThat(results.get(0).value()).isEqualTo(1L);
            assertThat(results.get(1).error()).containsInstanceOf(UnconfirmedWriteException.class);
        }
    }
}
