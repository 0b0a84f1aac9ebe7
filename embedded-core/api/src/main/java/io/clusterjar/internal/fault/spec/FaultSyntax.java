package io.clusterjar.internal.fault.spec;

import io.clusterjar.ActiveFault.Kind;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text form of a fault: its name, its targets, then {@code name=value} options in any order. A list is separated
 * by commas. A text with white space, commas, semicolons or quotes is written in double quotes, with Java's escapes.
 */
public final class FaultSyntax {
    private static final Pattern OPTION = Pattern.compile("([^=(]+)=(.*)", Pattern.DOTALL);
    private static final Pattern PLAIN = Pattern.compile("[^\\p{Z}\\p{C},;\"]+");
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\"\\\\]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([nrt\"\\\\]))");
    private static final String ESCAPED = "\n\r\t\"\\";
    private static final String ESCAPE_LETTERS = "nrt\"\\";
    private static final String WHITE_SPACE = " \t\n\r\f\u000b";

    /** The parts of one fault's text. */
    static final class Words {
        String name = "";
        final List<String> targets = new ArrayList<>();
        final Map<String, String> options = new LinkedHashMap<>();
    }

    private FaultSyntax() {}

    static String format(FaultValue fault) {
        // Without a share, cut is the old spelling of a partition.
        boolean ambiguous = fault.kind() == Kind.CUT && !fault.isSet("share");
        return fault.type().name() + formatArguments(fault) + (ambiguous ? " share=1" : "");
    }

    /** Formats the targets, and the options that differ from their defaults, each after a space. */
    public static String formatArguments(FaultValue fault) {
        StringBuilder out = new StringBuilder();
        fault.arguments().forEach((name, value) -> {
            Parameter parameter = fault.type().parameter(name);
            if (parameter.isPositional()) {
                out.append(' ').append(value);
            } else if (fault.isSet(name)) {
                out.append(' ').append(name).append('=').append(parameter.format(value));
            }
        });
        return out.toString();
    }

    /**
     * Parses one fault, in the current or the old spelling.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static FaultValue parse(String text) {
        Words words = words(text);
        LegacySyntax.upgrade(words);
        FaultType type = FaultTable.named(words.name);
        List<Parameter> targets =
                type.parameters().stream().filter(Parameter::isPositional).toList();
        Map<String, Object> arguments = new LinkedHashMap<>();
        words.options.forEach((name, value) -> arguments.put(name, decode(type.parameter(name), value)));
        requireOptionNames(words, type);
        for (int i = 0; i < words.targets.size(); i++) {
            if (i == targets.size() || arguments.put(targets.get(i).name(), words.targets.get(i)) != null) {
                throw new IllegalArgumentException(words.targets.get(i) + " is unexpected; " + type.name() + " takes "
                        + targets.size() + (targets.size() == 1 ? " target" : " targets")
                        + " and name=value options. Separate the nodes of one target with commas");
            }
        }
        return FaultValue.of(type.kind(), arguments);
    }

    /** Rejects a number among the targets if it is probably the value of a missing option. */
    private static void requireOptionNames(Words words, FaultType type) {
        for (Parameter option : type.parameters()) {
            if (option.isRequired() && !option.isPositional() && !words.options.containsKey(option.name())) {
                for (String word : words.targets) {
                    if (word.matches("-?[0-9].*")) {
                        throw new IllegalArgumentException(
                                word + " is not a target; write an option with its name, such as " + option.name() + "="
                                        + word);
                    }
                }
            }
        }
    }

    private static Words words(String text) {
        List<String> parts = new ArrayList<>();
        for (String part : split(text.strip(), WHITE_SPACE)) {
            int last = parts.size() - 1;
            if (last >= 0 && parts.get(last).endsWith(",")) {
                parts.set(last, parts.get(last) + part);
            } else if (last < 0 || !part.isEmpty()) {
                parts.add(part);
            }
        }
        Words words = new Words();
        words.name = parts.get(0).toLowerCase(Locale.ROOT);
        for (String part : parts.subList(1, parts.size())) {
            Matcher option = OPTION.matcher(part);
            if (option.matches()) {
                words.options.put(option.group(1), option.group(2));
            } else {
                words.targets.add(part);
            }
        }
        return words;
    }

    /** Splits at each of the separators, except inside a quoted value. */
    public static List<String> split(String text, String separators) {
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '"' && (i == 0 || "=, ".indexOf(text.charAt(i - 1)) >= 0)) {
                i = Math.max(i, closingQuote(text, i));
            } else if (separators.indexOf(text.charAt(i)) >= 0) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    private static int closingQuote(String text, int opening) {
        for (int i = opening + 1; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
            if (text.charAt(i) == '"') {
                return i;
            }
        }
        return -1;
    }

    private static Object decode(Parameter parameter, String value) {
        if (parameter.type() != Parameter.Type.TEXT) {
            return value;
        }
        if (!parameter.isList()) {
            return unquote(parameter, value);
        }
        return value.isEmpty()
                ? List.of()
                : split(value, ",").stream()
                        .map(element -> unquote(parameter, element))
                        .toList();
    }

    private static String unquote(Parameter parameter, String value) {
        if (!value.startsWith("\"")) {
            return value;
        }
        if (closingQuote(value, 0) != value.length() - 1) {
            throw new FaultArgumentException(
                    parameter.name(), parameter.name() + "=" + value + " must end with its closing quote");
        }
        return ESCAPE.matcher(value.substring(1, value.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(String.valueOf(
                        escape.group(1) != null
                                ? (char) HexFormat.fromHexDigits(escape.group(1))
                                : ESCAPED.charAt(ESCAPE_LETTERS.indexOf(escape.group(2))))));
    }

    static String quote(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return '"'
                + NEEDS_ESCAPE.matcher(text).replaceAll(found -> {
                    int index = ESCAPED.indexOf(found.group());
                    return Matcher.quoteReplacement("\\"
                            + (index >= 0
                                    ? ESCAPE_LETTERS.substring(index, index + 1)
                                    : "u"
                                            + HexFormat.of()
                                                    .toHexDigits(found.group().charAt(0))));
                })
                + '"';
    }
}
