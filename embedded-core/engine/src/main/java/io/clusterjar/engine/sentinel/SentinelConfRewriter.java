package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads and rewrites the {@code sentinel} directives of a configuration file. A rewrite replaces each directive in
 * place, appends new ones and preserves all other lines. Text has one char per byte.
 */
final class SentinelConfRewriter {
    private static final String DIRECTIVE = "sentinel";
    private static final String KNOWN_SENTINEL = "known-sentinel";
    /** Options that stay in the file when they have their default value. */
    private static final Map<String, String> DEFAULTS =
            Map.of("deny-scripts-reconfig", "yes", "resolve-hostnames", "no", "announce-hostnames", "no");

    /** Per-master directives that are discarded when the master is configured again. */
    private static final Set<String> TOPOLOGY_DIRECTIVES =
            Set.of("monitor", "known-replica", "known-sentinel", "auth-pass", "auth-user", "rename-command");

    private SentinelConfRewriter() {}

    /**
     * Returns the arguments of each {@code sentinel} line, without the keyword.
     *
     * @throws IllegalArgumentException if a line has unbalanced quotes
     */
    static List<List<String>> read(String text) {
        List<List<String>> found = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (isSentinelLine(line)) {
                List<String> args = split(line);
                found.add(args.subList(1, args.size()));
            }
        }
        return found;
    }

    /**
     * Returns the directives in {@code text} that {@code overrides} does not replace. A known sentinel gets its new
     * address for every master.
     */
    static List<List<String>> retained(String text, List<List<String>> overrides) {
        Set<String> monitored = new HashSet<>();
        Set<String> options = new HashSet<>();
        Map<String, List<String>> moved = new HashMap<>();
        for (List<String> line : overrides) {
            options.add(optionKey(line));
            if (line.get(0).equals("monitor")) {
                monitored.add(line.get(1));
            } else if (line.get(0).equals(KNOWN_SENTINEL)) {
                moved.put(line.get(4), line.subList(2, 5));
            }
        }
        List<List<String>> retained = new ArrayList<>();
        for (List<String> line : read(text)) {
            String kind = canonicalKind(line.get(0));
            if (options.contains(optionKey(line))
                    || line.size() > 2 && monitored.contains(line.get(1)) && TOPOLOGY_DIRECTIVES.contains(kind)) {
                continue;
            }
            List<String> address = kind.equals(KNOWN_SENTINEL) ? moved.get(line.get(line.size() - 1)) : null;
            retained.add(
                    address == null
                            ? line
                            : List.of(kind, line.get(1), address.get(0), address.get(1), address.get(2)));
        }
        return retained;
    }

    /** Returns the option name, followed by the master name for a per-master option. */
    private static String optionKey(List<String> line) {
        return canonicalKind(line.get(0)) + (line.size() > 2 ? " " + line.get(1) : "");
    }

    private static boolean isSentinelLine(String line) {
        String trimmed = line.strip();
        int end = DIRECTIVE.length();
        return trimmed.regionMatches(true, 0, DIRECTIVE, 0, end)
                && trimmed.length() > end
                && Character.isWhitespace(trimmed.charAt(end));
    }

    static List<String> parseLine(String line) {
        return split(Bytes.toByteString(line));
    }

    private static List<String> split(String byteString) {
        try {
            return InlineArgs.of(Bytes.latin1(byteString));
        } catch (RespProtocolException e) {
            throw new IllegalArgumentException(
                    Bytes.fromByteString(byteString.strip()) + ": Unbalanced quotes in configuration line", e);
        }
    }

    /** Replaces the {@code sentinel} lines of {@code text}. Consecutive empty lines collapse into one, as in Redis. */
    static String rewrite(String text, List<String> directives) {
        Map<String, Deque<String>> byKind = new LinkedHashMap<>();
        directives.forEach(line ->
                byKind.computeIfAbsent(kind(line), _ -> new ArrayDeque<>()).add(line));
        StringBuilder out = new StringBuilder(text.length() + 1024);
        boolean signed = false;
        boolean afterEmpty = false;
        for (String line : text.lines().toList()) {
            signed |= line.strip().equals(ConfigSource.SIGNATURE);
            String next = isSentinelLine(line) ? replacement(kind(line), byKind) : line;
            if (!next.isEmpty() || !afterEmpty) {
                out.append(next).append('\n');
            }
            afterEmpty = next.isEmpty();
        }
        for (String line : directives) {
            Deque<String> remaining = byKind.get(kind(line));
            if (remaining != null && remaining.remove(line)) {
                if (!signed) {
                    out.append(ConfigSource.SIGNATURE).append('\n');
                    signed = true;
                }
                out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    /** Returns the next line of this kind, the default, or an empty string. */
    private static String replacement(String kind, Map<String, Deque<String>> byKind) {
        Deque<String> remaining = byKind.get(kind);
        String next = remaining == null ? null : remaining.poll();
        String defaultValue = DEFAULTS.get(kind);
        return next != null ? next : defaultValue != null ? DIRECTIVE + " " + kind + " " + defaultValue : "";
    }

    private static String kind(String line) {
        String rest = line.strip().substring(DIRECTIVE.length()).strip();
        int end = 0;
        while (end < rest.length() && !Character.isWhitespace(rest.charAt(end))) {
            end++;
        }
        return canonicalKind(rest.substring(0, end));
    }

    private static String canonicalKind(String word) {
        String kind = word.toLowerCase(Locale.ROOT);
        return kind.equals("known-slave") ? "known-replica" : kind;
    }
}
