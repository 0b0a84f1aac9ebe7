package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/**
 * Migrates an embedded cluster to real servers while clients write. The servers join the cluster, replicate the
 * masters, and replace them through manual failovers.
 */
final class LiveMigrationDemo {
    /** The binary to run unless the command line names another. */
    static final String DEFAULT_BINARY = "redis-server";

    private static final int MASTERS = 3;
    private static final int WRITERS = 4;
    private static final int COUNTERS_EACH = 500;
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    /** Socket timeout, generous enough for a busy machine. */
    private static final int TIMEOUT_MS = 60_000;
    /** A manual failover times out after five seconds and must then be requested again. */
    private static final long FAILOVER_TIMEOUT_NS = Duration.ofSeconds(6).toNanos();

    /**
     * The result of one run.
     *
     * @param totals the writers' final totals
     * @param realMasters number of masters that are real servers
     * @param knownNodes final number of nodes in the cluster
     */
    record Outcome(ConsistencyChecker.Totals totals, int realMasters, int knownNodes) {
        boolean asExpected() {
            return realMasters == MASTERS && knownNodes == MASTERS && totals.acknowledged() > 0 && totals.lost() == 0;
        }
    }

    private LiveMigrationDemo() {}

    /** Runs the demo. Returns true if the result is as expected. */
    static boolean run(String binary, PrintStream out) {
        out.printf(
                "GRADUATE. Shows a live migration from an embedded cluster to real servers.%n"
                        + "%d masters move from this JVM to %s while %d threads increment counters.%n%n",
                MASTERS, binary, WRITERS);
        Outcome outcome = runScenario(binary, out);
        ConsistencyChecker.Totals totals = outcome.totals();
        out.println();
        out.println("VERDICT");
        out.printf(
                "  %d increments acknowledged, %d lost, %d applied without a reply, %d errors;%n",
                totals.acknowledged(), totals.lost(), totals.notAcknowledged(), totals.failed());
        out.printf("  %d of %d masters are real servers.%n", outcome.realMasters(), outcome.knownNodes());
        out.println(outcome.asExpected() ? "  The migration lost no writes." : StepLog.UNEXPECTED);
        return outcome.asExpected();
    }

    /** Runs the scenario once. */
    static Outcome runScenario(String binary, PrintStream out) {
        try (RedisProcesses servers = RedisProcesses.start(binary, MASTERS, NODE_TIMEOUT.toMillis());
                EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(MASTERS)
                        .nodeTimeout(NODE_TIMEOUT)
                        .openBus()
                        .start();
                RedisClusterClient client = ClusterClients.withRetries(cluster.addresses())) {
            return new Migration(cluster, servers, new StepLog(out, cluster.clock())).runScenario(client);
        } catch (IOException e) {
            throw new UsageException("cannot access the temporary files of the real servers: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during the migration", e);
        }
    }

    /** The migration steps. They use only commands that an operator can send. */
    private static final class Migration {
        private final EmbeddedCluster cluster;
        private final StepLog log;
        private final List<Jedis> servers = new ArrayList<>();

        Migration(EmbeddedCluster cluster, RedisProcesses processes, StepLog log) {
            this.cluster = cluster;
            this.log = log;
            processes.ports().forEach(port -> servers.add(new Jedis("127.0.0.1", port, TIMEOUT_MS)));
        }

        Outcome runScenario(RedisClusterClient client) throws InterruptedException {
            try {
                CountingWriters writers = new CountingWriters(client, WRITERS, COUNTERS_EACH);
                join();
                replicate();
                failOver();
                removeEmbeddedNodes();
                ConsistencyChecker.Totals totals = writers.stop();
                log.print("The writers stop, and every counter is checked.");
                List<String> nodes = servers.get(0).clusterNodes().lines().toList();
                int masters = (int) servers.stream()
                        .filter(server ->
                                server.clusterNodes().lines().anyMatch(line -> line.contains("myself,master")))
                        .count();
                return new Outcome(totals, masters, nodes.size());
            } finally {
                servers.forEach(Jedis::close);
            }
        }

        /** Adds the real servers with CLUSTER MEET. */
        private void join() {
            ClusterNode first = cluster.node(0);
            servers.forEach(server -> server.clusterMeet(first.host(), first.port()));
            String all = "cluster_known_nodes:" + (cluster.nodes().size() + servers.size());
            await("all nodes know each other", () -> allNodesReport(all));
            log.print("%d real servers have joined the cluster.", servers.size());
        }

        private boolean allNodesReport(String text) {
            return servers.stream().allMatch(server -> server.clusterInfo().contains(text))
                    && cluster.nodes().stream()
                            .allMatch(node -> String.valueOf(node.execute("CLUSTER", "INFO"))
                                    .contains(text));
        }

        /** Makes each real server a replica of one embedded master. */
        private void replicate() {
            for (int i = 0; i < servers.size(); i++) {
                servers.get(i).clusterReplicate(cluster.node(i).id());
            }
            await(
                    "all replicas are in sync",
                    () -> servers.stream()
                            .allMatch(server -> server.info("replication").contains("master_link_status:up")));
            await(
                    "every master knows its replica",
                    () -> cluster.nodes().stream()
                            .allMatch(node -> node.execute("CLUSTER", "REPLICAS", node.id()) instanceof List<?> replicas
                                    && !replicas.isEmpty()));
            log.print("Each real server is now a replica of one embedded master.");
        }

        /** Runs CLUSTER FAILOVER on each real server. The master pauses writes until the replica has caught up. */
        private void failOver() {
            for (int i = 0; i < servers.size(); i++) {
                Jedis server = servers.get(i);
                ClusterNode old = cluster.node(i);
                long[] requestedNs = {requestFailover(server)};
                await(old + " is demoted", () -> {
                    if (server.info("replication").contains("role:master")) {
                        return !old.isMaster();
                    }
                    if (System.nanoTime() - requestedNs[0] > FAILOVER_TIMEOUT_NS) {
                        requestedNs[0] = requestFailover(server);
                    }
                    return false;
                });
                log.print("%s has failed over to its real replica.", old.name());
            }
        }

        private static long requestFailover(Jedis server) {
            server.clusterFailover();
            return System.nanoTime();
        }

        /** Stops the embedded nodes, which are now replicas, and removes them with CLUSTER FORGET. */
        private void removeEmbeddedNodes() {
            List<String> ids = cluster.nodes().stream().map(ClusterNode::id).toList();
            cluster.nodes().forEach(ClusterNode::stop);
            for (Jedis server : servers) {
                ids.forEach(server::clusterForget);
            }
            log.print("The embedded nodes are stopped and removed from the cluster.");
        }

        private void await(String text, BooleanSupplier condition) {
            cluster.await().until(text, condition::getAsBoolean);
        }
    }
}
