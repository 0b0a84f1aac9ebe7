package io.clusterjar.search.cluster;

import static io.clusterjar.search.cluster.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Search in a healthy cluster. */
class ClusterQueriesTest {
    private final EmbeddedCluster cluster = Shop.start(Shop.builder());
    private final ClusterNode master = cluster.masters().get(0);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldProfileEveryShard() {
        ClusterNode node = cluster.masters().get(0);
        for (String query :
                List.of("SEARCH QUERY * NOCONTENT SORTBY n", "AGGREGATE QUERY * GROUPBY 0 REDUCE COUNT 0")) {
            List<?> reply = (List<?>) Shop.run(node, "FT.PROFILE items " + query);
            List<?> shards = (List<?>) ((List<?>) reply.get(1)).get(1);

            assertThat(reply.get(0)).isEqualTo(Shop.run(node, "FT." + query.replace("QUERY", "items")));
            assertThat(shards).hasSize(3);
            assertThat(shards.stream()
                            .map(shard -> (List<?>) shard)
                            .map(shard -> (List<?>) shard.get(shard.indexOf("Iterators profile") + 1))
                            .mapToLong(root -> (Long) root.get(root.indexOf("Counter") + 1))
                            .sum())
                    .isEqualTo(Shop.ITEMS);
        }
    }

    @Test
    void shouldCoverAllShardsFromEveryNode() {
        assertThat(cluster.masters()).allMatch(node -> node.keyCount() > 0);
        cluster.nodes().forEach(Shop::assertComplete);
    }

    @Test
    void shouldReplyLikeOneServerWhereScoresDoNotMatter() {
        try (EmbeddedRedis single = EmbeddedRedis.builder()
                        .version(ServerVersion.REDIS_7_2)
                        .modules(RedisModule.SEARCH)
                        .startStepped(1);
                LocalClient reference = single.node(0).client()) {
            Shop.fill(reference);
            for (String line : List.of(
                    "FT.SEARCH items @colour:{c1|c2} SORTBY n DESC WITHSORTKEYS LIMIT 3 4 RETURN 2 n name",
                    "FT.SEARCH items lantern HIGHLIGHT RETURN 1 name",
                    "FT.SEARCH items lantern SCORER DISMAX WITHSCORES EXPLAINSCORE NOCONTENT",
                    "FT.SEARCH items lamp LIMIT 0 0",
                    "FT.SEARCH items *=>[KNN~3~@v~$q~AS~d] PARAMS 2 q AA SORTBY d RETURN 1 d DIALECT 2",
                    "FT.AGGREGATE items *=>[KNN~3~@v~$q~AS~d] PARAMS 2 q AA SORTBY 1 @d DIALECT 2",
                    "FT.AGGREGATE items * GROUPBY 1 @colour REDUCE AVG 1 @n AS mean SORTBY 1 @colour",
                    "FT.TAGVALS items colour",
                    "FT.SPELLCHECK items lantern|lanterm|lamb",
                    "FT.GET items item:7",
                    "FT.MGET items item:1 item:none item:3 item:5")) {
                String[] words = List.of(line.split(" ")).stream()
                        .map(word -> word.replace('~', ' '))
                        .toArray(String[]::new);
                assertThat(master.execute(words)).as(line).isEqualTo(reference.execute(words));
            }
        }
    }

    @Test
    void shouldAddUpIndexingFailures() {
        try (LocalClient client = cluster.client()) {
            List.of("item:a", "item:b", "item:c", "item:d").forEach(key -> client.execute("HSET", key, "n", "many"));
        }

        assertThat(Shop.info(master, "hash_indexing_failures")).isEqualTo(4L);
    }

    @Test
    void shouldSendDefinitionsToEveryNode() {
        run(master, "FT.ALTER items SCHEMA ADD size TAG");
        run(master, "FT.ALIASADD stock items");
        run(master, "FT.SYNUPDATE items lights lamp torch");
        assertThat(run(master, "FT.DICTADD words aa bb")).isEqualTo(2L);
        cluster.await().replicated();

        for (ClusterNode node : cluster.nodes()) {
            assertThat(run(node, "FT.SEARCH stock torch LIMIT 0 0")).isEqualTo(List.of(Shop.ITEMS - 1L));
            assertThat(run(node, "FT.TAGVALS stock size")).isEqualTo(List.of());
            assertThat(run(node, "FT.DICTDUMP words")).isEqualTo(List.of("aa", "bb"));
        }
    }

