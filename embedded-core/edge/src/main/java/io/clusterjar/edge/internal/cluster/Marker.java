package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name by which a node shows that it belongs to an edge machine, such as {@code edge-6379-2-active}. It
 * distinguishes machines that were added later from servers that must be left alone.
 */
record Marker(int firstPort, int nodeCount, Peer.State state) {
    static final String PARAMETER = "cluster-announce-human-nodename";

    private static final long BUSY_LIMIT_MS = 15_000;
    private static final Pattern SYNTAX = Pattern.compile("edge-(\\d{1,5})-(\\d{1,2})-(active|closing|removed)");

    /** Returns null for any other name. */
    static @Nullable Marker parse(String name) {
        Matcher matcher = SYNTAX.matcher(name);
        return matcher.matches()
                ? new Marker(
                        Integer.parseInt(matcher.group(1)),
                        Integer.parseInt(matcher.group(2)),
                        Peer.State.valueOf(matcher.group(3).toUpperCase(Locale.ROOT)))
                : null;
    }

    static @Nullable Marker read(NodeAccess access, Address node) throws IOException {
        return parse(access.require(node, "CONFIG", "GET", PARAMETER).at(1).text());
    }

    /** Like {@link #read}, but retries after a timeout for up to 15 seconds. For commands that run only once. */
    static @Nullable Marker readFromBusyNode(NodeAccess access, Address node) throws IOException {
        long endMs = access.nowMs() + BUSY_LIMIT_MS;
        while (true) {
            try {
                return read(access, node);
            } catch (SocketTimeoutException silence) {
                if (access.nowMs() >= endMs) {
                    throw silence;
                }
            }
        }
    }

    /** Returns settings from which an observer finds the other machines, given the address of the named node. */
    ClusterSettings settingsFrom(Address node) {
        return new ClusterSettings(List.of(node.withPort(firstPort)), nodeCount, nodeCount - 1, 0);
    }

    @Override
    public String toString() {
        return "edge-" + firstPort + "-" + nodeCount + "-" + state.name().toLowerCase(Locale.ROOT);
    }
}
