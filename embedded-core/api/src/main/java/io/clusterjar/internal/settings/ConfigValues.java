package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Bytes;
import java.util.stream.Collectors;

/** Unquotes builder parameters that may have been copied from {@code redis.conf}. */
public final class ConfigValues {
    private static final String EMPTY = "\"\"";

    private ConfigValues() {}

    /**
     * Returns the value that Redis reads from the line {@code name value}. Credentials can contain any character, so
     * they are literal, except that {@code ""} is empty. ACL rules have their own parser.
     */
    public static String unquote(String name, String value) {
        if (name.equalsIgnoreCase("user")) {
            return value;
        }
        if (name.equalsIgnoreCase("rename-command")) {
            return value.lines().map(line -> joinArgs(line, EMPTY)).collect(Collectors.joining("\n"));
        }
        if (ServerConfig.isSensitive(name)) {
            return value.equals(EMPTY) ? "" : value;
        }
        return value.startsWith("\"") || value.startsWith("'") ? joinArgs(value, "") : value;
    }

    private static String joinArgs(String line, String emptyArg) {
        try {
            return InlineArgs.of(line).stream()
                    .map(arg -> arg.isEmpty() ? emptyArg : Bytes.fromByteString(arg))
                    .collect(Collectors.joining(" "));
        } catch (RespProtocolException unbalancedQuotes) {
            return line; // not the syntax of redis.conf, so the quote is part of the value
        }
    }
}
