package io.clusterjar.cli.deployment;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the builder's methods in a message with the flags that call them. */
public final class FlagNames {
    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("aclFile", "--acl-file"),
            Map.entry("config", "--config"),
            Map.entry("configFile", "--config-file"),
            Map.entry("directory", "--directory"),
            Map.entry("initialData", "--initial-data"),
            Map.entry("managedFailover", "--managed-failover"),
            Map.entry("masters", "--sentinel NAMES"),
            Map.entry("modules", "--modules"),
            Map.entry("password", "--password"),
            Map.entry("port", "--port"),
            Map.entry("ports", "--port"),
            Map.entry("quorum", "a sentinel monitor line in --config-file"),
            Map.entry("replicas", "--replicas"),
            Map.entry("sentinelConfig", "--sentinel-config"),
            Map.entry("sentinelPort", "--sentinel-port"),
            Map.entry("tls", "--tls"),
            Map.entry("version", "--server-version"));

    /** A call such as {@code tls()}, {@code port(..)}, {@code config("name", ..)} or {@code config("name", "1")}. */
    private static final Pattern CALL = Pattern.compile("(?:Embedded\\w+\\.builder\\(\\)\\.)?"
            + "\\b(\\w+)\\((?:\\.\\.|\"([^\"]*)\", (?:\\.\\.|\"([^\"]*)\"))?\\)");

    /** A flag that now occurs twice, because the message named both the method and the flag. */
    private static final Pattern REPEATED = Pattern.compile("(--[a-z-]+)(?:,| or) \\1(?![\\w-])");

    private FlagNames() {}

    /** Returns the message in the words of the command line. */
    public static String in(String message) {
        String replaced = CALL.matcher(message).replaceAll(call -> Matcher.quoteReplacement(flagFor(call)));
        return REPEATED.matcher(replaced)
                .replaceAll("$1")
                .replace("use EmbeddedSentinel", "use --sentinel")
                .replace("of the configFile is more than sentinels=", "of --config-file is more than --sentinels=");
    }

    private static String flagFor(MatchResult call) {
        String flag = FLAGS.get(call.group(1));
        if (flag == null) {
            return call.group();
        }
        String value = call.group(3) == null ? "VALUE" : call.group(3);
        return call.group(2) == null ? flag : flag + " " + call.group(2) + "=" + value;
    }
}
