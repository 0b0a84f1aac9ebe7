package io.clusterjar.control.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Journal;
import io.clusterjar.ReshardStep;
import io.clusterjar.control.ApiFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ClusterStateRoutesTest {
    /** A key of the first shard. */
    private static final String KEY = "b";

    private EmbeddedCluster cluster;
    private ApiFixture api;

    @BeforeAll
    void start() {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(2))
                .recordRequests(true)
                .start();
        api = new ApiFixture(cluster);
    }

    @AfterEach
    void reset() {
        api.session().reset();
    }

    @AfterAll
    void stop() {
        api.close();
    }

    static JsonNode named(JsonNode array, String name) {
        return list(array).stream()
                .filter(item -> item.get("name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static List<JsonNode> list(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }

    private JsonNode state() {
        return api.get("/v1/state").ok();
    }

    private List<Integer> shards() {
        return list(state().get("nodes")).stream()
                .map(node -> node.get("shard").asInt())
                .toList();
    }

    @Test
    void shouldDescribeNodesWhenClusterIsHealthy() {
        cluster.node(0).execute("SET", KEY, "1");
        cluster.await().replicated();

        JsonNode topology = api.get("/v1/topology").ok();

        assertThat(topology.get("kind").asString()).isEqualTo("cluster");
        assertThat(topology.get("version").asString())
                .isEqualTo(cluster.node(0).version().id());
        assertThat(topology.get("clusterOk").asBoolean()).isTrue();
        JsonNode master = named(topology.get("nodes"), "node-1");
        assertThat(master.get("id").asString()).isEqualTo(cluster.node(0).id());
        assertThat(master.get("role").asString()).isEqualTo("master");
        assertThat(master.get("slots")).hasToString("[[0,5460]]");
        JsonNode replica = named(topology.get("nodes"), cluster.replicaOf(KEY).name());
        assertThat(replica.get("master").asString()).isEqualTo("node-1");
        assertThat(replica.get("linkUp").asBoolean()).isTrue();
        assertThat(replica.get("keys").asLong()).isEqualTo(1);
        assertThat(replica.get("shard").asInt()).isZero();
        assertThat(api.get("/v1/keys/owner?key=" + KEY).ok())
                .hasToString("{\"key\":\"b\",\"slot\":3300,\"master\":\"node-1\",\"replicas\":[" + replica.get("name")
                        + "]}");
    }

    @Test
    void shouldKeepShardsAndShowFailureWhenMasterCrashes() {
        List<Integer> before = shards();
        ClusterNode master = cluster.masterOf(KEY);
        master.crash();
        assertThat(api.get("/v1/keys/owner?key=" + KEY).ok().get("master").isNull())
                .isTrue();
        cluster.await().fastForward().masterOf(KEY).isNot(master);
        cluster.node("node-3").pause();

        JsonNode state = state();

        assertThat(named(state.get("nodes"), "node-1").get("state").asString()).isEqualTo("down");
        assertThat(named(state.get("nodes"), "node-1").get("role").isNull()).isTrue();
        assertThat(named(state.get("nodes"), "node-2").get("seesFailed")).hasToString("[\"node-1\"]");
        assertThat(named(state.get("nodes"), "node-3").get("state").asString()).isEqualTo("paused");
        assertThat(named(state.get("nodes"), "node-3").get("role").asString()).isEqualTo("master");
        assertThat(state.get("faults").findValuesAsString("kind")).containsExactly("crash", "pause");
        assertThat(shards()).isEqualTo(before);
        cluster.healAll();
        cluster.await().fastForward().converged();
        assertThat(shards()).isEqualTo(before);
    }

    @Test
    void shouldCountLostWritesPerClientWhenBrainSplits() throws IOException {
        ClusterNode master = cluster.masterOf(KEY);
        int port = cluster.clientView("minority").placeWith(master).portOf(master);
        WriterActivity writers = api.session().state(WriterActivity.class, WriterActivity::new);
        writers.setWriting("minority", true);
        writers.addUnknown("minority", 4);
        cluster.clock().freeze();
        long generation = state().get("generation").asLong();
        cluster.network().isolate(master);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("SET b <i>\r\nSET b 2\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().readNBytes(10)).asString().isEqualTo("+OK\r\n+OK\r\n");
        }
        assertThat(named(state().get("nodes"), cluster.replicaOf(KEY).name())
                        .get("lagBytes")
                        .asLong())
                .isPositive();
        cluster.await().fastForward().masterOf(KEY).isNot(master);

        JsonNode state = state();

        assertThat(named(state.get("clients"), "minority"))
                .hasToString("{'name':'minority','view':true,'origin':'view','placedWith':'node-1','acknowledged':2,"
                                .replace('\'', '"')
                        + "'refused':0,'unknown':4,'lost':2,'writing':true}".replace('\'', '"'));
        assertThat(state.get("lostWrites").asInt()).isEqualTo(2);
        assertThat(list(state.get("nodes")))
                .filteredOn(node -> node.get("shard").asInt() == 0)
                .extracting(node -> node.get("role").asString())
                .containsExactly("master", "master");
        assertThat(list(state.get("links")))
                .anyMatch(link -> link.get("from").asString().equals("minority")
                        && link.get("messages").asLong() > 0)
                .anyMatch(link -> link.get("plane").asString().equals("bus")
                        && link.get("blocked").asLong() > 0);
        JsonNode lost = api.get("/v1/lost-writes?limit=1").ok();
        assertThat(lost.get("count").asInt()).isEqualTo(2);
        assertThat(lost.get("writes").findValuesAsString("request")).containsExactly("SET b <i>");
        assertThat(lost.at("/writes/0/cause").asString()).isEqualTo("failover");
        assertThat(lost.at("/writes/0/permitted").asBoolean()).isTrue();
        assertThat(lost.at("/writes/0/explanation").asString()).endsWith("took over before it had received the write");

        api.session().reset();
        state = state();
        assertThat(state.get("generation").asLong()).isGreaterThan(generation);
        assertThat(state.get("lostWrites").asInt()).isZero();
        assertThat(named(state.get("clients"), "minority").get("unknown").asInt())
                .isZero();
        assertThat(named(state.get("clients"), "minority").get("writing").asBoolean())
                .isFalse();
    }

    @Test
    void shouldFollowTopologyWhenNodesAreAddedAndRemoved() {
        state();
        ClusterNode added = cluster.addMaster();
        try (Fault migration = cluster.reshard(KEY).to(added, ReshardStep.OPENED)) {
            JsonNode nodes = state().get("nodes");
            assertThat(named(nodes, added.name()).get("shard").asInt()).isEqualTo(3);
            assertThat(named(nodes, "node-1").get("migrating"))
                    .hasToString("[{\"slot\":3300,\"to\":\"" + added.name() + "\"}]");
            assertThat(state().at("/faults/0/description").asString()).isEqualTo(migration.description());
        }
        cluster.removeNode(added);

        assertThat(state().toString()).doesNotContain(added.name());
    }

    @Test
    void shouldLeaveNoTraceWhenStateIsRead() {
        cluster.clock().freeze();
        try (Journal journal = cluster.journal()) {
            for (String path : List.of(
                    "state", "topology", "keys/owner?key=k", "lost-writes", "timeline", "events?follow=false")) {
                assertThat(api.get("/v1/" + path).status()).as(path).isEqualTo(200);
            }
            assertThat(journal.entries()).isEmpty();
        }
        assertThat(cluster.timeline().jsonLines()).doesNotContain("\"kind\":\"operation\"");
        assertThat(api.session().actions().all()).isEmpty();
    }

    @Test
    void shouldRenderTimelineWhenFormatIsGiven() {
        cluster.timeline().note("<b>step</b>");

        assertThat(api.get("/v1/timeline").text()).startsWith("{\"kind\":\"recording\"");
        assertThat(api.get("/v1/timeline?format=html").text())
                .containsIgnoringCase("<!doctype html")
                .doesNotContain("<b>step");
        String text = api.get("/v1/timeline?format=text&width=60").text();
        assertThat(text).contains("<b>step</b>");
        assertThat(text.lines()).allMatch(line -> line.length() <= 60);
    }

    @ParameterizedTest
    @CsvSource({
        "timeline?format=pdf, format",
        "timeline?format=text&width=39, width",
        "timeline?format=text&width=1001, width",
        "timeline?width=80, width",
        "lost-writes?limit=-1, limit",
        "lost-writes?limit=100001, limit",
        "events?cursor=-1, cursor",
        "events?cursor=99999999, cursor",
        "keys/owner, key"
    })
    void shouldNameFieldWhenParameterIsInvalid(String path, String field) {
        assertThat(api.get("/v1/" + path).error(400).get("field").asString()).isEqualTo(field);
    }
}
