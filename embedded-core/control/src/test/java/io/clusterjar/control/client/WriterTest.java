package io.clusterjar.control.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.ReshardStep;
import io.clusterjar.control.ApiFixture;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WriterTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .recordRequests(true)
            .start();

    @AutoClose
    private final ApiFixture api = new ApiFixture(cluster);

    @AfterEach
    void reset() {
        api.session().reset();
    }

    private static JsonNode write(ApiFixture api, String client, String body) {
        return api.post("/v1/clients/" + client + "/writes", body).ok();
    }

    private static List<Integer> counts(JsonNode result) {
        return List.of(
                result.get("acknowledged").asInt(),
                result.get("refused").asInt(),
                result.get("unknown").asInt());
    }

    @Test
    void shouldLoseTheWritesOfTheMinoritySideWhenTheBrainSplits() {
        ClusterNode master = cluster.node("node-2");
        JsonNode view = api.put("/v1/clients/a", "{'placeWith':'node-2'}").ok();
        assertThat(view.at("/nodes/node-2").asString())
                .isEqualTo(cluster.clientView("a").addressOf(master));
        String key = write(api, "a", "{'count':1}").get("key").asString();
        cluster.await().replicated();
        cluster.clock().freeze();

        Fault cut = cluster.network().isolate(master);
        assertThat(cluster.clientView("b").canReach(master)).isFalse();
        assertThat(counts(write(api, "a", "{'count':7}"))).containsExactly(7, 0, 0);
        JsonNode outside = write(api, "b", "{'count':10000,'key':'" + key + "'}");
        assertThat(counts(outside)).containsExactly(0, 0, 10_000);
        assertThat(outside.get("lastError").asString()).isEqualTo("node-2 is unreachable");

        cluster.await().fastForward().masterOf(key).isNot(master);
        cluster.await().fastForward().node(master).isClusterDown();
        cluster.await().fastForward().node(cluster.node("node-5")).isClusterOk();
        assertThat(write(api, "a", "{'count':1}").get("lastError").asString()).startsWith("CLUSTERDOWN");
        assertThat(counts(write(api, "b", "{'count':3,'key':'" + key + "'}"))).containsExactly(3, 0, 0);

        cut.close();
        cluster.await().fastForward().converged();
        assertThat(counts(write(api, "a", "{'count':2}"))).containsExactly(2, 0, 0);
        assertThat(cluster.lostWrites())
                .hasSize(7)
                .allMatch(lost -> lost.client().equals("a"));
    }

    @Test
    void shouldFollowAskAndMovedWhenTheSlotMigrates() {
        ClusterNode target = cluster.masters().stream()
                .filter(node -> node != cluster.masterOf("k"))
                .findFirst()
                .orElseThrow();
        write(api, "a", "{'count':1,'key':'k'}");
        Fault migration = cluster.reshard("k").to(target, ReshardStep.OPENED);
        JsonNode asked = write(api, "a", "{'count':2,'key':'k'}");
        assertThat(asked.get("redirects")).hasToString("{\"moved\":0,\"ask\":2}");
        migration.close();
        JsonNode moved = write(api, "a", "{'count':2,'key':'k'}");
        assertThat(moved.get("redirects")).hasToString("{\"moved\":1,\"ask\":0}");
        assertThat(target.keyCount()).isEqualTo(5);
    }

    @Test
    void shouldWaitForASlowNodeButNotForAFrozenClock() {
        write(api, "a", "{'count':1}");
        cluster.network().linksOf(cluster.clientView("a")).latency(Duration.ofMillis(50));
        assertThat(counts(write(api, "a", "{'count':1}"))).containsExactly(1, 0, 0);
        cluster.clock().freeze();
        JsonNode frozen = write(api, "a", "{'count':5}");
        assertThat(counts(frozen)).containsExactly(0, 0, 5);
        assertThat(frozen.get("lastError").asString()).contains("clock is frozen");
    }

    @Test
    void shouldWriteInClusterTimeWhenStarted() {
        cluster.clock().freeze();
        assertThat(api.put("/v1/clients/a/writer", "{'key':'k'}")
                        .ok()
                        .get("writing")
                        .asBoolean())
                .isTrue();
        assertThat(cluster.masterOf("k").keyCount()).isZero();
        api.post("/v1/clock/advance", "{'duration':'2s'}").ok();
        assertThat(cluster.masterOf("k").keyCount()).isEqualTo(20);
        cluster.clock().unfreeze();
        cluster.await().until("the thread writes", () -> cluster.masterOf("k").keyCount() > 20);
        assertThat(api.delete("/v1/clients/a/writer").ok().get("writing").asBoolean())
                .isFalse();
    }

    @Test
    void shouldLimitWritersAndEndTheirThreadsWhenReset() {
        for (int i = 0; i < Writers.MAX_CONTINUOUS; i++) {
            api.put("/v1/clients/limited" + i + "/writer", "{}").ok();
        }
        api.put("/v1/clients/refused/writer", "{}").error(429);
        assertThat(cluster.clientViews()).extracting(ClientView::name).doesNotContain("refused");
        api.session().reset();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains("writer-limited"));
    }

    @Test
    void shouldReportANewClientAndNameTheOthers() {
        assertThat(api.put("/v1/clients/shop", "{}").ok().get("created").asBoolean())
                .isTrue();
        assertThat(write(api, "shop", "{'count':1}").get("created").asBoolean()).isFalse();
        JsonNode misspelled = write(api, "shpo", "{'count':1}");
        assertThat(misspelled.get("created").asBoolean()).isTrue();
        assertThat(misspelled.get("otherClients"))
                .extracting(JsonNode::asString)
                .contains("shop")
                .doesNotContain("shpo");
        assertThat(api.delete("/v1/clients/sohp").error(404).get("message").asString())
                .contains("shop, shpo");
    }

    @Test
    void shouldEndTheWriterAndTheConnectionsWhenAClientIsDeleted() throws IOException {
        ClusterNode node = cluster.node("node-1");
        api.put("/v1/clients/gone", "{'placeWith':'node-1'}").ok();
        write(api, "gone", "{'count':1}");
        api.put("/v1/clients/gone/writer", "{}").ok();
        ClientView view = cluster.clientView("gone");
        try (Socket application = new Socket(node.host(), view.portOf(node))) {
            application.setSoTimeout(60_000);
            application.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(application.getInputStream().readNBytes(7)).asString().isEqualTo("+PONG\r\n");
            Fault latency = cluster.network().linksOf(view).latency(Duration.ofMillis(1));
            assertThat(api.delete("/v1/clients/gone").error(409).get("message").asString())
                    .contains("heal it first");
            latency.close();

            api.delete("/v1/clients/gone").ok();

            assertThatIOException()
                    .isThrownBy(application.getInputStream()::read)
                    .isInstanceOf(SocketException.class);
        }
        assertThat(cluster.clientViews()).doesNotContain(view);
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains("writer-gone"));
        api.get("/v1/state").ok();
        api.delete("/v1/clients/gone").error(404);
        JsonNode again = write(api, "gone", "{'count':2}");
        assertThat(again.get("created").asBoolean()).isTrue();
        assertThat(counts(again)).containsExactly(2, 0, 0);
        assertThat(cluster.clientView("gone").placedWith()).isEmpty();
    }

    @Test
    void shouldEndTheThreadWhenTheDeploymentIsClosed() {
        EmbeddedRedis redis = EmbeddedRedis.builder().start();
        try (ApiFixture own = new ApiFixture(redis)) {
            redis.clock().freeze();
            own.put("/v1/clients/a/writer", "{}").ok();
            Writers writers = Writers.of(own.session());
            redis.close();
            cluster.await().until("the thread has ended", () -> !writers.isWriting("a"));
        }
    }

    @Test
    void shouldReuseKeysWhenTheirNumbersAreUsedUp() {
        api.put("/v1/clients/a", "{'placeWith':'node-1'}").ok();
        cluster.node("node-1").pause();
        write(api, "a", "{'count':" + (Writer.MAX_KEYS - 1) + "}");
        cluster.node("node-1").resume();
        String key = write(api, "a", "{'count':2}").get("key").asString();
        assertThat(cluster.node("node-1").execute("EXISTS", "{" + key + "}:a:10000", "{" + key + "}:a:1"))
                .isEqualTo(2L);
    }

    @Test
    void shouldNameTheFieldWhenInputIsInvalid() {
        for (String[] bad : new String[][] {
            {"a", "{'count':0}", "count"},
            {"a", "{'count':10001}", "count"},
            {"a", "{'count':1,'key':'a}b'}", "key"},
            {"a", "{'count':1,'key':'" + "k".repeat(ClientRoutes.MAX_KEY_CHARS + 1) + "'}", "key"},
            {"a.b", "{'count':1}", "name"},
            {"node-9", "{'count':1}", "name"},
            {"n".repeat(ClientRoutes.MAX_NAME_CHARS + 1), "{'count':1}", "name"}
        }) {
            assertThat(api.post("/v1/clients/" + bad[0] + "/writes", bad[1])
                            .error(400)
                            .get("field")
                            .asString())
                    .isEqualTo(bad[2]);
        }
        api.put("/v1/clients/a/writer", "{'interval':'9ms'}").error(400);
        api.put("/v1/clients/a", "{'placeWith':'node-99'}").error(404);
        api.delete("/v1/clients/missing/writer").error(404);
    }

    @Test
    void shouldAskTheSentinelsWhenTheMasterHasChanged() {
        EmbeddedSentinel redis = EmbeddedSentinel.builder().password("secret").start();
        try (ApiFixture own = new ApiFixture(redis)) {
            assertThat(counts(write(own, "a", "{'count':2}"))).containsExactly(2, 0, 0);
            redis.await().replicated();
            ClusterNode old = redis.masterNamed("mymaster");
            old.crash();
            ClusterNode promoted =
                    redis.await().fastForward().masterNamed("mymaster").isNot(old);
            assertThat(counts(write(own, "a", "{'count':2}"))).containsExactly(2, 0, 0);
            assertThat(promoted.keyCount()).isEqualTo(4);
        }
    }

    @Test
    void shouldWaitForTheDiskWhenTheClockIsFrozen(@TempDir Path directory) {
        EmbeddedRedis redis = EmbeddedRedis.builder()
                .directory(directory)
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .start();
        try (ApiFixture own = new ApiFixture(redis)) {
            redis.clock().freeze();
            assertThat(counts(write(own, "a", "{'count':3}"))).containsExactly(3, 0, 0);
        }
    }

    @Tag("slow")
    @Test
    void shouldReconnectWhenAStandaloneMasterWithTlsRestartsOrChanges() {
        EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).tls().password("secret").start();
        try (ApiFixture own = new ApiFixture(redis)) {
            redis.clock().freeze();
            assertThat(counts(write(own, "a", "{'count':2}"))).containsExactly(2, 0, 0);
            redis.node("node-1").restart();
            assertThat(counts(write(own, "a", "{'count':2}"))).containsExactly(2, 0, 0);
            redis.node("node-1").crash();
            redis.node("node-2").execute("REPLICAOF", "NO", "ONE");
            assertThat(counts(write(own, "a", "{'count':2}"))).containsExactly(2, 0, 0);
            assertThat(own.post("/v1/nodes/node-2/commands", "{'line':'GET {tag0}:a:6'}")
                            .ok()
                            .get("text")
                            .asString())
                    .isEqualTo("\"a\"");
        }
    }
}
