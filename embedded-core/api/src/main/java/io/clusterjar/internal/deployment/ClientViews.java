package io.clusterjar.internal.deployment;

import io.clusterjar.NodeState;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.runtime.ViewPorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The client views of a deployment. Accessed only at safepoints. */
public final class ClientViews implements Resettable {
    /** A client with its own endpoint in the network and its own port for every server. */
    public record View(String name, ViewPorts ports) {}

    private final Deployment deployment;
    private final Map<String, View> views = new LinkedHashMap<>();

    ClientViews(Deployment deployment) {
        this.deployment = deployment;
        deployment.addResettable(this);
    }

    /** Returns the view with this name, creating it if necessary. */
    public View getOrCreate(String name) {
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
        return deployment.callAtSafepoint(() -> views.computeIfAbsent(name, this::create));
    }

    /** Returns true if a view has this name. Called at a safepoint. */
    public boolean exists(String name) {
        return views.containsKey(name);
    }

    /** Returns the open views, oldest first. Called at a safepoint. */
    public List<View> all() {
        return List.copyOf(views.values());
    }

    private View create(String name) {
        ViewPorts ports = deployment.launcher().runtime().view(name);
        for (Server server : deployment.servers()) {
            if (server.state() == NodeState.DOWN) {
                ports.reservePortFor(server.managedNode().address());
            }
        }
        return new View(name, ports);
    }

    /** Closes the ports of a view and removes it, unless it was already removed. */
    public void remove(View view) {
        deployment.atSafepoint(() -> {
            if (views.remove(view.name(), view)) {
                view.ports.close();
            }
        });
    }

    @Override
    public void beforeNodesReset() {
        views.values().forEach(view -> view.ports.colocateWith(null));
    }

    /** Returns whether the redirect points to the address of {@code node} in any view. */
    public boolean isViewAddress(Server node, Redirect redirect) {
        return deployment
                .launcher()
                .query(() -> views.values().stream()
                        .anyMatch(view -> redirect.pointsTo(view.ports
                                        .addressOf(node.managedNode().address())
                                        .toString())
                                || redirect.pointsTo(view.ports
                                        .addressOf(
                                                node.managedNode().addresses().announced())
                                        .toString())));
    }
}
