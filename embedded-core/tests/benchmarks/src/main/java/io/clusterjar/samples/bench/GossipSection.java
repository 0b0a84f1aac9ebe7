package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/** The section on the CPU time per cluster bus packet, by the number of nodes. */
final class GossipSection {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);
    /** Makes a real cluster send enough packets within a few seconds. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    private static final Pattern CPU_SECONDS = Pattern.compile("used_cpu_(?:sys|user):([\\d.]+)");

    /**
     * The figures of one cluster.
     *
     * @param costUs the CPU time per packet
     * @param rate the packets that a node receives per second
     */
    private record Traffic(double costUs, double rate) {
        @Override
        public String toString() {
            return Report.rounded(costUs) + Report.format(" (%.0f)", rate);
        }
    }

    private final ChildJvms jvms;
    private final Sizes sizes;
    private final List<Integer> nodeCounts;

    GossipSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
        nodeCounts = sizes.equals(Sizes.QUICK) ? List.of(6, 12, 20) : List.of(6, 60, 200);
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Cluster bus");
        report.method("""
                Microseconds of CPU time of an idle cluster per bus packet, and in parentheses the packets that a node
                receives per second. The time includes sending, receiving and the crons, whose share is larger when
                packets are rare. A packet describes a tenth of the nodes, and at least three. clusterjar runs every
                heartbeat in virtual time, and its figure is the time of that one thread. The real servers are
                processes that use loopback TCP, so their figure includes system calls and wake-ups.
                """);
        List<String> header = new ArrayList<>(List.of("Server", "Node timeout"));
        nodeCounts.forEach(nodes -> header.add(nodes + " nodes"));
        header.add(nodeCounts.get(1) + " nodes / " + nodeCounts.get(0) + " nodes");
        List<List<String>> rows = new ArrayList<>(List.of(header));
        for (Duration timeout : List.of(DEFAULT_TIMEOUT, SHORT_TIMEOUT)) {
            rows.add(row("clusterjar", timeout, measureEmbedded(timeout)));
        }
        if (Servers.isInstalled(Servers.REDIS, report) && Servers.isInstalled("redis-cli", report)) {
            // The largest cluster would overload a small machine.
            List<Traffic> real = List.of(measureReal(nodeCounts.get(0)), measureReal(nodeCounts.get(1)));
            rows.add(row(Servers.nameOf(Servers.REDIS), SHORT_TIMEOUT, real));
        }
        report.table(rows);
    }

    private List<String> row(String server, Duration timeout, List<Traffic> bySize) {
        List<String> cells = new ArrayList<>(List.of(server, timeout.toSeconds() + " s"));
        for (int i = 0; i < nodeCounts.size(); i++) {
            cells.add(i < bySize.size() ? bySize.get(i).toString() : "n/a");
        }
        cells.add(Report.ratio(bySize.get(1).costUs(), bySize.get(0).costUs()));
        return cells;
    }

    private List<Traffic> measureEmbedded(Duration timeout) throws IOException, InterruptedException {
        List<Object> args = new ArrayList<>(List.of(sizes.rounds(), timeout.toMillis()));
        args.addAll(nodeCounts);
        ChildJvms.Outcome outcome = jvms.runWithAllLibraries(List.of(), GossipScenario.class, args.toArray());
        return nodeCounts.stream()
                .map(nodes -> new Traffic(outcome.figure("cost " + nodes), outcome.figure("rate " + nodes)))
                .toList();
    }

    private Traffic measureReal(int nodes) throws IOException, InterruptedException {
        List<Jedis> clients = new ArrayList<>();
        try (RedisProcesses redis = new RedisProcesses()) {
            for (int i = 0; i < nodes; i++) {
                int port = redis.start(
                        Servers.REDIS,
                        "--cluster-enabled",
                        "yes",
                        "--cluster-node-timeout",
                        "" + SHORT_TIMEOUT.toMillis(),
                        "--repl-diskless-sync-delay",
                        "0");
                redis.awaitPongs(); // so that the next node is not offered the same ports
                clients.add(RedisProcesses.connect(port));
            }
            redis.createCluster(1);
            redis.awaitReplicas(nodes / 2);
            long packetsBefore = packets(clients);
            long startNs = System.nanoTime();
            double beforeUs = cpuUs(clients);
            Thread.sleep(sizes.rounds() * SHORT_TIMEOUT.toMillis() / 2); // the measured period
            double cpuUs = cpuUs(clients) - beforeUs;
            long packets = packets(clients) - packetsBefore;
            return new Traffic(cpuUs / packets, packets * 1e9 / (System.nanoTime() - startNs) / nodes);
        } finally {
            clients.forEach(Jedis::close);
        }
    }

    private static long packets(List<Jedis> clients) {
        return clients.stream()
                .mapToLong(client -> GossipScenario.receivedPackets(client.clusterInfo()))
                .sum();
    }

    /** Reads {@code INFO}, which has microseconds. {@link RedisProcesses#cpuNs} counts in steps of 10 ms. */
    private static double cpuUs(List<Jedis> clients) {
        return clients.stream()
                .flatMap(client -> CPU_SECONDS.matcher(client.info("cpu")).results())
                .mapToDouble(match -> Double.parseDouble(match.group(1)) * 1e6)
                .sum();
    }
}
