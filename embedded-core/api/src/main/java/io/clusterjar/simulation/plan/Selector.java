package io.clusterjar.simulation.plan;

import io.clusterjar.Endpoint;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.fault.Targets;
import io.clusterjar.internal.simulation.plan.SelectorText;
import io.clusterjar.internal.simulation.plan.TopologyCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The nodes and clients that a fault targets. Roles are resolved when the fault starts.
 *
 * <p>The text forms are {@code node-1}, {@code client(name)}, {@code master(key)}, {@code replica(key)},
 * {@code minority}, {@code masters}, {@code replicas}, {@code sentinel-1}, {@code sentinels}, a proxy's name,
 * {@code clients}, {@code all} and {@code rest}. All except {@code rest} can be combined with commas.
 *
 * @since 0.1.0
 */
public sealed interface Selector {
    /** Returns the endpoints that currently match, which may be none. */
    default List<Endpoint> bind(RedisDeployment deployment) {
        List<Endpoint> found = new ArrayList<>();
        for (String name : new Targets(Handles.deployment(deployment), true).endpoints(this)) {
            Selector single = Targets.selectorOf(name);
            if (single == Group.CLIENTS) {
                found.addAll(deployment.clientViews());
            } else if (single instanceof Client client) {
                found.add(deployment.clientView(client.name()));
            } else {
                deployment.servers().stream()
                        .filter(server -> server.name().equals(name))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /**
     * Returns the reason why this selector can never match in the topology, or empty if it can.
     *
     * @deprecated Use {@link FaultPlan#check(Topology)}.
     */
    @Deprecated(since = "0.1.0")
    default Optional<String> trouble(Topology topology) {
        return TopologyCheck.problem(this, topology);
    }

    /** Returns the part of this selector that can match in the topology, if any. */
    default Optional<Selector> within(Topology topology) {
        return TopologyCheck.within(this, topology);
    }

    /** Returns the names of the selected clients. */
    default List<String> clientNames() {
        return List.of();
    }

    /** Selects nodes by zero-based index: {@code nodes(0)} is {@code node-1}. */
    static Selector nodes(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Nodes(sorted(indices));
    }

    /** Selects nodes by name, such as {@code node-1}. */
    static Selector nodes(String... names) {
        Objects.requireNonNull(names, "names");
        List<Integer> indices = new ArrayList<>();
        for (String name : names) {
            indices.add(SelectorText.indexOf(name));
        }
        return new Nodes(indices);
    }

    /** Selects sentinels by zero-based index: {@code sentinels(0)} is {@code sentinel-1}. */
    static Selector sentinels(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Sentinels(sorted(indices));
    }

    /**
     * Selects {@code run.client(name)}, an application instance of a simulation, or any client that connects through
     * {@code cluster.clientView(name)}. Of these, only an instance can be paused, crashed or skewed.
     */
    static Selector client(String name) {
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
        return new MasterOf(key);
    }

    /** Selects the first running replica of a key's master. */
    static Selector replicaOf(String key) {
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

    private static List<Integer> sorted(int[] indices) {
        List<Integer> sorted = new ArrayList<>();
        for (int index : indices) {
            sorted.add(index);
        }
        Collections.sort(sorted);
        return sorted;
    }

    private static List<Integer> distinct(List<Integer> indices) {
        Objects.requireNonNull(indices, "indices");
        List<Integer> distinct = List.copyOf(indices.size() == 1 ? indices : new LinkedHashSet<>(indices));
        if (distinct.isEmpty() || Collections.min(distinct) < 0) {
            throw new IllegalArgumentException("indices=" + distinct + " must be non-empty and 0 or more");
        }
        return distinct;
    }

    /**
     * Nodes selected by index.
     *
     * @param indices zero-based; not empty
     */
    record Nodes(List<Integer> indices) implements Selector {
        /** Validates and copies the indices. */
        public Nodes {
            indices = distinct(indices);
        }

        @Override
        public String toString() {
            StringJoiner names = new StringJoiner(",");
            for (int index : indices) {
                names.add(SelectorText.nodeName(index));
            }
            return names.toString();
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
            indices = distinct(indices);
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
        public List<String> clientNames() {
            return List.of(name);
        }

        @Override
        public String toString() {
            return "client(" + name + ")";
        }
    }

    /**
     * A proxy selected by name.
     *
     * @param name such as {@code twemproxy-1} or {@code predixy-2}
     * @since 0.1.0
     */
    record Proxy(String name) implements Selector {
        /** Validates the name. */
        public Proxy {
            if (!SelectorText.PROXY
                    .matcher(Objects.requireNonNull(name, "name"))
                    .matches()) {
                throw new IllegalArgumentException("name=" + name + " must be a proxy's name such as twemproxy-1");
            }
        }

        @Override
        public String toString() {
            return name;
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
        REST,
        /**
         * Every client, with or without a view. Valid only as a side of a link.
         *
         * @since 0.1.0
         */
        CLIENTS,
        /**
         * The SQL database of a simulated application. Valid as a side of a link and as the target of a request fault.
         * No other selector includes it, not even {@link #REST}.
         *
         * @since 0.1.0
         */
        DATABASE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
