package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.RequestPattern;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A filter on client requests, for request faults and the journal. A request must satisfy every field. */
public record RequestMatch(
        @JsonPropertyDescription("Command names, such as SET or CONFIG GET.") @Nullable
        List<String> commands,

        @JsonPropertyDescription("Commands that only read keys, or that may write; instead of commands.") @Nullable
        Access access,

        @JsonPropertyDescription("A glob that one of the keys matches.") @Nullable
        String key,

        @JsonPropertyDescription("A glob that one of the arguments matches, ignoring case.") @Nullable
        String argument,

        @JsonPropertyDescription("The nodes that receive the request.") @Nullable
        List<String> nodes,

        @JsonPropertyDescription("The client view through which the request is sent.") @Nullable
        String client,

        @JsonPropertyDescription("The name that the connection has set with CLIENT SETNAME.") @Nullable
        String clientName,

        @JsonPropertyDescription("Only this many matching requests, from the first.") @Nullable
        Long first,

        @JsonPropertyDescription("Only the matching request with this number, from 1.") @Nullable
        Long nth) {

    static final RequestMatch ANY = new RequestMatch(null, null, null, null, null, null, null, null, null);

    /** The ways in which a command accesses keys. */
    public enum Access {
        READS,
        WRITES
    }

    /** Returns the pattern. {@code prefix} precedes the field names in errors. */
    public Expression<RequestPattern> toPattern(Session session, String prefix) {
        Fields.atMostOne(this, prefix, List.of("commands", "access"));
        Fields.atMostOne(this, prefix, List.of("first", "nth"));
        Expression<RequestPattern> pattern = restrictByContent(byCommand(prefix), prefix);
        pattern = restrictByEndpoints(pattern, session, prefix);
        if (first != null) {
            long count = Fields.between(prefix + "first", first, 1, Long.MAX_VALUE);
            pattern = pattern.call(all -> all.first(count), "first", count);
        }
        if (nth != null) {
            long number = Fields.between(prefix + "nth", nth, 1, Long.MAX_VALUE);
            pattern = pattern.call(all -> all.nth(number), "nth", number);
        }
        return pattern;
    }

    private Expression<RequestPattern> byCommand(String prefix) {
        if (commands != null) {
            String field = prefix + "commands";
            List<String> names = Fields.list(field, commands, name -> name);
            Fields.text(field, String.join(",", names));
            String[] others = names.subList(1, names.size()).toArray(String[]::new);
            return new Expression<>(
                    Fields.attribute(field, () -> RequestPattern.command(names.get(0), others)),
                    Code.of("$.command($)", RequestPattern.class, names));
        }
        if (access == null) {
            return new Expression<>(RequestPattern.anyRequest(), Code.of("$.anyRequest()", RequestPattern.class));
        }
        return switch (access) {
            case READS -> new Expression<>(RequestPattern.reads(), Code.of("$.reads()", RequestPattern.class));
            case WRITES -> new Expression<>(RequestPattern.writes(), Code.of("$.writes()", RequestPattern.class));
        };
    }

    private Expression<RequestPattern> restrictByContent(Expression<RequestPattern> start, String prefix) {
        Expression<RequestPattern> pattern = start;
        if (key != null) {
            String glob = Fields.text(prefix + "key", key);
            pattern = pattern.call(all -> all.key(glob), "key", glob);
        }
        if (argument != null) {
            String glob = Fields.text(prefix + "argument", argument);
            pattern = pattern.call(all -> all.with(glob), "with", glob);
        }
        return pattern;
    }

    private Expression<RequestPattern> restrictByEndpoints(
            Expression<RequestPattern> start, Session session, String prefix) {
        Expression<RequestPattern> pattern = start;
        if (nodes != null) {
            String field = prefix + "nodes";
            List<ClusterNode> receivers = Fields.list(field, nodes, name -> session.node(field, name));
            pattern = pattern.call(
                    all -> all.on(receivers.toArray(ClusterNode[]::new)), "on", Expression.varargs(session, receivers));
        }
        if (client != null) {
            String field = prefix + "client";
            if (!(session.endpoint(field, client) instanceof ClientView view)) {
                throw ApiException.invalid(field, field + "=" + ApiException.quote(client) + " is not a client view");
            }
            pattern = pattern.call(all -> all.from(view), "from", Expression.of(session, view));
        }
        if (clientName != null) {
            String field = prefix + "clientName";
            String name = Fields.text(field, clientName);
            pattern = pattern.call(all -> Fields.attribute(field, () -> all.fromClient(name)), "fromClient", name);
        }
        return pattern;
    }
}
