package io.clusterjar.frameworks;

import io.clusterjar.ClientView;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StableEndpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An address that the application connects to. */
public record SeedAddress(String host, int port) {
    /** Returns the primary or configuration endpoint if there is one, and otherwise all nodes, masters first. */
    public static List<SeedAddress> of(RedisDeployment deployment) {
        if (deployment.stableEndpoints().isEmpty()) {
            return of(deployment.nodes());
        }
        StableEndpoint endpoint = deployment.stableEndpoints().get(0);
        return List.of(new SeedAddress(endpoint.host(), endpoint.port()));
    }

    public static List<SeedAddress> of(List<? extends ServerNode> servers) {
        return servers.stream()
                .map(server -> new SeedAddress(server.host(), server.port()))
                .toList();
    }

    /** Returns true if this is the address of a server, a stable endpoint or a client view of the deployment. */
    public boolean belongsTo(RedisDeployment deployment) {
        List<SeedAddress> known = new ArrayList<>(of(deployment.servers()));
        deployment.stableEndpoints().forEach(it -> known.add(new SeedAddress(it.host(), it.port())));
        for (ClientView view : deployment.clientViews()) {
            deployment.servers().forEach(it -> known.add(new SeedAddress(it.host(), view.portOf(it))));
        }
        return known.stream().anyMatch(address -> address.port == port && isHost(address.host));
    }

    private boolean isHost(String other) {
        if (host.equalsIgnoreCase(other)) {
            return true;
        }
        try {
            return !Collections.disjoint(
                    List.of(InetAddress.getAllByName(host)), List.of(InetAddress.getAllByName(other)));
        } catch (UnknownHostException e) {
            return false; // Such as a production host.
        }
    }

    public String address() {
        return host + ":" + port;
    }
}
