package io.clusterjar.engine.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Network;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The cluster of {@code link-faults.txt}. */
final class LinkFaultCluster extends LinkFaultDeployment {
    /** The key and the slots of each shard. */
    private static final List<String> KEYS = List.of("b", "c", "a");

    private static final List<String> SLOTS = List.of("0-5460", "5461-10922", "10923-16383");

    private final List<String> ids = new ArrayList<>();

    private LinkFaultCluster(EmbeddedCluster cluster) {
        super(cluster);
        for (ClusterNode node : cluster.nodes()) {
            ids.add(node.id());
            shortenTimeout(node);
        }
    }

    static LinkFaultCluster embedded(ServerVersion version, long seed) {
        return new LinkFaultCluster(builder(version).startStepped(seed));
    }

    static LinkFaultCluster real(ServerVersion version) {
        return new LinkFaultCluster(builder(version).engine(NodeEngine.PROCESS).start());
    }

    private static EmbeddedClusterBuilder builder(ServerVersion version) {
        EmbeddedClusterBuilder builder =
                EmbeddedCluster.builder().version(version).replicas(1);
        for (String setting : ScenarioNodes.SETTINGS) {
            String[] parts = setting.split("=", 2);
            builder.config(parts[0], parts[1]);
        }
        return builder.config("cluster-node-timeout", "15000");
    }

    /** Processes start one at a time. On a busy machine, a short timeout would cause a failover before the last runs. */
    private static void shortenTimeout(ClusterNode node) {
        node.execute("CONFIG", "SET", "cluster-node-timeout", Long.toString(ScenarioNodes.NODE_TIMEOUT_MS));
    }

    @Override
    void act(List<String> words, List<String> lines) {
        switch (words.get(0)) {
            case "failover" -> node(words.get(1)).execute("CLUSTER", "FAILOVER");
            case "open" -> open(words.get(1), node(words.get(2)), node(words.get(3)));
            default -> super.act(words, lines);
        }
    }

    private static void open(String slot, ClusterNode source, ClusterNode target) {
        target.execute("CLUSTER", "SETSLOT", slot, "IMPORTING", source.id());
        source.execute("CLUSTER", "SETSLOT", slot, "MIGRATING", target.id());
    }

    /** The relay accepts connections during a cut, unlike a firewall. Their outdated pings must not arrive later. */
    @Override
    void heal() {
        Handles.deployment(deployment).atSafepoint(() -> {
            cutLinks.forEach(Network.Link::reset);
            super.heal();
        });
    }

    @Override
    void restart(ClusterNode node) {
        super.restart(node);
        shortenTimeout(node);
    }

    /** Reads from the node's own shard. */
    @Override
    String probe(int node) {
        return outcome(node, "GET", KEYS.get(node % KEYS.size()));
    }

    @Override
    String view(int node) {
        return String.valueOf(deployment.node(node).execute("CLUSTER", "NODES"))
                .lines()
                .map(line -> entry(List.of(line.split(" "))))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private String entry(List<String> words) {
        List<String> flags = List.of(words.get(2).split(","));
        return ids.indexOf(words.get(0))
                + (flags.contains("fail") ? "!" : flags.contains("fail?") ? "?" : "")
                + (flags.contains("slave") ? ">" + ids.indexOf(words.get(3)) : "")
                + words.stream().skip(8).map(this::slots).collect(Collectors.joining());
    }

    private String slots(String word) {
        if (word.startsWith("[")) {
            int peer = word.lastIndexOf('-') + 1;
            return word.substring(0, peer) + ids.indexOf(word.substring(peer, word.length() - 1)) + "]";
        }
        return "=" + (SLOTS.contains(word) ? "ABC".charAt(SLOTS.indexOf(word)) : word);
    }
}
