package io.clusterjar.agent.determinism;

import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Workloads;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.agent.clients.JedisApp;
import io.clusterjar.agent.clients.LettuceApp;
import io.clusterjar.agent.clients.RedissonApp;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;

/** The applications whose runs must be deterministic. Each runs as two instances under the standard faults. */
enum Stack {
    JEDIS(JedisApp.class),
    LETTUCE(LettuceApp.class),
    REDISSON(RedissonApp.class),
    SPRING(CatalogService.class);

    private static final Duration DURATION = Duration.ofSeconds(40);

    private final Class<?> application;

    Stack(Class<?> application) {
        this.application = application;
    }

    /** Returns a simulation with new class loaders. Its runs share them. */
    Simulation simulation(DeploymentType type) {
        return simulation(type, ApplicationWorkload.of(application));
    }

    Simulation simulation() {
        return simulation(DeploymentType.CLUSTER);
    }

    /** Returns a simulation in the class loaders that other tests use too. */
    Simulation inSharedLoaders(DeploymentType type) {
        return simulation(type, Workloads.of(application));
    }

    private static Simulation simulation(DeploymentType type, ApplicationWorkload workload) {
        return Deployments.of(type)
                .duration(DURATION)
                .faults(FaultMix.standard())
                .workload(workload.instances(2));
    }
}
