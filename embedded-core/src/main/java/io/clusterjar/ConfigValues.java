package io.clusterjar;

import io.clusterjar.config.ConfigNames;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.protocol.InlineWords;
import io.clusterjar.protocol.ProtocolError;
import java.util.stream.Collectors;

/** Applies builder parameters that may have been copied from {@code redis.conf}. */
final class ConfigValues {
    private static final String EMPTY = "\"\"";

    private ConfigValues() {}

    /** Sets a parameter to its unquoted value. Ignores the deprecated directives that Redis ignores. */
    static void apply(ServerConfig config, String name, String value) {
        if (!ConfigNames.isDeprecated(name)) {
            config.set(name, unquote(name, value));
        }
    }

    /**
     * Returns the value that Redis reads from the line {@code name value}. Credentials can contain any character, so
     * they are literal, except that {@code ""} is empty. ACL rules have their own parser.
     */
    static String unquote(String name, String value) {
        if (name.equalsIgnoreCase("user")) {
            return value;
        }
        if (name.equalsIgnoreCase("rename-command")) {
            return value.lines().map(line -> joinWords(line, EMPTY)).collect(Collectors.joining("\n"));
        }
        if (ServerConfig.isSensitive(name)) {
            return value.equals(EMPTY) ? "" : value;
        }
        return value.startsWith("\"") || value.startsWith("'") ? joinWords(value, "") : value;
    }

    private static String joinWords(String line, String emptyWord) {
        try {
            return InlineWords.of(line).stream()
                    .map(word -> word.isEmpty() ? emptyWord : ConfigSource.readable(word))
                    .collect(Collectors.joining(" "));
        } catch (ProtocolError unbalancedQuotes) {
            return line; // not the syntax of redis.conf, so the quote is part of the value
        }
    }
}
