package io.clusterjar.internal.launch;

import io.clusterjar.engine.cluster.ClusterPlan;
import io.clusterjar.engine.proxy.predixy.PredixyServer;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The proxies in front of a deployment's nodes. Callable from any thread except a node's own. */
public final class Proxies {
    private final NodeRuntime runtime;
    private final NodeLifecycle lifecycle;
    private final List<ManagedNode> present = new CopyOnWriteArrayList<>();

    Proxies(NodeRuntime runtime, NodeLifecycle lifecycle) {
        this.runtime = runtime;
        this.lifecycle = lifecycle;
    }

    /** Returns the proxies in the order in which they were opened. */
    public List<ManagedNode> present() {
        return present;
    }

    /**
     * Starts a proxy.
     *
     * @throws UncheckedIOException if a port is in use; nothing is left running
     */
    public ManagedNode open(NodeDefinition definition) {
        ManagedNode node = new ManagedNode(
                ManagedNode.NO_INDEX,
                definition.onDefaultHost(runtime),
                new MemoryDisk(definition.name(), runtime.memory()));
        runtime.atSafepoint(() -> {
            lifecycle.launch(node);
            present.add(node);
            node.start();
        });
        return node;
    }

    /** Stops and removes a proxy. */
    public void remove(ManagedNode proxy) {
        runtime.atSafepoint(() -> {
            if (present.remove(proxy)) {
                lifecycle.stop(proxy, false);
                proxy.deleteFiles();
                proxy.disk().close();
            }
        });
    }

    /**
     * Reports a running node that has joined the cluster to each running predixy. Called at a safepoint.
     *
     * @param masterId null if the node is a master
     */
    public void onNodeAdded(ManagedNode added, @Nullable String masterId) {
        for (ManagedNode proxy : present) {
            if (proxy.state() == ManagedNode.State.RUNNING && proxy.instance() instanceof PredixyServer predixy) {
                ClusterPlan.Member member = added.redisNode().view().planMember(false);
                predixy.onNodeAdded(member.id(), member.address(), masterId);
            }
        }
    }

    /** Resets all proxies. Called at a safepoint. */
    void reset() {
        present.forEach(this::reset);
    }

    private void reset(ManagedNode proxy) {
        if (!proxy.isDown()) {
            proxy.instance().reset(proxy.definition().config());
            return;
        }
        try {
            lifecycle.launch(proxy);
        } catch (UncheckedIOException _) { // its port was taken while it was down
            remove(proxy);
            return;
        }
        proxy.start();
    }
}
