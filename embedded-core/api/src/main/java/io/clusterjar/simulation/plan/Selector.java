package io.clusterjar.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Endpoint;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.internal.simulation.plan.FaultSelectors;
import io.clusterjar.internal.simulation.plan.SelectorText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes and clients that a fault targets. Roles are resolved when the fault starts.
 *
 * <p>The text forms are {@code node-1}, {@code client(name)}, {@code master(key)}, {@code replica(key)},
 * {@code minority}, {@code masters}, {@code replicas}, {@code sentinel-1}, {@code sentinels}, {@code all} and
 * {@code rest}. All except {@code rest} can be combined with commas.
 *
 * @since 0.1.0
 */
public sealed interface Selector {
    /** Returns the endpoints that currently match, which may be none. */
    List<Endpoint> bind(RedisDeployment deployment);

    /** Returns the reason why this selector can never match in the topology, or empty if it can. */
    Optional<String> trouble(Topology topology);

    /** Returns the part of this selector that can match in the topology, if any. */
    default Optional<Selector> within(Topology topology) {
        return trouble(topology).isPresent() ? Optional.empty() : Optional.of(this);
    }

    /** Returns the names of the selected clients. */
    default List<String> clientNames() {
        return List.of();
    }

    /** Selects nodes by zero-based index: {@code nodes(0)} is {@code node-1}. */
    static Selector nodes(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Nodes(Arrays.stream(indices).sorted().boxed().toList());
    }

    /** Selects nodes by name, such as {@code node-1}. */
    static Selector nodes(String... names) {
        Objects.requireNonNull(names, "names");
        return new Nodes(Arrays.stream(names).map(SelectorText::indexOf).toList());
    }

    /** Selects sentinels by zero-based index: {@code sentinels(0)} is {@code sentinel-1}. */
    static Selector sentinels(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Sentinels(Arrays.stream(indices).sorted().boxed().toList());
    }

    /** Selects {@code run.client(name)}, or any client that connects through {@code cluster.clientView(name)}. */
    static Selector client(String name) {
        Objects.requireNonNull(name, "name");
        return new Client(name);
    }

    /** Selects several clients by name. */
    static Selector clients(String first, String... others) {
        Objects.requireNonNull(first, "first");
        Objects.requireNonNull(others, "others");
        Selector all = client(first);
        for (String other : others) {
            all = all.and(client(other));
        }
        return all;
    }

    /** Selects the master of a key. */
    static Selector masterOf(String key) {
        Objects.requireNonNull(key, "key");
        return new MasterOf(key);
    }

    /** Selects the first running replica of a key's master. */
    static Selector replicaOf(String key) {
        Objects.requireNonNull(key, "key");
        return new ReplicaOf(key);
    }

    /** Selects the largest minority of the running masters, in node order and without their replicas. */
    static Selector minority() {
        return Group.MINORITY;
    }

    /** Selects all running masters. */
    static Selector masters() {
        return Group.MASTERS;
    }

    /** Selects all running replicas. */
    static Selector replicas() {
        return Group.REPLICAS;
    }

    /** Selects all sentinels. */
    static Selector sentinels() {
        return Group.SENTINELS;
    }

    /** Selects all nodes and sentinels. */
    static Selector all() {
        return Group.ALL;
    }

    /** Selects everything outside the first side, including clients. Valid only as the second side. */
    static Selector rest() {
        return Group.REST;
    }

