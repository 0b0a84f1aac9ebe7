package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class FullHeapFaultTest {
    @Test
    void shouldRejectOnlyGrowthUntilHealed() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("appendonly", "yes").start()) {
            assertThat(call(redis, "MSET", "a", "1", "b", "2")).startsWith("+OK");

            redis.inject(FaultSpec.parse("full-heap node-1"));
            assertThat(call(redis, "SET", "c", "3")).startsWith("-OOM");
            assertThat(call(redis, "DEL", "b")).startsWith(":1");

            redis.node(0).restart();
            assertThat(call(redis, "SET", "c", "3")).startsWith("-OOM");
            assertThat(call(redis, "GET", "a")).isEqualTo("$1\r\n1\r\n");

            redis.healAll();
            assertThat(call(redis, "SET", "c", "3")).startsWith("+OK");
            assertThat(redis.faults()).isEmpty();
        }
    }

    private static String call(EmbeddedRedis redis, String... request) throws IOException {
        try (RespClient client =
                new RespClient(new Socket(redis.node(0).host(), redis.node(0).port()))) {
            return client.call(request);
        }
    }
}
