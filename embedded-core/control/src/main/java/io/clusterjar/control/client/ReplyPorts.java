package io.clusterjar.control.client;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces ports in a reply that {@link RedisCli} has formatted. Offsets, slots and counts stay unchanged. */
final class ReplyPorts {
    /** The text between two array elements, up to the first digit of a number. */
    private static final String NEXT = "\\n *\\d+\\) (?:\\(integer\\) |\")";

    private static final String INFO_FIELD = "(?:tcp|master)_port:|\\bport=|\\baddress=[^,\\s]*:";
    private static final String PORT_FIELD = "\"(?:master-|tls-)?port\"" + NEXT;
    private static final String FIRST_ELEMENT =
            "\\b1\\) (?!\"(?:master|slave|replica)\")(?:\"[^\"\\n]*\"|\\(nil\\))" + NEXT;

    private static final Pattern REDIRECT = portAfter("^\\(error\\) (?:MOVED \\d+|ASK \\d+|REDIRECT) \\S*:");
    private static final Pattern INFO = portAfter(INFO_FIELD);
    private static final Pattern NODE_LINES = portAfter("\\b[0-9a-f]{40} [^\\s@]*:");
    private static final Pattern HOST_AND_PORT = portAfter(FIRST_ELEMENT);
    private static final Pattern ROLE = portAfter(FIRST_ELEMENT + "|^1\\) \"(?:slave|replica)\"\\n2\\) \\S+" + NEXT);
    private static final Pattern FIELDS = portAfter(PORT_FIELD + "|\"name\"\\n *\\d+\\) \"[^\"\\n]*:");

    private ReplyPorts() {}

    /**
     * Returns the reply with its ports replaced.
     *
     * @param command the name from {@link CommandPolicy#nameOf}
     * @param ports maps a port to its replacement
     */
    static String replace(String command, String text, Map<String, String> ports) {
        Pattern pattern = text.startsWith("(error) ")
                ? REDIRECT
                : switch (command) {
                    case "info", "sentinel|info-cache" -> INFO;
                    case "role" -> ROLE;
                    case "cluster|nodes", "cluster|replicas", "cluster|slaves" -> NODE_LINES;
                    case "cluster|slots", "sentinel|get-master-addr-by-name", "sentinel|get-primary-addr-by-name" ->
                        HOST_AND_PORT;
                    case "cluster|shards" -> FIELDS;
                    default -> command.startsWith("sentinel|") ? FIELDS : REDIRECT;
                };
        return pattern.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(match.group(1) + ports.getOrDefault(match.group(2), match.group(2))));
    }

    private static Pattern portAfter(String prefix) {
        return Pattern.compile("(" + prefix + ")([0-9]{1,5})\\b");
    }
}
