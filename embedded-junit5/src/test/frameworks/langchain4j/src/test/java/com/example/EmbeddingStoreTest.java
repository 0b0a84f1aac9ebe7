package com.example;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static io.clusterjar.RedisModule.JSON;
import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.langchain4j.community.store.embedding.redis.RedisEmbeddingStore;
import dev.langchain4j.community.store.memory.chat.redis.RedisChatMemoryStore;
import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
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
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisBroadcastAndRoundRobinConfig.RediSearchMode;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TagField;

class EmbeddingStoreTest {
    @Test
    @RedisStandalone(modules = {JSON, SEARCH})
    void shouldSearchFilterAndRemove(UnifiedJedis jedis) {
        RedisEmbeddingStore store = filledStore(jedis);

        EmbeddingMatch<TextSegment> nearest = search(store, null).get(0);
        assertThat(nearest.score()).isCloseTo(1, within(1e-5));
        assertThat(nearest.embedding().vector()).containsExactly(1, 0, 0.5f);
        assertThat(nearest.embedded().text()).isEqualTo("apple");
        assertThat(ids(
                        store,
                        metadataKey("kind")
                                .isEqualTo("fruit")
                                .and(metadataKey("year").isLessThan(2025))))
                .containsExactly("pear");
        assertThat(ids(store, metadataKey("kind").isNotEqualTo("fruit"))).containsExactly("bicycle");

        store.removeAll(metadataKey("year").isGreaterThan(2024));
        assertThat(ids(store, null)).containsExactly("pear", "bicycle");
        store.removeAll();
        assertThat(ids(store, null)).isEmpty();
    }

    @Test
    @RedisStandalone(modules = JSON)
    void shouldStoreChatMemory(EmbeddedRedis redis) {
        RedisChatMemoryStore memory = RedisChatMemoryStore.builder()
                .host(redis.node(0).host())
                .port(redis.node(0).port())
                .build();
        List<ChatMessage> messages = List.of(UserMessage.from("Gr\u00fc\u00dfe, \"Redis\""));

        memory.updateMessages("chat", messages);

        assertThat(memory.getMessages("chat")).isEqualTo(messages);
    }

    @Test
    @RedisCluster(
            masters = 3,
            replicas = 1,
            modules = {JSON, SEARCH})
    void shouldSearchAllShardsAfterAFailover(EmbeddedCluster cluster, JedisCluster jedis) {
        // Otherwise Jedis 7 sends FT.CREATE to every master, and all but the first reply that the index exists.
        jedis.setBroadcastAndRoundRobinConfig(() -> RediSearchMode.LIGHT);
        assertSurvivesFailover(cluster, await -> await.masterOf("embedding:apple"), filledStore(jedis));
    }

    @Test
    @RedisSentinel(modules = {JSON, SEARCH})
    void shouldSearchAfterASentinelFailover(EmbeddedSentinel redis, UnifiedJedis jedis) {
        assertSurvivesFailover(redis, await -> await.masterNamed("mymaster"), filledStore(jedis));
    }

    private static void assertSurvivesFailover(
            RedisDeployment redis, Function<Await, MasterAwait> owner, RedisEmbeddingStore store) {
        assertThat(ids(store, null)).containsExactly("apple", "pear", "bicycle");
        redis.await().replicated();

        ClusterNode master = owner.apply(redis.await()).isKnown();
        master.crash();
        owner.apply(redis.await().fastForward()).isNot(master);

        redis.await().untilAsserted(() -> assertThat(ids(store, null)).containsExactly("apple", "pear", "bicycle"));
    }

    private static RedisEmbeddingStore filledStore(UnifiedJedis jedis) {
        RedisEmbeddingStore store = RedisEmbeddingStore.builder()
                .unifiedJedis(jedis)
                .dimension(3)
                .metadataConfig(Map.of(
                        "kind", TagField.of("$.kind").as("kind"),
                        "year", NumericField.of("$.year").as("year")))
                .build();
        store.addAll(
                List.of("bicycle", "pear", "apple"),
                List.of(vector(0, 1, 0), vector(1, 0.5f, 0), vector(1, 0, 0.5f)),
                List.of(
                        segment("bicycle", "vehicle", 2020),
                        segment("pear", "fruit", 2024),
                        segment("apple", "fruit", 2025)));
        return store;
    }

    private static Embedding vector(float... values) {
        return Embedding.from(values);
    }

    private static TextSegment segment(String text, String kind, int year) {
        return TextSegment.from(text, new Metadata().put("kind", kind).put("year", year));
    }

    private static List<EmbeddingMatch<TextSegment>> search(RedisEmbeddingStore store, Filter filter) {
        return store.search(EmbeddingSearchRequest.builder()
                        .queryEmbedding(vector(1, 0, 0.5f))
                        .filter(filter)
                        .build())
                .matches();
    }

    private static List<String> ids(RedisEmbeddingStore store, Filter filter) {
        return search(store, filter).stream().map(EmbeddingMatch::embeddingId).toList();
    }
}
