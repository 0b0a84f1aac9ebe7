package io.clusterjar.internal.fault.spec;

import io.clusterjar.simulation.plan.Selector;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats selectors. */
public final class SelectorText {
    public static final Pattern PROXY = Pattern.compile("(twemproxy|predixy)-[1-9]\\d{0,5}");

    private static final Pattern NODE = Pattern.compile("node-([1-9]\\d{0,5})");
    private static final Pattern SENTINEL = Pattern.compile("sentinel-([1-9]\\d{0,5})");
    private static final Pattern KEY = Pattern.compile("[^\\s;()]+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

    private SelectorText() {}

    public static String nodeName(int index) {
        return "node-" + (index + 1);
    }

    public static String sentinelName(int index) {
        return "sentinel-" + (index + 1);
    }

    public static int indexOf(String name) {
        Matcher matcher = NODE.matcher(name);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("node=" + name + " must be a node name such as node-1");
        }
        return Integer.parseInt(matcher.group(1)) - 1;
    }

    public static void checkKey(String key) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "key=" + key + " must not be empty or contain whitespace, ; or parentheses");
        }
    }

    public static Selector parse(String text) {
        List<Selector> parts = new ArrayList<>();
        for (String part : split(text)) {
            parts.add(parsePart(text, part));
        }
        return union(parts);
    }

    /** Returns the parts of a union, or else the selector itself. */
    public static List<Selector> parts(Selector selector) {
        return selector instanceof Selectors.Several several ? several.parts() : List.of(selector);
    }

    /** Like {@link #parts}, with one selector for each named node and sentinel. */
    public static List<Selector> singles(Selector selector) {
        List<Selector> singles = new ArrayList<>();
        for (Selector part : parts(selector)) {
            if (part instanceof Selectors.Nodes nodes) {
                for (int index : nodes.indices()) {
                    singles.add(Selector.nodes(index));
                }
            } else if (part instanceof Selectors.Sentinels sentinels) {
                sentinels.indices().forEach(index -> singles.add(Selector.sentinels(index)));
            } else {
                singles.add(part);
            }
        }
        return singles;
    }

    /** Returns the union of the parts, in its simplest form. */
    public static Selector union(List<Selector> parts) {
        List<Selector> all = canonicalOrder(parts);
        return all.size() == 1 ? all.getFirst() : new Selectors.Several(all);
    }

    /** Sorts parts into canonical order: named nodes, named sentinels, then the others. */
    public static List<Selector> canonicalOrder(List<Selector> parts) {
        List<Integer> nodes = new ArrayList<>();
        List<Integer> sentinels = new ArrayList<>();
        Set<Selector> others = new LinkedHashSet<>();
        for (Selector part : parts) {
            for (Selector single : parts(part)) {
                if (single instanceof Selectors.Nodes named) {
                    nodes.addAll(named.indices());
                } else if (single instanceof Selectors.Sentinels named) {
                    sentinels.addAll(named.indices());
                } else {
                    others.add(single);
                }
            }
        }
        List<Selector> all = new ArrayList<>(others);
        if (!sentinels.isEmpty()) {
            all.addFirst(new Selectors.Sentinels(sentinels));
        }
        if (!nodes.isEmpty()) {
            all.addFirst(new Selectors.Nodes(nodes));
        }
        return List.copyOf(all);
    }

    /** Splits at commas outside parentheses. */
    private static List<String> split(String text) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        boolean inParentheses = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '(' || c == ')') {
                inParentheses = c == '(';
            } else if (c == ',' && !inParentheses) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    private static Selector parsePart(String text, String part) {
        for (Selectors.Group group : Selectors.Group.values()) {
            if (group.toString().equals(part)) {
                return group;
            }
        }
        Matcher node = NODE.matcher(part);
        if (node.matches()) {
            return Selector.nodes(Integer.parseInt(node.group(1)) - 1);
        }
        Matcher sentinel = SENTINEL.matcher(part);
        if (sentinel.matches()) {
            return Selector.sentinels(Integer.parseInt(sentinel.group(1)) - 1);
        }
        if (PROXY.matcher(part).matches()) {
            return new Selectors.Proxy(part);
        }
        if (NUMBER.matcher(part).matches()) {
            throw new IllegalArgumentException("selector=" + text + ": select nodes by name, starting at node-1;"
                    + " the node at index " + part + " is " + nodeName(Integer.parseInt(part)));
        }
        int open = part.indexOf('(');
        if (open > 0 && part.endsWith(")")) {
            String name = part.substring(open + 1, part.length() - 1);
            switch (part.substring(0, open)) {
                case "master":
                    return Selector.masterOf(name);
                case "replica":
                    return Selector.replicaOf(name);
                case "client":
                    return Selector.client(name);
                default:
                    break;
            }
        }
        throw new IllegalArgumentException("selector=" + text + " is unknown; use node-1, client(name), master(key),"
                + " replica(key), minority, masters, replicas, sentinel-1, sentinels, twemproxy-1, predixy-1, clients, all, rest"
                + ", database");
    }
}
