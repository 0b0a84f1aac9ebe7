package io.clusterjar.control.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.SlotRange;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperationRoutesTest {
    /** A key of node-1. */
    private static final String KEY = "b";

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).start();
    private final ApiFixture api = new ApiFixture(cluster);

    @BeforeEach
    void reset() {
        api.post("/v1/reset", "").ok();
    }

    @AfterAll
    void close() {
        api.close();
    }

    @Test
    void shouldStopResumeAndRestartNodeWhenRequested() {
        ClusterNode node = cluster.node("node-4");
        String id = node.id();
        node.pause();
        api.post("/v1/nodes/node-4/resume", "").ok();
        assertThat(node.isRunning()).isTrue();
        api.post("/v1/nodes/node-4/stop", "").ok();
        assertThat(node.state()).isEqualTo(NodeState.DOWN);
        api.post("/v1/nodes/node-4/resume", "").error(409);
        api.post("/v1/nodes/node-4/restart", "{'version':'valkey-9.1'}").ok();
        assertThat(node.version()).isEqualTo(ServerVersion.VALKEY_9_1);
        assertThat(node.id()).isEqualTo(id);
        api.post("/v1/nodes/node-4/restart", "{'withoutData':true}").ok();
        assertThat(node.id()).isNotEqualTo(id);
    }

    @Test
    void shouldAddAndRemoveReplicaWhenRequested() {
        String name =
                api.post("/v1/nodes", "{'replicaOf':'node-2'}").ok().get("node").asString();

        assertThat(cluster.node(name).isLinkedTo(cluster.node("node-2"))).isTrue();
        api.delete("/v1/nodes/" + name).ok();
        assertThat(cluster.nodes()).hasSize(6);
    }

    @Test
    void shouldRefuseNodeWhenClusterIsAtTheLimit() {
        assertThatThrownBy(() -> NodeRoutes.add(api.session(), new NodeRoutes.AddNode(null), 6))
                .hasMessageContaining("at most 6 nodes");
        assertThat(cluster.nodes()).hasSize(6);
    }

    @Test
    void shouldNameTheRightRouteWhenNodeRouteIsGuessed() {
        assertThat(api.post("/v1/nodes/node-1/crash", "").error(404).toString()).contains("POST /v1/faults");
        assertThat(api.get("/v1/nodes").error(405).toString()).contains("GET /v1/topology");
    }

    @Test
    void shouldStopShortAdvanceWhenRealTimeLimitHasPassed() {
        assertThatThrownBy(() -> ClockRoutes.advance(api.session(), Duration.ofMinutes(10), Duration.ZERO))
                .hasMessageContaining("advanced by only");
    }

    @Test
    void shouldKeepDataWhenClusterIsUpgraded() {
        try (ApiFixture small =
                new ApiFixture(EmbeddedCluster.builder().masters(1).replicas(1).start())) {
            RedisDeployment deployment = small.session().deployment();
            deployment.clock().speed(5);
            deployment.node(0).execute("SET", KEY, "v");

            assertThat(small.post("/v1/upgrade", "{'version':'redis-7.4'}")
                            .ok()
                            .at("/action/java")
                            .asString())
                    .isEqualTo("cluster.rollingUpgrade(ServerVersion.REDIS_7_4);");
            assertThat(deployment.nodes()).extracting(ClusterNode::version).containsOnly(ServerVersion.REDIS_7_4);
            assertThat(deployment.node(1).execute("GET", KEY)).isEqualTo("v");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"opened", "taken"})
    void shouldKeepClockSettingsWhenAllFaultsAreHealed(String step) {
        cluster.masterOf(KEY).execute("SET", KEY, "v");
        api.put("/v1/clock", "{'frozen':true,'speed':10}").ok();
        assertThat(api.get("/v1/faults").ok().get("faults")).isEmpty();
        assertThat(api.get("/v1/state").ok().get("faults")).isEmpty();
        api.post("/v1/reshard", "{'to':'node-2','key':'b','holdAt':'" + step + "'}")
                .ok();
        cluster.replicas().forEach(ClusterNode::crash);
        cluster.node("node-3").crash();
        cluster.await().fastForward().node(cluster.node("node-1")).isClusterDown();

        assertThat(api.delete("/v1/faults").ok().at("/action/java").asString())
                .isEqualTo("cluster.healAllKeepingClock();");

        assertThat(api.get("/v1/faults").ok().get("faults")).isEmpty();
        assertThat(cluster.masterOf(KEY).name()).isEqualTo("node-2");
        assertThat(cluster.clock().isFrozen()).isTrue();
        assertThat(cluster.clock().speed()).isEqualTo(10);
    }

    @Tag("slow")
    @Test
    void shouldRefuseToCompleteMigrationWhenClusterStaysDown() {
        api.post("/v1/reshard", "{'to':'node-2','key':'b','holdAt':'opened'}").ok();
        cluster.node("node-3").execute("CLUSTER", "DELSLOTS", "16383");
        cluster.await().fastForward().node(cluster.node("node-3")).isClusterDown();

        assertThat(api.delete("/v1/faults").error(409).toString()).contains("a held migration cannot complete");
    }

    @Test
    void shouldExpireKeyWhenFrozenClockIsAdvanced() {
        long startMs = api.put("/v1/clock", "{'frozen':true,'speed':10}")
                .ok()
                .get("timeMs")
                .asLong();
        cluster.masterOf(KEY).execute("SET", KEY, "v", "EX", "20");

        assertThat(api.post("/v1/clock/advance", "{'duration':'21s'}")
                        .ok()
                        .get("timeMs")
                        .asLong())
                .isEqualTo(startMs + 21_000);
        assertThat(cluster.masterOf(KEY).execute("GET", KEY)).isNull();
        assertThat(api.put("/v1/clock", "{'frozen':false}")
                        .ok()
                        .at("/action/cli")
                        .asString())
                .isEqualTo("clusterjar clock unfreeze");
        assertThat(cluster.clock().isFrozen()).isFalse();
        assertThat(api.get("/v1/clock").ok().get("speed").asDouble()).isEqualTo(10);
    }

    @Test
    void shouldCompleteLongAdvanceOnlyWhenRealTimeLimitAllows() {
        try (ApiFixture single = new ApiFixture(EmbeddedRedis.builder().start())) {
            long startMs = single.put("/v1/clock", "{'frozen':true}")
                    .ok()
                    .get("timeMs")
                    .asLong();
            assertThat(single.post("/v1/clock/advance", "{'duration':'11m'}")
                            .ok()
                            .get("timeMs")
                            .asLong())
                    .isEqualTo(startMs + 660_000);
            RedisDeployment deployment = single.session().deployment();
            single.post("/v1/clock/advance", "{'duration':'365d'}").ok();
            assertThat(deployment.timeline().jsonLines())
                    .contains("\"byMs\":660000", "\"byMs\":" + ClockRoutes.MAX_ADVANCE.toMillis());
            deployment.network().allLinks().loss(0.1); // prevents skipping
            Instant before = single.session().deployment().clock().now();

            assertThatThrownBy(
                            () -> ClockRoutes.advance(single.session(), ClockRoutes.MAX_ADVANCE, Duration.ofMillis(10)))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo("timeout"))
                    .hasMessageContaining("of 365d within the limit of 10ms");
            Duration passed = Duration.between(
                    before, single.session().deployment().clock().now());
            assertThat(single.session().actions().all())
                    .last()
                    .extracting(Action::cli)
                    .isEqualTo("clusterjar advance " + Durations.cli(passed));
        }
    }

    @Test
    void shouldFindTheShardOfANodeThatReplicatesFromAReplica() {
        ClusterNode emptyMaster = cluster.addMaster();
        ClusterNode subReplica = cluster.addReplica(emptyMaster);
        emptyMaster.execute("CLUSTER", "REPLICATE", cluster.node("node-2").id());

        JsonNode result = api.post("/v1/await", "{'condition':'master-changed','node':'" + subReplica.name() + "'}")
                .ok();

        assertThat(result.get("master").asString()).isEqualTo("node-2");
    }

    @Test
    void shouldReturnNewMasterWhenWaitIsFastForwarded() {
        ClusterNode replica = cluster.replicaOf(KEY);
        cluster.node("node-1").crash();

        JsonNode result = api.post(
                        "/v1/await", "{'condition':'master-changed','node':'node-1','key':'b','fastForward':true}")
                .ok();

        assertThat(replica.isMaster()).isTrue();
        assertThat(result.get("master").asString()).isEqualTo(replica.name());
        assertThat(result.get("waitedMs").asLong()).isGreaterThan(10_000);
        assertThat(result.at("/action/cli").asString())
                .isEqualTo("clusterjar await master-changed node-1 --key b --fast-forward");
    }

    @Test
    void shouldBlameClockWhenWaitTimesOutWhileFrozen() {
        cluster.clock().freeze();

        JsonNode error = api.post("/v1/await", "{'condition':'down','node':'node-1','timeout':'1ms'}")
                .error(409);

        assertThat(error.get("code").asString()).isEqualTo("timeout");
        assertThat(error.get("message").asString())
                .startsWith("The clock is frozen")
                .contains("node-1 to be down");
    }

    @Test
    void shouldEndWaitAndAdvanceWhenServerCloses() {
        Map<String, String> requests = Map.of(
                "/v1/await", "{'condition':'down','node':'node-1','timeout':'10m'}",
                "/v1/clock/advance", "{'duration':'365d'}");
        try (ApiFixture second =
                new ApiFixture(EmbeddedRedis.builder().skipIdleTime(false).start())) {
            List<CompletableFuture<?>> pending = new ArrayList<>();
            requests.forEach((path, body) -> pending.add(
                    CompletableFuture.supplyAsync(() -> second.post(path, body), task -> new Thread(task).start())));
            cluster.await().until("both requests run", () -> runningHandlers() == 2);

            second.server().close();

            assertThat(runningHandlers()).isZero();
            cluster.await().until("both requests end", () -> pending.stream().allMatch(CompletableFuture::isDone));
            assertThat(second.session().deployment().node(0).execute("PING")).isEqualTo("PONG");
        }
    }

    private static long runningHandlers() {
        Set<String> handlers = Set.of(WaitRoutes.class.getName(), ClockRoutes.class.getName());
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Stream.of(stack).anyMatch(frame -> handlers.contains(frame.getClassName())))
                .count();
    }

    @Test
    void shouldRedirectWithAskWhenMigrationIsHeld() {
        ClusterNode source = cluster.masterOf(KEY);
        source.execute("MSET", "{b}1", "v", "{b}2", "v");

        JsonNode held = api.post("/v1/reshard", "{'key':'b','to':'node-2','holdAt':'half-moved'}")
                .ok();
        String path = "/v1/faults/" + held.at("/fault/id");

        assertThat(held.get("keysMoved").asInt()).isOne();
        assertThatThrownBy(() -> source.execute("GET", "{b}1")).hasMessageStartingWith("ASK");
        assertThat(api.post(path + "/advance", "{'step':'opened'}")
                        .error(400)
                        .get("field")
                        .asString())
                .isEqualTo("step");
        assertThat(api.post(path + "/advance", "{'step':'all-moved'}")
                        .ok()
                        .at("/fault/step")
                        .asString())
                .isEqualTo("all-moved");
        assertThat(source.keyCount()).isZero();
        api.delete(path).ok();
        assertThat(cluster.masterOf(KEY).name()).isEqualTo("node-2");
    }

    @Test
    void shouldMoveSlotsBackWhenRebalancedAfterReshard() {
        JsonNode moved = api.post("/v1/reshard", "{'ranges':[[0,8],[20,20]],'to':'node-3'}")
                .ok();

        assertThat(moved.at("/action/cli").asString()).isEqualTo("clusterjar reshard --to node-3 --range \"0-8,20\"");
        assertThat(cluster.node("node-3").slots()).contains(new SlotRange(0, 8), new SlotRange(20, 20));
        api.post("/v1/rebalance", "").ok();
        assertThat(cluster.masters())
                .allSatisfy(master -> assertThat(master.slots().stream()
                                .mapToInt(SlotRange::count)
                                .sum())
                        .isBetween(5461, 5462));
    }

    @Test
    void shouldFilterJournalAndForgetItWhenReset() {
        api.put("/v1/journal", "").ok();
        try (Jedis jedis = new Jedis(cluster.node(0).host(), cluster.node(0).port(), 60_000)) {
            jedis.set(KEY, "1");
            jedis.get(KEY);
            jedis.set(KEY, "2");
            jedis.eval("return redis.call('STRLEN', KEYS[1])", 1, KEY);
            api.delete("/v1/journal").ok();
            jedis.set(KEY, "3");
        }

        JsonNode page = api.get("/v1/journal?commands=SET&nodes=node-1&limit=1").ok();
        assertThat(page.get("count").asInt()).isEqualTo(2);
        assertThat(page.get("entries"))
                .singleElement()
                .satisfies(entry -> assertThat(entry.get("arguments")).hasToString("[\"SET\",\"b\",\"2\"]"));
        assertThat(api.get("/v1/journal?limit=10001").error(400).get("field").asString())
                .isEqualTo("limit");
        assertThat(api.get("/v1/journal?commands=GTE").error(400).get("field").asString())
                .isEqualTo("commands");
        assertThat(api.get("/v1/journal?select=calls&access=reads")
                        .ok()
                        .at("/entries/0/command")
                        .asString())
                .isEqualTo("STRLEN");
        api.delete("/v1/journal").error(409);

        api.post("/v1/reset", "").ok();
        api.get("/v1/journal").error(404);
        assertThat(cluster.node(0).keyCount()).isZero();
    }

    @Test
    void shouldRestoreTheClockWhenReset() {
        cluster.clock().advance(Duration.ofDays(1));

        api.post("/v1/reset", "").ok();

        assertThat(cluster.clock().now()).isBeforeOrEqualTo(Instant.now().plusSeconds(1));
    }

    @Test
    void shouldNameFieldWhenRequestIsInvalid() {
        """
        POST /v1/nodes/node-1/restart version {'version':'redis-1'}
        POST /v1/nodes/node-1/restart version {'version':'redis-7.4','withoutData':true}
        POST /v1/nodes replicaOf {'replicaOf':'node-4'}
        PUT /v1/clock frozen {}
        PUT /v1/clock speed {'frozen':true,'speed':10001}
        POST /v1/clock/advance duration {'duration':'366d'}
        POST /v1/await timeout {'condition':'converged','timeout':'601s'}
        POST /v1/await timeout {'condition':'converged','timeout':'0s'}
        POST /v1/await node {'condition':'converged','node':'node-1'}
        POST /v1/await node {'condition':'master-changed','key':'b'}
        POST /v1/await other {'condition':'replica-of','node':'node-4'}
        POST /v1/await slot {'condition':'master-known','slot':16384}
        POST /v1/await slot {'condition':'master-known','key':'b','slot':1}
        POST /v1/await masterName {'condition':'master-known','masterName':'mymaster'}
        POST /v1/failover key {'node':'node-1','key':'b'}
        POST /v1/reshard slots {'to':'node-2'}
        POST /v1/reshard slots {'to':'node-2','slots':16384}
        POST /v1/reshard to {'to':'node-4','slots':1}
        POST /v1/reshard from {'to':'node-2','slots':1,'from':['node-2']}
        POST /v1/reshard ranges {'to':'node-2','ranges':[[9,1]]}
        POST /v1/reshard ranges {'to':'node-2','ranges':[[9]]}
        POST /v1/reshard holdAt {'to':'node-2','slots':1,'holdAt':'copied'}
        POST /v1/rebalance weights {'weights':{'node-1':-1}}
        """.lines().map(line -> line.split(" ", 4)).forEach(row -> {
            JsonNode error = api.send(row[0], row[1], row[3].replace('\'', '"')).error(400);
            assertThat(error.path("field").asString()).as(row[3]).isEqualTo(row[2]);
            assertThat(error.get("message").asString()).contains(row[2]);
        });

        assertThat(cluster.faults()).isEmpty();
        assertThat(api.session().actions().size()).isOne();
    }
}
