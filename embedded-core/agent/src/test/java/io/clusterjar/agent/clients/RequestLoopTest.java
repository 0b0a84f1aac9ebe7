package io.clusterjar.agent.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

class RequestLoopTest {

    @Test
    void shouldLetVirtualTimePassWhenAThreadSendsRequestsWithoutAPause() {
        Deployments.assertPassed(Deployments.of(DeploymentType.STANDALONE)
                .duration(Duration.ofSeconds(2))
                .workload(Workloads.of(Polling.class))
                .runSeed(1, FaultPlan.parse("")));
    }

    public static final class Polling implements Application {
        @Override
        public void start(Instance instance) {
            try (Jedis jedis =
                    new Jedis(HostAndPort.from(instance.redis().nodes().get(0)))) {
                long endMs = System.currentTimeMillis() + 500;
                int requests = 0;
                while (System.currentTimeMillis() < endMs) {
                    jedis.ping();
                    requests++;
                }
                assertThat(requests)
                        .as("round trips of about 1.2 ms on average")
                        .isBetween(300, 600);
            }
        }
    }
}
