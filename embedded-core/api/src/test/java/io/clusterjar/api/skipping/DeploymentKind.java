package io.clusterjar.api.skipping;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import java.util.Random;

/** Starts small deployments with short timeouts, so that they settle soon and are cheap to play. */
enum DeploymentKind {
    /** A fault is absorbed within detection (8 s), an election and a resynchronisation. */
    CLUSTER(20_000),
    /** TILT mode lasts 30 s, and a former master is demoted only after two {@code INFO} periods of 10 s. */
    SENTINEL(35_000),
    /** A fault is absorbed within the replication timeout, a reconnection and a resynchronisation. */
    STANDALONE(15_000);

    /** The longest time that the deployment takes to react to a fault or to its end. */
    final long reactionMs;

    DeploymentKind(long reactionMs) {
        this.reactionMs = reactionMs;
    }

    RedisDeployment start(long seed, ServerVersion version, boolean skip, Random random) {
        return switch (this) {
            case CLUSTER -> {
                boolean allReplicated = random.nextInt(8) == 0;
                EmbeddedCluster cluster = configure(EmbeddedCluster.builder(), version, skip, random)
                        // Whether a master sees the slots uncovered during a failover depends on the jitter.
                        .config("cluster-require-full-coverage", "no")
                        .masters(3)
                        .replicas(allReplicated ? 1 : 0)
                        .nodeTimeout(Duration.ofSeconds(4))
                        .startStepped(seed);
                if (!allReplicated) {
                    cluster.addReplica(cluster.node(0));
                }
                yield cluster;
            }
            case SENTINEL -> {
                int sentinels = random.nextInt(3) == 0 ? 3 : 1;
                yield configure(EmbeddedSentinel.builder(), version, skip, random)
                        .replicas(1)
                        .sentinels(sentinels)
                        .quorum(sentinels / 2 + 1)
                        .downAfter(Duration.ofSeconds(2))
                        .failoverTimeout(Duration.ofSeconds(4))
                        .startStepped(seed);
            }
            case STANDALONE ->
                configure(EmbeddedRedis.builder(), version, skip, random)
                        .replicas(random.nextInt(3))
                        .startStepped(seed);
        };
    }

    private static <B extends DeploymentBuilder<B>> B configure(
            B builder, ServerVersion version, boolean skip, Random random) {
        return builder.version(version)
                .skipIdleTime(skip)
                .config("notify-keyspace-events", "KA")
                // Longer than the ping period plus the largest skew, so that a clock jump never drops a link.
                .config("repl-timeout", "8")
                .config("repl-ping-replica-period", "2")
                .config("repl-diskless-sync-delay", "0")
                .config("tcp-keepalive", random.nextBoolean() ? "0" : "300")
                .config("repl-backlog-ttl", random.nextBoolean() ? "3600" : secondsAfterSlot(random, 40))
                .config("timeout", random.nextBoolean() ? "0" : secondsAfterSlot(random, 50))
                .config("save", random.nextBoolean() ? "" : secondsAfterSlot(random, 48) + " 1")
                .config("appendonly", random.nextInt(3) == 0 ? "yes" : "no");
    }

    /** Returns a duration that, counted from the start of a slot, ends after the reaction to a later slot's fault. */
    private static String secondsAfterSlot(Random random, int seconds) {
        return Long.toString(random.nextInt(3) * Schedule.SLOT_MS / 1000 + seconds);
    }
}
