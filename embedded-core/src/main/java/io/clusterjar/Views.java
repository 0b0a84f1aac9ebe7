package io.clusterjar;

import io.clusterjar.client.LocalStream;
import io.clusterjar.runtime.ViewPorts;
import java.util.LinkedHashMap;
import java.util.Map;

/** The client views of a deployment. Touched at safepoints only. */
final class Views {
    private final RedisDeployment deployment;
    private final Map<String, ClientView> views = new LinkedHashMap<>();

    Views(RedisDeployment deployment) {
        this.deployment = deployment;
    }

    /** The view of that name, made when there is none. */
    ClientView named(String name) {
        if (!name.matches("[A-Za-z0-9_-]+")) {
            throw new IllegalArgumentException("name=" + name + " is not made of letters, digits, - and _");
        }
        if (deployment.servers().stream().anyMatch(node -> node.name().equals(name))) {
            throw new IllegalArgumentException("name=" + name + " is a node's");
        }
        String endpoint = ViewPorts.endpoint(name);
        if (endpoint.equals(ViewPorts.DEFAULT_ENDPOINT) || endpoint.equals(LocalStream.ENDPOINT)) {
            throw new IllegalArgumentException("name=" + name + " is what clients without a view go by");
        }
        ClientView[] found = new ClientView[1];
        Behind.atSafepoint(deployment.launcher(), () -> found[0] = views.computeIfAbsent(name, this::make));
        return found[0];
    }

    private ClientView make(String name) {
        ViewPorts ports = deployment.launcher().world().view(name);
        for (ServerNode server : deployment.servers()) {
            if (server.state() == NodeState.DOWN) {
                ports.expect(server.member().address());
            }
        }
        return new ClientView(deployment, name, ports);
    }

    /** Closes the ports of a view and forgets it, unless that has happened before. */
    void remove(ClientView view, ViewPorts ports) {
        if (!deployment.launcher().isClosed()) {
            Behind.atSafepoint(deployment.launcher(), () -> {
                if (views.remove(view.name(), view)) {
                    ports.close();
                }
            });
        }
    }

    /** Every client stands alone again. */
    void placeAlone() {
        views.values().forEach(ClientView::placeAlone);
    }

    /** Whether a client with a view of its own finds {@code node} there. */
    boolean isSeenAt(ClusterNode node, Redirect redirect) {
        return deployment.look(() -> views.values().stream().anyMatch(view -> redirect.leadsTo(view.addressOf(node))));
    }
}
