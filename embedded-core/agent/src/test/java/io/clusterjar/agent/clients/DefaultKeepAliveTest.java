package io.clusterjar.agent.clients;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.plan.FaultMix;
import io.lettuce.core.RedisClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lettuce 7 enables keepalive by default, which is the only traffic of an idle subscriber. */
@Tag("slow")
class DefaultKeepAliveTest {
    public static final class Subscriber implements Application {
        @Override
        public void start(Instance instance) {
            LettuceApp.silenceLogs();
            RedisClient client =
                    RedisClient.create("redis://" + instance.redis().nodes().get(0));
            client.connectPubSub().sync().subscribe("news");
        }
    }

    private static void assertSubscribed(Run run) {
        assertThat(run.deployment().node(0).execute("PUBLISH", "news", "hello")).isEqualTo(1L);
    }

    @SimulatedApplication(value = Subscriber.class, deployment = DeploymentType.STANDALONE, seeds = "1")
    void shouldSubscribeAgainWhenTheHostHasRestarted(Run run) {
        Fault outage = run.deployment().node(0).crash(CrashMode.POWER_LOSS);
        run.sleep(ofSeconds(20));
        outage.close();
        run.sleep(ofSeconds(15));

        assertSubscribed(run);
    }

    @SimulatedApplication(value = Subscriber.class, deployment = DeploymentType.STANDALONE, seeds = "1")
    void shouldKeepItsConnectionWhenIdleConnectionsAreDropped(Run run) {
        ClusterNode node = run.deployment().node(0);
        run.deployment().network().allLinks().dropIdle(ofSeconds(20));
        run.sleep(ofSeconds(50));

        assertSubscribed(run);
        assertThat(node.execute("CLIENT", "LIST", "TYPE", "pubsub")).asString().contains("age=50 ");
    }

    public static final class Recovery implements Scenario {
        @Override
        public void run(Instances instances) {
            Run run = instances.run();
            instances.awaitRecovery();
            run.sleep(ofMinutes(2));
            Object before = run.deployment().node(0).execute("PUBLISH", "news", "hello");
            run.sleep(ofSeconds(1)); // a half-open connection of the server counts until this message resets it
            assertThat((Long) before).isPositive();
            assertSubscribed(run);
        }
    }

    @Test
    void shouldSubscribeAgainWhenTheStandardFaultsHaveEnded() {
        Deployments.of(DeploymentType.STANDALONE)
                .faults(FaultMix.standard())
                .workload(Workloads.of(Subscriber.class).scenario(Recovery.class))
                .seeds("1.." + Integer.getInteger("clusterjar.test.seeds", 3))
                .run()
                .assertPassed();
    }
}
