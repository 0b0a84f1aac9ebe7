package io.clusterjar.engine.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the entries of a command catalogue. The header of {@code redis-7.2.commands} describes the format. This code
 * runs at cold start, so it skips the documentation lines.
 */
final class CatalogueParser {
    private final Map<String, Integer> commandFlags = bitsByName(CommandFlag.NAMES);
    private final Map<String, Integer> categories = bitsByName(AclCategory.NAMES);
    private final Map<String, Integer> keyFlags = bitsByName(KeyFlag.NAMES);
    /** Entries by the text after their arity. Most commands share it with another, so it is parsed only once. */
    private final Map<String, CommandSpec> byAttributes = new HashMap<>(512);

    private final byte[] file;
    /** The same bytes as {@link #file}. */
    private final String text;

    private int lineStart;
    private int at;

    /** Parses the file of a module, whose commands can be in {@code moduleCategories} too. */
    CatalogueParser(byte[] file, List<String> moduleCategories) {
        this(file);
        for (String name : moduleCategories) {
            categories.put(name, AclCategory.ofModule(name, moduleCategories));
        }
    }

    CatalogueParser(byte[] file) {
        this.file = file;
        text = new String(file, StandardCharsets.ISO_8859_1);
    }

    private static Map<String, Integer> bitsByName(List<String> names) {
        Map<String, Integer> bits = new HashMap<>(64);
        for (int i = 0; i < names.size(); i++) {
            bits.put(names.get(i), 1 << i);
        }
        return bits;
    }

    /** Advances to the next line that starts with a command name. Returns false at the end of the file. */
    boolean nextEntry() {
        while (at < file.length && file[at] <= '#') {
            at = lineEnd() + 1;
        }
        lineStart = at;
        return at < file.length;
    }

    /** Returns the {@link CommandDefinition#name} for the current entry. */
    String handlerId() {
        byte[] id = new byte[wordEnd(lineStart) - lineStart];
        for (int i = 0; i < id.length; i++) {
            byte b = file[lineStart + i];
            id[i] = (byte) (b == '|' || b == '-' || b == '.' ? '_' : b >= 'a' ? b - ('a' - 'A') : b);
        }
        return new String(id, StandardCharsets.ISO_8859_1);
    }

    /** Parses the current entry. */
    CommandSpec spec() {
        String name = word();
        int arity = number();
        int end = lineEnd();
        String attributes = text.substring(at, end);
        CommandSpec same = byAttributes.get(attributes);
        if (same != null) {
            return new CommandSpec(name, arity, same.flags(), same.declaredCategories(), same.keys(), text, end);
        }
        int flags = 0;
        int categoryBits = 0;
        List<KeySpec> keys = new ArrayList<>();
        while (peek() > ' ') {
            if (file[at] == '@') {
                at++;
                categoryBits |= bit(categories, word());
                continue;
            }
            String word = word();
            if (peek() == '(') {
                at++;
                keys.add(keySpec(word));
            } else {
                flags |= bit(commandFlags, word);
            }
        }
        CommandSpec spec = new CommandSpec(name, arity, flags, categoryBits, List.copyOf(keys), text, end);
        byAttributes.put(attributes, spec);
        return spec;
    }

    private KeySpec keySpec(String type) {
        KeySpec spec = switch (type) {
            case "key" -> KeySpec.key(number(), keyFlags());
            case "range" -> new KeySpec.Range(number(), number(), number(), number(), keyFlags());
            case "keynum" -> new KeySpec.Counted(number(), keyFlags());
            case "pairnum" -> new KeySpec.Counted(number(), 2, keyFlags());
            case "keyword" -> new KeySpec.Keyword(word(), number(), number(), number(), number(), keyFlags());
            case "unknown" -> new KeySpec.Unknown(keyFlags());
            default -> throw invalid(type);
        };
        if (peek() != ')') {
            KeyRule rule = rule(word().substring("rule=".length()));
            boolean varying = (spec.flags() & KeyFlag.VARIABLE_FLAGS) != 0;
            spec = varying ? new KeySpec.Varying(spec, rule) : new KeySpec.Custom(spec, rule);
        }
        if (peek() != ')') {
            throw invalid(word());
        }
        at++;
        return spec;
    }

    /** Avoids {@code valueOf}, which uses reflection. */
    private KeyRule rule(String name) {
        for (KeyRule rule : KeyRule.values()) {
            if (rule.name().equals(name)) {
                return rule;
            }
        }
        throw invalid(name);
    }

    private int keyFlags() {
        int flags = 0;
        while (peek() != ')' && !text.startsWith("rule=", at)) {
            flags |= bit(keyFlags, word());
        }
        return flags;
    }

    private int bit(Map<String, Integer> bits, String name) {
        Integer bit = bits.get(name);
        if (bit == null) {
            throw invalid(name);
        }
        return bit;
    }

    private int number() {
        String word = word();
        try {
            return Integer.parseInt(word);
        } catch (NumberFormatException _) {
            throw invalid(word);
        }
    }

    /** Skips spaces and returns the next byte without consuming it. */
    private int peek() {
        while (at < file.length && file[at] == ' ') {
            at++;
        }
        return at < file.length ? file[at] : '\n';
    }

    private String word() {
        peek();
        int start = at;
        at = wordEnd(start);
        return text.substring(start, at);
    }

    private int lineEnd() {
        int end = text.indexOf('\n', at);
        return end < 0 ? file.length : end;
    }

    /** Returns the position of the next white space or parenthesis. All other characters in use sort after these. */
    private int wordEnd(int start) {
        byte[] bytes = file;
        int end = start;
        while (end < bytes.length && bytes[end] > ')') {
            end++;
        }
        return end;
    }

    private IllegalArgumentException invalid(String word) {
        return new IllegalArgumentException("Unexpected '" + word + "' in the catalogue entry of command="
                + text.substring(lineStart, wordEnd(lineStart)));
    }
}
