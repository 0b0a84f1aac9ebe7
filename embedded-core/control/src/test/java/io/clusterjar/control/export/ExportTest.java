package io.clusterjar.control.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.OldConnections;
import io.clusterjar.ServerVersion;
import io.clusterjar.Twemproxy;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.http.Json;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class ExportTest {
    private static final String AWKWARD = "\"\\\n*/ \\u000a é \u2028 .latency( %s $1";

    private static String exportAndRun(ApiFixture api) throws Exception {
        ApiFixture.Response response = api.get("/v1/actions/junit");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        RecordedTestRunner.run(response.text());
        return response.text();
    }

    private static long inject(ApiFixture api, String fault) {
        return api.post("/v1/faults", fault).ok().at("/fault/id").asLong();
    }

    private static void advance(ApiFixture api, String duration) {
        api.post("/v1/clock/advance", "{'duration':'" + duration + "'}").ok();
    }

    @Test
    void shouldRepeatAManagedFailoverWithItsOptions() throws Exception {
        try (ApiFixture api = new ApiFixture(EmbeddedRedis.builder()
                .replicas(1)
                .stableEndpoints(Duration.ofSeconds(3))
                .managedFailover(Duration.ofSeconds(2), OldConnections.CLOSE_ON_WRITE)
                .start())) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            inject(api, "{'kind':'crash','node':'node-1'}");
            advance(api, "8s");

            assertThat(exportAndRun(api))
                    .contains(".stableEndpoints(Duration.ofSeconds(3))")
                    .contains(".managedFailover(Duration.ofSeconds(2), OldConnections.CLOSE_ON_WRITE)");
        }
    }

    @Test
    void shouldFailBackAtOnceWhenTheClockIsFrozen() throws Exception {
        EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.post("/v1/failover", "{'node':'node-5'}").ok();

            api.post("/v1/failover", "{'node':'node-2'}").ok();

            assertThat(cluster.node("node-2").isMaster()).isTrue();
            assertThat(exportAndRun(api)).contains("node-2 has the current configuration");
        }
    }

    @Tag("long")
    @Test
    void shouldRepeatASplitBrainWhoseFailoverHappenedByItself() throws Exception {
        EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .version(ServerVersion.VALKEY_8_1)
                .nodeTimeout(Duration.ofSeconds(5))
                .password("hunter2")
                .recordRequests(true)
                .start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.put("/v1/clients/a", "{'placeWith':'node-2'}").ok();
            String key = api.post("/v1/clients/a/writes", "{'count':3}")
                    .ok()
                    .get("key")
                    .asString();
            api.put("/v1/clients/a/writer", "{'interval':'500ms'}").ok();
            api.put("/v1/clients/b/writer", "{'interval':'500ms','key':'" + key + "'}")
                    .ok();
            long cut = inject(api, "{'kind':'isolate','a':['node-2']}");
            advance(api, "12s");
            cluster.await().fastForward().masterOf(key).isNot(cluster.node("node-2"));
            api.delete("/v1/clients/a/writer").ok();
            api.delete("/v1/clients/b/writer").ok();
            api.delete("/v1/faults/" + cut).ok();
            cluster.await().fastForward().converged();

            assertThat(exportAndRun(api))
                    .contains("ServerVersion.VALKEY_8_1", ".config(\"cluster-node-timeout\", \"5000\")")
                    .containsSubsequence(
                            "isolate(",
                            "write(",
                            "advance(",
                            "isNot(cluster.node(\"node-2\"))",
                            ".close();",
                            "assertNotEquals(cluster.node(\"node-2\")",
                            "cluster.lostWrites()")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void shouldRepeatARedirectedCommandAndADeletedClient() throws Exception {
        try (ApiFixture api =
                new ApiFixture(EmbeddedCluster.builder().masters(3).replicas(0).start())) {
            api.put("/v1/clients/a", "{'placeWith':'node-2'}").ok();
            api.post("/v1/clients/a/writes", "{'count':2}").ok();
            api.delete("/v1/clients/a").ok();
            api.post("/v1/clients/a/writes", "{'count':1}").ok();
            api.post("/v1/nodes/node-1/commands", "{'line':'SET foo 1','followRedirects':true}")
                    .ok();

            assertThat(exportAndRun(api))
                    .containsSubsequence("write(", ".placeAlone()).reset();", "write(", "cluster.client()", "\"foo\"");
        }
    }

    @Test
    void shouldAssertCountsWhenTheOutcomeIsDetermined() throws Exception {
        try (ApiFixture api = new ApiFixture(EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start())) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.put("/v1/clients/a", "{'placeWith':'node-2'}").ok();
            inject(api, "{'kind':'isolate','a':['node-2']}");
            advance(api, "13s");
            api.post("/v1/clients/a/writes", "{'count':10}").ok();
            api.post("/v1/await", "{'condition':'master','node':'node-5','fastForward':true}")
                    .ok();
            api.delete("/v1/faults").ok();
            for (int i = 0; i < 2; i++) {
                api.post("/v1/await", "{'condition':'converged','fastForward':true}")
                        .ok();
            }

            String source = exportAndRun(api);
            assertThat(source)
                    .contains("assertEquals(10, write(", "assertEquals(10, cluster.lostWrites().size());")
                    .doesNotContain("Fault fault", "// Freeze");
            assertThat(source.lines()).allMatch(line -> line.length() <= 120);
            assertThat(source.lines().filter(line -> line.contains(".await()")).toList())
                    .as(source)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldWrapOutsideOfLiteralsWhenALineIsTooLong() {
        String literal = '"' + "a, b).c // ".repeat(7) + '"';
        assertThat(Layout.wrap(List.of("run(" + literal + ", " + literal + "); // why")))
                .containsExactly("// why", "run(" + literal + ",", "        " + literal + ");");
    }

    @Test
    void shouldHoldBackAChangeWhenAnAdvanceIsRunning() {
        AdvanceGate gate = new AdvanceGate(Duration.ofMillis(1));
        Supplier<String> heal = () ->
                CompletableFuture.supplyAsync(() -> gate.change(() -> "healed")).join();

        assertThatThrownBy(() -> gate.advance(heal)).hasMessageContaining("still being advanced after 1ms");
        assertThat(heal.get()).isEqualTo("healed");
    }

    @Test
    void shouldRepeatASentinelFailoverWithTheSameWinner() throws Exception {
        EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(2)
                .downAfter(Duration.ofSeconds(5))
                .recordRequests(true)
                .start();
        try (ApiFixture api = new ApiFixture(redis)) {
            api.post("/v1/clients/a/writes", "{'count':3}").ok();
            redis.await().replicated();
            inject(api, "{'kind':'crash','node':'node-1'}");
            String winner = redis.await()
                    .fastForward()
                    .masterNamed("mymaster")
                    .isNot(redis.node("node-1"))
                    .name();
            api.post("/v1/clients/a/writes", "{'count':3}").ok();
            api.post("/v1/nodes/" + winner + "/commands", "{'line':'SET k v'}").ok();
            api.post("/v1/nodes/node-1/restart", "{}").ok();
            redis.await().fastForward().converged();

            assertThat(exportAndRun(api))
                    .containsSubsequence(
                            "replica-priority",
                            "crash(",
                            "masterNamed(\"mymaster\").isNot(",
                            "isReplica()",
                            "assertNotEquals(",
                            "assertEquals(List.of(), redis.lostWrites())");
        }
    }

    @Test
    void shouldRepeatEveryKindOfAction() throws Exception {
        EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            api.post("/v1/reset", "{}").ok();
            api.put("/v1/journal", "{}").ok();
            api.put("/v1/clients/a", "{}").ok();
            api.send("POST", "/v1/clients/a/writes", Json.write(Map.of("count", 2, "key", AWKWARD)))
                    .ok();
            String commands = "/v1/nodes/" + cluster.masterOf("k").name() + "/commands";
            api.send("POST", commands, Json.write(Map.of("args", List.of("SET", "k", AWKWARD))))
                    .ok();
            api.send("POST", commands, Json.write(Map.of("line", "APPEND k \"\\xff\"")))
                    .ok();
            api.post(commands, "{'line':'INCR k'}").ok();
            api.post(commands, "{'line':'CLUSTER REPLICAS " + cluster.node(0).id() + "'}")
                    .ok();
            api.post(
                            commands,
                            "{'line':'CLUSTER MEET 127.0.0.1 " + cluster.node(0).port() + "'}")
                    .ok();
            api.put("/v1/clock", "{'frozen':true,'speed':2}").ok();
            for (String fault : List.of(
                    "'partition','a':['node-1','a'],'b':['node-2'],'mode':'reset','oneWay':true",
                    "'isolate','a':['node-6']",
                    "'latency','a':['node-4'],'latency':'20ms'",
                    "'bandwidth','a':['node-4'],'bytesPerSecond':100000",
                    "'slice','a':['node-4'],'maxBytes':100,'gap':'1ms'",
                    "'close-after','a':['node-4'],'bytes':100000",
                    "'drop-idle','a':['node-4'],'timeout':'1m'",
                    "'hold-messages','types':['ping']",
                    "'tcp-retries','retries':3",
                    "'pause','node':'node-5','duration':'1m'",
                    "'crash','node':'node-6','powerLoss':true",
                    "'full-disk','node':'node-4'",
                    "'skew','node':'node-4','offset':'-1s'",
                    "'drift','node':'node-4','rate':1.01",
                    "'request','match':{'commands':['GET']},'effect':{'error':'ERR no'}")) {
                long id = inject(api, "{'kind':" + fault + "}");
                advance(api, "10ms");
                api.delete("/v1/faults/" + id).ok();
            }
            api.put("/v1/clock", "{'frozen':false,'speed':1}").ok();
            api.post("/v1/await", "{'condition':'converged','fastForward':true}")
                    .ok();
            api.post("/v1/failover", "{'node':'node-4'}").ok();
            api.post("/v1/nodes", "{}").ok();
            long held = api.post("/v1/reshard", "{'to':'node-7','key':'k','holdAt':'opened'}")
                    .ok()
                    .at("/fault/id")
                    .asLong();
            api.post("/v1/clients/a/writes", "{'count':2,'key':'k'}").ok();
            api.post("/v1/faults/" + held + "/advance", "{'step':'all-moved'}").ok();
            api.delete("/v1/faults").ok();
            api.post("/v1/nodes/node-6/stop", "{}").ok();
            api.post("/v1/nodes/node-6/restart", "{}").ok();
            api.post("/v1/await", "{'condition':'converged','fastForward':true}")
                    .ok();
            api.delete("/v1/nodes/node-5").ok();
            api.delete("/v1/journal").ok();

            assertThat(exportAndRun(api))
                    .contains(".id())", ".port())", "executeBytes(", "assertNotEquals(cluster.node(\"node-1\")")
                    .doesNotContain(
                            "\"" + cluster.node(0).id(), "\"" + cluster.node(0).port() + "\"");
        }
    }

    @Test
    void shouldRunThePlanAgainWhenTheSessionStartedOne() throws Exception {
        try (ApiFixture api =
                new ApiFixture(EmbeddedCluster.builder().masters(3).replicas(1).start())) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.post("/v1/chaos", "{'text':'standard','seed':7,'duration':'10s'}")
                    .ok();
            advance(api, "2s");
            api.delete("/v1/chaos").ok();
            api.post("/v1/chaos", "{'text':'\ufeff@1000+9000 pause node-4\\n@2000+9000 pause node-5'}")
                    .ok();
            advance(api, "3s");
            api.post("/v1/chaos", "{'text':'" + "x".repeat(20_001) + "'}").error(400);

            String source = api.get("/v1/actions/junit").text();
            assertThat(source).containsSubsequence("ChaosSpec.of(\"standard\").seed(7)", ".close();", "pause node-5");
            // Only the plan can pause the node in the replay.
            RecordedTestRunner.run(source.replace(
                    "assertEquals(6, cluster.nodes().size())",
                    "assertEquals(\"PAUSED\", cluster.node(4).state().name())"));
            assertThat(source).contains("assertEquals(6, cluster.nodes().size())");
        }
    }

    @Test
    void shouldNotAssertWhatDependsOnTiming() {
        try (ApiFixture api = new ApiFixture(EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start())) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            inject(api, "{'kind':'isolate','a':['node-1']}");
            advance(api, "14s");
            api.delete("/v1/faults").ok();
            assertThat(api.get("/v1/actions/junit").text())
                    .contains("are not asserted")
                    .doesNotContain("lostWrites()");
        }
    }

    @Test
    void shouldFailUntilTheActionsThatItCannotRepeatAreDeleted() throws Exception {
        EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
        redis.proxy(Twemproxy.defaults());
        try (ApiFixture api = new ApiFixture(redis)) {
            api.put("/v1/clients/a", "{'placeWith':'node-1'}").ok();
            long earlier = inject(api, "{'kind':'pause','node':'node-2'}");
            api.delete("/v1/actions").ok();
            api.delete("/v1/faults/" + earlier).ok();
            api.delete("/v1/faults/" + inject(api, "{'kind':'isolate','a':['twemproxy-1']}"))
                    .ok();
            api.post("/v1/clients/a/writes", "{'count':1}").ok();
            api.post("/v1/nodes/node-1/commands", "{'line':'BLPOP list 0.01'}").ok();
            api.post("/v1/nodes/node-1/commands", "{'line':'WAIT 2 10'}").ok();

            JsonNode actions = api.get("/v1/actions").ok().get("actions");
            assertThat(actions).hasSize(6);
            assertThat(api.get("/v1/actions?after=" + actions.at("/4/id")).ok().get("actions"))
                    .containsExactly(actions.get(5));
            String exported = api.get("/v1/actions/junit").text();
            assertThat(exported).contains("placeWith(", "pause node-2");
            assertThatThrownBy(() -> RecordedTestRunner.run(exported))
                    .cause()
                    .hasMessageContainingAll("Not repeated", "twemproxy-1", "concerns a proxy");
            String source = exported.replaceAll("(?m)^ *fail\\(.*$", "");
            RecordedTestRunner.run(source);
            assertThatThrownBy(() -> RecordedTestRunner.run(source.replace("assertEquals(2,", "assertEquals(3,")))
                    .hasMessageContaining("RecordedTest failed");
        }
    }

    @Test
    void shouldRefuseARecordingThatIsTooLongForOneMethod() {
        try (ApiFixture api = new ApiFixture(EmbeddedRedis.builder().start())) {
            String command = "{'line':'EXISTS " + String.join(" ", Collections.nCopies(999, "k")) + "'}";
            for (int i = 0; i <= TestSource.MAX_CALLS_AND_ARGUMENTS / 1000; i++) {
                api.post("/v1/nodes/node-1/commands", command).ok();
            }
            assertThat(api.get("/v1/actions/junit").error(409).get("message").asString())
                    .contains("too long");

            api.delete("/v1/actions").ok();
            assertThat(api.get("/v1/actions/junit").status()).isEqualTo(200);
            for (int i = 0; i < Recording.MAX_ENTRIES; i++) {
                Recording.of(api.session()).observe();
            }
            api.get("/v1/actions/junit").error(409);
        }
    }
}