    /** Returns the union of this selector and another. */
    default Selector and(Selector others) {
        return SelectorText.union(List.of(this, others));
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    static Selector parse(String text) {
        Objects.requireNonNull(text, "text");
        return SelectorText.parse(text);
    }

    /**
     * Nodes selected by index.
     *
     * @param indices zero-based; not empty
     */
    record Nodes(List<Integer> indices) implements Selector {
        /** Validates and copies the indices. */
        public Nodes {
            Objects.requireNonNull(indices, "indices");
            indices = List.copyOf(new LinkedHashSet<>(indices));
            if (indices.isEmpty() || indices.stream().anyMatch(index -> index < 0)) {
                throw new IllegalArgumentException("indices=" + indices + " must be non-empty and 0 or more");
            }
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            List<Endpoint> nodes = new ArrayList<>();
            for (int index : indices) {
                nodes.add(deployment.node(index));
            }
            return nodes;
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return indices.stream()
                    .filter(index -> index >= topology.nodes())
                    .findFirst()
                    .map(index -> SelectorText.nodeName(index) + " does not exist; the deployment has "
                            + (topology.nodes() == 1
                                    ? "only node-1"
                                    : "node-1 to " + SelectorText.nodeName(topology.nodes() - 1)));
        }

        @Override
        public Optional<Selector> within(Topology topology) {
            List<Integer> remaining =
                    indices.stream().filter(index -> index < topology.nodes()).toList();
            return remaining.isEmpty() ? Optional.empty() : Optional.of(new Nodes(remaining));
        }

        @Override
        public String toString() {
            return indices.stream().map(SelectorText::nodeName).collect(Collectors.joining(","));
        }
    }

    /**
     * Sentinels selected by index.
     *
     * @param indices zero-based; not empty
     */
    record Sentinels(List<Integer> indices) implements Selector {
        /** Validates and copies the indices. */
        public Sentinels {
            Objects.requireNonNull(indices, "indices");
            indices = List.copyOf(new LinkedHashSet<>(indices));
            if (indices.isEmpty() || indices.stream().anyMatch(index -> index < 0)) {
                throw new IllegalArgumentException("indices=" + indices + " must be non-empty and 0 or more");
            }
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            List<ServerNode> all = deployment.servers();
            int first = deployment.nodes().size();
            List<Endpoint> found = new ArrayList<>();
            for (int index : indices) {
                if (first + index < all.size()) {
                    found.add(all.get(first + index));
                }
            }
            return found;
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return indices.stream()
                    .filter(index -> index >= topology.sentinels())
                    .findFirst()
                    .map(index -> SelectorText.sentinelName(index) + " does not exist; the number of sentinels is "
                            + topology.sentinels());
        }

        @Override
        public Optional<Selector> within(Topology topology) {
            List<Integer> remaining = indices.stream()
                    .filter(index -> index < topology.sentinels())
                    .toList();
            return remaining.isEmpty() ? Optional.empty() : Optional.of(new Sentinels(remaining));
        }

        @Override
        public String toString() {
            return indices.stream().map(SelectorText::sentinelName).collect(Collectors.joining(","));
        }
    }

    /**
     * A client selected by name.
     *
     * @param name letters, digits, {@code -} and {@code _}
     */
    record Client(String name) implements Selector {
        /** Validates the name. */
        public Client {
            Objects.requireNonNull(name, "name");
            if (!name.matches("[A-Za-z0-9_-]+")) {
                throw new IllegalArgumentException("client=" + name + " must consist of letters, digits, - and _");
            }
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            return List.of(deployment.clientView(name));
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return Optional.empty();
        }

        @Override
        public List<String> clientNames() {
            return List.of(name);
        }

        @Override
        public String toString() {
            return "client(" + name + ")";
        }
    }

    /**
     * The master of a key.
     *
     * @param key must not contain whitespace, {@code ;} or parentheses
     */
    record MasterOf(String key) implements Selector {
        /** Validates the key. */
        public MasterOf {
            Objects.requireNonNull(key, "key");
            SelectorText.checkKey(key);
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            return FaultSelectors.findMaster(deployment, key)
                    .<List<Endpoint>>map(List::of)
                    .orElse(List.of());
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return Optional.empty();
        }

        @Override
        public String toString() {
            return "master(" + key + ")";
        }
    }

    /**
     * The first running replica of a key's master.
     *
     * @param key must not contain whitespace, {@code ;} or parentheses
     */
    record ReplicaOf(String key) implements Selector {
        /** Validates the key. */
        public ReplicaOf {
            Objects.requireNonNull(key, "key");
            SelectorText.checkKey(key);
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            List<ClusterNode> replicas = FaultSelectors.findMaster(deployment, key)
                    .map(deployment::replicasOf)
                    .orElse(List.of());
            return replicas.isEmpty() ? List.of() : List.of(replicas.get(0));
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return Group.REPLICAS
                    .trouble(topology)
                    .map(reason ->
                            this + reason.substring(Group.REPLICAS.toString().length()));
        }

        @Override
        public String toString() {
            return "replica(" + key + ")";
        }
    }

    /**
     * A union of selectors.
     *
     * @param parts two or more, excluding {@link Selector#rest}
     */
    record Several(List<Selector> parts) implements Selector {
        /** Validates the parts and sorts them into their canonical order. */
        public Several {
            Objects.requireNonNull(parts, "parts");
            List<Selector> ordered = SelectorText.canonicalOrder(parts);
            if (ordered.size() < 2 || ordered.contains(Group.REST)) {
                throw new IllegalArgumentException("parts=" + parts
                        + " must be two or more selectors other than rest; all named nodes count as one");
            }
            parts = ordered;
        }

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            Set<Endpoint> found = new LinkedHashSet<>();
            parts.forEach(part -> found.addAll(part.bind(deployment)));
            return List.copyOf(found);
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return parts.stream()
                    .flatMap(part -> part.trouble(topology).stream())
                    .findFirst();
        }

        @Override
        public Optional<Selector> within(Topology topology) {
            List<Selector> remaining = parts.stream()
                    .flatMap(part -> part.within(topology).stream())
                    .toList();
            return remaining.isEmpty() ? Optional.empty() : Optional.of(SelectorText.union(remaining));
        }

        @Override
        public List<String> clientNames() {
            return parts.stream().flatMap(part -> part.clientNames().stream()).toList();
        }

        @Override
        public String toString() {
            return parts.stream().map(Selector::toString).collect(Collectors.joining(","));
        }
    }

