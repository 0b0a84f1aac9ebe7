package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The operations that {@link WaitSections} measures, run in a child JVM. They use only released API, so that they also
 * run on a baseline. Times are reported in milliseconds.
 */
final class WaitScenarios {
    private static final Duration SHORT_JUMP = Duration.ofMinutes(10);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final int LARGE_MASTERS = 30;
    private static final int STARTS_PER_ROUND = 12;
    private static final int FAILOVERS_PER_ROUND = 8;

    /** A clock jump is not repeated once its repetitions have taken this long. */
    private static final Duration REPEAT_LIMIT = Duration.ofSeconds(2);

    /** If a day takes longer than this, idle time is not being skipped and a year could take hours. */
    private static final Duration MAX_DAY_BEFORE_YEAR = Duration.ofSeconds(1);

    private final int rounds;

    private WaitScenarios(int rounds) {
        this.rounds = rounds;
    }

    /** Takes the scenario, the number of rounds, and the scenario's own arguments. */
    public static void main(String[] args) throws IOException {
        WaitScenarios scenarios = new WaitScenarios(Integer.parseInt(args[1]));
        switch (args[0]) {
            case "warm" -> {
                scenarios.failover();
                scenarios.start();
            }
            case "clock" -> scenarios.clock(Duration.ofHours(Long.parseLong(args[2])), Boolean.parseBoolean(args[3]));
            case "reshard" -> scenarios.reshard(Integer.parseInt(args[2]));
            case "sweep" -> sweep(Integer.parseInt(args[2]));
            default -> throw new IllegalArgumentException("Unknown scenario: " + args[0]);
        }
    }

    /** Starts a cluster with one replica per master. */
    static EmbeddedCluster cluster(int masters) {
        return builder(masters).start();
    }

    private static EmbeddedClusterBuilder builder(int masters) {
        return EmbeddedCluster.builder().masters(masters).replicas(1);
    }

    private void start() {
        Samples times = new Samples();
        int starts = rounds * STARTS_PER_ROUND;
        for (int i = 0; i < starts; i++) {
            long startNs = System.nanoTime();
            try (EmbeddedCluster cluster = cluster(3)) {
                cluster.await().clusterOk();
                times.addTimeSince(startNs);
            }
        }
        report("start", times.medianAfter(starts / 2));
    }

    private void failover() throws IOException {
        Samples times = new Samples();
        int failovers = rounds * FAILOVERS_PER_ROUND;
        try (EmbeddedCluster cluster = cluster(3)) {
            for (int i = 0; i < failovers; i++) {
                ClusterNode old = cluster.masterOf("k");
                long startNs = System.nanoTime();
                old.crash();
                ClusterNode next = cluster.await().fastForward().masterOf("k").isNot(old);
                InlineCommand.expect(next.socketAddress(), "SET k v", "+OK");
                times.addTimeSince(startNs);
                old.restart();
                cluster.await().fastForward().converged();
            }
        }
        report("first failover", times.first());
        report("failover", times.medianAfter(failovers / 2));
    }

    private void clock(Duration longJump, boolean withYear) {
        jumps("cluster", () -> cluster(3), longJump, withYear);
        jumps("sentinel", () -> EmbeddedSentinel.builder().start(), longJump, withYear);
        jumps("standalone", () -> EmbeddedRedis.builder().replicas(1).start(), longJump, withYear);
        // Both sizes are measured here, equally warm.
        report("large", jump(() -> cluster(LARGE_MASTERS), SHORT_JUMP));
        report("small", jump(() -> cluster(3), SHORT_JUMP));
    }

    /** Measures the shorter jumps last, so that a warmer JVM does not flatter the longer ones. */
    private void jumps(String kind, Supplier<RedisDeployment> deployments, Duration longJump, boolean withYear) {
        jump(deployments, SHORT_JUMP); // JIT warm-up
        double longMs = jump(deployments, longJump);
        double dayMs = longMs * Duration.ofDays(1).toHours() / longJump.toHours();
        if (withYear && dayMs <= MAX_DAY_BEFORE_YEAR.toMillis()) {
            report(kind + " year", jump(deployments, YEAR));
            longMs = jump(deployments, longJump);
        }
        report(kind + " long", longMs);
        report(kind + " short", jump(deployments, SHORT_JUMP));
    }

    /** Returns the median time of the first jump of a new deployment. */
    private double jump(Supplier<RedisDeployment> deployments, Duration length) {
        Samples times = new Samples();
        long endNs = System.nanoTime() + REPEAT_LIMIT.toNanos();
        for (int i = 0; i < rounds && System.nanoTime() - endNs < 0; i++) {
            try (RedisDeployment deployment = deployments.get()) {
                long startNs = System.nanoTime();
                deployment.clock().advance(length);
                times.addTimeSince(startNs);
            }
        }
        return times.median();
    }

    private void reshard(int keys) {
        Samples times = new Samples();
        for (int i = 0; i <= rounds; i++) {
            try (EmbeddedCluster cluster = cluster(3);
                    LocalClient client = cluster.client()) {
                for (int key = 0; key < keys; key++) {
                    client.set("key:" + key, "value:" + key);
                }
                long startNs = System.nanoTime();
                ClusterNode added = cluster.addMaster();
                cluster.rebalance();
                times.addTimeSince(startNs);
                if (added.slots().isEmpty()) {
                    throw new IllegalStateException("The new master has no slots after rebalance()");
                }
            }
        }
        report("first", times.first());
        report("later", times.medianAfter(1));
    }

    private static void sweep(int seeds) {
        long startNs = System.nanoTime();
        Duration cpuBefore = processCpu();
        Simulation.of(builder(3))
                .faults(FaultMix.standard())
                .invariants(Invariants.all())
                .duration(Duration.ofMinutes(5))
                .seedRange(1, seeds)
                .run()
                .assertPassed();
        report("wall", (System.nanoTime() - startNs) / 1e6);
        report("cpu", (double) processCpu().minus(cpuBefore).toMillis());
    }

    private static Duration processCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
