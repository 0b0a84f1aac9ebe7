package io.clusterjar;

import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.internal.deployment.CommandNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A filter on client requests, for {@link RedisDeployment#when} and {@link Journal} queries.
 *
 * <pre>{@code
 * command("GET").key("cart:*").on(node).nth(3)
 * command("SET").with("NX").first(2)
 * writes().fromClient("billing")
 * }</pre>
 *
 * <p>Immutable: each instance method returns a new pattern.
 *
 * @since 0.1.0
 */
public final class RequestPattern {
    private static final RequestPattern ANY = new RequestPattern(RequestFilter.ANY, List.of(), null, 1, Long.MAX_VALUE);

    private final RequestFilter filter;
    private final List<ClusterNode> nodes;
    private final @Nullable ClientView view;
    private final long first;
    private final long last;

    private RequestPattern(
            RequestFilter filter, List<ClusterNode> nodes, @Nullable ClientView view, long first, long last) {
        this.filter = filter;
        this.nodes = nodes;
        this.view = view;
        this.first = first;
        this.last = last;
    }

    private RequestPattern with(RequestFilter newFilter) {
        return new RequestPattern(newFilter, nodes, view, first, last);
    }

    /**
     * Matches requests by command name, ignoring case. {@code "CONFIG GET"} matches that subcommand, and
     * {@code "CONFIG"} matches all subcommands.
     *
     * <p>Module commands such as {@code "JSON.GET"} and commands of newer Redis versions are accepted; their first
     * argument counts as the key. Any other unknown name is rejected when the pattern is used.
     *
     * @param others further commands to match
     */
    public static RequestPattern command(String name, String... others) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(others, "others");
        Set<String> names = new LinkedHashSet<>(Arrays.asList(others));
        names.add(name);
        if (names.contains(null) || names.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("name=" + name + " with others=" + Arrays.toString(others)
                    + " must not contain a null or blank command");
        }
        return ANY.with(RequestFilter.ANY.withCommands(names));
    }

    /** Matches all requests. */
    public static RequestPattern anyRequest() {
        return ANY;
    }

    /** Matches commands that only read keys. */
    public static RequestPattern reads() {
        return ANY.with(RequestFilter.ANY.withAccess(RequestFilter.Access.READ));
    }

    /** Matches commands that may modify keys. */
    public static RequestPattern writes() {
        return ANY.with(RequestFilter.ANY.withAccess(RequestFilter.Access.WRITE));
    }

    /**
     * Restricts the pattern to requests with at least one matching key.
     *
     * @param pattern a glob as for {@code KEYS}, with {@code *}, {@code ?}, {@code [a-c]} and backslash escapes
     */
    public RequestPattern key(String pattern) {
        Objects.requireNonNull(pattern, "pattern");
        return with(filter.withKey(pattern));
    }

    /**
     * Restricts the pattern to requests with a matching argument, such as {@code NX}, ignoring case.
     *
     * @param word a glob, as for {@link #key}
     */
    public RequestPattern with(String word) {
        Objects.requireNonNull(word, "word");
        return with(filter.withArg(word));
    }

    /** Restricts the pattern to requests that these nodes receive. */
    public RequestPattern on(ClusterNode... nodes) {
        Objects.requireNonNull(nodes, "nodes");
        List<ClusterNode> all = Arrays.asList(nodes);
        if (all.isEmpty() || all.contains(null)) {
            throw new IllegalArgumentException("nodes=" + all + " must not be empty or contain null");
        }
        Set<String> names = all.stream().map(ClusterNode::name).collect(Collectors.toSet());
        return new RequestPattern(filter.withNodes(names), List.copyOf(all), view, first, last);
    }

    /** Restricts the pattern to requests sent through {@code view}. */
    public RequestPattern from(ClientView view) {
        Objects.requireNonNull(view, "view");
        return new RequestPattern(filter.withEndpoint(view.endpoint()), nodes, view, first, last);
    }

    /**
     * Restricts the pattern to clients with this name, as set by {@code CLIENT SETNAME} or {@code HELLO}.
     *
     * @param name not empty
     */
    public RequestPattern fromClient(String name) {
        Objects.requireNonNull(name, "name");
        if (name.isEmpty()) {
            throw new IllegalArgumentException("name= must not be empty");
        }
        return with(filter.withClient(name));
    }

    /**
     * Restricts the pattern to the n-th matching request, counted across all nodes.
     *
     * @param number at least 1
     */
    public RequestPattern nth(long number) {
        return new RequestPattern(filter, nodes, view, checkPositive("number", number), number);
    }

    /**
     * Restricts the pattern to the first matching requests, counted across all nodes.
     *
     * @param count at least 1
     */
    public RequestPattern first(long count) {
        return new RequestPattern(filter, nodes, view, 1, checkPositive("count", count));
    }

    private static long checkPositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + "=" + value + " must be at least 1");
        }
        return value;
    }

    /** Returns whether a journal entry matches, ignoring {@link #nth} and {@link #first}. */
    public boolean matches(JournalEntry request) {
        Objects.requireNonNull(request, "request");
        return filter.matches(request.exchange());
    }

    /** Returns the matching entries in their original order. {@link #nth} and {@link #first} count within this list. */
    public List<JournalEntry> among(List<JournalEntry> requests) {
        Objects.requireNonNull(requests, "requests");
        List<JournalEntry> found = new ArrayList<>();
        long matched = 0;
        for (JournalEntry request : requests) {
            if (matches(request)) {
                matched++;
                if (matched >= first && matched <= last) {
                    found.add(request);
                }
            }
        }
        return found;
    }

    RequestFilter filter() {
        return filter;
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    /** Rejects unknown commands, and nodes or views of another deployment. */
    void requireIn(RedisDeployment deployment) {
        CommandNames.check(filter.commands(), deployment.internal());
        nodes.forEach(node -> ClusterNode.requireIn(deployment, "node", node));
        if (view != null) {
            deployment.endpointName(view);
        }
    }

    /** Returns a description such as {@code GET cart:* on node-1, number 3}. */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(filter.toString());
        if (view != null) {
            out.append(" from ").append(view.name());
        }
        if (!nodes.isEmpty()) {
            out.append(" on ").append(nodes.stream().map(ClusterNode::name).collect(Collectors.joining(",")));
        }
        if (first == last) {
            out.append(", number ").append(first);
        } else if (last != Long.MAX_VALUE) {
            out.append(", the first ").append(last);
        }
        return out.toString();
    }
}
