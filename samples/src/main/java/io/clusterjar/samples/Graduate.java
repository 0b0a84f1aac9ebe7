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
final class Graduate {
    /** The binary to run unless the command line names another. */
    static final String DEFAULT_BINARY = "redis-server";

    private static final int MASTERS = 3;
    private static final int WRITERS = 4;
    private static final int COUNTERS_EACH = 500;
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    /** Socket timeout, generous enough for a busy machine. */
    private static final int TIMEOUT_MS = 60_000;
    /** A manual failover times out after five seconds and must then be requested again. */
    private static final long FAILOVER_ENDS_NS = Duration.ofSeconds(6).toNanos();

    /**
     * The result of one run.
     *
     * @param findings the writers' final totals
     * @param mastersOutside number of masters that are real servers
     * @param nodesKnown final number of nodes in the cluster
     */
    record Outcome(ConsistencyChecker.Findings findings, int mastersOutside, int nodesKnown) {
        boolean asExpected() {
            return mastersOutside == MASTERS
                    && nodesKnown == MASTERS
                    && findings.acknowledged() > 0
                    && findings.lost() == 0;
        }
    }

    private Graduate() {}

    /** Runs the demo. Returns true if the result is as expected. */
    static boolean tell(String binary, PrintStream out) {
        out.printf(
                "GRADUATE. Shows a live migration from an embedded cluster to real servers.%n"
                        + "%d masters move from this JVM to %s while %d threads increment counters.%n%n",
                MASTERS, binary, WRITERS);
        Outcome outcome = play(binary, out);
        ConsistencyChecker.Findings found = outcome.findings();
        out.println();
        out.println("VERDICT");
        out.printf(
                "  %d increments acknowledged, %d lost, %d applied without a reply, %d errors;%n",
                found.acknowledged(), found.lost(), found.notAcknowledged(), found.failed());
        out.printf("  %d of %d masters are real servers.%n", outcome.mastersOutside(), outcome.nodesKnown());
        out.println(outcome.asExpected() ? "  The migration lost no writes." : Story.UNEXPECTED);
        return outcome.asExpected();
    }

    /** Runs the scenario once. */
    static Outcome play(String binary, PrintStream out) {
        try (RedisProcesses servers = RedisProcesses.start(binary, MASTERS, NODE_TIMEOUT.toMillis());
                EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(MASTERS)
                        .nodeTimeout(NODE_TIMEOUT)
                        .openBus()
                        .start();
                RedisClusterClient client = ClusterClients.patient(cluster.addresses())) {
            return new Move(cluster, servers, new Story(out, cluster.clock())).play(client);
        } catch (IOException e) {
            throw new UsageException("cannot access the temporary files of the real servers: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during the migration", e);
        }
    }

    /** The migration steps. They use only commands that an operator can send. */
    private static final class Move {
        private final EmbeddedCluster cluster;
        private final Story story;
        private final List<Jedis> servers = new ArrayList<>();

        Move(EmbeddedCluster cluster, RedisProcesses processes, Story story) {
            this.cluster = cluster;
            this.story = story;
            processes.ports().forEach(port -> servers.add(new Jedis("127.0.0.1", port, TIMEOUT_MS)));
        }

        Outcome play(RedisClusterClient client) throws InterruptedException {
            try {
                CountingWriters writers = new CountingWriters(client, WRITERS, COUNTERS_EACH);
                join();
                copy();
                takeOver();
                leave();
                ConsistencyChecker.Findings findings = writers.stop();
                story.say("The writers stop, and every counter is checked.");
                List<String> nodes = servers.get(0).clusterNodes().lines().toList();
                int masters = (int) servers.stream()
                        .filter(server ->
                                server.clusterNodes().lines().anyMatch(line -> line.contains("myself,master")))
                        .count();
                return new Outcome(findings, masters, nodes.size());
            } finally {
                servers.forEach(Jedis::close);
            }
        }

        /** Adds the real servers with CLUSTER MEET. */
        private void join() {
            ClusterNode first = cluster.node(0);
            servers.forEach(server -> server.clusterMeet(first.host(), first.port()));
            String all = "cluster_known_nodes:" + (cluster.nodes().size() + servers.size());
            await("all nodes know each other", () -> everybodySays(all));
            story.say("%d real servers have joined the cluster.", servers.size());
        }

        private boolean everybodySays(String what) {
            return servers.stream().allMatch(server -> server.clusterInfo().contains(what))
                    && cluster.nodes().stream().allMatch(node -> String.valueOf(node.execute("CLUSTER", "INFO"))
                            .contains(what));
        }

        /** Makes each real server a replica of one embedded master. */
        private void copy() {
            for (int i = 0; i < servers.size(); i++) {
                servers.get(i).clusterReplicate(cluster.node(i).id());
            }
            await("all replicas are in sync", () -> servers.stream()
                    .allMatch(server -> server.info("replication").contains("master_link_status:up")));
            await("every master knows its replica", () -> cluster.nodes().stream()
                    .allMatch(node -> node.execute("CLUSTER", "REPLICAS", node.id()) instanceof List<?> replicas
                            && !replicas.isEmpty()));
            story.say("Each real server is now a replica of one embedded master.");
        }

        /** Runs CLUSTER FAILOVER on each real server. The master pauses writes until the replica has caught up. */
        private void takeOver() {
            for (int i = 0; i < servers.size(); i++) {
                Jedis server = servers.get(i);
                ClusterNode old = cluster.node(i);
                long[] askedNs = {askToTakeOver(server)};
                await(old + " is demoted", () -> {
                    if (server.info("replication").contains("role:master")) {
                        return !old.isMaster();
                    }
                    if (System.nanoTime() - askedNs[0] > FAILOVER_ENDS_NS) {
                        askedNs[0] = askToTakeOver(server);
                    }
                    return false;
                });
                story.say("%s has failed over to its real replica.", old.name());
            }
        }

        private static long askToTakeOver(Jedis server) {
            server.clusterFailover();
            return System.nanoTime();
        }

        /** Stops the embedded nodes, which are now replicas, and removes them with CLUSTER FORGET. */
        private void leave() {
            List<String> ids = cluster.nodes().stream().map(ClusterNode::id).toList();
            cluster.nodes().forEach(ClusterNode::stop);
            for (Jedis server : servers) {
                ids.forEach(server::clusterForget);
            }
            story.say("The embedded nodes are stopped and removed from the cluster.");
        }

        private void await(String what, BooleanSupplier condition) {
            cluster.await().until(what, condition::getAsBoolean);
        }
    }
}
