package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisModule;
import io.clusterjar.simulation.plan.FaultSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WholeSiteCommandsTest {
    private static final List<String> KEYS =
            IntStream.range(0, 90).mapToObj(n -> "order:" + n).toList();

    private EdgeSite site;
    private EdgeClient client;

    @BeforeEach
    void start(@TempDir Path directory) {
        start(EdgeRedis.builder(directory));
    }

    private void start(EdgeRedisBuilder options) {
        site = EdgeSite.start(options.config("cluster-node-timeout", "60000") // a master that is cut off stays one
                .modules(RedisModule.SEARCH)
                .port(6379)
                .peers("a:6379", "b:6379", "c:6379"));
        client = site.machine(0).client();
        KEYS.forEach(key -> client.set(key, "paid"));
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldListCountAndFlushAllShards() {
        assertThat(new ArrayList<Object>((List<?>) client.execute("KEYS", "order:*")))
                .containsExactlyInAnyOrderElementsOf(KEYS);
        assertThat(client.execute("dbsize")).isEqualTo(90L);
        assertThat(scan(() -> {})).containsExactlyInAnyOrderElementsOf(KEYS);

        assertThat(client.waitingForMajority().execute("FLUSHALL")).isEqualTo("OK");

        assertThat(KEYS).noneMatch(client::exists);
        assertThat(client.execute("RANDOMKEY")).isNull();
        client.set("a", "on the last shard");
        assertThat(client.execute("RANDOMKEY")).isEqualTo("a");
    }

    @Test
    void shouldScanEveryKeyWhenAMasterIsReplacedMeanwhile() {
        int[] calls = {0};

        List<Object> found = scan(() -> {
            if (++calls[0] == 9) {
                site.machine(1).close();
            }
        });

        assertThat(found).hasSameElementsAs(KEYS);
    }

    private List<Object> scan(Runnable betweenCalls) {
        List<Object> found = new ArrayList<>();
        String cursor = "0";
        do {
            List<?> reply = (List<?>) client.execute("SCAN", cursor, "MATCH", "order:*", "COUNT", "4");
            cursor = (String) reply.get(0);
            found.addAll((List<?>) reply.get(1));
            betweenCalls.run();
        } while (!cursor.equals("0"));
        return found;
    }

    @Test
    void shouldLoadScriptsAndFunctionsOnAllShards() {
        String sha = (String) client.execute("SCRIPT", "LOAD", "return 7");
        client.execute(
                "FUNCTION", "LOAD", "#!lua name=shop\nredis.register_function('eight', function() return 8 end)");

        assertThat(KEYS).allSatisfy(key -> {
            assertThat(client.execute("EVALSHA", sha, "1", key)).isEqualTo(7L);
            assertThat(client.execute("FCALL", "eight", "1", key)).isEqualTo(8L);
        });
        assertThat(client.execute("SCRIPT", "EXISTS", sha)).isEqualTo(List.of(1L));
        site.deployment().masterOf("a").execute("SCRIPT", "FLUSH");
        assertThat(client.execute("SCRIPT", "EXISTS", sha)).isEqualTo(List.of(0L));
    }

    @Test
    void shouldChangeNothingAndGiveNoPartialAnswerWhileAShardIsDown() {
        ClusterNode master = site.deployment().masterOf("a");
        site.deployment().replicasOf(master).forEach(ClusterNode::stop);
        master.stop();
        EdgeClient hasty = client.withTimeout(Duration.ofMillis(200));

        for (String command : List.of("DBSIZE", "FLUSHALL")) {
            assertThatThrownBy(() -> hasty.execute(command))
                    .isExactlyInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("has changed nothing");
        }
        assertThat(site.deployment().masters()).allMatch(node -> node.keyCount() > 0);
    }

    @Test
    @Tag("long")
    void shouldNotAcknowledgeAnIndexThatTheReplicasOfAnotherShardLack() {
        cutOffReplicasOfAnotherShard();

        assertThatThrownBy(() -> client.withTimeout(Duration.ofSeconds(1))
                        .execute("FT.CREATE", "orders", "SCHEMA", "item", "TEXT"))
                .isInstanceOf(UnconfirmedWriteException.class);
    }

    private void cutOffReplicasOfAnotherShard() {
        site.deployment()
                .inject(FaultSpec.parse(
                        "partition " + site.deployment().masterOf("a").name() + " rest planes=replication"));
    }

    @Test
    @Tag("long")
    void shouldNotConfirmAnIndexThatTheReplicaOfAnotherShardLacks(@TempDir Path directory) {
        site.close();
        start(EdgeRedis.builder(directory).confirmReplies(false));
        // The healthy shards must confirm within the short timeout below, so this loads the classes and connects.
        assertThat(client.waitingForMajority().execute("FT.CREATE", "stock", "SCHEMA", "item", "TEXT"))
                .isEqualTo("OK");
        cutOffReplicasOfAnotherShard();
        EdgeClient confirming = client.waitingForMajority().withTimeout(Duration.ofSeconds(10));

        assertThatThrownBy(() -> confirming.execute("FT.CREATE", "orders", "SCHEMA", "item", "TEXT"))
                .isInstanceOf(UnconfirmedWriteException.class)
                .hasMessageContaining("1 of the 2 required copies");
    }
}
