package io.clusterjar.control.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.ApiFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DemoRoutesTest {
    private final ApiFixture api = new ApiFixture(EmbeddedRedis.builder().start());

    @AfterAll
    void close() {
        api.close();
    }

    private RedisDeployment start(String name) {
        api.put("/v1/demo", "{'name':'" + name + "'}").ok();
        return api.session().demo().current().orElseThrow().deployment();
    }

    private JsonNode next(int steps) {
        for (int i = 1; i < steps; i++) {
            api.post("/v1/demo/next", "{}").ok();
        }
        return api.post("/v1/demo/next", "{}").ok();
    }

    private JsonNode finish() {
        JsonNode status = next(1);
        while (status.get("verdict").isNull()) {
            status = next(1);
        }
        return status;
    }

    private String finishAsExpected() {
        JsonNode status = finish();
        assertThat(status.at("/verdict/asExpected").asBoolean())
                .as(status::toPrettyString)
                .isTrue();
        assertThat(status.get("steps")).allSatisfy(step -> {
            assertThat(step.get("result").asString()).isNotBlank();
            assertThat(step.get("actions")).isNotEmpty();
        });
        return status.at("/verdict/text").asString();
    }

    @Test
    void shouldLoseTheUnreplicatedWriteWhenTheMasterCrashes() {
        RedisDeployment cluster = start("lost-write");

        assertThat(finishAsExpected()).startsWith("1 acknowledged write lost");
        assertThat(cluster.node("node-5").execute("EXISTS", "{user}:client-a:10"))
                .isEqualTo(1L);
        assertThat(cluster.node("node-5").execute("EXISTS", "{user}:client-a:11"))
                .isEqualTo(0L);
    }

    @Test
    void shouldShowEachStateWhenTheBrainSplits() {
        RedisDeployment cluster = start("split-brain");
        ClusterNode old = cluster.node("node-2");
        ClusterNode replica = cluster.node("node-5");
        assertThat(cluster.clock().isFrozen()).isTrue();

        next(4);
        assertThat(List.of(old.keyCount(), replica.keyCount())).containsExactly(30L, 10L);
        next(1);
        assertThat(cluster.nodes()).anyMatch(node -> node.suspects(old) || node.seesFailed(old));
        next(1);
        assertThat(replica.seesFailed(old)).isTrue();
        assertThat(replica.isMaster()).isFalse();
        next(1);
        assertThat(replica.slots()).isNotEmpty().isEqualTo(old.slots());

        assertThat(finishAsExpected()).startsWith("20 acknowledged writes lost");
        assertThat(old.isLinkedTo(replica)).isTrue();
        assertThat(replica.execute("EXISTS", "{user}:client-a:11")).isEqualTo(0L);
        assertThat(api.post("/v1/demo/next", "{}").error(409).toString()).contains("has finished");
    }

    @Test
    void shouldLoseFewerWritesWhenAReplicaIsRequired() {
        RedisDeployment cluster = start("split-brain-min-replicas");

        assertThat(finishAsExpected()).startsWith("10 acknowledged writes lost").contains("does not prevent");
        assertThat(cluster.lostWrites()).hasSize(10);
    }

    @Test
    void shouldElectOnlyWhenAMajorityIsBack() {
        RedisDeployment cluster = start("majority");

        next(5);
        assertThat(cluster.node("node-5").isMaster()).isFalse();

        finishAsExpected();
        assertThat(cluster.findMasterOf("user").orElseThrow().name()).isEqualTo("node-5");
    }

    @Test
    void shouldKeepEveryWriteWhenTheFailoverIsManual() {
        RedisDeployment cluster = start("manual-failover");

        finishAsExpected();

        assertThat(cluster.node("node-2").isLinkedTo(cluster.node("node-5"))).isTrue();
        assertThat(cluster.node("node-5").keyCount()).isEqualTo(30);
    }

    @Test
    void shouldMoveEveryKeyWhenTheSlotMigrates() {
        RedisDeployment cluster = start("resharding");

        assertThat(finishAsExpected()).contains("5 ASK and 1 MOVED");
        assertThat(cluster.node("node-1").owns(EmbeddedCluster.slotOf("user"))).isTrue();
        assertThat(cluster.node("node-1").keyCount()).isEqualTo(20);
    }

    @Test
    void shouldPromoteAReplicaOfAnotherMasterWhenAWholeShardCrashes() {
        RedisDeployment cluster = start("replica-migration");
        List<ClusterNode> shard = new ArrayList<>(cluster.replicasOf(cluster.node("node-2")));
        shard.add(cluster.node("node-2"));

        finishAsExpected();

        // The exported test names the replica that migrated, which depends on the node IDs.
        assertThat(api.get("/v1/actions/junit?deployment=demo").text()).contains(".seed(1L)");
        assertThat(shard).hasSize(3).allMatch(node -> node.state() == NodeState.DOWN);
        assertThat(cluster.findMasterOf("user").orElseThrow().keyCount()).isEqualTo(20);
    }

    @Tag("slow")
    @Test
    void shouldDemoteTheOldMasterWhenSentinelsFailOver() {
        EmbeddedSentinel redis = (EmbeddedSentinel) start("sentinel-failover");

        finishAsExpected();

        assertThat(redis.node("node-1").isLinkedTo(redis.masterNamed("mymaster")))
                .isTrue();
        assertThat(redis.masterNamed("mymaster").keyCount()).isEqualTo(20);
    }

    @Test
    void shouldReportTheObservedLossWhenTheViewerWritesToTheIsolatedMaster() {
        start("split-brain");
        next(2);
        api.post("/v1/clients/client-a/writes?deployment=demo", "{'count':3,'key':'user'}")
                .ok();

        JsonNode verdict = finish().get("verdict");

        assertThat(verdict.get("asExpected").asBoolean()).isFalse();
        assertThat(verdict.get("text").asString())
                .startsWith("23 acknowledged writes lost")
                .contains("differs from the script", "1 action that the demo did not make");
    }

    @Test
    void shouldStopWhenTheViewerMakesAStepImpossible() {
        RedisDeployment cluster = start("resharding");
        next(1);
        cluster.node("node-1").crash();

        JsonNode status = next(1);

        assertThat(status.at("/steps/1/result").asString()).startsWith("Failed: ");
        assertThat(status.at("/verdict/text").asString()).contains("step 2 failed");
        assertThat(status.at("/verdict/asExpected").asBoolean()).isFalse();
    }

    @Test
    void shouldStopWithoutWaitingWhenTheViewerUndoesTheCrash() {
        start("lost-write");
        next(4);
        api.post("/v1/nodes/node-2/restart?deployment=demo", "{}").ok();

        JsonNode status = next(1);

        assertThat(status.at("/steps/4/result").asString()).contains("has been healed", "node-2");
        assertThat(status.at("/steps/4/timeMs")).isEqualTo(status.at("/steps/3/timeMs"));
        assertThat(status.at("/verdict/text").asString()).contains("step 5 failed", "1 action that");
    }

    @Test
    void shouldLimitTheWaitWhenTheViewerPreventsTheFailover() {
        start("lost-write");
        next(4);
        api.post("/v1/faults?deployment=demo", "{'kind':'crash','node':'node-3'}")
                .ok();

        JsonNode status = next(1);

        assertThat(status.at("/steps/4/result").asString()).contains("sees-failed did not hold within 120s");
        assertThat(status.at("/steps/4/timeMs").asLong()
                        - status.at("/steps/3/timeMs").asLong())
                .isEqualTo(BoundedWait.LIMIT.toMillis());
    }

    @Test
    void shouldRunEachStepOnceWhenNextIsCalledConcurrently() throws Exception {
        RedisDeployment cluster = start("split-brain");
        Callable<Integer> next = () -> api.post("/v1/demo/next", "{}").status();

        List<Integer> statuses = concurrently(List.of(next, next, next));

        assertThat(statuses).isSubsetOf(200, 409).contains(200);
        int completed = api.get("/v1/demo").ok().get("completed").asInt();
        assertThat(statuses).filteredOn(status -> status == 200).hasSize(completed);
        assertThat(cluster.node("node-2").keyCount()).isEqualTo(completed == 3 ? 20 : 10);
    }

    @Test
    void shouldLeaveNoDeploymentWhenRequestsRace() throws Exception {
        start("majority");
        assertThat(demoThreads()).isNotEmpty();
        Callable<Integer> next = () -> api.post("/v1/demo/next", "{}").status();
        Callable<Integer> replace =
                () -> api.put("/v1/demo", "{'name':'majority'}").status();
        Callable<Integer> delete = () -> api.delete("/v1/demo").status();

        assertThat(concurrently(List.of(next, replace, replace, delete))).isSubsetOf(200, 404, 409);
        api.delete("/v1/demo").ok();

        assertThat(demoThreads()).isEmpty();
        assertThat(api.get("/v1/demos").ok().get("running").isNull()).isTrue();
        api.get("/v1/demo").error(404);
        api.post("/v1/demo/next", "{}").error(404);
    }

    @Test
    void shouldStopTheDeploymentWhenTheServerCloses() {
        RedisDeployment demo;
        try (ApiFixture own = new ApiFixture(EmbeddedRedis.builder().start())) {
            own.put("/v1/demo", "{'name':'lost-write'}").ok();
            own.post("/v1/demo/next", "{}").ok();
            demo = own.session().demo().current().orElseThrow().deployment();
        }

        assertThatThrownBy(() -> demo.node("node-1").execute("PING")).isInstanceOf(DeploymentClosedException.class);
    }

    @Test
    void shouldKeepTheRunningDemoWhenTheNameIsUnknown() {
        start("majority");

        JsonNode error = api.put("/v1/demo", "{'name':'nope'}").error(400);

        assertThat(error.get("message").asString()).contains("nope", "split-brain");
        assertThat(api.get("/v1/demos").ok().get("running").asString()).isEqualTo("majority");
    }

    private static List<Thread> demoThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("clusterjar-majority-"))
                .toList();
    }

    private static List<Integer> concurrently(List<Callable<Integer>> requests) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(requests.size());
        try {
            List<Integer> statuses = new ArrayList<>();
            for (Future<Integer> status : threads.invokeAll(requests)) {
                statuses.add(status.get());
            }
            return statuses;
        } finally {
            threads.shutdown();
        }
    }
}
