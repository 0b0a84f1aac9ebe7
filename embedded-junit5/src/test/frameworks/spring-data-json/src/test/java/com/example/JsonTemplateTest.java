package com.example;

import static io.clusterjar.RedisModule.JSON;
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
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.json.JsonType;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisJsonTemplate;

class JsonTemplateTest {
    private static final Cart CART = new Cart("ann", false, List.of("pen"));

    private LettuceConnectionFactory factory;

    record Cart(String owner, boolean paid, List<String> items) {}

    private RedisJsonTemplate<String> connect(RedisConfiguration servers) {
        ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                .enablePeriodicRefresh(Duration.ofMillis(200))
                .build();
        factory = new LettuceConnectionFactory(
                servers,
                LettuceClientConfiguration.builder()
                        .commandTimeout(Duration.ofSeconds(3))
                        .clientOptions(ClusterClientOptions.builder()
                                .topologyRefreshOptions(refresh)
                                .build())
                        .build());
        factory.start();
        return RedisJsonTemplate.create(factory);
    }

    @AfterEach
    void disconnect() {
        factory.destroy();
    }

    @Test
    @RedisStandalone(modules = JSON)
    void shouldReadAndChangeDocuments(EmbeddedRedis redis) {
        RedisJsonTemplate<String> json = connect(new RedisStandaloneConfiguration(
                redis.node(0).host(), redis.node(0).port()));

        assertThat(json.set("cart", CART)).isTrue();
        assertThat(json.value("cart").setIfAbsent(CART)).isFalse();
        assertThat(json.array("cart").path("$.items").append("ink", "pad")).containsExactly(3L);
        assertThat(json.array("cart").path("$.items").index(0).insert("map")).containsExactly(4L);
        assertThat(json.array("cart").path("$.items").indexOf("ink")).containsExactly(2L);
        assertThat(json.array("cart").path("$.items").trim(0, 1)).containsExactly(2L);
        assertThat(json.array("cart").path("$.items").length()).containsExactly(2L);
        assertThat(json.bool("cart").path("$.paid").toggle()).containsExactly(true);
        assertThat(json.string("cart").path("$.owner").append("a")).containsExactly(4L);
        assertThat(json.string("cart").path("$.owner").length()).containsExactly(4L);
        assertThat(json.value("cart").path("$.items").getType()).containsExactly(JsonType.ARRAY);
        assertThat(json.get("cart").as(Cart.class)).isEqualTo(new Cart("anna", true, List.of("map", "pen")));

        assertThat(json.value("cart").mergeWith(Map.of("owner", "bob"))).isTrue();
        assertThat(json.value("cart").path("$.items").clear()).isEqualTo(1);
        assertThat(json.values("cart", "none").get().as(Cart.class))
                .containsExactly(new Cart("bob", true, List.of()), null);
        assertThat(json.value("cart").delete()).isEqualTo(1);
        assertThat(json.get("cart").exists()).isFalse();
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = JSON)
    void shouldKeepADocumentAfterAFailover(EmbeddedCluster cluster) {
        assertSurvivesFailover(
                cluster, await -> await.masterOf("cart"), connect(new RedisClusterConfiguration(cluster.addresses())));
    }

    @Test
    @RedisSentinel(modules = JSON)
    void shouldKeepADocumentAfterASentinelFailover(EmbeddedSentinel redis) {
        assertSurvivesFailover(
                redis,
                await -> await.masterNamed("mymaster"),
                connect(new RedisSentinelConfiguration("mymaster", Set.copyOf(redis.sentinelAddresses()))));
    }

    private static void assertSurvivesFailover(
            RedisDeployment redis, Function<Await, MasterAwait> owner, RedisJsonTemplate<String> json) {
        json.set("cart", CART);
        json.bool("cart").path("$.paid").toggle();
        Cart paid = new Cart("ann", true, List.of("pen"));
        assertThat(json.get("cart").as(Cart.class)).isEqualTo(paid);
        redis.await().replicated();

        ClusterNode master = owner.apply(redis.await()).isKnown();
        master.crash();
        owner.apply(redis.await().fastForward()).isNot(master);

        redis.await()
                .untilAsserted(() -> assertThat(json.get("cart").as(Cart.class)).isEqualTo(paid));
        assertThat(json.array("cart").path("$.items").append("ink")).containsExactly(2L);
    }
}
