package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Fault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultArgumentException;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.internal.simulation.app.SqlFaults;
import io.clusterjar.simulation.plan.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the selectors of a fault and injects it.
 *
 * <p>A direct injection behaves like the fault's Java method, and throws if it can have no effect. A plan step runs
 * beside other steps that have changed the nodes, so it skips what does not apply and never waits.
 */
public final class FaultInjector {
    private final Deployment deployment;
    private final boolean step;
    private final Targets targets;

    private FaultInjector(Deployment deployment, boolean step) {
        this.deployment = deployment;
        this.step = step;
        this.targets = new Targets(deployment, step);
    }

    /** Injects a fault directly. */
    public static Fault inject(Deployment deployment, FaultValue fault) {
        deployment.checkOpen();
        if (fault.type().needsCluster() && !deployment.topology().isCluster()) {
            throw new ClusterjarException(fault.type().name() + " needs a cluster, but this deployment is not one");
        }
        Fault injected = new FaultInjector(deployment, false).resolveAndInject(fault);
        if (injected == null) {
            throw new ClusterjarException(fault + " has no effect: it needs " + Operations.requirement(fault.kind()));
        }
        return injected;
    }

    /** Injects a plan step. The result is inactive if the step has no effect. */
    public static Fault injectStep(Deployment deployment, FaultValue fault) {
        deployment.checkOpen();
        Fault injected = new FaultInjector(deployment, true).resolveAndInject(fault);
        return injected == null ? CompoundFault.inactive(fault) : injected;
    }

    /** Runs an action, and blames a parameter for the {@link IllegalArgumentException} that it throws. */
    static <T> T attribute(String parameter, Supplier<T> action) {
        try {
            return action.get();
        } catch (IllegalArgumentException e) {
            throw new FaultArgumentException(parameter, Objects.requireNonNull(e.getMessage()));
        }
    }

    private @Nullable Fault resolveAndInject(FaultValue fault) {
        return switch (fault.type().target()) {
            case PARTITION, LINKS -> links(fault);
            case MESSAGES -> messages(fault);
            case REQUESTS -> requests(fault);
            case NETWORK -> network().tcpRetries(fault);
            case NODE, DISK, NODE_CLOCK -> eachNode(fault);
            case CLUSTER_CLOCK ->
                fault.kind() == Kind.SPEED
                        ? deployment.clock().speed(fault.number("factor"))
                        : deployment.clock().freeze();
            case OPERATION ->
                deployment
                        .callAtSafepoint(() -> Optional.ofNullable(operation(fault)))
                        .orElse(null);
            case PLAN, MIGRATION ->
                throw new FaultArgumentException("kind", fault.type().whyNotInjectable());
        };
    }

    private NetworkFaults network() {
        NetworkFaults network = new NetworkFaults(deployment);
        network.checkSupported(SourceAddresses::isLocal);
        return network;
    }

    // ---- the network

    private @Nullable Fault links(FaultValue fault) {
        NetworkFaults network = network();
        Selector a = fault.selector("a");
        Selector b = fault.has("b") ? fault.selector("b") : Selector.rest();
        boolean isLink = fault.type().target() == Target.LINKS;
        boolean allLinks = a == Selector.all() && b == Selector.rest() && !fault.isSet("oneWay");
        boolean allClients = List.of(a, b).containsAll(List.of(Selector.all(), Selectors.Group.CLIENTS));
        if (isLink && (allLinks || allClients)) {
            return network.link(fault);
        }
        List<String> left = endpoints(fault, "a");
        if (left.isEmpty()) {
            return null;
        } else if (b == Selector.rest()) {
            return network.link(fault.with("a", Targets.selectorOf(left)));
        }
        List<String> right = new ArrayList<>(endpoints(fault, "b"));
        if (step && isLink) {
            return eachPair(fault, left, right);
        }
        for (String name : left) {
            if (right.remove(name) && !step) {
                throw new FaultArgumentException(
                        "b", Targets.publicName(name) + " is on both sides; the two groups must not overlap");
            }
        }
        return right.isEmpty()
                ? null
                : network.link(fault.with("a", Targets.selectorOf(left), "b", Targets.selectorOf(right)));
    }

