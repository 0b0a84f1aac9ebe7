package io.clusterjar.frameworks;

import io.clusterjar.ClientView;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.net.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An address that a client connects to. */
public record SeedAddress(String host, int port) {
    /** Parses {@code host:port}. */
    public static SeedAddress parse(String address) {
        int colon = address.lastIndexOf(':');
        return new SeedAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    public static String join(String separator, List<SeedAddress> addresses) {
        return String.join(
                separator, addresses.stream().map(SeedAddress::address).toList());
    }

    /** Returns true if this is the address of a server, a stable endpoint or a client view of the deployment. */
    public boolean belongsTo(RedisDeployment deployment) {
        if (isEndpointName(deployment)) {
            return true;
        }
        List<SeedAddress> known = new ArrayList<>();
        deployment.servers().forEach(it -> known.add(new SeedAddress(it.host(), it.port())));
        deployment.stableEndpoints().forEach(it -> known.add(new SeedAddress(it.host(), it.port())));
        for (ClientView view : deployment.clientViews()) {
            deployment.servers().forEach(it -> known.add(new SeedAddress(it.host(), view.portOf(it))));
        }
        return known.stream().anyMatch(address -> address.port == port && isHost(address.host));
    }

    /** Returns true if a server has ever had this address. A lazy client is configured with the addresses of the start. */
    public boolean hasBelongedTo(RedisDeployment deployment) {
        return belongsTo(deployment)
                || Handles.deployment(deployment).launcher().runtime().hasListenedAt(new Address(host, port));
    }

    /** Returns true if the host is the name of a stable endpoint, which only a simulated application resolves. */
    public boolean isEndpointName(RedisDeployment deployment) {
        return !Handles.deployment(deployment).launcher().runtime().followsRealTime()
                && deployment.stableEndpoints().stream()
                        .anyMatch(it -> it.name().equalsIgnoreCase(host));
    }

    private boolean isHost(String other) {
        if (host.equalsIgnoreCase(other)) {
            return true;
        }
        try {
            return !Collections.disjoint(
                    List.of(InetAddress.getAllByName(host)), List.of(InetAddress.getAllByName(other)));
        } catch (UnknownHostException _) {
            return false; // Such as a production host.
        }
    }

    public String address() {
        return host + ":" + port;
    }
}
