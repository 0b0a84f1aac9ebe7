package io.clusterjar.control.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.control.ApiFixture;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Requests that advance a frozen or slow clock as a side effect. */
@Tag("slow")
class ClockJumpTest {
    private static final String JUMP = ".* \\(clock advanced by [0-9].*s\\)";

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).start();

    @AutoClose
    private final ApiFixture api = new ApiFixture(cluster);

    @Test
    void shouldRecordAnAdvanceWhenAFailoverTimesOut() {
        cluster.clock().freeze();
        cluster.network().isolate(cluster.node("node-4"));

        api.post("/v1/failover", "{'node':'node-4'}").error(409);

        assertThat(descriptions(api)).containsExactly("Advance the clock by 15s");
    }

    @Test
    void shouldRecordAnAdvanceWhenAFailoverTimesOutOnASlowClock() {
        cluster.clock().speed(0.01);
        cluster.network().isolate(cluster.node("node-4"));

        api.post("/v1/failover", "{'node':'node-4'}").error(409);

        assertThat(descriptions(api)).singleElement().asString().startsWith("Advance the clock by 1");
    }

    @Test
    void shouldRecordNothingWhenAFailoverIsRefusedAtOnce() {
        cluster.clock().freeze();
        cluster.node("node-1").crash();

        api.post("/v1/failover", "{'node':'node-4'}").error(409);

        assertThat(descriptions(api)).isEmpty();
    }

    @Test
    void shouldStateTheJumpWhenAFailoverSucceeds() {
        EmbeddedSentinel redis = EmbeddedSentinel.builder().replicas(2).start();
        try (ApiFixture own = new ApiFixture(redis)) {
            redis.clock().freeze();

            own.post("/v1/failover", "{'node':'node-3'}").ok();

            assertThat(descriptions(own)).singleElement().asString().matches(JUMP);
        }
    }

    @Test
    void shouldStateTheJumpWhenHealingWaitsForTheCluster() {
        api.post("/v1/reshard", "{'to':'node-2','key':'b','holdAt':'opened'}").ok();
        cluster.clock().freeze();
        cluster.node("node-3").crash();
        cluster.node("node-6").crash();
        cluster.await().fastForward().node(cluster.node("node-1")).isClusterDown();

        assertThat(description(api.delete("/v1/faults"))).matches(JUMP);
    }

    @Test
    void shouldStateTheJumpWhenAFaultWaitsForASnapshot() {
        cluster.clock().freeze();
        cluster.node("node-1").execute("CONFIG", "SET", "repl-diskless-sync-delay", "5");

        assertThat(description(api.post("/v1/faults", "{'kind':'loading','node':'node-4','cause':'full-sync'}")))
                .matches(JUMP);
    }

    private static String description(ApiFixture.Response response) {
        return response.ok().at("/action/description").asString();
    }

    private static List<String> descriptions(ApiFixture api) {
        JsonNode actions = api.get("/v1/actions").ok();
        return actions.findValuesAsString("description");
    }
}
