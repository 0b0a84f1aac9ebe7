package io.clusterjar.lua;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The grammar of random programs, parsed from {@code programs.grammar}. */
final class ProgramGrammar {
    private static final Pattern MARK = Pattern.compile("<([a-z-]+)(?::([a-z]+))?>");
    private static final int UNKNOWN = 1000;

    /** Literal text, or a placeholder to expand. */
    record Part(String text, String mark, String kind) {
        boolean isText() {
            return mark.isEmpty();
        }
    }

    /** One production of a nonterminal. */
    static final class Alternative {
        final int weight;
        /** The contexts that this production requires. */
        final List<String> contexts;

        final List<Part> parts;
        /** The kinds of variable that must be in scope. */
        final List<String> variables;
        /** The minimum depth of its derivation. */
        int height = UNKNOWN;

        Alternative(int weight, List<String> contexts, List<Part> parts) {
            this.weight = weight;
            this.contexts = contexts;
            this.parts = parts;
            variables = parts.stream()
                    .filter(part -> part.mark().equals("var"))
                    .map(Part::kind)
                    .distinct()
                    .toList();
        }
    }

    private final Map<String, List<Alternative>> kinds = new LinkedHashMap<>();

    ProgramGrammar() {
        List<Alternative> alternatives = new ArrayList<>();
        for (String line : lines()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            } else if (line.startsWith(" ")) {
                alternatives.add(alternative(line.strip()));
                continue;
            }
            int colon = line.indexOf(':');
            alternatives = new ArrayList<>();
            kinds.put(line.substring(0, colon), alternatives);
            if (line.startsWith("::", colon)) {
                for (String word : line.substring(colon + 2).strip().split(" +")) {
                    alternatives.add(alternative(word));
                }
            }
        }
        computeHeights();
    }

    private static List<String> lines() {
        try (InputStream in = ProgramGrammar.class.getResourceAsStream("programs.grammar")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Alternative alternative(String line) {
        int weight = 1;
        List<String> contexts = new ArrayList<>();
        String text = line;
        if (line.startsWith("[") && line.contains("] ") && Character.isLetterOrDigit(line.charAt(1))) {
            int end = line.indexOf(']');
            for (String word : line.substring(1, end).split(" ")) {
                if (Character.isDigit(word.charAt(0))) {
                    weight = Integer.parseInt(word);
                } else {
                    contexts.add(word);
                }
            }
            text = line.substring(end + 2);
        }
        List<Part> parts = new ArrayList<>();
        Matcher matcher = MARK.matcher(text);
        int at = 0;
        while (matcher.find()) {
            if (matcher.start() > at) {
                parts.add(new Part(text.substring(at, matcher.start()), "", ""));
            }
            parts.add(new Part("", matcher.group(1), matcher.group(2) == null ? "" : matcher.group(2)));
            at = matcher.end();
        }
        if (at < text.length()) {
            parts.add(new Part(text.substring(at), "", ""));
        }
        return new Alternative(weight, contexts, parts);
    }

    private void computeHeights() {
        boolean changes = true;
        while (changes) {
            changes = false;
            for (List<Alternative> alternatives : kinds.values()) {
                for (Alternative alternative : alternatives) {
                    int height = 0;
                    for (Part part : alternative.parts) {
                        height = Math.max(height, 1 + height(part));
                    }
                    if (height < alternative.height) {
                        alternative.height = height;
                        changes = true;
                    }
                }
            }
        }
    }

    private int height(Part part) {
        List<Alternative> alternatives = part.kind().isEmpty() ? kinds.get(part.mark()) : null;
        return alternatives == null
                ? part.isText() || part.mark().equals("var") ? 0 : 2
                : alternatives.stream()
                        .filter(one -> one.variables.isEmpty() && one.contexts.isEmpty()) // always applicable
                        .mapToInt(one -> one.height)
                        .min()
                        .orElse(UNKNOWN);
    }

    List<Alternative> alternatives(String kind) {
        List<Alternative> alternatives = kinds.get(kind);
        if (alternatives == null) {
            throw new IllegalArgumentException("kind=" + kind + " is not in the grammar");
        }
        return alternatives;
    }
}
