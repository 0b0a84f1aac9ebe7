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
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.json.JsonPath;
import io.lettuce.core.json.JsonType;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.search.AggregationReply;
import io.lettuce.core.search.SearchReply.SearchResult;
import io.lettuce.core.search.Suggestion;
import io.lettuce.core.search.arguments.AggregateArgs;
import io.lettuce.core.search.arguments.CreateArgs;
import io.lettuce.core.search.arguments.NumericFieldArgs;
import io.lettuce.core.search.arguments.SearchArgs;
import io.lettuce.core.search.arguments.SortByArgs;
import io.lettuce.core.search.arguments.TagFieldArgs;
import io.lettuce.core.search.arguments.TextFieldArgs;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The JSON and Search APIs of Lettuce. */
@Tag("slow")
class LettuceModulesTest {
    private static final int PRODUCTS = 9;

    private static RedisClient client(EmbeddedRedis redis, ProtocolVersion protocol) {
        RedisClient client = RedisClient.create(
                RedisURI.create(redis.node(0).host(), redis.node(0).port()));
        client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
        return client;
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    @RedisStandalone(modules = JSON)
    void shouldChangeDocuments(ProtocolVersion protocol, EmbeddedRedis redis) {
        try (RedisClient client = client(redis, protocol)) {
            RedisCommands<String, String> commands = client.connect().sync();
            JsonPath items = JsonPath.of("$.items");
            commands.jsonSet(
                    "cart", JsonPath.ROOT_PATH, "{\"owner\":\"ann\",\"paid\":false,\"total\":1,\"items\":[1]}");

            assertThat(commands.jsonArrappend("cart", items, "2", "3")).containsExactly(3L);
            assertThat(commands.jsonArrlen("cart", items)).containsExactly(3L);
            assertThat(commands.jsonToggle("cart", JsonPath.of("$.paid"))).containsExactly(1L);
            assertThat(commands.jsonStrappend("cart", JsonPath.of("$.owner"), "\"a\""))
                    .containsExactly(4L);
            assertThat(commands.jsonNumincrby("cart", JsonPath.of(".total"), 1.5))
                    .containsExactly(2.5);
            assertThat(commands.jsonType("cart", items)).containsExactly(JsonType.ARRAY);
            assertThat(commands.jsonMerge("cart", JsonPath.ROOT_PATH, "{\"paid\":null}"))
                    .isEqualTo("OK");
            assertThat(commands.jsonDel("cart", JsonPath.of("$.items[?(@ > 2)]")))
                    .isEqualTo(1);
            assertThat(commands.jsonGetRaw("cart"))
                    .containsExactly("{\"owner\":\"anna\",\"items\":[1,2],\"total\":2.5}");
        }
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    @RedisStandalone(modules = SEARCH)
    @SuppressWarnings("deprecation") // applications still use FT.TAGVALS
    void shouldSearchAndManageAnIndex(ProtocolVersion protocol, EmbeddedRedis redis) {
        try (RedisClient client = client(redis, protocol)) {
            RedisCommands<String, String> commands = client.connect().sync();
            addProducts(commands);
            assertQueries(commands);

            assertThat(commands.ftSearch(
                                    "products",
                                    "run @price:[4 4]",
                                    SearchArgs.<String>builder()
                                            .highlightField("name")
                                            .build())
                            .getResults())
                    .extracting(found -> found.getFields().get("name").asString())
                    .containsExactly("<b>Running</b> shoes");
            assertThat(commands.ftTagvals("products", "color")).containsOnly("red", "blue");
            commands.ftSynupdate("products", "footwear", "shoes", "boots");
            assertThat(commands.ftSearch("products", "boots").getCount()).isEqualTo(PRODUCTS);
            commands.ftSugadd("names", "shoes", 1);
            assertThat(commands.ftSugget("names", "sh"))
                    .extracting(Suggestion::getValue)
                    .containsExactly("shoes");
            assertThat(commands.ftDropindex("products")).isEqualTo("OK");
            assertThat(commands.ftList()).isEmpty();
        }
    }

    @Test
    @RedisCluster(
            masters = 3,
            replicas = 1,
            modules = {JSON, SEARCH})
    void shouldSearchAllShardsAfterAFailover(EmbeddedCluster cluster, RedisClusterClient client) {
        assertSurvivesFailover(
                cluster, await -> await.masterOf("cart"), client.connect().sync());
    }

    @Test
    @RedisSentinel(modules = {JSON, SEARCH})
    void shouldSearchAfterASentinelFailover(EmbeddedSentinel redis, RedisClient client) {
        assertSurvivesFailover(
                redis, await -> await.masterNamed("mymaster"), client.connect().sync());
    }

    private static void assertSurvivesFailover(
            RedisDeployment redis, Function<Await, MasterAwait> owner, RedisClusterCommands<String, String> commands) {
        addProducts(commands);
        commands.jsonSet("cart", JsonPath.ROOT_PATH, "[1]");
        assertQueries(commands);
        redis.await().replicated();

        ClusterNode master = owner.apply(redis.await()).isKnown();
        master.crash();
        owner.apply(redis.await().fastForward()).isNot(master);

        redis.await().untilAsserted(() -> {
            assertThat(commands.jsonGetRaw("cart")).containsExactly("[1]");
            assertQueries(commands);
        });
    }

    private static void addProducts(RedisClusterCommands<String, String> commands) {
        commands.ftCreate(
                "products",
                CreateArgs.builder().withPrefix("product:").build(),
                List.of(
                        TextFieldArgs.builder().name("name").build(),
                        TagFieldArgs.builder().name("color").build(),
                        NumericFieldArgs.builder().name("price").sortable().build()));
        for (int i = 0; i < PRODUCTS; i++) {
            commands.hset(
                    "product:" + i,
                    Map.of("name", "Running shoes", "color", i % 3 == 0 ? "red" : "blue", "price", "" + i));
        }
    }

    private static void assertQueries(RedisClusterCommands<String, String> commands) {
        SearchArgs<String> byPrice = SearchArgs.<String>builder()
                .sortBy(SortByArgs.builder().attribute("price").descending().build())
                .build();
        assertThat(commands.ftSearch("products", "run @color:{red}", byPrice).getResults())
                .extracting(SearchResult::getId)
                .containsExactly("product:6", "product:3", "product:0");

        AggregationReply<String> totals = commands.ftAggregate(
                "products",
                "*",
                AggregateArgs.builder()
                        .groupBy(AggregateArgs.GroupBy.of("color")
                                .reduce(AggregateArgs.Reducer.sum("@price").as("total")))
                        .build());
        assertThat(totals.getReplies().get(0).getResults())
                .extracting(row -> row.getFields().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, field -> field.getValue().asString())))
                .containsExactlyInAnyOrder(
                        Map.of("color", "red", "total", "9"), Map.of("color", "blue", "total", "27"));
    }
}
