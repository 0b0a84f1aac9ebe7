package io.clusterjar.api.skipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.Twemproxy;
import io.clusterjar.access.Handles;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProxySkippingTest {
    @Test
    void shouldSkipWhenPredixyKeepsProbingADeadServer() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(4))
                .startStepped(1)) {
            ProxyNode proxy =
                    cluster.proxy(Predixy.defaults().with("ServerTimeout", "1").with("ServerFailureLimit", "2"));
            cluster.masterOf("key").crash();

            advanceMostlySkipping(cluster, Duration.ofHours(2));

            try (LocalClient client = proxy.client()) {
                assertThat(client.incr("key")).isEqualTo(1);
            }
        }
    }

    @Test
    void shouldEndAnEjectionWhenItsTimeWasSkipped() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ProxyNode proxy = redis.proxy(Twemproxy.defaults()
                    .with("auto_eject_hosts", "true")
                    .with("server_failure_limit", "1")
                    .with("server_retry_timeout", "3600000"));
            try (LocalClient client = proxy.client()) {
                client.set("before", "the crash");
                Fault crash = redis.node(0).crash();
                assertThatThrownBy(() -> client.incr("key")).isInstanceOf(RedisErrorException.class);
                crash.close();

                advanceMostlySkipping(redis, Duration.ofMinutes(30));
                assertThatThrownBy(() -> client.incr("key")).isInstanceOf(RedisErrorException.class);
                advanceMostlySkipping(redis, Duration.ofMinutes(31));
                assertThat(client.incr("key")).isEqualTo(1);
            }
        }
    }

    private static void advanceMostlySkipping(RedisDeployment deployment, Duration duration) {
        long beforeNs = skippedNs(deployment);
        deployment.clock().advance(duration);
        assertThat(skippedNs(deployment) - beforeNs).isGreaterThan(duration.toNanos() / 10 * 9);
    }

    private static long skippedNs(RedisDeployment deployment) {
        return Handles.deployment(deployment).launcher().runtime().time().skippedNs();
    }
}