    @Test
    void shouldDropIndexAndDocumentsOnEveryNode() {
        run(master, "FT.DROPINDEX items DD");
        cluster.await().replicated();

        for (ClusterNode node : cluster.nodes()) {
            assertThat(run(node, "FT._LIST")).isEqualTo(List.of());
            assertThat(node.keyCount()).isZero();
        }
    }

    @Test
    void shouldRefuseDefinitionsOnReplica() {
        assertThatThrownBy(() -> run(cluster.replicas().get(0), "FT.CREATE other SCHEMA t TEXT"))
                .hasMessageContaining("READONLY");
    }

    @Test
    void shouldKeepCursorOnTheNodeThatCreatedIt() {
        List<?> first = (List<?>) run(master, "FT.AGGREGATE items * LOAD 1 @n WITHCURSOR COUNT 30");
        String read = "FT.CURSOR READ items " + first.get(1);

        assertThatThrownBy(() -> run(cluster.masters().get(1), read)).hasMessageContaining("Cursor not found");
        assertThat((List<?>) ((List<?>) run(master, read)).get(0)).hasSize(1 + Shop.ITEMS - 30);
    }

    @Test
    void shouldRefuseToBlockInTransactionsAndScripts() {
        assertThatThrownBy(() -> master.execute("EVAL", "return redis.call('FT.SEARCH', 'items', '*')", "0"))
                .hasMessageContaining("Cannot block");
        try (LocalClient client = master.client()) {
            client.execute("MULTI");
            client.execute("FT.DROPINDEX", "items");

            assertThat(String.valueOf(client.execute("EXEC"))).contains("Cannot block");
        }
        Shop.assertComplete(master);
    }

    @Test
    void shouldRunInScriptWhenThereIsOneShard() {
        try (EmbeddedCluster one = Shop.start(Shop.builder().masters(1))) {
            String count = "return redis.call('FT.SEARCH', 'items', '*')[1]";

            assertThat(one.masters().get(0).execute("EVAL", count, "0")).isEqualTo((long) Shop.ITEMS);
        }
    }

    @Test
    void shouldApplyPermissionsOfTheClientAndNotOfOtherNodes() {
        for (ClusterNode node : cluster.nodes()) {
            run(node, "ACL SETUSER clerk on >secret ~item:* +@search");
            run(node, "ACL SETUSER guest on >secret ~other:* +@all");
        }
        cluster.masters().stream().skip(1).forEach(node -> run(node, "ACL SETUSER default off"));

        try (LocalClient clerk = master.client("clerk", "secret");
                LocalClient guest = master.client("guest", "secret")) {
            assertThat(clerk.execute("FT.SEARCH", "items", "*", "LIMIT", "0", "0"))
                    .isEqualTo(List.of((long) Shop.ITEMS));
            for (String line : List.of("FT.SEARCH items *", "FT.DROPINDEX items", "FT.TAGVALS items colour")) {
                assertThatThrownBy(() -> guest.execute(line.split(" "))).hasMessageContaining("NOPERM");
            }
            assertThatThrownBy(() -> clerk.execute("_SHARD.READ 0 0 0 FT.INFO items".split(" ")))
                    .hasMessageContaining("NOPERM");
        }
        Shop.assertComplete(master);
    }

    @Test
    void shouldRefuseInvalidInternalRequests() {
        for (String line : List.of("_SHARD.READ 0 9 0 FT._LIST", "_SHARD.READ 0 1 16384 0 FT._LIST")) {
            assertThatThrownBy(() -> run(master, line)).hasMessageContaining("syntax error");
        }
        for (String line : List.of("_SHARD.WRITE 0 0 0 FLUSHALL", "_SHARD.READ 0 0 0 FT.DROPINDEX items")) {
            assertThatThrownBy(() -> run(master, line)).hasMessageContaining("not a command that a module runs");
        }
    }
}
