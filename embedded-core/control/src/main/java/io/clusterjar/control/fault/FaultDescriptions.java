package io.clusterjar.control.fault;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the description of a network fault for people, without its list syntax and default values. */
public final class FaultDescriptions {
    private static final String GROUP = "(all but \\[[^]]*]|all|\\[[^]]*])";
    private static final Pattern LINKS = Pattern.compile(" (?:on|of) " + GROUP + " (<?>) " + GROUP + " on \\[([^]]*)]");

    private FaultDescriptions() {}

    /** Returns the short form. The description of any other fault is returned unchanged. */
    public static String shorten(String description) {
        Matcher links = LINKS.matcher(description);
        if (!links.find()) {
            return description;
        }
        String effect = description.substring(0, links.start()).replace(" +0s", "");
        String from = group(links.group(1));
        String to = group(links.group(3));
        boolean toOthers = to.equals("all but " + from) || to.equals("all");
        String target;
        if (links.group(2).equals(">")) {
            target = " from " + from + " to " + (toOthers ? "all others" : to);
        } else if (toOthers) {
            target = (effect.endsWith("isolation") ? " of " : " on ") + (from.equals("all") ? "all links" : from);
        } else {
            target = " between " + from + " and " + to;
        }
        String planes = links.group(4).toLowerCase(Locale.ROOT);
        return effect
                + target
                + (planes.equals("client, bus, replication") ? "" : " (" + planes + " only)")
                + description.substring(links.end()).replace(" (blackhole)", "");
    }

    private static String group(String endpoints) {
        return endpoints.replaceAll("\\[|]|client:", "").replace("*", "clients");
    }
}
