package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.Endpoint;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The links whose connections a request resets. */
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

    private record Reset(LinkSelection selection, Code links) implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Reset connections", Json.cli("POST", "/v1/connections/reset", selection), links.plus(".reset();"));
        }
    }

    /** Resets the connections that a link fault with these fields would affect. */
    ActionResult reset(Session session) {
        Map<String, @Nullable Object> fields = new HashMap<>(Map.of("kind", "cut"));
        fields.put("a", a);
        fields.put("b", b);
        fields.put("oneWay", oneWay);
        fields.put("planes", planes);
        fields.put("share", share);
        Injection cut = new FaultRequest(session, fields).resolve();
        Code java = cut.links().orElseThrow(() -> ApiException.invalid("a", "a and `b` must name nodes or clients"));
        Network.Link links =
                Fields.attribute("b", () -> links(session.deployment().network(), cut));
        List<Plane> only = cut.fault().list("planes", Plane.class);
        (Fields.isTrue(oneWay) ? links.oneWay() : links)
                .on(only.getFirst(), only.toArray(Plane[]::new))
                .share(cut.fault().number("share"))
                .reset();
        return session.record(new Reset(this, java));
    }

    private static Network.Link links(Network network, Injection cut) {
        List<Endpoint> first = cut.endpoints("a");
        if (!first.isEmpty()) {
            return cut.endpoints("b").isEmpty() ? network.linksOf(first) : network.links(first, cut.endpoints("b"));
        }
        return cut.fault().isSet("a")
                ? network.requestsFromClients()
                : cut.fault().isSet("b") ? network.repliesToClients() : network.allLinks();
    }
}
