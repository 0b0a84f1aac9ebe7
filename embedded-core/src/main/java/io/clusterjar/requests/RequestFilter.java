package io.clusterjar.requests;

import io.clusterjar.base.Bytes;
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
 * @param words case-insensitive glob patterns; each must match an argument after the command name
 * @param client the client name
 * @param place the client's network endpoint
 * @param nodes the names of the receiving nodes
 */
public record RequestFilter(
        Set<String> commands,
        Access access,
        List<String> keys,
        List<String> words,
        String client,
        String place,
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
        commands = commands.stream().map(RequestFilter::name).collect(Collectors.toCollection(TreeSet::new));
        keys = List.copyOf(keys);
        words = List.copyOf(words);
        nodes = new TreeSet<>(nodes);
    }

    /** Converts a command name to the form used in the command table. */
    private static String name(String command) {
        return command.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", "|");
    }

    public RequestFilter commands(Set<String> only) {
        return new RequestFilter(only, access, keys, words, client, place, nodes);
    }

    public RequestFilter access(Access only) {
        return new RequestFilter(commands, only, keys, words, client, place, nodes);
    }

    public RequestFilter key(String pattern) {
        return new RequestFilter(commands, access, and(keys, pattern), words, client, place, nodes);
    }

    public RequestFilter word(String pattern) {
        return new RequestFilter(commands, access, keys, and(words, pattern), client, place, nodes);
    }

    public RequestFilter client(String name) {
        return new RequestFilter(commands, access, keys, words, name, place, nodes);
    }

    public RequestFilter place(String endpoint) {
        return new RequestFilter(commands, access, keys, words, client, endpoint, nodes);
    }

    public RequestFilter nodes(Set<String> names) {
        return new RequestFilter(commands, access, keys, words, client, place, names);
    }

    private static List<String> and(List<String> some, String another) {
        List<String> all = new ArrayList<>(some);
        all.add(another);
        return all;
    }

    /** Returns true if requests to the node can match. */
    public boolean concerns(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    public boolean meets(Asked request) {
        return (commands.isEmpty() || names(request.command()))
                && (access != Access.READ || request.reads())
                && (access != Access.WRITE || request.writes())
                && (client.isEmpty() || client.equals(request.clientName()))
                && (place.isEmpty() || place.equals(request.place()))
                && concerns(request.node())
                && keys.stream().allMatch(key -> request.hasKey(Bytes.utf8(key)))
                && words.stream().allMatch(word -> request.hasWord(Bytes.utf8(word)));
    }

    /** A container command matches all of its subcommands. */
    private boolean names(String command) {
        int bar = command.indexOf('|');
        return commands.contains(command) || bar > 0 && commands.contains(command.substring(0, bar));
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
        words.forEach(word -> out.append(" with ").append(word));
        if (!client.isEmpty()) {
            out.append(" of client ").append(client);
        }
        return out.toString();
    }
}
