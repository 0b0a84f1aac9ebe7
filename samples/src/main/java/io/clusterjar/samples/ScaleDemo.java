package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Measures bus traffic, failure detection, failover and convergence by cluster size, in virtual time. Writes a page
 * that plots the results against the bounds derived from Redis' timing rules.
 */
final class ScaleDemo {
    /** The default sizes. 1,000 nodes need several minutes and gigabytes of heap. */
    static final List<Integer> SIZES = List.of(10, 30, 100);

    private static final long SEED = 7;
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(20);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int PARTITION_SHARE = 10;
    private static final int SOME_OTHER_SLOT = 16_000;

    private final EmbeddedCluster cluster;

    private ScaleDemo(EmbeddedCluster cluster) {
        this.cluster = cluster;
    }

    /** Measures each size and writes the page. Returns true if detection and failover stay within their bounds. */
    static boolean run(Path page, List<Integer> sizes, PrintStream out) {
        List<ScalePoint> points = new ArrayList<>();
        out.println("SCALE. Shows how bus traffic per node and recovery times grow with cluster size.");
        out.println("Half of the nodes are masters, and the node timeout is 15s. Times are virtual.");
        out.println();
        out.println("nodes  packets/s (   bound)   kB/s  detected  failed over     converged");
        for (int nodes : sizes) {
            ScalePoint point = measure(nodes);
            points.add(point);
            out.printf(
                    Locale.ROOT,
                    "%5d  %9.1f (%8.1f)  %5.0f  %8s  %11s  %12s%n",
                    nodes,
                    point.messagesPerSecond(),
                    point.maxMessagesPerSecond(),
                    point.kilobytesPerSecond(),
                    StepLog.seconds(point.detection()),
                    StepLog.seconds(point.failover()),
                    StepLog.seconds(point.convergence()));
        }
        try {
            Files.writeString(page, ScalePage.of(points));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean asExpected = points.stream().allMatch(ScaleDemo::isWithinBounds);
        out.printf("%nPlots: %s%n%nVERDICT%n", page.toAbsolutePath());
        out.println(
                asExpected
                        ? "  At every size, detection took at most " + StepLog.seconds(ScalePoint.maxDetection())
                                + " and failover at most " + StepLog.seconds(ScalePoint.maxFailover()) + "."
                        : StepLog.UNEXPECTED);
        return asExpected;
    }

    private static boolean isWithinBounds(ScalePoint point) {
        return point.detection().compareTo(ScalePoint.maxDetection()) <= 0
                && point.failover().compareTo(ScalePoint.maxFailover()) <= 0;
    }

    /** Measures a new cluster of the given size. */
    static ScalePoint measure(int nodes) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(nodes / 2)
                .replicas(1)
                .nodeTimeout(ScalePoint.NODE_TIMEOUT)
                .startStepped(SEED)) {
            return new ScaleDemo(cluster).measureAt(nodes);
        }
    }

    private ScalePoint measureAt(int nodes) {
        cluster.clock().advance(IDLE_PERIOD);
        double messages = messagesPerSecond();
        Duration converge = measureConvergence();
        cluster.clock().advance(IDLE_PERIOD);
        ClusterNode victim = cluster.masterOfSlot(0);
        ClusterNode observer = cluster.masterOfSlot(SOME_OTHER_SLOT);
        Instant crashed = cluster.clock().now();
        victim.crash();
        Duration detect = timeUntil(crashed, () -> observer.seesFailed(victim));
        Duration failOver = timeUntil(
                crashed,
                () -> cluster.masterOfSlot(0) != victim
                        && cluster.masterOfSlot(0).isRunning());
        return new ScalePoint(nodes, messages, detect, failOver, converge);
    }

    private double messagesPerSecond() {
        long before = messagesSent();
        cluster.clock().advance(IDLE_PERIOD);
        return (messagesSent() - before) / (double) IDLE_PERIOD.toSeconds();
    }

    private long messagesSent() {
        String info = String.valueOf(cluster.node(0).execute("CLUSTER", "INFO"));
        return info.lines()
                .filter(line -> line.startsWith("cluster_stats_messages_sent:"))
                .mapToLong(line ->
                        Long.parseLong(line.substring(line.indexOf(':') + 1).trim()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("CLUSTER INFO has no cluster_stats_messages_sent: " + info));
    }

    /** Isolates a tenth of the nodes until they are failed over, then measures convergence after healing. */
    private Duration measureConvergence() {
        List<ClusterNode> isolated =
                cluster.nodes().subList(0, Math.max(1, cluster.nodes().size() / PARTITION_SHARE));
        Fault cut = cluster.network().isolate(isolated);
        cluster.clock().advance(ScalePoint.maxFailover().plus(IDLE_PERIOD));
        cut.close();
        Instant healed = cluster.clock().now();
        return timeUntil(healed, this::isConverged);
    }

    private boolean isConverged() {
        List<ClusterNode> nodes = cluster.nodes();
        return nodes.stream().allMatch(ClusterNode::isClusterOk)
                && nodes.stream().filter(ClusterNode::isMaster).count() == nodes.size() / 2
                && nodes.stream()
                        .filter(node -> !node.isMaster())
                        .allMatch(node -> node.master().filter(node::isLinkedTo).isPresent());
    }

    private Duration timeUntil(Instant from, BooleanSupplier condition) {
        Instant end = from.plus(LIMIT);
        while (!condition.getAsBoolean()) {
            if (cluster.clock().now().isAfter(end)) {
                throw new IllegalStateException("Timed out after " + LIMIT.toMinutes()
                        + "m waiting for the cluster to recover\n" + cluster.describe());
            }
            cluster.clock().advance(STEP);
        }
        return Duration.between(from, cluster.clock().now());
    }
}
