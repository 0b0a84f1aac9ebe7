package io.clusterjar.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.IpLiterals;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A redirect, such as {@code MOVED 42 127.0.0.1:7001}.
 *
 * @param ask true for {@code ASK}, which applies to one command only
 * @param host an IP address, a name, or empty for the host that replied; see {@code cluster-preferred-endpoint-type}
 */
public record Redirect(boolean ask, int slot, String host, int port) {
    private static final Pattern FORMAT = Pattern.compile("(MOVED|ASK) ([0-9]{1,5}) (\\S*):([0-9]{1,5})");

    /** Parses the text of an error reply. Returns null if it is not a valid redirect. */
    public static @Nullable Redirect parse(String error) {
        Matcher parts = FORMAT.matcher(error);
        if (!parts.matches()) {
            return null;
        }
        int slot = Integer.parseInt(parts.group(2));
        int port = Integer.parseInt(parts.group(4));
        return slot < Slots.COUNT && port <= Address.MAX_PORT
                ? new Redirect(parts.group(1).equals("ASK"), slot, parts.group(3), port)
                : null;
    }

    /** Returns true if the target is {@code address}, by the rules of {@link #pointsTo(String, int, String)}. */
    public boolean pointsTo(String address) {
        return pointsTo(host, port, address);
    }

    /**
     * Returns true if a host and port from a reply mean {@code address}, which is {@code host:port}. Unless the host is
     * an IP address, only the port is compared, because the nodes of a deployment share one loopback address.
     */
    public static boolean pointsTo(String host, int port, String address) {
        return IpLiterals.isLiteral(host) ? address.equals(host + ":" + port) : address.endsWith(":" + port);
    }
}
