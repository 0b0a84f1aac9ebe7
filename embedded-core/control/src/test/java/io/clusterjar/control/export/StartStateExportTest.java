package io.clusterjar.control.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.ApiFixture;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports recordings that start after faults and failovers, and compares the nodes of the replay with the original. */
@Tag("slow")
class StartStateExportTest {
    @ParameterizedTest
    @CsvSource({
        "cluster, crash",
        "cluster, isolate",
        "cluster, none",
        "sentinel, crash",
        "sentinel, isolate",
        "sentinel, none",
        "managed, crash",
        "managed, none",
        "standalone, crash",
        "standalone, none"
    })
    void shouldRepeatEveryActionWhenClearedAfterAFailover(String kind, String fault) throws Exception {
        RedisDeployment deployment = start(kind);
        try (ApiFixture api = new ApiFixture(deployment)) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            if (!fault.equals("none")) {
                String target = fault.equals("crash") ? "'node':'node-1'" : "'a':['node-1']";
                api.post("/v1/faults", "{'kind':'" + fault + "'," + target + "}")
                        .ok();
            }
            if (fault.equals("none")) {
                api.post("/v1/failover", "{}").ok();
            } else if (kind.equals("standalone")) {
                api.post("/v1/failover", "{'node':'node-3','mode':'force'}").ok();
            }
            advance(api, "30s");
            ClusterNode promoted = deployment.masters().get(deployment.masters().size() - 1);
            api.delete("/v1/actions").ok();

            if (fault.equals("crash")) {
                api.post("/v1/nodes/node-1/restart", "{}").ok();
            } else if (fault.equals("isolate")) {
                api.delete("/v1/faults/" + api.get("/v1/faults").ok().at("/faults/0/id"))
                        .ok();
            }
            advance(api, "30s");
            api.post("/v1/nodes/" + promoted.name() + "/commands", "{'line':'SET b after'}")
                    .ok();
            assertThat(promoted.execute("GET", "b")).isEqualTo("after");
            api.post("/v1/nodes/" + promoted.name() + "/stop", "{}").ok();

            String source = api.get("/v1/actions/junit").text();
            assertThat(source)
                    .contains(kind.equals("cluster") ? ".masters(3)" : ".masters(")
                    .contains(kind.equals("cluster") ? ".replicas(1)" : ".replicas(2)")
                    .doesNotContain("Not repeated", "does not repeat");
            RecordedTestRunner.run(withChecks(source, api, promoted));
        }
    }

    @Test
    void shouldRepeatAFaultAndAStoppedNodeWhenTheyPrecedeTheRecording() throws Exception {
        try (ApiFixture api = new ApiFixture(start("standalone"))) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.put("/v1/clients/a", "{}").ok();
            api.post("/v1/faults", "{'kind':'isolate','a':['a']}").ok();
            api.post("/v1/faults", "{'kind':'pause','node':'node-2'}").ok();
            api.post("/v1/nodes/node-3/stop", "{}").ok();
            api.delete("/v1/actions").ok();
            advance(api, "1s");

            RecordedTestRunner.run(
                    api.get("/v1/actions/junit").text().replace("assertEquals(3, redis.nodes().size());", """
                    assertEquals("PAUSED DOWN", redis.node(1).state() + " " + redis.node(2).state());
                    assertEquals(false, redis.clientView("a").canReach(redis.node(0)));
                    """));
            assertThat(api.get("/v1/actions/junit").text()).contains("assertEquals(3, redis.nodes().size());");
        }
    }

    @Test
    void shouldFailWhenAnActionConcernsANodeThatWasAddedBeforeTheRecording() {
        try (ApiFixture api = new ApiFixture(start("cluster"))) {
            api.post("/v1/nodes", "{}").ok();
            api.delete("/v1/actions").ok();
            api.post("/v1/nodes/node-7/restart", "{}").ok();

            String source = api.get("/v1/actions/junit").text();

            assertThat(source).contains(".masters(3)", ".replicas(1)");
            assertThatThrownBy(() -> RecordedTestRunner.run(source))
                    .cause()
                    .hasMessageContainingAll("Not repeated", "Restart node-7");
        }
    }

    @Test
    void shouldFailWhenACommandGotNoReply() {
        try (ApiFixture api = new ApiFixture(EmbeddedRedis.builder().start())) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.post("/v1/nodes/node-1/commands", "{'line':'BLPOP list 0'}").ok();

            assertThatThrownBy(() ->
                            RecordedTestRunner.run(api.get("/v1/actions/junit").text()))
                    .cause()
                    .hasMessageContainingAll("Not repeated", "BLPOP list 0");
        }
    }

    @Test
    void shouldRepeatTheWritesOfASlowLinkWhenTheClockWasFrozen() throws Exception {
        EmbeddedRedis redis = EmbeddedRedis.builder().start();
        try (ApiFixture api = new ApiFixture(redis)) {
            api.put("/v1/clock", "{'frozen':true}").ok();
            api.put("/v1/clients/a/writer", "{}").ok();
            api.post("/v1/faults", "{'kind':'latency','a':['a'],'latency':'50ms'}")
                    .ok();
            api.delete("/v1/actions").ok();
            advance(api, "1s");
            long acknowledged = redis.node(0).keyCount() - 1; // the last reply can be in transit
            assertThat(acknowledged).isPositive();

            String source = api.get("/v1/actions/junit").text();

            String last = "assertEquals(1, redis.nodes().size());";
            assertThat(source).contains(last);
            RecordedTestRunner.run(
                    source.replace(last, "assertEquals(true, redis.node(0).keyCount() >= " + acknowledged + ");"));
        }
    }

    /** Adds assertions of the roles and the written key before the last action, and one of that action. */
    private static String withChecks(String source, ApiFixture api, ClusterNode promoted) {
        String variable = api.session().topology().variable();
        String stop = node(variable, promoted) + ".stop();";
        assertThat(source).contains(stop);
        StringBuilder checks =
                new StringBuilder(check("\"after\"", node(variable, promoted) + ".execute(\"GET\", \"b\")"));
        for (ClusterNode node : api.session().deployment().nodes()) {
            checks.append(check(node == promoted || node.isMaster(), node(variable, node) + ".isMaster()"));
        }
        return source.replace(stop, checks + stop + check(false, node(variable, promoted) + ".isRunning()"));
    }

    private static String node(String variable, ClusterNode node) {
        return variable + ".node(\"" + node.name() + "\")";
    }

    private static String check(Object expected, String actual) {
        return "\norg.junit.jupiter.api.Assertions.assertEquals(" + expected + ", " + actual + ");\n";
    }

    private static RedisDeployment start(String kind) {
        Duration detection = Duration.ofSeconds(5);
        return switch (kind) {
            case "cluster" -> EmbeddedCluster.builder().masters(3).replicas(1).start();
            case "sentinel" ->
                EmbeddedSentinel.builder().replicas(2).downAfter(detection).start();
            case "managed" ->
                EmbeddedRedis.builder().replicas(2).managedFailover(detection).start();
            default -> EmbeddedRedis.builder().replicas(2).start();
        };
    }

    private static void advance(ApiFixture api, String duration) {
        api.post("/v1/clock/advance", "{'duration':'" + duration + "'}").ok();
    }
}
