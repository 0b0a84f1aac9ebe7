package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** This machine's nodes, and their view of the cluster. Thread-safe. */
final class LocalNodes {
    private final NodeRuntime runtime;
    private final List<Target.Local> nodes = new ArrayList<>();
    private final boolean clustered;

    LocalNodes(NodeRuntime runtime, List<Server> servers) {
        this.runtime = runtime;
        clustered = servers.getFirst().deployment().topology().isCluster();
        for (Server server : servers) {
            nodes.add(new Target.Local(server.managedNode()));
        }
    }

    Target.Local first() {
        return nodes.getFirst();
    }

    boolean isClustered() {
        return clustered;
    }

    boolean isSingle() {
        return nodes.size() == 1;
    }

    List<Target> running() {
        List<Target> running = new ArrayList<>(nodes.size());
        for (Target.Local node : nodes) {
            if (node.isRunning()) {
                running.add(node);
            }
        }
        return running;
    }

    Target.@Nullable Local at(Address address) {
        for (Target.Local node : nodes) {
            if (node.node().address().equals(address)) {
                return node;
            }
        }
        return null;
    }

    /** Returns the running node that owns a slot or, for a command without a key, a running master. */
    Target.@Nullable Local masterOf(int slot) {
        Predicate<ManagedNode> serves = slot < 0 ? node -> node.status().master() : node -> node.owns(slot);
        for (Target.Local node : nodes) {
            if (Boolean.TRUE.equals(ask(node, serves::test))) {
                return node;
            }
        }
        return null;
    }

    /** Returns the owner of a slot in the view of the first running node that knows one. */
    @Nullable
    Address ownerOf(int slot) {
        for (Target.Local node : nodes) {
            Address owner = slot < 0 ? null : ask(node, it -> it.ownerOf(slot).orElse(null));
            if (owner != null) {
                return owner;
            }
        }
        return null;
    }

    /** Runs a query on the node's loop, which is cheaper than a safepoint. Returns null if the node is not running. */
    private <T> @Nullable T ask(Target.Local target, Function<ManagedNode, @Nullable T> query) {
        if (!target.isRunning()) {
            return null;
        }
        try {
            NodeHost host = target.node().host();
            return runtime.<@Nullable T>call(host, () -> query.apply(target.node()));
        } catch (IllegalStateException stoppedMeanwhile) {
            return null;
        }
    }
}
