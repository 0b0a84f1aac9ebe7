package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StartFailedException;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Helpers for composing faults. */
public final class FaultCombinators {
    private FaultCombinators() {}

    public static boolean isUp(ServerNode node) {
        return node.state() != NodeState.DOWN;
    }

    /** Restarts a node, unless a disk fault prevents it. */
    public static void restart(ServerNode node) {
        var unused = tryStart(node, node::restart);
    }

    /** Restarts a node with an empty disk. Returns false if a disk fault prevents it. */
    static boolean restartWithoutData(ClusterNode node) {
        return tryStart(node, node::restartWithoutData);
    }

    /** Runs an action that starts the node. Returns false if a disk fault prevents the start. */
    static boolean tryStart(ServerNode node, Runnable start) {
        try {
            start.run();
            return true;
        } catch (StartFailedException e) {
            if (e.getCause() instanceof FaultyDisk.InjectedDiskException failure) {
                node.deployment().timeline().note(node.name() + " cannot start: " + failure.getMessage());
                return false;
            }
            throw e;
        }
    }

    /** Returns an inactive fault, for a selector that matched nothing. */
    public static Fault inactive(FaultSpec spec) {
        return new Compound(spec.toString(), List.of());
    }

    public static Fault combine(FaultSpec spec, List<Fault> parts) {
        return new Compound(spec.toString(), parts);
    }

    /** Injects a fault into each selected server that passes the filter. */
    public static Fault injectEach(
            FaultSpec spec,
            Selector servers,
            RedisDeployment deployment,
            Predicate<ServerNode> filter,
            Function<ServerNode, Fault> inject) {
        return injectEach(spec, FaultSelectors.resolveServers(servers, deployment), filter, inject);
    }

    /** Like {@code injectEach}, but skips sentinels. */
    public static Fault injectEachNode(
            FaultSpec spec,
            Selector nodes,
            RedisDeployment deployment,
            Predicate<ClusterNode> filter,
            Function<ClusterNode, Fault> inject) {
        return injectEach(spec, FaultSelectors.resolveNodes(nodes, deployment), filter, inject);
    }

    private static <N extends ServerNode> Fault injectEach(
            FaultSpec spec, List<N> servers, Predicate<N> filter, Function<N, Fault> inject) {
        List<Fault> parts = new ArrayList<>();
        for (N server : servers) {
            if (filter.test(server)) {
                parts.add(inject.apply(server));
            }
        }
        return combine(spec, parts);
    }

    public static Fault healedBy(String description, Runnable heal) {
        return new Single(description, heal);
    }

    private static final class Compound implements Fault {
        private final String description;
        private final List<Fault> parts;

        Compound(String description, List<Fault> parts) {
            this.description = description;
            this.parts = new ArrayList<>(parts);
        }

        @Override
        public void close() {
            parts.forEach(Fault::close);
        }

        @Override
        public boolean isActive() {
            return parts.stream().anyMatch(Fault::isActive);
        }

        @Override
        public String description() {
            return description;
        }
    }

    private static final class Single implements Fault {
        private final String description;
        private final Runnable heal;
        private boolean active = true;

        Single(String description, Runnable heal) {
            this.description = description;
            this.heal = heal;
        }

        @Override
        public void close() {
            if (active) {
                active = false;
                heal.run();
            }
        }

        @Override
        public boolean isActive() {
            return active;
        }

        @Override
        public String description() {
            return description;
        }
    }
}