    /** Injects one fault for each pair of endpoints, so that the sides may overlap. */
    private Fault eachPair(FaultValue fault, List<String> left, List<String> right) {
        List<Fault> parts = new ArrayList<>();
        for (int i = 0; i < left.size(); i++) {
            String from = left.get(i);
            for (String to : right) {
                boolean reverseDone = !fault.isSet("oneWay")
                        && right.contains(from)
                        && left.subList(0, i).contains(to);
                if (!to.equals(from) && !reverseDone) {
                    parts.add(network().link(fault.with("a", Targets.selectorOf(from), "b", Targets.selectorOf(to))));
                }
            }
        }
        return CompoundFault.of(fault, parts);
    }

    private @Nullable Fault messages(FaultValue fault) {
        Selector a = redisNodes(fault, "a");
        Selector b = redisNodes(fault, "b");
        return a == null || b == null ? null : network().messages(fault.with("a", a, "b", b));
    }

    private @Nullable Fault requests(FaultValue fault) {
        if (fault.selector("nodes") == Selectors.Group.DATABASE) {
            SqlFaults faults = attribute("nodes", targets::database).faults();
            if (fault.has("client")) {
                attribute("client", () -> targets.endpoints(Selector.client(fault.text("client"))));
            }
            return faults.inject(fault);
        }
        Selector nodes = redisNodes(fault, "nodes");
        if (nodes == null) {
            return null;
        }
        FaultValue resolved = fault.with("nodes", nodes);
        for (String redirect : List.of("moved", "ask")) {
            if (fault.has(redirect)) {
                List<Server> to = servers(fault, redirect, Server::isRedisNode);
                if (to.isEmpty()) {
                    return null;
                }
                resolved = resolved.with(redirect, to.getFirst().name());
            }
        }
        if (fault.has("client")) {
            attribute("client", () -> targets.endpoints(Selector.client(fault.text("client"))));
        }
        DefaultRequestFault injected = new RequestFaults(deployment).inject(resolved);
        if (!step) {
            return injected;
        }
        List<Server> receivers = targets.servers(nodes);
        Fault healing = new HealedBy(resolved, () -> {
            injected.close();
            receivers.stream()
                    .filter(node -> injected.rule().hasKilled(node.managedNode()))
                    .forEach(NodeFaults::restart);
        });
        return new RequestStep(healing, injected);
    }

    // ---- nodes

    private @Nullable Fault eachNode(FaultValue fault) {
        if (fault.has("successor")) {
            return reassign(fault);
        } else if (fault.has("swapWith")) {
            return swap(fault);
        }
        boolean needsRedis = switch (fault.kind()) {
            case LOADING, DAMAGE_FILE, LOSE_DISK, ROLLBACK_DISK -> true;
            default -> fault.type().target() == Target.OPERATION;
        };
        List<AppInstance> instances = fault.instanceNames().stream()
                .map(name -> attribute("node", () -> deployment.instances().named(name)))
                .toList();
        List<Fault> parts = new ArrayList<>();
        try {
            for (Server node : nodesBesideInstances(fault, server -> !needsRedis || server.isRedisNode())) {
                Fault part = onNode(node, fault.with("node", node.name()));
                if (part != null) {
                    parts.add(part);
                }
            }
            for (AppInstance instance : instances) {
                FaultValue own = fault.with("node", Selector.client(instance.name()));
                Fault part = fault.kind() == Kind.DNS
                        ? new Operations(deployment, step).dnsOfInstance(instance.name(), own)
                        : instance.inject(own);
                if (part != null) {
                    parts.add(part);
                } else if (!step) {
                    throw new ClusterjarException(fault + " has no effect: " + instance.describe());
                }
            }
        } catch (RuntimeException e) {
            parts.forEach(Fault::close);
            throw e;
        }
        return parts.isEmpty() ? null : parts.size() == 1 ? parts.getFirst() : CompoundFault.of(fault, parts);
    }

    private List<Server> nodesBesideInstances(FaultValue fault, Predicate<Server> filter) {
        if (fault.instanceNames().isEmpty()) {
            return servers(fault, "node", filter);
        }
        List<Selector> nodes = SelectorText.parts(fault.selector("node")).stream()
                .filter(part -> !(part instanceof Selectors.Client))
                .toList();
        return nodes.isEmpty() ? List.of() : servers(fault.with("node", SelectorText.union(nodes)), "node", filter);
    }

