package io.clusterjar.edge.internal.client;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.RoutingClient;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Routes and retries commands on its own connections. Used by one thread at a time.
 *
 * <p>Every route starts at a node of this machine, even if the slot was on another machine a moment ago. A redirect in
 * process costs little, and the nodes learn of a handover at once, so no command goes to a machine that is shutting down.
 */
final class Session {
    /** A route does not wait. This class retries it, because the limit is a time and not a count. */
    private static final Route.Policy POLICY = new Route.Policy(5, 0, false);

    private static final long FIRST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(Route.RETRY_DELAY_MS);

    /** The errors with which a server rejects a command before it executes it, for a reason that passes. */
    private static final List<String> TRANSIENT_ERRORS = List.of(
            "MOVED ", "ASK ", "TRYAGAIN ", "CLUSTERDOWN ", "LOADING ", "NOREPLICAS ", "UNBLOCKED force unblock");

    private final Runnable checkOpen;
    private final LocalNodes nodes;
    private final Waits waits;
    private final RequestClassifier classifier;
    private final Connections connections;
    private final RoutingClient<Target> router;
    private final AllShards allShards;

    Session(Runnable checkOpen, LocalNodes nodes, Waits waits, RequestClassifier classifier, Connections connections) {
        this.checkOpen = checkOpen;
        this.nodes = nodes;
        this.waits = waits;
        this.classifier = classifier;
        this.connections = connections;
        this.router = new RoutingClient<>(POLICY, connections);
        allShards = new AllShards(nodes, connections);
    }

    /** Implements {@link SessionPool#execute}, within {@code limit} of the timeout. */
    RespValue execute(byte[][] command, CallOptions options, Duration limit) throws IOException, InterruptedException {
        requireSupported(command);
        int slot = classifier.slotOf(command);
        long deadlineNs = waits.nowNs() + limit.toNanos();
        CallOptions waitFor = options.waits() && classifier.mayWrite() ? options : null;
        byte[][] request = options.event() == null || classifier.isReadOnly() ? command : withEvent(command, options);
        SiteCommand kind =
                slot == SlotMap.NO_SLOT && nodes.isClustered() ? SiteCommand.of(command, classifier.mayWrite()) : null;
        connections.begin(slot, limit, deadlineNs, waitFor);
        long delayNs = FIRST_DELAY_NS;
        for (int attempt = 0; ; attempt++) {
            String problem;
            IOException cause = null;
            try {
                if (kind != null) {
                    return allShards.attempt(kind, command, waitFor);
                }
                Route<Target> route = router.route(slot, firstTarget(slot, attempt));
                Reply reply = router.execute(route, request);
                if (reply.isError() && reply.text().matches("(?s)ERR unknown command ." + EventKeys.COMMAND + ".*")) {
                    throw new ClusterjarException("The master " + route.node() + " has no outbox, so " + name(command)
                            + " has changed nothing. Every machine needs outbox(..), and this version of clusterjar");
                } else if (!isTransient(reply)) {
                    return reply.value();
                }
                problem = route.node() + " replied " + reply.readableText();
            } catch (IOException e) {
                if (!(e instanceof NotSentException) && !classifier.isReadOnly()) {
                    throw new IOException(name(command) + " is unconfirmed and was not repeated: " + e.getMessage(), e);
                }
                problem = e.getMessage();
                cause = e;
            }
            waits.sleep(Math.max(1, Math.min(delayNs, deadlineNs - waits.nowNs())));
            checkOpen.run();
            if (waits.nowNs() - deadlineNs >= 0) {
                throw new ClusterjarException(
                        "Timed out after " + Durations.format(options.timeout()) + " retrying " + name(command)
                                + ", which has changed nothing: " + problem,
                        cause);
            }
            delayNs = Math.min(2 * delayNs, MAX_DELAY_NS);
        }
    }

    private byte[][] withEvent(byte[][] command, CallOptions options) {
        if (classifier.slotOf(command) == SlotMap.NO_SLOT) {
            throw new IllegalArgumentException(
                    "words[0]=" + name(command) + " has no key here, and an event is stored beside the first key");
        }
        byte[][] request = new byte[command.length + 2][];
        request[0] = Bytes.latin1(EventKeys.COMMAND);
        request[1] = Objects.requireNonNull(options.event()).get();
        System.arraycopy(command, 0, request, 2, command.length);
        return request;
    }

    private void requireSupported(byte[][] command) {
        String advice =
                switch (classifier.classify(command)) {
                    case NONE -> null;
                    case PINS, UNPINS -> "Use eval(..) for atomic changes";
                    case DEPENDS_ON_WRITES -> "Use waitingForReplicas(..) or waitingForFsync()";
                    case CHANGES_STATE, SETS_METADATA, STREAMS -> "Connect a network client to port()";
                };
        if (advice != null) {
            throw new IllegalArgumentException("words[0]=" + name(command)
                    + " needs its own connection, which EdgeClient does not have. " + advice);
        }
    }

    private Target firstTarget(int slot, int attempt) {
        if (nodes.isSingle() && nodes.first().isRunning()) {
            return nodes.first();
        }
        SlotMap<Target> slots = router.slots();
        if (attempt == 0 && slots.owner(slot) instanceof Target.Local cached && cached.isRunning()) {
            return cached;
        }
        Target.Local master = nodes.masterOf(slot);
        if (master != null) {
            if (slot != SlotMap.NO_SLOT) {
                slots.assign(slot, slot, master);
            }
            return master;
        }
        List<Target> seeds = connections.seeds();
        return seeds.isEmpty() ? nodes.first() : seeds.get(attempt % seeds.size());
    }

    static boolean isTransient(Reply reply) {
        return reply.isError() && TRANSIENT_ERRORS.stream().anyMatch(reply.text()::startsWith);
    }

    static String name(byte[][] command) {
        return Bytes.text(command[0]);
    }

    void close() {
        connections.close();
    }
}
