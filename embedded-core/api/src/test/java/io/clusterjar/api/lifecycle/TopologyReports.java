package io.clusterjar.api.lifecycle;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.SentinelNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Collects what the servers of a deployment report about the topology, without counters, offsets and timers. */
final class TopologyReports {
    private static final Pattern VOLATILE_FIELD =
            Pattern.compile("(?m)(replication-offset|slave-repl-offset|last-[a-z-]+"
                    + "|info-refresh|role-reported-time|link-pending-commands|[a-z_]+_repl_offset|repl_backlog_histlen"
                    + "|master_last_io_seconds_ago|offset|lag)(, |:|=)-?\\d+|^cluster_stats_messages.*\\R");

    private TopologyReports() {}

    /** Returns the reply of each server to each request. */
    static Map<String, String> of(RedisDeployment deployment) {
        Map<String, String> reports = new TreeMap<>();
        for (ClusterNode node : deployment.nodes()) {
            reports.put(node.name() + " ROLE", role(node));
            reports.put(node.name() + " master()", node.master().toString());
            reports.put(node.name() + " INFO replication", stable(node.execute("INFO", "replication")));
            if (deployment instanceof EmbeddedCluster) {
                addCluster(node, reports);
            }
        }
        if (deployment instanceof EmbeddedSentinel redis) {
            redis.sentinels().forEach(sentinel -> addSentinel(sentinel, redis.masterNames(), reports));
        }
        return reports;
    }

    private static void addCluster(ClusterNode node, Map<String, String> reports) {
        for (String subcommand : List.of("SLOTS", "SHARDS", "INFO", "MYSHARDID")) {
            reports.put(node.name() + " CLUSTER " + subcommand, stable(node.execute("CLUSTER", subcommand)));
        }
        reports.put(
                node.name() + " CLUSTER NODES",
                stable(node.execute("CLUSTER", "NODES")).replaceAll("(?m)^((?:\\S+ ){4})\\d+ \\d+ ", "$1"));
        for (String key : List.of("a", "b", "c")) {
            String reply;
            try {
                reply = String.valueOf(node.execute("GET", key));
            } catch (RedisErrorException redirect) {
                reply = String.valueOf(redirect.getMessage());
            }
            reports.put(node.name() + " GET " + key, reply);
        }
    }

    private static void addSentinel(SentinelNode sentinel, List<String> masters, Map<String, String> reports) {
        reports.put(sentinel.name() + " INFO", stable(sentinel.execute("INFO", "sentinel")));
        for (String master : masters) {
            for (String subcommand : List.of("MASTER", "GET-MASTER-ADDR-BY-NAME", "CKQUORUM")) {
                reports.put(
                        sentinel.name() + " " + subcommand + " " + master,
                        stable(sentinel.execute("SENTINEL", subcommand, master)));
            }
            for (String subcommand : List.of("REPLICAS", "SENTINELS")) {
                List<String> instances = new ArrayList<>();
                if (sentinel.execute("SENTINEL", subcommand, master) instanceof List<?> all) {
                    all.forEach(instance -> instances.add(stable(instance)));
                }
                instances.sort(null); // Redis lists them in hash order
                reports.put(sentinel.name() + " " + subcommand + " " + master, String.join("\n", instances));
            }
        }
    }

    /** The offset is the last element of a replica's reply and of each entry of a master's reply. */
    private static String role(ClusterNode node) {
        return String.valueOf(node.execute("ROLE")).replaceAll("(?<=master), \\d+|, -?\\d+(?=])", "");
    }

    private static String stable(Object reply) {
        return VOLATILE_FIELD.matcher(String.valueOf(reply)).replaceAll("");
    }
}