    private @Nullable Fault onNode(Server node, FaultValue fault) {
        if (fault.type().target() == Target.OPERATION && fault.kind() != Kind.FULL_HEAP) {
            return new Operations(deployment, step).inject(node, fault);
        }
        return step ? NodeFaults.injectStep(node, fault) : NodeFaults.inject(node, fault);
    }

    /** Moves the first node that has a different successor. */
    private @Nullable Fault reassign(FaultValue fault) {
        Predicate<Server> eligible = node -> !step || NodeFaults.isUp(node);
        List<Server> successors = servers(fault, "successor", eligible);
        for (Server node : servers(fault, "node", eligible)) {
            for (Server successor : successors) {
                if (node != successor) {
                    return onNode(node, fault.with("node", node.name(), "successor", successor.name()));
                }
            }
        }
        if (!step) {
            throw new FaultArgumentException(
                    "successor", "successor=" + fault.selector("successor") + " must be another node");
        }
        return null;
    }

    /** Exchanges the addresses of two groups, pair by pair. */
    private @Nullable Fault swap(FaultValue fault) {
        List<Server> first = servers(fault, "node", _ -> true);
        List<Server> second = servers(fault, "swapWith", _ -> true);
        if (first.isEmpty() || first.size() != second.size() || !Collections.disjoint(first, second)) {
            if (step) {
                return null;
            }
            throw new FaultArgumentException(
                    "swapWith",
                    "swapWith=" + fault.selector("swapWith") + " must be as many nodes as " + fault.selector("node")
                            + ", and none of them");
        }
        FaultValue resolved = fault.with("node", namesOf(first), "swapWith", namesOf(second));
        Supplier<Fault> swap = () -> deployment.nodeController().relocations().swap(first, second, resolved);
        return step
                ? NodeFaults.restartStep(first.getFirst(), resolved, true, () -> {
                    var _ = swap.get();
                })
                : swap.get();
    }

    private static Selector namesOf(List<Server> nodes) {
        return Targets.selectorOf(nodes.stream().map(Server::name).toList());
    }

    private @Nullable Fault operation(FaultValue fault) {
        return switch (fault.kind()) {
            case BRIDGE -> {
                Selector b = fault.selector("b");
                yield links(
                        b == Selector.rest()
                                ? FaultValue.of(Kind.ISOLATE, "a", fault.selector("a"))
                                : FaultValue.of(Kind.PARTITION, fault.arguments()));
            }
            case RING -> {
                var _ = network();
                List<String> ring = endpoints(fault, "a");
                yield new Operations(deployment, step).ring(fault, ring);
            }
            case MOVE ->
                servers(fault, "node", node -> node.isRedisNode() && node.isRunning() && node.isMaster()).stream()
                        .findFirst()
                        .map(node -> onNode(node, fault.with("node", node.name())))
                        .orElse(null);
            case CALL -> CallFault.inject(deployment, fault);
            default -> eachNode(fault);
        };
    }

    // ---- selectors

    private List<String> endpoints(FaultValue fault, String parameter) {
        return matches(fault, parameter, () -> targets.endpoints(fault.selector(parameter)));
    }

    private List<Server> servers(FaultValue fault, String parameter, Predicate<Server> filter) {
        return matches(
                fault,
                parameter,
                () -> targets.servers(fault.selector(parameter)).stream()
                        .filter(filter)
                        .toList());
    }

    /** Resolves a selector to Redis nodes. In a direct injection, {@code all} also covers later nodes. */
    private @Nullable Selector redisNodes(FaultValue fault, String parameter) {
        if (!step && fault.selector(parameter) == Selector.all()) {
            return Selector.all();
        }
        List<Server> nodes = servers(fault, parameter, Server::isRedisNode);
        return nodes.isEmpty() ? null : namesOf(nodes);
    }

    private <T> List<T> matches(FaultValue fault, String parameter, Supplier<List<T>> resolution) {
        List<T> found = attribute(parameter, resolution);
        if (found.isEmpty() && !step) {
            throw new FaultArgumentException(
                    parameter,
                    parameter + "=" + fault.selector(parameter) + " matches nothing that "
                            + fault.type().name() + " applies to");
        }
        return found;
    }
}
