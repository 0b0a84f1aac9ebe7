package io.clusterjar.control.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.control.ApiFixture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A continuous writer whose replies need cluster time while the clock is frozen. */
@Tag("slow")
class SlowWriterTest {
    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .masters(3)
            .replicas(0)
            .recordRequests(true)
            .start();

    @AutoClose
    private final ApiFixture api = new ApiFixture(cluster);

    @BeforeEach
    void startWriter() {
        api.put("/v1/clock", "{'frozen':true}").ok();
        api.put("/v1/clients/a/writer", "{'key':'k'}").ok();
        advance("100ms");
    }

    @Test
    void shouldAcknowledgeWritesWhenTheClockIsStepped() {
        slow("200ms");

        advance("5s");

        // A round trip takes 400ms, and its end is noticed at the next of the 100ms intervals.
        assertThat(count("acknowledged")).isBetween(9L, 14L);
        assertThat(count("unknown")).isLessThanOrEqualTo(1);
        assertThat(cluster.masterOf("k").keyCount() - count("acknowledged")).isBetween(0L, 1L);
    }

    @Test
    void shouldKeepAWritePendingWhenAStepIsShorterThanItsRoundTrip() {
        slow("200ms");

        for (int i = 0; i < 6; i++) {
            advance("100ms");
        }

        assertThat(count("acknowledged")).isEqualTo(2);
        assertThat(count("unknown")).isZero();
    }

    @Test
    void shouldTimeOutAfterTwoSecondsOfClusterTimeWhenTheLinkIsSlower() {
        slow("5s");

        advance("2s");
        assertThat(count("unknown")).isZero();

        advance("200ms");
        assertThat(count("unknown")).isEqualTo(1);
    }

    @Test
    void shouldServeOtherRequestsOfTheClientWhenAWriteIsPending() {
        slow("200ms");
        advance("100ms");

        api.put("/v1/clients/a", "{'placeWith':'node-1'}").ok();
        JsonNode batch = api.post("/v1/clients/a/writes", "{'count':1}").ok();
        api.delete("/v1/clients/a/writer").ok();

        assertThat(batch.get("unknown").asInt()).isEqualTo(1);
        assertThat(count("unknown")).isEqualTo(2);
    }

    private void slow(String latency) {
        api.post("/v1/faults", "{'kind':'latency','a':['a'],'latency':'" + latency + "'}")
                .ok();
    }

    private void advance(String duration) {
        api.post("/v1/clock/advance", "{'duration':'" + duration + "'}").ok();
    }

    private long count(String field) {
        return api.get("/v1/state").ok().at("/clients/0/" + field).asLong();
    }
}
