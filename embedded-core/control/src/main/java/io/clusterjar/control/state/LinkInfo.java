package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.LinkTraffic;
import io.clusterjar.Plane;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The cumulative message counts of one direction of a link. */
record LinkInfo(
        @JsonPropertyDescription("The sending server or client view, or clients for all clients without a view.")
        String from,

        @JsonPropertyDescription("The receiver, or * for the sum of a node's bus links.")
        String to,

        @JsonPropertyDescription("The traffic type. Sentinels and proxies use the client plane.")
        Plane plane,

        @JsonPropertyDescription("Delivered messages. Use the difference between two polls; a reset does not clear it.")
        long messages,

        @JsonPropertyDescription("Messages and connection attempts that a fault has held or dropped.")
        long blocked) {
    /** Above this number of servers, each node's bus links are summed, because there is one for each pair of nodes. */
    static final int MAX_SERVERS_WITH_BUS_LINKS = 16;

    private static final String ALL_PEERS = "*";

    /** Returns the links between two of the given endpoints. Links of removed nodes are thus left out. */
    static List<LinkInfo> listOf(List<LinkTraffic> traffic, Set<String> endpoints, boolean aggregateBus) {
        List<LinkInfo> links = new ArrayList<>();
        Map<String, LinkInfo> sums = new LinkedHashMap<>();
        for (LinkTraffic link : traffic) {
            if (aggregateBus && link.plane() == Plane.BUS) {
                // Removed peers stay in the sum, so that it never decreases.
                if (endpoints.contains(link.from())) {
                    sums.merge(link.from(), of(link, ALL_PEERS), LinkInfo::plus);
                }
            } else if (endpoints.contains(link.from())
                    && endpoints.contains(link.to())
                    && !link.from().equals(link.to())) {
                links.add(of(link, link.to()));
            }
        }
        links.addAll(sums.values());
        return links;
    }

    private static LinkInfo of(LinkTraffic link, String to) {
        return new LinkInfo(link.from(), to, link.plane(), link.delivered(), link.blocked());
    }

    private LinkInfo plus(LinkInfo other) {
        return new LinkInfo(from, to, plane, messages + other.messages, blocked + other.blocked);
    }
}
