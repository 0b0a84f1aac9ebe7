package io.clusterjar;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodeFacts;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the state of a deployment for failure messages. */
final class Description {
    private static final int SHOWN_REQUESTS = 20;

    private Description() {}

    static String of(RedisDeployment deployment) {
        StringBuilder out = new StringBuilder(1024);
        if (deployment.launcher().isClosed()) {
            out.append("closed; final state:\n");
        }
        out.append("nodes:\n");
        deployment.look(() -> {
            for (ClusterNode node : deployment.nodes()) {
                append(out, node);
            }
            for (ServerNode server : deployment.servers()) {
                if (server instanceof ProxyNode) {
                    out.append("proxy ")
                            .append(server)
                            .append(' ')
                            .append(server.condition())
                            .append('\n');
                }
            }
            if (deployment instanceof EmbeddedSentinel watched) {
                out.append("sentinels:\n");
                watched.sentinels().forEach(sentinel -> append(out, sentinel, watched.masterNames()));
            }
            return out;
        });
        out.append("time: ").append(deployment.clock().now()).append('\n');
        section(out, "active faults", deployment.faults());
        section(out, "last events", deployment.recentEvents());
        Journal journal = deployment.standingJournal();
        if (journal != null) {
            section(out, "last requests", journal.lastLines(SHOWN_REQUESTS));
        }
        return out.toString();
    }

    private static void append(StringBuilder out, ClusterNode node) {
        NodeFacts facts = node.facts();
        out.append("  ").append(node.name()).append(' ').append(node.address()).append(' ');
        out.append(node.condition()).append(' ');
        out.append(
                facts.master()
                        ? "master"
                        : "replica of " + node.master().map(ClusterNode::name).orElse("?"));
        if (!facts.master()) {
            out.append(facts.linkUp() ? " (link up)" : " (link down)");
        }
        out.append(" epoch ").append(facts.configEpoch()).append('/').append(facts.currentEpoch());
        out.append(" offset ").append(facts.offset());
        out.append(" keys ").append(facts.keys());
        out.append(facts.clusterOk() ? " state ok" : " state fail");
        if (!facts.slots().isEmpty()) {
            out.append(" slots ").append(String.join(",", facts.slots()));
        }
        if (!facts.suspected().isEmpty()) {
            out.append(" suspects ").append(names(node, facts.suspected()));
        }
        if (!facts.failed().isEmpty()) {
            out.append(" failed ").append(names(node, facts.failed()));
        }
        out.append('\n');
    }

    private static void append(StringBuilder out, SentinelNode sentinel, List<String> masters) {
        out.append("  ")
                .append(sentinel.name())
                .append(' ')
                .append(sentinel.address())
                .append(' ');
        out.append(sentinel.condition()).append(sentinel.isTilted() ? " tilted" : "");
        out.append(" epoch ").append(sentinel.currentEpoch());
        for (String master : masters) {
            out.append(' ').append(master).append('=');
            out.append(sentinel.masterOf(master).map(ClusterNode::name).orElse("?"));
            out.append('/').append(sentinel.configEpochOf(master));
            out.append(sentinel.seesDown(master) ? " (down)" : "");
            out.append(sentinel.isFailingOver(master) ? " (failing over)" : "");
        }
        out.append('\n');
    }

    /** Returns the names of the nodes at these addresses, or the address of a node outside the deployment. */
    private static String names(ClusterNode seenBy, Collection<Address> addresses) {
        return addresses.stream()
                .map(address -> seenBy.deployment()
                        .nodeAt(address)
                        .map(ClusterNode::name)
                        .orElseGet(address::toString))
                .collect(Collectors.joining(","));
    }

    private static void section(StringBuilder out, String title, List<String> lines) {
        out.append(title).append(lines.isEmpty() ? ": none\n" : ":\n");
        for (String line : lines) {
            out.append("  ").append(line).append('\n');
        }
    }
}
