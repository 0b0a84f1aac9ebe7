package io.clusterjar.internal.deployment;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.runtime.ViewPorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The client views of a deployment. Accessed only at safepoints. */
public final class ClientViews {
    private final RedisDeployment deployment;
    private final Map<String, ClientView> views = new LinkedHashMap<>();

    public ClientViews(RedisDeployment deployment) {
        this.deployment = deployment;
    }

    /** Returns the view with this name, creating it if necessary. */
    public ClientView getOrCreate(String name) {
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
        InternalCalls.atSafepoint(
                Internals.launcher(deployment), () -> found[0] = views.computeIfAbsent(name, this::create));
        return found[0];
    }

    /** Returns true if a view has this name. Called at a safepoint. */
    public boolean exists(String name) {
        return views.containsKey(name);
    }

    /** Returns the open views, oldest first. Called at a safepoint. */
    public List<ClientView> all() {
        return List.copyOf(views.values());
    }

    private ClientView create(String name) {
        ViewPorts ports = Internals.launcher(deployment).runtime().view(name);
        for (ServerNode server : deployment.servers()) {
            if (server.state() == NodeState.DOWN) {
                ports.reservePortFor(Internals.managedNode(server).address());
            }
        }
        return Internals.newView(deployment, name, ports);
    }

    /** Closes the ports of a view and removes it, unless it was already removed. */
    public void remove(ClientView view, ViewPorts ports) {
        if (!Internals.launcher(deployment).isClosed()) {
            InternalCalls.atSafepoint(Internals.launcher(deployment), () -> {
                if (views.remove(view.name(), view)) {
                    ports.close();
                }
            });
        }
    }

    public void resetPlacements() {
        views.values().forEach(ClientView::placeAlone);
    }

    /** Returns whether the redirect points to the address of {@code node} in any view. */
    public boolean isViewAddress(ClusterNode node, RedirectTarget redirect) {
        return Internals.launcher(deployment)
                .query(() -> views.values().stream().anyMatch(view -> redirect.pointsTo(view.addressOf(node))));
    }
}
