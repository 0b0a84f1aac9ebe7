package io.clusterjar.internal.fault.spec;

import io.clusterjar.simulation.plan.Selector;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The implementations of {@link Selector}. */
public final class Selectors {
    private Selectors() {}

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
    public record Nodes(List<Integer> indices) implements Selector {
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
    public record Sentinels(List<Integer> indices) implements Selector {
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
    public record Client(String name) implements Selector {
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
     */
    public record Proxy(String name) implements Selector {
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
    public record MasterOf(String key) implements Selector {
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
    public record ReplicaOf(String key) implements Selector {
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
    public record Several(List<Selector> parts) implements Selector {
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
    public enum Group implements Selector {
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
         */
        CLIENTS,
        /**
         * The SQL database of a simulated application. Valid as a side of a link and as the target of a request fault.
         * No other selector includes it, not even {@link #REST}.
         */
        DATABASE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
