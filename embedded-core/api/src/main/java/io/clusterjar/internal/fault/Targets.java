package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.internal.deployment.ClientViews;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.simulation.app.AppDatabase;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.simulation.plan.Selector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Resolves selectors to the names of the virtual network's endpoints, and converts between the two.
 *
 * @param step true for a plan step, which creates the client views that it names and skips missing sentinels
 */
public record Targets(Deployment deployment, boolean step) {
    private static final String CLIENT_PREFIX = ViewPorts.endpoint("");

    /** Returns the selector that names these endpoints. */
    public static Selector selectorOf(Collection<String> endpoints) {
        return SelectorText.union(endpoints.stream().map(Targets::selectorOf).toList());
    }

    /** Returns the selector that names this endpoint. */
    public static Selector selectorOf(String endpoint) {
        if (!endpoint.startsWith(CLIENT_PREFIX)) {
            return Selector.parse(endpoint);
        }
        String name = publicName(endpoint);
        return name.equals(ActiveFault.ALL_CLIENTS) ? Selectors.Group.CLIENTS : Selector.client(name);
    }

    /** Returns the endpoints of a selector that consists of names. */
    static List<String> named(Selector selector) {
        List<String> names = new ArrayList<>();
        for (Selector single : SelectorText.singles(selector)) {
            if (single == Selectors.Group.CLIENTS) {
                names.add(ViewPorts.endpoint(ActiveFault.ALL_CLIENTS));
            } else if (single instanceof Selectors.Client client) {
                names.add(ViewPorts.endpoint(client.name()));
            } else {
                names.add(single.toString());
            }
        }
        return Collections.unmodifiableList(names);
    }

    /** Returns the name that the API uses for an endpoint. */
    public static String publicName(String endpoint) {
        return endpoint.startsWith(CLIENT_PREFIX) ? endpoint.substring(CLIENT_PREFIX.length()) : endpoint;
    }

    /**
     * Returns the endpoints that match now, which may be none.
     *
     * @throws IllegalArgumentException if the selector names something that does not exist
     */
    public List<String> endpoints(Selector selector) {
        List<String> found = new ArrayList<>();
        for (Selector part : SelectorText.parts(selector)) {
            if (part instanceof Selectors.Client client) {
                requireView(client.name());
            } else if (part == Selectors.Group.DATABASE) {
                var _ = database();
            }
            found.addAll(
                    part instanceof Selectors.Client
                                    || part == Selectors.Group.CLIENTS
                                    || part == Selectors.Group.DATABASE
                            ? named(part)
                            : serversOf(part).stream().map(Server::name).toList());
        }
        return found.stream().distinct().toList();
    }

    /**
     * Returns the database as the target of a fault.
     *
     * @throws IllegalArgumentException if the deployment has no application instances
     */
    AppDatabase database() {
        if (deployment.instances().all().isEmpty()) {
            throw new IllegalArgumentException(AppDatabase.NEEDS_APPLICATION);
        }
        AppDatabase database = deployment.instances().database();
        database.onTargeted();
        return database;
    }

    private void requireView(String name) {
        ClientViews views = deployment.views();
        deployment.requireEmbedded("client(..)");
        if (step) {
            views.getOrCreate(name);
        } else if (!deployment.query(() -> views.exists(name))) {
            throw new IllegalArgumentException("client(" + name + ") does not exist; the client views are "
                    + deployment.query(views::all).stream()
                            .map(ClientViews.View::name)
                            .toList());
        }
    }

    /** Like {@link #endpoints}, for a selector without clients. */
    public List<Server> servers(Selector selector) {
        return SelectorText.parts(selector).stream()
                .flatMap(part -> serversOf(part).stream())
                .distinct()
                .toList();
    }

    private List<Server> serversOf(Selector part) {
        return switch (part) {
            case Selectors.MasterOf master -> masterOf(master.key()).stream().toList();
            case Selectors.ReplicaOf replica ->
                masterOf(replica.key()).stream()
                        .flatMap(master -> deployment.replicasOf(master).stream())
                        .limit(1)
                        .toList();
            case Selectors.Group group ->
                switch (group) {
                    case MINORITY -> minority();
                    case MASTERS -> deployment.masters();
                    case REPLICAS -> deployment.replicas();
                    case SENTINELS -> deployment.topology().sentinels();
                    case ALL -> deployment.servers();
                    case REST, CLIENTS, DATABASE ->
                        throw new IllegalStateException(group + " is valid only as a side of a link");
                };
            case Selectors.Nodes _, Selectors.Sentinels _, Selectors.Proxy _, Selectors.Client _, Selectors.Several _ ->
                namedServers(part);
        };
    }

    private List<Server> namedServers(Selector part) {
        List<Server> found = new ArrayList<>();
        for (String name : named(part)) {
            Optional<Server> server = deployment.servers().stream()
                    .filter(candidate -> candidate.name().equals(name))
                    .findFirst();
            if (server.isEmpty() && !(step && part instanceof Selectors.Sentinels)) {
                throw new IllegalArgumentException(name + " does not exist; the deployment has "
                        + deployment.servers().stream().map(Server::name).toList());
            }
            server.ifPresent(found::add);
        }
        return found;
    }

    private List<Server> minority() {
        List<Server> voters = deployment.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .toList();
        return voters.subList(0, Math.max(0, (voters.size() - 1) / 2));
    }

    /** Returns the master that simulated clients use for a key: without a cluster or sentinels, the first one. */
    private Optional<Server> masterOf(String key) {
        return deployment.topology().isCluster()
                        || !deployment.topology().sentinels().isEmpty()
                ? deployment.findMasterOf(key)
                : deployment.masters().stream().findFirst();
    }
}
