package io.clusterjar.search.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The data of the cluster tests: numbered items, half of which share one slot. */
final class Shop {
    static final int ITEMS = 40;
    /** A key in the slot that has the even items. */
    static final String SHARED = "{even}";

    static final String CREATE = "FT.CREATE items PREFIX 1 item: SCHEMA name TEXT n NUMERIC SORTABLE colour TAG"
            + " v VECTOR FLAT 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2";

    private Shop() {}

    static EmbeddedClusterBuilder builder() {
        return EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .version(ServerVersion.REDIS_7_2)
                .modules(RedisModule.SEARCH);
    }

    /** Starts a filled cluster in virtual time. */
    static EmbeddedCluster start(EmbeddedClusterBuilder builder) {
        EmbeddedCluster cluster = builder.startStepped(1);
        try (LocalClient client = cluster.client()) {
            fill(client);
        }
        cluster.await().replicated();
        return cluster;
    }

    static void fill(LocalClient client) {
        client.execute(CREATE.split(" "));
        for (int n = 0; n < ITEMS; n++) {
            String name = n == 7 ? "rare lantern" : "plain lamp";
            String vector = "A" + (char) ('A' + n);
            client.execute("HSET", key(n), "name", name, "n", "" + n, "colour", "c" + n % 7, "v", vector);
        }
    }

    static String key(int n) {
        return "item:" + (n % 2 == 0 ? SHARED : "") + n;
    }

    static Object run(ClusterNode node, String line) {
        return node.execute(line.split(" "));
    }

    /** Asserts that each kind of query on the node covers every item exactly once. */
    static void assertComplete(ClusterNode node) {
        List<Object> expected = new ArrayList<>(List.of((long) ITEMS));
        IntStream.range(0, ITEMS).mapToObj(Shop::key).forEach(expected::add);
        assertThat(run(node, "FT.SEARCH items * NOCONTENT SORTBY n LIMIT 0 100"))
                .isEqualTo(expected);
        assertThat(run(node, "FT.AGGREGATE items * GROUPBY 0 REDUCE SUM 1 @n AS sum"))
                .isEqualTo(List.of(1L, List.of("sum", "" + ITEMS * (ITEMS - 1) / 2)));
        assertThat(info(node, "num_docs")).isEqualTo((long) ITEMS);
    }

    static Object info(ClusterNode node, String field) {
        List<?> info = (List<?>) run(node, "FT.INFO items");
        return info.get(info.indexOf(field) + 1);
    }
}
