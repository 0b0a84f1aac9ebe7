package io.clusterjar.internal.deployment;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.managed.EndpointRecord;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the connection URI of a deployment. */
final class ConnectionUri {
    private ConnectionUri() {}

    /** Returns the URI of the first stable endpoint, or of {@code node} if there is none. */
    static String ofNode(Server node) {
        Deployment deployment = node.deployment();
        List<EndpointRecord> endpoints = deployment.stableEndpoints();
        Address address = endpoints.isEmpty()
                ? node.clientAddress()
                : endpoints.getFirst().floating().address();
        return scheme(deployment) + "://" + userInfo(deployment) + address.toBracketedString();
    }

    /** Returns a URI in Lettuce's Sentinel syntax. */
    static String ofSentinels(Deployment deployment, List<Server> sentinels, String masterName) {
        String addresses = sentinels.stream()
                .map(sentinel -> sentinel.clientAddress().toBracketedString())
                .collect(Collectors.joining(","));
        return scheme(deployment) + "-sentinel://" + userInfo(deployment) + addresses + "#" + encode(masterName);
    }

    private static String scheme(Deployment deployment) {
        return deployment.usesTls() ? "rediss" : "redis";
    }

    private static String userInfo(Deployment deployment) {
        if (deployment.launcher().password().isEmpty()) {
            return "";
        }
        // redis-cli sends an empty user name as it is, and the server rejects it.
        String user = deployment.imported().username();
        return encode(user.isEmpty() ? "default" : user) + ":"
                + encode(deployment.launcher().password()) + "@";
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
