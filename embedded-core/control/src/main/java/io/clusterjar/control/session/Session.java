package io.clusterjar.control.session;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Endpoint;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One deployment with the state that the API keeps for it. Thread-safe: requests run concurrently. */
public final class Session implements AutoCloseable {
    /** The number of client views at which the API refuses to create another. */
    public static final int MAX_CLIENT_VIEWS = 64;

    private final RedisDeployment deployment;
    private final TopologyStrategy topology;
    private final ActionLog actions;
    private final Object viewCreation = new Object();
    private final Map<Class<?>, SessionState> states = new LinkedHashMap<>();
    private volatile boolean closed;

    /** Creates a session. Closing it leaves the deployment running. */
    public Session(RedisDeployment deployment) {
        this.deployment = deployment;
        this.topology = TopologyStrategy.of(deployment);
        this.actions = new ActionLog(this::timeMs, topology);
    }

    /** Returns the deployment. */
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Returns what depends on the kind of the deployment. */
    public TopologyStrategy topology() {
        return topology;
    }

    /** Returns the deployment as a cluster, or throws a 409 error that names {@code operation}. */
    public EmbeddedCluster cluster(String operation) {
        if (!topology.hasSlots()) {
            throw ApiException.unsupported(operation + " requires a cluster deployment");
        }
        return (EmbeddedCluster) deployment;
    }

    /** Returns the action log. */
    public ActionLog actions() {
        return actions;
    }

    /** Appends an action to the log, and returns it as a response. */
    public ActionResult record(Operation operation) {
        return new ActionResult(actions.add(operation));
    }

    /** Returns the holder of the session of the running demo. */
    public DemoHolder demo() {
        return state(DemoHolder.class, _ -> new DemoHolder());
    }

    /** Returns the cluster time since the start or the last reset. */
    public long timeMs() {
        return deployment.timeline().now().toMillis();
    }

    /** Returns the number of resets, including those from Java. */
    public long generation() {
        return deployment.timeline().generation();
    }

    /** Returns the state of one area, and creates it on first use. */
    public <T extends SessionState> T state(Class<T> type, Function<Session, T> factory) {
        synchronized (states) {
            if (closed) {
                throw ApiException.conflict("The control API of this deployment is closed");
            }
            SessionState state = states.get(type);
            if (state == null) {
                state = factory.apply(this);
                states.put(type, state);
            }
            return type.cast(state);
        }
    }

    /** Returns the state of one area if it has been created. */
    public <T extends SessionState> Optional<T> findState(Class<T> type) {
        synchronized (states) {
            return Optional.ofNullable(type.cast(states.get(type)));
        }
    }

    /** Returns the node, sentinel or proxy with a name, ID or address, or throws a 404 error for {@code field}. */
    public ServerNode server(String field, String name) {
        return findServer(name).orElseThrow(() -> unknown(field, name, deployment.servers()));
    }

    /** Returns a Redis node as {@link #server} does. A sentinel or proxy is a 400 error. */
    public ClusterNode node(String field, String name) {
        if (server(field, name) instanceof ClusterNode node) {
            return node;
        }
        throw ApiException.invalid(field, field + "=" + ApiException.quote(name) + " is not a Redis node");
    }

    /** Returns a server or an existing client view, or throws a 404 error for {@code field}. */
    public Endpoint endpoint(String field, String name) {
        List<ClientView> clients = clientViews();
        for (ClientView view : clients) {
            if (view.name().equals(name)) {
                return view;
            }
        }
        return findServer(name).orElseThrow(() -> {
            List<Endpoint> known = new ArrayList<>(deployment.servers());
            known.addAll(clients);
            return unknown(field, name, known);
        });
    }

    /** Returns an existing client view, or throws a 404 error for {@code field}. */
    public ClientView client(String field, String name) {
        return clientViews().stream()
                .filter(view -> view.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ApiException(
                        404,
                        "unknown-node",
                        field + " names the client " + ApiException.quote(name)
                                + ", which does not exist; create it first",
                        field));
    }

    /** Returns the client view with a name, and creates it if it is missing. */
    public ClientView clientView(String name) {
        synchronized (viewCreation) {
            List<ClientView> views = clientViews();
            if (views.size() >= MAX_CLIENT_VIEWS
                    && views.stream().noneMatch(view -> view.name().equals(name))) {
                throw ApiException.tooMany("A deployment can have at most " + MAX_CLIENT_VIEWS + " clients");
            }
            return deployment.clientView(name);
        }
    }

    /** Returns the client views, including those created from Java, oldest first. */
    public List<ClientView> clientViews() {
        return deployment.clientViews();
    }

    /**
     * Resets the deployment between the hooks of every {@link SessionState}, and clears the action log.
     * The clients keep their places, like their ports.
     */
    public void reset() {
        states().forEach(SessionState::beforeReset);
        Map<ClientView, ServerNode> places = new LinkedHashMap<>();
        clientViews().forEach(view -> view.placedWith().ifPresent(node -> places.put(view, node)));
        deployment.reset();
        places.values().retainAll(deployment.servers());
        places.forEach(ClientView::placeWith);
        actions.clear();
        states().forEach(SessionState::afterReset);
    }

    /** Returns true once {@link #close()} has been called. */
    public boolean isClosed() {
        return closed;
    }

    /** Closes the state of every area, newest first, even if one of them fails. */
    @Override
    public void close() {
        List<SessionState> open;
        synchronized (states) {
            closed = true;
            open = states();
            states.clear();
        }
        closeAll(open);
    }

    private static void closeAll(List<SessionState> open) {
        if (!open.isEmpty()) {
            try {
                closeAll(open.subList(1, open.size()));
            } finally {
                open.get(0).close();
            }
        }
    }

    private List<SessionState> states() {
        synchronized (states) {
            return List.copyOf(states.values());
        }
    }

    private Optional<ServerNode> findServer(String name) {
        List<ServerNode> servers = deployment.servers();
        return servers.stream()
                .filter(server -> server.name().equals(name) || server.address().equals(name))
                .findFirst()
                .or(() -> servers.stream().filter(server -> hasId(server, name)).findFirst());
    }

    private static boolean hasId(ServerNode server, String id) {
        return switch (server) {
            case ClusterNode node -> node.id().equals(id);
            case SentinelNode sentinel -> sentinel.id().equals(id);
            case ProxyNode _ -> false;
        };
    }

    private static ApiException unknown(String field, String name, List<? extends Endpoint> known) {
        List<String> names = known.stream().map(Endpoint::name).toList();
        return new ApiException(
                404, "unknown-node", field + "=" + ApiException.quote(name) + " is not one of " + names, field);
    }
}
