package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An argument as reported by {@code COMMAND DOCS}.
 *
 * <p>The text form is a type letter, a colon and the name, followed by comma-separated attributes. Nested arguments
 * follow in parentheses, separated by spaces.
 *
 * <pre>
 *   $  display text              +  since version
 *   &#64;  key specification index   -  deprecated since version
 *   =  token                     !  flags: ? optional, * multiple, % multiple_token
 * </pre>
 */
final class CommandArgument {
    private final String type;
    private final String name;
    private String displayText;
    private int keySpec = -1;
    private @Nullable String token;
    private @Nullable String since;
    private @Nullable String deprecatedSince;
    private final List<String> flags = new ArrayList<>(0);
    private List<CommandArgument> children = List.of();

    private CommandArgument(String type, String name) {
        this.type = type;
        this.name = name;
        displayText = name;
    }

    static List<CommandArgument> parse(String text) {
        return new Parser(text).parseList();
    }

    private static String type(char letter) {
        return switch (letter) {
            case 'b' -> "block";
            case 'o' -> "oneof";
            case 't' -> "pure-token";
            case 'i' -> "integer";
            case 's' -> "string";
            case 'u' -> "unix-time";
            case 'p' -> "pattern";
            case 'k' -> "key";
            case 'd' -> "double";
            default -> throw new AssertionError("letter=" + letter);
        };
    }

    private void applyAttribute(String attribute) {
        String value = attribute.substring(1);
        switch (attribute.charAt(0)) {
            case '$' -> displayText = value;
            case '@' -> keySpec = Integer.parseInt(value);
            case '=' -> token = value.equals("\"\"") ? "" : value;
            case '+' -> since = value;
            case '-' -> deprecatedSince = value;
            case '!' -> {
                for (int i = 0; i < value.length(); i++) {
                    flags.add(flag(value.charAt(i)));
                }
            }
            default -> throw new AssertionError("part=" + attribute);
        }
    }

    private static String flag(char letter) {
        return switch (letter) {
            case '?' -> "optional";
            case '*' -> "multiple";
            case '%' -> "multiple_token";
            default -> throw new AssertionError("letter=" + letter);
        };
    }

    static void write(Reply reply, List<CommandArgument> arguments) {
        reply.array(arguments.size());
        for (CommandArgument argument : arguments) {
            argument.write(reply);
        }
    }

    private void write(Reply reply) {
        boolean leaf = children.isEmpty();
        int pairs = 2
                + (leaf ? 1 : 0)
                + (keySpec >= 0 ? 1 : 0)
                + count(token)
                + count(since)
                + count(deprecatedSince)
                + (flags.isEmpty() ? 0 : 1)
                + (leaf ? 0 : 1);
        reply.map(pairs);
        text(reply, "name", name);
        text(reply, "type", type);
        if (leaf) {
            text(reply, "display_text", displayText);
        }
        if (keySpec >= 0) {
            reply.field("key_spec_index", keySpec);
        }
        text(reply, "token", token);
        text(reply, "since", since);
        text(reply, "deprecated_since", deprecatedSince);
        if (!flags.isEmpty()) {
            reply.bulk("flags");
            reply.set(flags.size());
            flags.forEach(reply::status);
        }
        if (!leaf) {
            reply.bulk("arguments");
            write(reply, children);
        }
    }

    private static int count(@Nullable String text) {
        return text == null ? 0 : 1;
    }

    private static void text(Reply reply, String key, @Nullable String value) {
        if (value != null) {
            reply.bulk(key);
            reply.bulk(value);
        }
    }

    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        List<CommandArgument> parseList() {
            List<CommandArgument> arguments = new ArrayList<>();
            while (at < text.length() && text.charAt(at) != ')') {
                if (text.charAt(at) == ' ') {
                    at++;
                } else {
                    arguments.add(parseArgument());
                }
            }
            return arguments;
        }

        private CommandArgument parseArgument() {
            char letter = text.charAt(at);
            at += 2;
            CommandArgument argument = new CommandArgument(type(letter), nextToken());
            while (at < text.length() && text.charAt(at) == ',') {
                at++;
                argument.applyAttribute(nextToken());
            }
            if (at < text.length() && text.charAt(at) == '(') {
                at++;
                argument.children = parseList();
                at++;
            }
            return argument;
        }

        private String nextToken() {
            int begin = at;
            while (at < text.length() && " ,()".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            return text.substring(begin, at);
        }
    }
}
