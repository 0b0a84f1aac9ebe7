package io.clusterjar.simulation.plan;

import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The nodes and clients that a fault targets. Roles are resolved when the fault starts.
 *
 * <p>The text forms are {@code node-1}, {@code client(name)}, {@code master(key)}, {@code replica(key)},
 * {@code minority}, {@code masters}, {@code replicas}, {@code sentinel-1}, {@code sentinels}, a proxy's name,
 * {@code clients}, {@code all} and {@code rest}. All except {@code rest} can be combined with commas.
 *
 * @since 0.1.0
 */
public sealed interface Selector
        permits Selectors.Nodes,
                Selectors.Sentinels,
                Selectors.Client,
                Selectors.Proxy,
                Selectors.MasterOf,
                Selectors.ReplicaOf,
                Selectors.Several,
                Selectors.Group {
    /** Returns the names of the selected clients. */
    default List<String> clientNames() {
        return List.of();
    }

    /** Selects nodes by zero-based index: {@code nodes(0)} is {@code node-1}. */
    static Selector nodes(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Selectors.Nodes(sorted(indices));
    }

    /** Selects sentinels by zero-based index: {@code sentinels(0)} is {@code sentinel-1}. */
    static Selector sentinels(int... indices) {
        Objects.requireNonNull(indices, "indices");
        return new Selectors.Sentinels(sorted(indices));
    }

    /**
     * Selects {@code run.client(name)}, an application instance of a simulation, or any client that connects through
     * {@code cluster.clientView(name)}. Of these, only an instance can be paused, crashed or skewed.
     */
    static Selector client(String name) {
        return new Selectors.Client(name);
    }

    /** Selects the master of a key. */
    static Selector masterOf(String key) {
        return new Selectors.MasterOf(key);
    }

    /** Selects the first running replica of a key's master. */
    static Selector replicaOf(String key) {
        return new Selectors.ReplicaOf(key);
    }

    /** Selects the largest minority of the running masters, in node order and without their replicas. */
    static Selector minority() {
        return Selectors.Group.MINORITY;
    }

    /** Selects all running masters. */
    static Selector masters() {
        return Selectors.Group.MASTERS;
    }

    /** Selects all running replicas. */
    static Selector replicas() {
        return Selectors.Group.REPLICAS;
    }

    /** Selects all sentinels. */
    static Selector sentinels() {
        return Selectors.Group.SENTINELS;
    }

    /** Selects all nodes and sentinels. */
    static Selector all() {
        return Selectors.Group.ALL;
    }

    /** Selects everything outside the first side, including clients. Valid only as the second side. */
    static Selector rest() {
        return Selectors.Group.REST;
    }

    /** Returns the union of this selector and another. */
    default Selector and(Selector others) {
        return SelectorText.union(List.of(this, Objects.requireNonNull(others, "others")));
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
}
