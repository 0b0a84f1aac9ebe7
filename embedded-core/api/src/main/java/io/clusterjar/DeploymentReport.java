package io.clusterjar;

import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.port.net.Address;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the state of a deployment for failure messages. */
final class DeploymentReport {
    private static final int MAX_REQUESTS = 20;

    private DeploymentReport() {}

    static String of(RedisDeployment deployment) {
        StringBuilder out = new StringBuilder(1024);
        if (deployment.launcher().isClosed()) {
            out.append("closed; final state:\n");
        }
        out.append("nodes:\n");
        deployment.queryEvenIfClosed(() -> {
            for (ClusterNode node : deployment.nodes()) {
                append(out, node);
            }
            for (ServerNode server : deployment.servers()) {
                if (server instanceof ProxyNode) {
                    out.append("proxy ")
                            .append(server)
                            .append(' ')
                            .append(server.stateText())
                            .append('\n');
                }
            }
            if (deployment instanceof EmbeddedSentinel sentinelDeployment) {
                out.append("sentinels:\n");
                sentinelDeployment
                        .sentinels()
                        .forEach(sentinel -> append(out, sentinel, sentinelDeployment.masterNames()));
            }
            return out;
        });
        out.append("time: ").append(deployment.clock().now()).append('\n');
        appendSection(out, "active faults", deployment.faults());
        appendSection(out, "last events", deployment.recentEvents());
        Journal journal = deployment.permanentJournal();
        if (journal != null) {
            appendSection(out, "last requests", journal.lastLines(MAX_REQUESTS));
        }
        return out.toString();
    }

    private static void append(StringBuilder out, ClusterNode node) {
        NodeStatus status = node.status();
        out.append("  ").append(node.name()).append(' ').append(node.address()).append(' ');
        out.append(node.stateText()).append(' ');
        out.append(
                status.master()
                        ? "master"
                        : "replica of " + node.master().map(ClusterNode::name).orElse("?"));
        if (!status.master()) {
            out.append(status.linkUp() ? " (link up)" : " (link down)");
        }
        out.append(" epoch ").append(status.configEpoch()).append('/').append(status.currentEpoch());
        out.append(" offset ").append(status.offset());
        out.append(" keys ").append(status.keys());
        out.append(status.clusterOk() ? " state ok" : " state fail");
        if (!status.slots().isEmpty()) {
            out.append(" slots ").append(String.join(",", status.slots()));
        }
        if (!status.suspected().isEmpty()) {
            out.append(" suspects ").append(names(node, status.suspected()));
        }
        if (!status.failed().isEmpty()) {
            out.append(" failed ").append(names(node, status.failed()));
        }
        out.append('\n');
    }

    private static void append(StringBuilder out, SentinelNode sentinel, List<String> masters) {
        out.append("  ")
                .append(sentinel.name())
                .append(' ')
                .append(sentinel.address())
                .append(' ');
        out.append(sentinel.stateText()).append(sentinel.isTilted() ? " tilted" : "");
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
    private static String names(ClusterNode observer, Collection<Address> addresses) {
        return addresses.stream()
                .map(address -> observer.deployment()
                        .nodeAt(address)
                        .map(ClusterNode::name)
                        .orElseGet(address::toString))
                .collect(Collectors.joining(","));
    }

    private static void appendSection(StringBuilder out, String title, List<String> lines) {
        out.append(title).append(lines.isEmpty() ? ": none\n" : ":\n");
        for (String line : lines) {
            out.append("  ").append(line).append('\n');
        }
    }
}