    /** Groups that are resolved when the fault starts. */
    enum Group implements Selector {
        /** The largest minority of the running masters. */
        MINORITY,
        /** Running masters. */
        MASTERS,
        /** Running replicas. */
        REPLICAS,
        /** Every sentinel. */
        SENTINELS,
        /** Every node, sentinels included. */
        ALL,
        /** Everything outside the first side, including clients. */
        REST;

        private static final int MIN_MASTERS_FOR_MINORITY = 3;

        @Override
        public List<Endpoint> bind(RedisDeployment deployment) {
            return switch (this) {
                case MINORITY -> {
                    List<ClusterNode> voters = new ArrayList<>(deployment.masters());
                    voters.removeIf(master -> master.slots().isEmpty());
                    yield List.copyOf(voters.subList(0, Math.max(0, (voters.size() - 1) / 2)));
                }
                case MASTERS -> List.copyOf(deployment.masters());
                case REPLICAS -> List.copyOf(deployment.replicas());
                case SENTINELS ->
                    List.copyOf(deployment
                            .servers()
                            .subList(
                                    deployment.nodes().size(),
                                    deployment.servers().size()));
                case ALL -> List.copyOf(deployment.servers());
                case REST -> throw new IllegalStateException("rest is valid only as the second side");
            };
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            if (this == REPLICAS && topology.replicasPerMaster() == 0) {
                return Optional.of(this + " matches nothing: the deployment has no replicas");
            }
            if (this == SENTINELS && topology.sentinels() == 0) {
                return Optional.of(this + " matches nothing: the deployment has no sentinels");
            }
            if (this == MINORITY && topology.masters() < MIN_MASTERS_FOR_MINORITY) {
                return Optional.of(this + " matches nothing: it needs at least " + MIN_MASTERS_FOR_MINORITY
                        + " masters, but the deployment has " + topology.masters());
            }
            return Optional.empty();
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
