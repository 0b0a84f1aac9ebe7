package io.clusterjar.control.client;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.clusterjar.ActiveFault;
import io.clusterjar.ClientView;
import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import io.clusterjar.control.export.WriteRun.Outcome;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.state.WriterActivity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Routes for client views and their writers. */
public final class ClientRoutes {
    static final int MAX_NAME_CHARS = 64;
    static final int MAX_KEY_CHARS = 128;

    static final Duration DEFAULT_INTERVAL = Duration.ofMillis(100);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);
    private static final String KEY_DESCRIPTION = "The hash tag of the keys, which are {KEY}:NAME:N. With sentinels, a"
            + " master name selects that master. The default selects the shard that the client is placed with.";

    record Client(
            @JsonPropertyDescription("The name, which faults accept as an endpoint.")
            String name,

            @JsonPropertyDescription("The node on whose side of a partition the client is.") @Nullable
            String placedWith,

            @JsonPropertyDescription("Whether the built-in writer writes continuously.")
            boolean writing,

            @JsonPropertyDescription("The addresses of the Redis nodes in this view.")
            List<String> addresses,

            @JsonPropertyDescription("The addresses of the sentinels in this view.")
            List<String> sentinelAddresses,

            @JsonPropertyDescription("The address of every stable endpoint in this view, by name.")
            Map<String, String> endpointAddresses,

            @JsonPropertyDescription("The address of every server in this view, by name.")
            Map<String, String> nodes) {}

    record ClientList(
            @JsonPropertyDescription("The client views, oldest first.")
            List<Client> clients) {}

    record PlaceClient(
            @JsonPropertyDescription("The node on whose side of a partition the client is. By default there is none.")
            @Nullable
            String placeWith) {}

    record Creation(
            @JsonPropertyDescription("Whether this request created the client, because its name was new.")
            boolean created,

            @JsonPropertyDescription("The names of the other clients, which help to notice a misspelled name.")
            List<String> otherClients) {}

    record ClientDeleted(
            @JsonPropertyDescription("The name of the deleted client.")
            String name,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    record ClientChanged(
            @JsonUnwrapped @JsonPropertyDescription("The client view.")
            Client client,

            @JsonUnwrapped @JsonPropertyDescription("Whether the client is new.")
            Creation creation,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    record SendWrites(
            @JsonPropertyDescription("The number of writes, 1 to 10000.")
            int count,

            @JsonPropertyDescription(KEY_DESCRIPTION) @Nullable
            String key) {}

    record Redirects(
            @JsonPropertyDescription("The MOVED replies that the writer followed.")
            int moved,

            @JsonPropertyDescription("The ASK replies that the writer followed.")
            int ask) {}

    record WritesSent(
            @JsonPropertyDescription("Writes that a node answered with OK.")
            int acknowledged,

            @JsonPropertyDescription("Writes that a node answered with an error.")
            int refused,

            @JsonPropertyDescription("Writes without a reply, including those that could not be sent.")
            int unknown,

            @JsonPropertyDescription("Why the last unsuccessful write failed.") @Nullable
            String lastError,

            @JsonPropertyDescription("The redirects that the writer followed.")
            Redirects redirects,

            @JsonPropertyDescription("The hash tag of the keys.")
            String key,

            @JsonUnwrapped @JsonPropertyDescription("Whether the client is new.")
            Creation creation,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    record StartWriter(
            @JsonPropertyDescription(KEY_DESCRIPTION) @Nullable
            String key,

            @JsonPropertyDescription("The cluster time between writes, at least 10ms. The default is 100ms.") @Nullable
            Duration interval) {}

    private ClientRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of(
                Route.get("/v1/clients", "Lists the client views").json(ClientList.class, ClientRoutes::list),
                Route.put("/v1/clients/{name}", "Creates or places a client view")
                        .json(PlaceClient.class, ClientChanged.class, ClientRoutes::place),
                Route.delete("/v1/clients/{name}", "Deletes a client view, with its writer and connections")
                        .slow()
                        .json(ClientDeleted.class, ClientRoutes::delete),
                Route.post("/v1/clients/{name}/writes", "Sends writes through a client view")
                        .slow()
                        .json(SendWrites.class, WritesSent.class, ClientRoutes::write),
                Route.put("/v1/clients/{name}/writer", "Starts writing continuously")
                        .slow()
                        .json(StartWriter.class, ClientChanged.class, ClientRoutes::start),
                Route.delete("/v1/clients/{name}/writer", "Stops writing continuously")
                        .slow()
                        .json(ClientChanged.class, ClientRoutes::stop),
                CommandRoute.route());
    }

    private static ClientList list(Request request) {
        Session session = request.session();
        return new ClientList(
                views(session).stream().map(view -> describe(session, view)).toList());
    }

    private static List<ClientView> views(Session session) {
        return session.clientViews().stream()
                .filter(view -> !view.name().equals(WriterActivity.COMMAND_VIEW))
                .toList();
    }

    /** Returns what the response reports about the client's name. Called before {@link #view} creates the client. */
    private static Creation creation(Request request) {
        List<String> names = new ArrayList<>(
                views(request.session()).stream().map(ClientView::name).toList());
        return new Creation(!names.remove(request.path("name")), names);
    }

    private static ClientView existingView(Request request) {
        String name = request.path("name");
        List<ClientView> views = views(request.session());
        return views.stream()
                .filter(view -> view.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        ApiException.notFound("There is no client " + ApiException.quote(name) + "; the clients are "
                                + views.stream().map(ClientView::name).toList()));
    }

    private static Client describe(Session session, ClientView view) {
        Map<String, String> nodes = new LinkedHashMap<>();
        session.deployment().servers().forEach(server -> nodes.put(server.name(), view.addressOf(server)));
        Map<String, String> endpoints = new LinkedHashMap<>();
        session.deployment()
                .stableEndpoints()
                .forEach(endpoint -> endpoints.put(endpoint.name(), endpoint.addressIn(view)));
        return new Client(
                view.name(),
                view.placedWith().map(ServerNode::name).orElse(null),
                Writers.of(session).isWriting(view.name()),
                view.addresses(),
                session.topology().sentinels().stream().map(view::addressOf).toList(),
                endpoints,
                nodes);
    }

    /** Returns the client that the path names, and creates it if it is new. */
    private static ClientView view(Request request) {
        String name = request.path("name");
        if (name.length() > MAX_NAME_CHARS || !name.matches("[A-Za-z0-9_][A-Za-z0-9_-]*")) {
            throw ApiException.invalid(
                    "name",
                    "name=" + ApiException.quote(name) + " must be 1 to " + MAX_NAME_CHARS
                            + " letters, digits, _ and -, and not start with -");
        }
        if (name.equals(WriterActivity.COMMAND_VIEW) || name.matches("node-[0-9]+")) {
            throw ApiException.invalid("name", "name=" + ApiException.quote(name) + " is reserved");
        }
        return request.session().clientView(name);
    }

    private static ClientChanged place(Request request, PlaceClient body) {
        Session session = request.session();
        ServerNode node = body.placeWith() == null ? null : session.server("placeWith", body.placeWith());
        Creation creation = creation(request);
        ClientView view = view(request);
        if (node == null) {
            view.placeAlone();
        } else {
            view.placeWith(node);
            Writers.of(session).onPlaced(view);
        }
        Action action = session.actions().add(new ClientOperations.Place(view, node));
        return new ClientChanged(describe(session, view), creation, action);
    }

    private static WritesSent write(Request request, SendWrites body) {
        if (body.count() < 1 || body.count() > Writer.MAX_KEYS) {
            throw ApiException.invalid("count", "count=" + body.count() + " must be 1 to " + Writer.MAX_KEYS);
        }
        checkKey(body.key());
        Session session = request.session();
        Creation creation = creation(request);
        ClientView view = view(request);
        Writers writers = Writers.of(session);
        Writer writer = writers.writer(view);
        WriteTarget target = writer.target(body.key());
        Writer.Batch batch = writer.write(target, body.count());
        writers.record(batch);
        int acknowledged = batch.count(Outcome.ACKNOWLEDGED);
        Action action = session.actions()
                .add(new ClientOperations.Write(view, body.key(), body.count(), acknowledged, batch.runs()));
        return new WritesSent(
                acknowledged,
                batch.count(Outcome.REFUSED),
                batch.count(Outcome.UNKNOWN),
                batch.lastError().orElse(null),
                new Redirects(batch.moved(), batch.ask()),
                target.tag(),
                creation,
                action);
    }

    private static ClientChanged start(Request request, StartWriter body) {
        checkKey(body.key());
        Duration interval = Objects.requireNonNullElse(body.interval(), DEFAULT_INTERVAL);
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw ApiException.invalid(
                    "interval",
                    "interval=" + Durations.cli(interval) + " must be at least " + Durations.cli(MIN_INTERVAL));
        }
        Session session = request.session();
        Creation creation = creation(request);
        ClientView view = view(request);
        Writers writers = Writers.of(session);
        try {
            writers.start(view, body.key(), interval);
        } catch (ApiException refused) {
            if (creation.created()) {
                remove(session, view);
            }
            throw refused;
        }
        Action action = session.actions().add(new ClientOperations.WriteLoop(view, body.key(), interval));
        return new ClientChanged(describe(session, view), creation, action);
    }

    private static ClientChanged stop(Request request) {
        Session session = request.session();
        ClientView view = existingView(request);
        Writers.of(session).stop(view);
        Action action = session.actions().add(new ClientOperations.WriteLoop(view, null, null));
        return new ClientChanged(describe(session, view), creation(request), action);
    }

    private static ClientDeleted delete(Request request) {
        Session session = request.session();
        ClientView view = existingView(request);
        for (ActiveFault fault : session.deployment().activeFaults()) {
            if (fault.sideA().contains(view.name()) || fault.sideB().contains(view.name())) {
                throw ApiException.conflict("Fault " + fault.id() + " names client " + view.name()
                        + ", and would affect a new client of that name; heal it first");
            }
        }
        remove(session, view);
        session.deployment().network().linksOf(view).reset();
        return new ClientDeleted(view.name(), session.actions().add(new ClientOperations.Delete(view)));
    }

    private static void remove(Session session, ClientView view) {
        Writers.of(session).delete(view);
        Handles.removeView(session.deployment(), view);
    }

    private static void checkKey(@Nullable String key) {
        if (key != null && (key.isEmpty() || key.length() > MAX_KEY_CHARS || key.contains("}"))) {
            throw ApiException.invalid(
                    "key",
                    "key=" + ApiException.quote(key) + " must be a hash tag of 1 to " + MAX_KEY_CHARS
                            + " characters without }");
        }
    }
}
