package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Endpoint;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Order;
import io.clusterjar.simulation.plan.RequestTrouble;
import io.clusterjar.simulation.plan.Restart;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Validates, transforms and resolves the selectors of faults. */
public final class FaultSelectors {
    /** In a smaller ring, every server is a neighbour of all others. */
    public static final int MIN_RING_SERVERS = 4;

    private FaultSelectors() {}

    /** Returns a fault's selectors in order. */
    public static List<Selector> of(FaultSpec fault) {
        List<Selector> all = new ArrayList<>();
        var unused = map(fault, side -> {
            all.add(side);
            return side;
        });
        return all;
    }

    /** Returns a copy of the fault with each selector transformed. */
    public static FaultSpec map(FaultSpec fault, UnaryOperator<Selector> mapper) {
        if (fault instanceof FaultSpec.Partition cut) {
            return new FaultSpec.Partition(
                    mapper.apply(cut.a()), mapper.apply(cut.b()), cut.planes(), cut.oneWay(), cut.mode());
        }
        if (fault instanceof FaultSpec.MajoritiesRing ring) {
            return new FaultSpec.MajoritiesRing(mapper.apply(ring.nodes()));
        }
        if (fault instanceof FaultSpec.Bridge bridge) {
            return new FaultSpec.Bridge(mapper.apply(bridge.a()), mapper.apply(bridge.b()));
        }
        if (fault instanceof FaultSpec.WeakLink link) {
            return new FaultSpec.WeakLink(
                    mapper.apply(link.a()), mapper.apply(link.b()), link.planes(), link.weakness());
        }
        if (fault instanceof FaultSpec.Crash crash) {
            return new FaultSpec.Crash(mapper.apply(crash.nodes()), crash.mode());
        }
        if (fault instanceof FaultSpec.Pause pause) {
            return new FaultSpec.Pause(mapper.apply(pause.nodes()));
        }
        if (fault instanceof FaultSpec.Skew skew) {
            return new FaultSpec.Skew(mapper.apply(skew.nodes()), skew.difference());
        }
        if (fault instanceof FaultSpec.Drift drift) {
            return new FaultSpec.Drift(mapper.apply(drift.nodes()), drift.rate());
        }
        if (fault instanceof FaultSpec.Messages messages) {
            return new FaultSpec.Messages(
                    messages.types(), mapper.apply(messages.from()), mapper.apply(messages.to()), messages.action());
        }
        if (fault instanceof FaultSpec.DiskTrouble disk) {
            return new FaultSpec.DiskTrouble(mapper.apply(disk.nodes()), disk.kind(), disk.delay());
        }
        if (fault instanceof RequestTrouble requests) {
            return new RequestTrouble(
                    mapper.apply(requests.nodes()),
                    requests.command(),
                    requests.key(),
                    requests.nth(),
                    requests.what());
        }
        if (fault instanceof Restart restart) {
            return RestartSteps.map(restart, mapper);
        }
        if (fault instanceof Order.Failover failover) {
            return new Order.Failover(mapper.apply(failover.nodes()), failover.mode());
        }
        if (fault instanceof Order.Setting setting) {
            return new Order.Setting(mapper.apply(setting.nodes()), setting.name(), setting.value());
        }
        if (fault instanceof Order.Move move) {
            return new Order.Move(mapper.apply(move.to()), move.from());
        }
        if (fault instanceof Order.Wipe wipe) {
            return new Order.Wipe(mapper.apply(wipe.nodes()));
        }
        throw new AssertionError("fault=" + fault);
    }

    /** Returns the reason why one of the fault's selectors can never match, if any. */
    public static Optional<String> validate(FaultSpec fault, Topology topology) {
        return of(fault).stream()
                .flatMap(side -> side.trouble(topology).stream())
                .findFirst();
    }

    /** Returns an error text if the topology is not a cluster. */
    public static Optional<String> validateCluster(FaultSpec fault, Topology topology) {
        return topology.cluster()
                ? Optional.empty()
                : Optional.of(fault.verb() + " needs a cluster, but this deployment is not one");
    }

    /** Like {@link #validate}, but also requires the topology to have replicas. */
    public static Optional<String> validateReplicas(FaultSpec fault, Topology topology) {
        return validate(fault, topology).or(() -> Selector.replicas().trouble(topology));
    }

    /** Rejects {@code rest}. */
    public static Selector requireFirstSide(String verb, Selector side) {
        Objects.requireNonNull(side, "a");
        if (side == Selector.rest()) {
            throw new IllegalArgumentException(verb + " " + side + ": rest is valid only as the second side");
        }
        return side;
    }

    /** Rejects {@code rest} and clients. */
    public static Selector requireNodes(String verb, Selector side) {
        if (side == Selector.rest()) {
            throw new IllegalArgumentException(verb + " " + side + ": rest is valid only as the second side of a link");
        }
        if (!side.clientNames().isEmpty()) {
            throw new IllegalArgumentException(verb + " " + side
                    + ": this fault applies only to nodes; clients are valid in cut, bridge and link faults");
        }
        return side;
    }

    /** Rejects {@code rest}, clients, and selectors that match only masters. */
    public static Selector requireReplicas(String verb, Selector side) {
        boolean masters =
                side == Selector.masters() || side == Selector.minority() || side instanceof Selector.MasterOf;
        if (masters) {
            throw new IllegalArgumentException(verb + " " + side + ": this fault applies only to replicas");
        }
        return requireNodes(verb, side);
    }

    /** Resolves a selector to nodes and sentinels. */
    public static List<ServerNode> resolveServers(Selector side, RedisDeployment deployment) {
        List<ServerNode> servers = new ArrayList<>();
        for (Endpoint found : side.bind(deployment)) {
            servers.add((ServerNode) found);
        }
        return servers;
    }

    /** Resolves a selector to Redis nodes, skipping sentinels. */
    public static List<ClusterNode> resolveNodes(Selector side, RedisDeployment deployment) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (Endpoint found : side.bind(deployment)) {
            if (found instanceof ClusterNode node) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    /** Returns the master that simulated clients use for a key. In a standalone deployment, it is the first running one. */
    public static Optional<ClusterNode> findMaster(RedisDeployment deployment, String key) {
        return deployment instanceof EmbeddedRedis
                ? deployment.masters().stream().findFirst()
                : deployment.findMasterOf(key);
    }
}
