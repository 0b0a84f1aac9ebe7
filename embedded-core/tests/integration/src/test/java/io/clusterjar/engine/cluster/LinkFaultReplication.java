package io.clusterjar.engine.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The master and the two replicas of {@code link-faults-replication.txt}. */
class LinkFaultReplication extends LinkFaultDeployment {
    static final int REPLICAS = 2;

    /** The last two settings let a real server reply, and send its newlines, after each key that it loads. */
    static final Map<String, String> SETTINGS = Map.of(
            "min-replicas-to-write", "1",
            "min-replicas-max-lag", "2",
            "repl-ping-replica-period", "1",
            "repl-diskless-sync-delay", "0",
            "enable-debug-command", "yes",
            "rdbcompression", "no",
            "loading-process-events-interval-bytes", "1024");

    LinkFaultReplication(RedisDeployment deployment) {
        super(deployment);
        deployment.nodes().forEach(node -> node.execute("CONFIG", "RESETSTAT"));
    }

    static LinkFaultDeployment embedded(ServerVersion version, long seed) {
        return new LinkFaultReplication(builder(version).startStepped(seed));
    }

    static LinkFaultDeployment real(ServerVersion version) {
        return new LinkFaultReplication(
                builder(version).engine(NodeEngine.PROCESS).start());
    }

    static EmbeddedRedisBuilder builder(ServerVersion version) {
        return EmbeddedRedis.builder().version(version).replicas(REPLICAS).config(SETTINGS);
    }

    @Override
    void act(List<String> words, List<String> lines) {
        switch (words.get(0)) {
            case "resync" -> resync(node(words.get(1)));
            case "count" -> lines.add(words.get(1) + " " + counter(node(words.get(1)), words.get(2)));
            default -> super.act(words, lines);
        }
    }

    /** Adds 1,000 keys to the master, and makes a replica request them in a full resync. */
    private void resync(ClusterNode replica) {
        ClusterNode master = deployment.node(0);
        master.execute("DEBUG", "POPULATE", "1000", "filler", "1024");
        replica.execute("REPLICAOF", "NO", "ONE"); // changes the replication ID
        replica.execute("REPLICAOF", master.host(), Integer.toString(master.port()));
    }

    private static String counter(ClusterNode node, String name) {
        return name + "=" + info(node, "stats").get(name);
    }

    /** Writes to a master, and reads from a replica. */
    @Override
    String probe(int node) {
        boolean master =
                "master".equals(info(deployment.node(node), "replication").get("role"));
        return master ? outcome(node, "INCR", "probe") : outcome(node, "GET", "probe");
    }

    @Override
    String view(int index) {
        ClusterNode node = deployment.node(index);
        Map<String, String> info = info(node, "replication");
        List<String> words = new ArrayList<>();
        if ("master".equals(info.get("role"))) {
            words.add("good=" + info.get("min_slaves_good_slaves"));
            words.addAll(replicas(info));
        } else {
            boolean linked = "up".equals(info.get("master_link_status"));
            words.add(">" + indexOf(info.get("master_port")) + (linked ? "" : "?"));
        }
        if (outcome(index, "GET", "k").equals("OK")) {
            words.add("k=" + Objects.toString(node.execute("GET", "k"), "-"));
        }
        return String.join(" ", words);
    }

    private List<String> replicas(Map<String, String> info) {
        return info.entrySet().stream()
                .filter(field -> field.getKey().matches("slave\\d+"))
                .map(field -> fields(field.getValue(), ",", "="))
                .map(replica -> indexOf(replica.get("port")) + ("online".equals(replica.get("state")) ? "" : "?"))
                .sorted()
                .toList();
    }

    /** Returns the number of the node with that port, or the port itself if there is none. */
    final String indexOf(@Nullable String port) {
        return deployment.nodes().stream()
                .filter(node -> Integer.toString(node.port()).equals(port))
                .map(node -> Integer.toString(node.index()))
                .findFirst()
                .orElse("port " + port);
    }

    private static Map<String, String> info(ClusterNode node, String section) {
        return fields(String.valueOf(node.execute("INFO", section)), "\r\n", ":");
    }

    private static Map<String, String> fields(String text, String delimiter, String separator) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text.split(delimiter, -1)) {
            String[] parts = field.split(separator, 2);
            if (parts.length == 2) {
                fields.put(parts[0], parts[1]);
            }
        }
        return fields;
    }
}
