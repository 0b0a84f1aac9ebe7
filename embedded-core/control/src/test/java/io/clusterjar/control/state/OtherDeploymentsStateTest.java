package io.clusterjar.control.state;

import static io.clusterjar.control.state.ClusterStateRoutesTest.list;
import static io.clusterjar.control.state.ClusterStateRoutesTest.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.Twemproxy;
import io.clusterjar.control.ApiFixture;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class OtherDeploymentsStateTest {
    @Test
    void shouldShowViewsOfSentinelsWhenMasterFailsOver() {
        EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .masters("a", "b")
                .replicas(1)
                .downAfter(Duration.ofSeconds(2))
                .start();
        try (ApiFixture api = new ApiFixture(redis)) {
            ClusterNode master = redis.masterNamed("b");
            String replica = redis.replicasOf(master).get(0).name();
            JsonNode before = api.get("/v1/state").ok();
            assertThat(before.get("kind").asString()).isEqualTo("sentinel");
            assertThat(before.get("masterNames")).hasToString("[\"a\",\"b\"]");
            assertThat(named(before.get("nodes"), replica).get("shard").asInt()).isEqualTo(1);

            redis.sentinel(2).crash();
            master.pause();
            redis.await().fastForward().masterOf("b").isNot(master);

            // A sentinel that switches to the new master suspects the old one again only after down-after.
            redis.await().fastForward().untilAsserted(() -> {
                JsonNode nodes = api.get("/v1/state").ok().get("nodes");
                assertThat(named(nodes, replica).get("role").asString()).isEqualTo("master");
                assertThat(named(nodes, replica).get("shard").asInt()).isEqualTo(1);
                assertThat(named(nodes, "sentinel-1").get("suspects")).hasToString("[\"" + master.name() + "\"]");
                assertThat(named(nodes, "sentinel-1").at("/monitored/a").asString())
                        .isEqualTo("node-1");
                assertThat(named(nodes, "sentinel-3").get("state").asString()).isEqualTo("down");
            });
            assertThat(api.get("/v1/keys/owner?key=b").ok().get("master").asString())
                    .isEqualTo(replica);
            assertThat(api.get("/v1/keys/owner?key=c").error(400).get("field").asString())
                    .isEqualTo("key");
        }
    }

    @Test
    void shouldShowOnlyOldMasterAsOdownWhenSentinelAlreadyNamesNewOne() {
        EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(2)
                .sentinels(1)
                .quorum(1)
                .downAfter(Duration.ofSeconds(2))
                .start();
        try (ApiFixture api = new ApiFixture(redis)) {
            redis.clock().freeze();
            ClusterNode old = redis.masterNamed("mymaster");
            old.crash();
            redis.await()
                    .fastForward()
                    .until(
                            "the sentinel names a replica",
                            () -> redis.sentinel(0)
                                    .masterNamed("mymaster")
                                    .filter(master -> master != old)
                                    .isPresent());

            JsonNode sentinel = named(api.get("/v1/state").ok().get("nodes"), "sentinel-1");

            assertThat(sentinel.at("/monitored/mymaster").asString()).isIn("node-2", "node-3");
            assertThat(sentinel.get("seesFailed")).hasToString("[\"node-1\"]");
        }
    }

    @Test
    void shouldListProxyWhenItIsOpen() {
        EmbeddedRedis redis = EmbeddedRedis.builder().masters(2).start();
        try (ApiFixture api = new ApiFixture(redis)) {
            try (ProxyNode proxy = redis.proxy(Twemproxy.defaults())) {
                JsonNode state = api.get("/v1/state").ok();
                assertThat(state.get("kind").asString()).isEqualTo("standalone");
                assertThat(state.get("recording").asBoolean()).isFalse();
                assertThat(named(state.get("nodes"), proxy.name()).get("type").asString())
                        .isEqualTo("proxy");
            }
            assertThat(api.get("/v1/state").ok().get("nodes").findValuesAsString("shard"))
                    .containsExactly("0", "1");
            assertThat(api.get("/v1/keys/owner?key=k").error(409).toString()).contains("ambiguous");
            String wait = "{'condition':'master-changed','node':'node-2'}";
            assertThat(api.post("/v1/await", wait).error(409).toString()).contains("ambiguous");
            assertThat(api.get("/v1/lost-writes").error(409).toString()).contains("recordRequests(true)");
        }
    }

    @Test
    @Tag("slow")
    void shouldReadStateWhenNodesRequirePasswordAndTls() {
        EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).password("hunter2").tls().start();
        try (ApiFixture api = new ApiFixture(redis)) {
            JsonNode state = api.get("/v1/state").ok();
            assertThat(named(state.get("nodes"), "node-2").get("linkUp").asBoolean())
                    .isTrue();
            assertThat(state.toString()).doesNotContain("hunter2");
            assertThat(api.get("/v1/keys/owner?key=k").ok())
                    .hasToString("{\"key\":\"k\",\"slot\":null,\"master\":\"node-1\",\"replicas\":[\"node-2\"]}");

            redis.nodes().forEach(ServerNode::crash);

            assertThat(api.get("/v1/state").ok().get("clusterOk").asBoolean()).isFalse();
        }
    }

    @Test
    void shouldAggregateBusLinksWhenClusterIsLarge() {
        EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(LinkInfo.MAX_SERVERS_WITH_BUS_LINKS)
                .replicas(0)
                .start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            cluster.clock().advance(Duration.ofSeconds(3));
            JsonNode small = api.get("/v1/state").ok();
            assertThat(small.get("busLinksAggregated").asBoolean()).isFalse();
            assertThat(small.get("links").findValuesAsString("to")).isNotEmpty().doesNotContain("*");

            cluster.addMaster();
            cluster.clock().advance(Duration.ofSeconds(3)); // every node sends a ping

            JsonNode large = api.get("/v1/state").ok();
            assertThat(large.get("busLinksAggregated").asBoolean()).isTrue();
            assertThat(list(large.get("links")))
                    .filteredOn(link -> link.get("plane").asString().equals("bus"))
                    .hasSize(cluster.nodes().size())
                    .allMatch(link -> link.get("to").asString().equals("*"));
        }
    }
}
