package io.clusterjar.control.demo;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.ApiException;
import java.util.List;
import java.util.function.Supplier;

/** An entry of the catalogue of demos. */
record Demo(String name, String title, String summary, Supplier<DeploymentBuilder<?>> shape, Supplier<Story> story) {
    private static final long SEED = 1;

    static List<Demo> all() {
        return List.of(
                new Demo(
                        "lost-write",
                        "Lost write after a crash",
                        "A master acknowledges a write and crashes before its replica receives it.",
                        () -> cluster(1),
                        LostWriteStory::new),
                new Demo(
                        "split-brain",
                        "Split brain",
                        "An isolated master keeps accepting writes while the majority replaces it.",
                        () -> cluster(1),
                        () -> new SplitBrainStory(false)),
                new Demo(
                        "split-brain-min-replicas",
                        "Split brain with min-replicas",
                        "min-replicas-to-write makes the isolated master refuse writes sooner.",
                        () -> cluster(1),
                        () -> new SplitBrainStory(true)),
                new Demo(
                        "majority",
                        "An election needs a majority",
                        "With two of three masters unreachable, no replica is promoted.",
                        () -> cluster(1),
                        MajorityStory::new),
                new Demo(
                        "manual-failover",
                        "Manual failover",
                        "CLUSTER FAILOVER promotes a lagging replica without losing a write.",
                        () -> cluster(1),
                        ManualFailoverStory::new),
                new Demo(
                        "resharding",
                        "Resharding with ASK",
                        "A slot moves to another master while a client keeps writing to it.",
                        () -> cluster(1),
                        ReshardingStory::new),
                new Demo(
                        "replica-migration",
                        "Replica migration",
                        "A spare replica moves to a master that has lost all of its own.",
                        () -> cluster(2),
                        ReplicaMigrationStory::new),
                new Demo(
                        "sentinel-failover",
                        "Sentinel failover",
                        "Three sentinels agree that a master is down and promote a replica.",
                        () -> EmbeddedSentinel.builder().replicas(2).sentinels(3),
                        SentinelStory::new));
    }

    static Demo named(String name) {
        List<Demo> all = all();
        return all.stream()
                .filter(demo -> demo.name.equals(name))
                .findFirst()
                .orElseThrow(() -> ApiException.invalid(
                        "name",
                        "name=" + ApiException.quote(name) + " is not one of "
                                + all.stream().map(Demo::name).toList()));
    }

    /** Starts the demo's deployment. The caller must close it. */
    RedisDeployment start() {
        return shape.get()
                .name(name)
                .engine(NodeEngine.EMBEDDED)
                .seed(SEED)
                .recordRequests(true)
                .spec()
                .start();
    }

    private static DeploymentBuilder<?> cluster(int replicas) {
        return EmbeddedCluster.builder().masters(3).replicas(replicas);
    }
}
