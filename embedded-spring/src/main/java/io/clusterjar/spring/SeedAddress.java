package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StableEndpoint;
import java.util.List;

/** An address that the application connects to. */
record SeedAddress(String host, int port) {
    /** Returns the primary or configuration endpoint if there is one, and otherwise all nodes, masters first. */
    static List<SeedAddress> of(RedisDeployment deployment) {
        if (deployment.stableEndpoints().isEmpty()) {
            return of(deployment.nodes());
        }
        StableEndpoint endpoint = deployment.stableEndpoints().get(0);
        return List.of(new SeedAddress(endpoint.host(), endpoint.port()));
    }

    static List<SeedAddress> of(List<? extends ServerNode> servers) {
        return servers.stream()
                .map(server -> new SeedAddress(server.host(), server.port()))
                .toList();
    }

    String address() {
        return host + ":" + port;
    }
}
