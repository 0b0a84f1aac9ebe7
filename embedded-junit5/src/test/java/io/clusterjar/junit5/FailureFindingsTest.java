package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RequestPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** The findings in the message and page of a failed test. */
class FailureFindingsTest {
    private static final String PAGE = "Full timeline: ";

    /** The split-brain test of the manual, except that it expects the lost key. */
    @RedisCluster(masters = 3, replicas = 1)
    static class SplitBrainCase {
        @Test
        void shouldKeepTheGift(
                EmbeddedCluster cluster,
                @Master("cart:42") ClusterNode oldMaster,
                RedisClusterClient jedis,
                @View("z1") ClientView z1,
                @View("z1") RedisClusterClient minorityClient) {
            jedis.set("cart:42", "book");
            cluster.await().replicated();

            z1.placeWith(oldMaster);
            Fault partition = cluster.network().isolate(oldMaster);
            minorityClient.set("{cart:42}:gift", "card");

            cluster.clock().advance(Duration.ofSeconds(20));
            cluster.await().masterOf("cart:42").isNot(oldMaster);
            partition.close();
            cluster.await().fastForward().converged();

            assertEquals("book", jedis.get("cart:42"));
            assertEquals("card", jedis.get("{cart:42}:gift"));
        }
    }

    @Test
    void shouldNameTheLostWriteWhenTheSplitBrainTestExpectsIt() throws IOException {
        String message = CaseRunner.failure(SplitBrainCase.class).getMessage();

        assertThat(message.lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(message.replaceAll("\\d+\\.\\ds", "T"))
                .startsWith("""
                        expected: <card> but was: <null>
                        Redis state at test failure:
                        1 acknowledged write was lost:
                          SET {cart:42}:gift  from z1, acknowledged by node-3 at T during "isolate node-3";
                                              discarded at T when node-3 resynchronized from node-6 \
                        (permitted: node-6 took over before it had received the write)
                        """)
                .containsOnlyOnce("  node-3 127.0.0.1:")
                .contains("faults:\n  at T, healed at T: isolate ");
        assertThat(page(message))
                .contains("<title>SplitBrainCase.shouldKeepTheGift</title>")
                .contains("\"assertion\":\"expected: \\u003ccard\\u003e but was: \\u003cnull\\u003e\"")
                .contains("\"kind\":\"lost-write\",\"lane\":\"z1\",\"other\":\"node-3\"")
                .contains("\"kind\":\"operation\",\"lane\":\"z1\"", "GET {cart:42}:gift");
    }

    private static String page(String message) throws IOException {
        return Files.readString(Path.of(message.substring(message.indexOf(PAGE) + PAGE.length())));
    }

    @RedisCluster(masters = 3, replicas = 1)
    static class EveryFindingCase {
        @Test
        void fails(EmbeddedCluster cluster, @Master("k") ClusterNode master, RedisClusterClient jedis) {
            jedis.set("text", "a");
            assertThrows(RuntimeException.class, () -> jedis.lpush("text", "a"));
            assertThrows(RuntimeException.class, () -> jedis.hexpire("hash", 1, "field"));
            cluster.when(RequestPattern.command("INCR").nth(1)).dropConnection(Moment.BEFORE_REPLY);
            jedis.incr("visits");
            cluster.await().replicated();
            cluster.replicaOf("k").crash();
            jedis.set("{k}\n\u001b[2J</script>", "value");
            for (int i = 0; i < 100; i++) {
                jedis.set("{k}:" + i, "value");
            }
            master.crash();
            master.restart();
            throw new AssertionError("{k}:77 is missing");
        }
    }

    @Tag("slow")
    @Test
    void shouldShowEveryKindOfFindingWhenThereAreTooManyToList() throws IOException {
        String message = CaseRunner.failure(EveryFindingCase.class).getMessage();

        assertThat(message.lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(message)
                .containsPattern("10\\d acknowledged writes were lost \\(\\d shown\\):")
                .contains("SET {k}:77  from", "1 command was executed twice:", "INCR", "WRONGTYPE")
                .contains("HEXPIRE is not in redis-7.2", "crash node-", "{k}\\x0a")
                .doesNotContain("\u001b", "SET {k}:99");
        assertThat(page(message)).contains("SET {k}:99  from").doesNotContain("[2J</script>");
    }
}
