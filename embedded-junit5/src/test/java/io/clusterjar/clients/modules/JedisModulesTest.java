package io.clusterjar.clients.modules;

import static io.clusterjar.RedisModule.JSON;
import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Await;
import io.clusterjar.Await.MasterAwait;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisSentinel;
import io.clusterjar.junit5.RedisStandalone;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.args.SortingOrder;
import redis.clients.jedis.json.JsonSetParams;
import redis.clients.jedis.json.Path2;
import redis.clients.jedis.search.Document;
import redis.clients.jedis.search.FTCreateParams;
import redis.clients.jedis.search.FTSearchParams;
import redis.clients.jedis.search.IndexDataType;
import redis.clients.jedis.search.Query;
import redis.clients.jedis.search.RediSearchUtil;
import redis.clients.jedis.search.aggr.AggregationBuilder;
import redis.clients.jedis.search.aggr.AggregationResult;
import redis.clients.jedis.search.aggr.Reducers;
import redis.clients.jedis.search.aggr.SortedField;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;
import redis.clients.jedis.search.schemafields.TextField;
import redis.clients.jedis.search.schemafields.VectorField;

/** The JSON and Search APIs of Jedis. */
@Tag("slow")
class JedisModulesTest {
    private static final int PRODUCTS = 9;

    private static UnifiedJedis connect(EmbeddedRedis redis, RedisProtocol protocol) {
        return RedisClient.builder()
                .hostAndPort(redis.node(0).host(), redis.node(0).port())
                .clientConfig(DefaultJedisClientConfig.builder()
                        .timeoutMillis(60_000)
                        .protocol(protocol)
                        .build())
                .build();
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    @RedisStandalone(modules = JSON)
    void shouldChangeDocuments(RedisProtocol protocol, EmbeddedRedis redis) {
        try (UnifiedJedis jedis = connect(redis, protocol)) {
            Path2 items = Path2.of("items");
            jedis.jsonSet("cart", "{\"owner\":\"ann\",\"paid\":false,\"total\":1,\"items\":[1]}");

            assertThat(jedis.jsonSet(
                            "cart",
                            Path2.ROOT_PATH,
                            "{}",
                            JsonSetParams.jsonSetParams().nx()))
                    .isNull();
            assertThat(jedis.jsonArrAppend("cart", items, 2, 3)).containsExactly(3L);
            assertThat(jedis.jsonArrIndex("cart", items, 3)).containsExactly(2L);
            assertThat(jedis.jsonArrPop("cart", items)).containsExactly(3.0);
            assertThat(jedis.jsonToggle("cart", Path2.of("paid"))).containsExactly(true);
            assertThat(jedis.jsonStrAppend("cart", Path2.of("owner"), "a")).containsExactly(4L);
            assertThat(jedis.jsonNumIncrBy("cart", Path2.of("total"), 1.5)).hasToString("[2.5]");
            assertThat(jedis.jsonType("cart", items)).containsExactly(List.class);
            assertThat(jedis.jsonObjKeys("cart", Path2.ROOT_PATH))
                    .containsExactly(List.of("owner", "paid", "total", "items"));
            assertThat(jedis.jsonMerge("cart", Path2.ROOT_PATH, "{\"paid\":null}"))
                    .isEqualTo("OK");
            assertThat(jedis.jsonGet("cart"))
                    .isEqualTo(Map.of("owner", "anna", "total", 2.5, "items", List.of(1.0, 2.0)));
            assertThat(jedis.jsonMGet(items, "cart", "none")).hasToString("[[[1,2]], null]");
            assertThat(jedis.jsonDel("cart", Path2.of("$.items[?(@ > 1)]"))).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    @RedisStandalone(modules = {JSON, SEARCH})
    void shouldSearchAndManageAnIndex(RedisProtocol protocol, EmbeddedRedis redis) {
        try (UnifiedJedis jedis = connect(redis, protocol)) {
            addProducts(jedis);
            assertQueries(jedis);

            AggregationResult first = jedis.ftAggregate(
                    "products", new AggregationBuilder().load("@price").cursor(5));
            assertThat(first.getRows()).hasSize(5);
            assertThat(jedis.ftCursorRead("products", first.getCursorId(), 5).getRows())
                    .hasSize(PRODUCTS - 5);
            assertThat(jedis.ftInfo("products").get("num_docs")).hasToString("" + PRODUCTS);
            assertThat(jedis.ftTagVals("products", "color")).containsOnly("red", "blue");
            assertThat(jedis.ftSpellCheck("products", "shoez").get("shoez")).containsKey("shoes");
            assertThat(jedis.ftAliasAdd("shop", "products")).isEqualTo("OK");
            assertThat(jedis.ftSearch("shop", "@price:[0 2]").getTotalResults()).isEqualTo(3);
            jedis.ftSugAdd("names", "shoes", 1);
            assertThat(jedis.ftSugGet("names", "sh")).containsExactly("shoes");
            assertThat(jedis.ftDropIndexDD("products")).isEqualTo("OK");
            assertThat(jedis.ftList()).isEmpty();
            assertThat(jedis.keys("product:*")).isEmpty();
        }
    }

    @Test
    @RedisCluster(
            masters = 3,
            replicas = 1,
            modules = {JSON, SEARCH})
    void shouldSearchAllShardsAfterAFailover(EmbeddedCluster cluster, UnifiedJedis jedis) {
        assertSurvivesFailover(cluster, await -> await.masterOf("product:1"), jedis);
    }

    @Test
    @RedisSentinel(modules = {JSON, SEARCH})
    void shouldSearchAfterASentinelFailover(EmbeddedSentinel redis, UnifiedJedis jedis) {
        assertSurvivesFailover(redis, await -> await.masterNamed("mymaster"), jedis);
    }

    private static void assertSurvivesFailover(
            RedisDeployment redis, Function<Await, MasterAwait> owner, UnifiedJedis jedis) {
        addProducts(jedis);
        assertQueries(jedis);
        redis.await().replicated();

        ClusterNode master = owner.apply(redis.await()).isKnown();
        master.crash();
        owner.apply(redis.await().fastForward()).isNot(master);

        redis.await().untilAsserted(() -> {
            jedis.jsonSetWithEscape("product:1", Path2.of("name"), "Sandals");
            assertThat(jedis.ftSearch("products", "sandal").getDocuments())
                    .extracting(Document::getId)
                    .containsExactly("product:1");
            assertQueries(jedis);
        });
    }

    private static void addProducts(UnifiedJedis jedis) {
        jedis.ftCreate(
                "products",
                FTCreateParams.createParams().on(IndexDataType.JSON).prefix("product:"),
                TextField.of("$.name").as("name"),
                TagField.of("$.color").as("color"),
                NumericField.of("$.price").as("price").sortable(),
                new VectorField(
                                "$.shape",
                                VectorField.VectorAlgorithm.HNSW,
                                Map.of("TYPE", "FLOAT32", "DIM", 2, "DISTANCE_METRIC", "L2"))
                        .as("shape"));
        for (int i = 0; i < PRODUCTS; i++) {
            jedis.jsonSetWithEscape(
                    "product:" + i,
                    Map.of(
                            "name",
                            "Running shoes",
                            "color",
                            i % 3 == 0 ? "red" : "blue",
                            "price",
                            i,
                            "shape",
                            List.of(i, 0)));
        }
    }

    private static void assertQueries(UnifiedJedis jedis) {
        assertThat(jedis.ftSearch("products", new Query("run @color:{red}").setSortBy("price", false))
                        .getDocuments())
                .extracting(Document::getId)
                .containsExactly("product:6", "product:3", "product:0");

        FTSearchParams nearest = FTSearchParams.searchParams()
                .addParam("v", RediSearchUtil.toByteArray(new float[] {3.25f, 0}))
                .sortBy("distance", SortingOrder.ASC)
                .returnFields("distance")
                .dialect(2);
        assertThat(jedis.ftSearch("products", "@color:{blue}=>[KNN 2 @shape $v AS distance]", nearest)
                        .getDocuments())
                .extracting(found -> found.getId() + " " + found.getString("distance"))
                .containsExactly("product:4 0.5625", "product:2 1.5625");

        AggregationBuilder totals = new AggregationBuilder()
                .groupBy("@color", Reducers.sum("@price").as("total"))
                .sortBy(SortedField.asc("@total"));
        assertThat(jedis.ftAggregate("products", totals).getRows())
                .extracting(row -> row.getString("color") + " " + row.getLong("total"))
                .containsExactly("red 9", "blue 27");
    }
}
