package io.clusterjar.agent.clients;

import static io.clusterjar.agent.clients.Deployments.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;

class RedissonTest {
    private static final ApplicationWorkload COUNTER = Workloads.of(RedissonApp.class);
    private static final ApplicationWorkload HOLDERS =
            Workloads.of(Holder.class).instances(2);

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldRecoverWhenTheMasterCrashes(DeploymentType type) {
        Deployments.assertRecovers(type, COUNTER);
    }

    @Test
    void shouldConnectToAnnouncedHostNames() {
        Deployments.assertUsesHostNames(COUNTER);
    }

    /** Takes a lock and never releases it. The first instance is first. */
    public static final class Holder implements Application {
        @Override
        public void start(Instance instance) {
            RedissonClient redisson = Redisson.create(RedissonApp.config(instance.redis()));
            new Thread(() -> {
                        instance.run().sleep(Duration.ofSeconds(instance.name().equals("app-1") ? 0 : 20));
                        redisson.getLock("b").lock();
                        long nowS = instance.run().nowMs() / 1000;
                        instance.run().reached(instance.name() + " locked at " + nowS);
                    })
                    .start();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldRenewALockThroughAFaultUntilItsHolderIsKilled(DeploymentType type) {
        String fault = type == DeploymentType.STANDALONE ? "@2s+5s pause node-1" : "@2s+15s crash node-1";

        SeedResult result = Deployments.of(type)
                .duration(Duration.ofSeconds(100))
                .workload(HOLDERS)
                .runSeed(1, FaultPlan.parse(fault + "; @65s+35s crash client(app-1)"));

        assertPassed(result);
        // The watchdog renews the lease of 30 s every 10 s.
        assertThat(result.probes())
                .contains("app-1 locked at 0")
                .filteredOn(probe -> probe.startsWith("app-2 locked at "))
                .map(probe -> Integer.parseInt(probe.substring("app-2 locked at ".length())))
                .singleElement()
                .satisfies(seconds -> assertThat(seconds).isBetween(85, 95));
    }
}
