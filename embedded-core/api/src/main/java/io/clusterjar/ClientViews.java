package io.clusterjar;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.RedirectTarget;
import io.clusterjar.runtime.ViewPorts;
import java.util.LinkedHashMap;
import java.util.Map;

/** The client views of a deployment. Accessed only at safepoints. */
final class ClientViews {
    private final RedisDeployment deployment;
    private final Map<String, ClientView> views = new LinkedHashMap<>();

    ClientViews(RedisDeployment deployment) {
        this.deployment = deployment;
    }

    /** Returns the view with this name, creating it if necessary. */
    ClientView getOrCreate(String name) {
        if (!name.matches("[A-Za-z0-9_-]+")) {
            throw new IllegalArgumentException("name=" + name + " must consist of letters, digits, - and _");
        }
        if (deployment.servers().stream().anyMatch(node -> node.name().equals(name))) {
            throw new IllegalArgumentException("name=" + name + " is already the name of a node");
        }
        String endpoint = ViewPorts.endpoint(name);
        if (endpoint.equals(ViewPorts.DEFAULT_ENDPOINT) || endpoint.equals(InProcessStream.ENDPOINT)) {
            throw new IllegalArgumentException("name=" + name + " is reserved for clients without a view");
        }
        ClientView[] found = new ClientView[1];
        InternalCalls.atSafepoint(deployment.launcher(), () -> found[0] = views.computeIfAbsent(name, this::create));
        return found[0];
    }

    private ClientView create(String name) {
        ViewPorts ports = deployment.launcher().runtime().view(name);
        for (ServerNode server : deployment.servers()) {
            if (server.state() == NodeState.DOWN) {
                ports.reservePortFor(server.managedNode().address());
            }
        }
        return new ClientView(deployment, name, ports);
    }

    /** Closes the ports of a view and removes it, unless it was already removed. */
    void remove(ClientView view, ViewPorts ports) {
        if (!deployment.launcher().isClosed()) {
            InternalCalls.atSafepoint(deployment.launcher(), () -> {
                if (views.remove(view.name(), view)) {
                    ports.close();
                }
            });
        }
    }

    void resetPlacements() {
        views.values().forEach(ClientView::placeAlone);
    }

    /** Returns whether the redirect points to the address of {@code node} in any view. */
    boolean isViewAddress(ClusterNode node, RedirectTarget redirect) {
        return deployment.queryEvenIfClosed(
                () -> views.values().stream().anyMatch(view -> redirect.pointsTo(view.addressOf(node))));
    }
}
