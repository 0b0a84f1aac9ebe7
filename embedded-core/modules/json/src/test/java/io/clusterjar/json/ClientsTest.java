package io.clusterjar.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.json.JsonPath;
import io.lettuce.core.json.JsonType;
import io.lettuce.core.json.arguments.JsonGetArgs;
import io.lettuce.core.json.arguments.JsonRangeArgs;
import io.lettuce.core.json.arguments.JsonSetArgs;
import io.lettuce.core.protocol.ProtocolVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.json.JsonSetParams;
import redis.clients.jedis.json.Path2;

/** Sends the requests of Jedis' and Lettuce's JSON APIs, in both protocols. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientsTest {
    private static final String DOCUMENT = "{\"n\":1,\"s\":\"a\",\"t\":true,\"l\":[1,2,3]}";

    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().modules(RedisModule.JSON).start();

    @AfterAll
    void stop() {
        redis.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void shouldServeJedis(RedisProtocol protocol) {
        try (RedisClient jedis = RedisClient.builder()
                .hostAndPort("127.0.0.1", redis.port())
                .clientConfig(DefaultJedisClientConfig.builder()
                        .timeoutMillis(60_000)
                        .protocol(protocol)
                        .build())
                .build()) {
            Path2 list = Path2.of("l");
            assertThat(jedis.jsonSet("k", DOCUMENT)).isEqualTo("OK");
            assertThat(jedis.jsonGet("k")).isInstanceOf(Map.class);
            assertThat(jedis.jsonSet(
                            "k",
                            Path2.of("v"),
                            "[0.1]",
                            new JsonSetParams().nx().fp16()))
                    .isEqualTo("OK");
            assertThat(jedis.jsonSet("k", Path2.of("none"), "1", new JsonSetParams().xx()))
                    .isNull();
            assertThat(jedis.jsonMerge("k", Path2.ROOT_PATH, "{\"v\":null}")).isEqualTo("OK");
            assertThat(jedis.jsonType("k", Path2.of("$.*")))
                    .containsExactly(int.class, String.class, boolean.class, List.class);
            assertThat(jedis.jsonToggle("k", Path2.of("$['t','n']"))).containsExactly(false, null);
            assertThat(jedis.jsonStrAppend("k", Path2.of("s"), "é")).containsExactly(3L);
            assertThat(jedis.jsonStrLen("k", Path2.of("s"))).containsExactly(3L);
            assertThat(jedis.jsonNumIncrBy("k", Path2.of("n"), 1.5)).hasToString("[2.5]");
            assertThat(jedis.jsonArrAppendWithEscape("k", list, "x", 4)).containsExactly(5L);
            assertThat(jedis.jsonArrInsert("k", list, -1, "null")).containsExactly(6L);
            assertThat(jedis.jsonArrIndexWithEscape("k", list, "x")).containsExactly(3L);
            assertThat(jedis.jsonArrPop("k", list, 3)).containsExactly("x");
            assertThat(jedis.jsonArrTrim("k", list, 1, 2)).containsExactly(2L);
            assertThat(jedis.jsonArrLen("k", list)).containsExactly(2L);
            assertThat(jedis.jsonGet("k", list)).hasToString("[[2,3]]");
            assertThat(jedis.jsonMGet(list, "k", "none")).hasToString("[[[2,3]], null]");
            assertThat(jedis.jsonObjKeys("k", Path2.ROOT_PATH)).containsExactly(List.of("n", "s", "t", "l"));
            assertThat(jedis.jsonObjLen("k", Path2.ROOT_PATH)).containsExactly(4L);
            assertThat(jedis.jsonDebugMemory("k", list).get(0)).isPositive();
            assertThat(jedis.jsonClear("k", list)).isEqualTo(1);
            assertThat(jedis.jsonDel("k")).isEqualTo(1);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldServeLettuce(ProtocolVersion protocol) {
        try (io.lettuce.core.RedisClient client = io.lettuce.core.RedisClient.create(redis.uri())) {
            client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
            RedisCommands<String, String> lettuce = client.connect().sync();
            JsonPath list = JsonPath.of("$.l");
            assertThat(lettuce.jsonSet("k", JsonPath.ROOT_PATH, DOCUMENT)).isEqualTo("OK");
            for (JsonSetArgs.FphaType type : JsonSetArgs.FphaType.values()) {
                assertThat(lettuce.jsonSet("k", JsonPath.of("$.v"), "[0.1]", new JsonSetArgs().fpha(type)))
                        .isEqualTo("OK");
                assertThat(lettuce.jsonGetRaw("k", JsonPath.of("$.v"))).containsExactly("[[0.1]]");
            }
            assertThat(lettuce.jsonMerge("k", JsonPath.ROOT_PATH, "{\"v\":null}"))
                    .isEqualTo("OK");
            assertThat(lettuce.jsonType("k", list)).containsExactly(JsonType.ARRAY);
            assertThat(lettuce.jsonType("k")).containsExactly(JsonType.OBJECT);
            assertThat(lettuce.jsonToggle("k", JsonPath.of("$.t"))).containsExactly(0L);
            assertThat(lettuce.jsonStrappend("k", JsonPath.of("$.s"), "\"b\"")).containsExactly(2L);
            // In RESP2, Lettuce cannot parse the array that Redis returns for a $ path.
            assertThat(lettuce.jsonNumincrby("k", JsonPath.of(".n"), 1.5)).hasToString("[2.5]");
            assertThat(lettuce.jsonArrappend("k", list, "4", "5")).containsExactly(5L);
            assertThat(lettuce.jsonArrinsert("k", list, 0, "0")).containsExactly(6L);
            assertThat(lettuce.jsonArrindex(
                            "k", list, "4", new JsonRangeArgs().start(1).stop(5)))
                    .containsExactly(4L);
            assertThat(lettuce.jsonArrpopRaw("k", list, 0)).containsExactly("0");
            assertThat(lettuce.jsonArrtrim(
                            "k", list, new JsonRangeArgs().start(1).stop(2)))
                    .containsExactly(2L);
            assertThat(lettuce.jsonGetRaw(
                            "k", new JsonGetArgs().indent(">").newline("/").space("_"), JsonPath.of("l")))
                    .containsExactly("[/>2,/>3/]");
            assertThat(lettuce.jsonMGetRaw(list, "k", "none")).containsExactly("[[2,3]]", null);
            assertThat(lettuce.jsonObjkeys("k")).containsExactly("n", "s", "t", "l");
            assertThat(lettuce.jsonObjlen("k")).containsExactly(4L);
            assertThat(lettuce.jsonClear("k")).isEqualTo(1);
            assertThat(lettuce.jsonDel("k")).isEqualTo(1);
        }
    }

    @Tag("slow")
    @Test
    void shouldLetLettuceAppendToARootArrayWithoutAPath() {
        try (io.lettuce.core.RedisClient client = io.lettuce.core.RedisClient.create(redis.uri())) {
            RedisCommands<String, String> lettuce = client.connect().sync();
            lettuce.jsonSet("root", JsonPath.ROOT_PATH, "[]");
            assertThat(lettuce.jsonArrappend("root", "1")).containsExactly(1L);
        }
    }
}
