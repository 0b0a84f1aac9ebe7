package io.clusterjar.runtime.virtualnet;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A set of endpoint names, or its complement. A client view is also a member if the node that it is colocated with is.
 */
public final class Endpoints {
    private static final String CLIENT_PREFIX = "client:";
    private static final String ANY_CLIENT = CLIENT_PREFIX + "*";

    /** A simulated application's database. Its faults are opt-in, so no complement includes it. */
    private static final String DATABASE = "database";

    private final Set<String> names;
    private final boolean complement;

    private Endpoints(Collection<String> names, boolean complement) {
        this.names = new LinkedHashSet<>(new TreeSet<>(names)); // sorted, with hashed lookups
        this.complement = complement;
    }

    public static Endpoints of(String... names) {
        return new Endpoints(Set.of(names), false);
    }

    public static Endpoints of(Collection<String> names) {
        return new Endpoints(names, false);
    }

    /** Returns all endpoints except these, including endpoints added later. */
    public static Endpoints allBut(Collection<String> names) {
        return new Endpoints(names, true);
    }

    /** Returns all endpoints, including those added later. */
    public static Endpoints all() {
        return new Endpoints(Set.of(), true);
    }

    /** Returns the sorted names, which are the excluded ones if {@link #isAllBut} is true. */
    public List<String> names() {
        return List.copyOf(names);
    }

    public boolean isAllBut() {
        return complement;
    }

    public boolean containsServer(String name) {
        return contains(name, null);
    }

    boolean contains(String endpoint, @Nullable String colocatedWith) {
        if (complement && endpoint.equals(DATABASE)) {
            return false;
        }
        return complement != (lists(endpoint) || colocatedWith != null && names.contains(colocatedWith));
    }

    boolean includesByName(String endpoint) {
        return !complement && lists(endpoint);
    }

    private boolean lists(String endpoint) {
        return names.contains(endpoint) || endpoint.startsWith(CLIENT_PREFIX) && names.contains(ANY_CLIENT);
    }

    @Override
    public String toString() {
        if (!complement) {
            return names.toString();
        }
        return names.isEmpty() ? "all" : "all but " + names;
    }
}
