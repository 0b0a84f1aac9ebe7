package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.Endpoint;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The links that a link fault or a connection reset affects. */
record LinkSelection(
        @JsonPropertyDescription("The first group of nodes or clients. Default: all. * selects the clients' requests.")
        @Nullable
        List<String> a,

        @JsonPropertyDescription("The second group. Default: all others. * selects the replies to clients.") @Nullable
        List<String> b,

        @JsonPropertyDescription("Selects only the direction from a to b.") @Nullable
        Boolean oneWay,

        @JsonPropertyDescription("The types of traffic. Default: all.") @Nullable
        List<Plane> planes,

        @JsonPropertyDescription("The share of the connections, 0 to 1. Default: 1.") @Nullable
        Double share) {

    private static final List<String> ALL_CLIENTS = List.of(ActiveFault.ALL_CLIENTS);

    /** Treats an empty second group as an absent one, which is how a listed fault shows it. */
    LinkSelection {
        b = b == null || b.isEmpty() ? null : b;
    }

    static List<Endpoint> group(Session session, String field, @Nullable List<String> names) {
        return Fields.list(field, names, name -> session.endpoint(field, name));
    }

    /** Returns group {@code b}, which must not overlap the first group. */
    static List<Endpoint> otherGroup(Session session, @Nullable List<String> names, List<Endpoint> first) {
        List<Endpoint> second = group(session, "b", names);
        for (Endpoint endpoint : second) {
            if (first.contains(endpoint)) {
                throw ApiException.invalid(
                        "b", "b contains " + endpoint.name() + ", which is also in `a`; the groups must not overlap");
            }
        }
        return second;
    }

    Expression<Network.Link> resolve(Session session) {
        Expression<Network.Link> links = between(session);
        if (Fields.isTrue(oneWay)) {
            if (a == null && b == null) {
                throw Fields.notApplicable("oneWay", "all links; select a direction with `a` and `b`");
            }
            links = links.call(Network.Link::oneWay, "oneWay");
        }
        if (planes != null) {
            List<Plane> only = Fields.list("planes", planes, plane -> plane);
            links = links.call(all -> all.on(only.get(0), only.toArray(Plane[]::new)), "on", only);
        }
        if (share != null) {
            double fraction = Fields.fraction("share", share);
            links = links.call(all -> all.share(fraction), "share", fraction);
        }
        return links;
    }

    private Expression<Network.Link> between(Session session) {
        Expression<Network> network = Expression.deployment(session).call(RedisDeployment::network, "network");
        if (ALL_CLIENTS.equals(a)) {
            requireAlone("a", "b", b);
            return network.call(Network::requestsFromClients, "requestsFromClients");
        }
        if (ALL_CLIENTS.equals(b)) {
            requireAlone("b", "a", a);
            return network.call(Network::repliesToClients, "repliesToClients");
        }
        if (a == null && b == null) {
            return network.call(Network::allLinks, "allLinks");
        }
        List<Endpoint> first = group(session, "a", a);
        if (b == null) {
            return network.call(all -> all.linksOf(first), "linksOf", Expression.varargs(session, first));
        }
        List<Endpoint> second = otherGroup(session, b, first);
        return first.size() == 1 && second.size() == 1
                ? network.call(
                        all -> all.link(first.get(0), second.get(0)),
                        "link",
                        Expression.varargs(session, first),
                        Expression.varargs(session, second))
                : network.call(
                        all -> all.links(first, second),
                        "links",
                        Expression.list(session, first),
                        Expression.list(session, second));
    }

    private void requireAlone(String wildcard, String otherField, @Nullable List<String> other) {
        String subject = wildcard + "=[*], which selects one direction between all clients and all servers";
        if (other != null) {
            throw Fields.notApplicable(otherField, subject);
        }
        if (oneWay != null && !oneWay) {
            throw Fields.notApplicable("oneWay", subject);
        }
    }
}
