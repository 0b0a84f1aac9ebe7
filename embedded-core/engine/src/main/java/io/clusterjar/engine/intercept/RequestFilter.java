package io.clusterjar.engine.intercept;

import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Immutable criteria that select requests. An empty criterion matches every request.
 *
 * @param commands lower-case names, such as {@code client|setname}
 * @param keys glob patterns; each must match a key of the request
 * @param args case-insensitive glob patterns; each must match an argument after the command name
 * @param client the client name
 * @param endpoint the client's network endpoint
 * @param nodes the names of the receiving nodes
 */
public record RequestFilter(
        Set<String> commands,
        Access access,
        List<String> keys,
        List<String> args,
        String client,
        String endpoint,
        Set<String> nodes) {
    public static final RequestFilter ANY =
            new RequestFilter(Set.of(), Access.ANY, List.of(), List.of(), "", "", Set.of());

    /** The kind of key access that a command performs. */
    public enum Access {
        ANY,
        READ,
        WRITE
    }

    public RequestFilter {
        commands = commands.stream().map(RequestFilter::normalise).collect(Collectors.toCollection(TreeSet::new));
        keys = List.copyOf(keys);
        args = List.copyOf(args);
        nodes = new TreeSet<>(nodes);
    }

    /** Converts a command name to the form used in the command table. */
    private static String normalise(String command) {
        return command.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", "|");
    }

    public RequestFilter withCommands(Set<String> selected) {
        return new RequestFilter(selected, access, keys, args, client, endpoint, nodes);
    }

    public RequestFilter withAccess(Access selected) {
        return new RequestFilter(commands, selected, keys, args, client, endpoint, nodes);
    }

    public RequestFilter withKey(String pattern) {
        return new RequestFilter(commands, access, append(keys, pattern), args, client, endpoint, nodes);
    }

    public RequestFilter withArg(String pattern) {
        return new RequestFilter(commands, access, keys, append(args, pattern), client, endpoint, nodes);
    }

    public RequestFilter withClient(String name) {
        return new RequestFilter(commands, access, keys, args, name, endpoint, nodes);
    }

    public RequestFilter withEndpoint(String name) {
        return new RequestFilter(commands, access, keys, args, client, name, nodes);
    }

    public RequestFilter withNodes(Set<String> names) {
        return new RequestFilter(commands, access, keys, args, client, endpoint, names);
    }

    private static List<String> append(List<String> patterns, String pattern) {
        List<String> all = new ArrayList<>(patterns);
        all.add(pattern);
        return all;
    }

    /** Returns true if requests to the node can match. */
    public boolean appliesTo(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    public boolean matches(RequestView request) {
        return (commands.isEmpty() || matchesCommand(request))
                && (access != Access.READ || request.isReadOnly())
                && (access != Access.WRITE || request.isWrite())
                && (client.isEmpty() || client.equals(request.clientName()))
                && (endpoint.isEmpty() || endpoint.equals(request.endpoint()))
                && appliesTo(request.node())
                && keys.stream().allMatch(key -> request.hasKey(Bytes.utf8(key)))
                && args.stream().allMatch(arg -> request.hasArg(Bytes.utf8(arg)));
    }

    /** A container command matches all of its subcommands. */
    private boolean matchesCommand(RequestView request) {
        String command = request.command();
        int bar = command.indexOf('|');
        return commands.contains(command)
                || (bar > 0 ? commands.contains(command.substring(0, bar)) : namesSubcommandOf(request));
    }

    /** Returns true if a name consists of the request's first two words, which the node may not know as a command. */
    public boolean namesSubcommandOf(RequestView request) {
        String prefix = request.command() + '|';
        if (commands.stream().noneMatch(name -> name.startsWith(prefix))) {
            return false;
        }
        List<byte[]> words = request.args();
        return words.size() > 1
                && commands.contains(prefix + Bytes.text(words.get(1)).toLowerCase(Locale.ROOT));
    }

    /** Describes every criterion except the nodes: {@code SET cart:42 with NX of client shop}. */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        if (commands.isEmpty()) {
            out.append(
                    switch (access) {
                        case ANY -> "any request";
                        case READ -> "any read";
                        case WRITE -> "any write";
                    });
        } else {
            out.append(commands.stream()
                    .map(name -> name.toUpperCase(Locale.ROOT).replace('|', ' '))
                    .collect(Collectors.joining("/")));
        }
        keys.forEach(key -> out.append(' ').append(key));
        args.forEach(arg -> out.append(" with ").append(arg));
        if (!client.isEmpty()) {
            out.append(" of client ").append(client);
        }
        return out.toString();
    }
}
