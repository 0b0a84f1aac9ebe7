package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.RoutingClient;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private static final int MAX_DOUBLINGS = 16;
    private static final long MAX_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(Route.RETRY_DELAY_MS);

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
        return execute(Call.of(command, options, classifier), options, limit);
    }

    /** Implements {@link SessionPool#executeAll}, within {@code limit} of the timeout. */
    List<Outcome> executeAll(List<byte[][]> commands, CallOptions options, Duration limit) {
        List<Call> calls = new ArrayList<>(commands.size());
        for (byte[][] command : commands) {
            calls.add(Call.of(command, options, classifier));
        }
        return new Batch(this, connections, waits, nodes.isClustered(), options, limit).execute(calls);
    }

    RespValue execute(Call call, CallOptions options, Duration limit) throws IOException, InterruptedException {
        int slot = call.slot();
        long deadlineNs = waits.nowNs() + limit.toNanos();
        CallOptions waitFor = options.waits() && call.mayWrite() ? options : null;
        SiteCommand kind =
                slot == SlotMap.NO_SLOT && nodes.isClustered() ? SiteCommand.of(call.command(), call.mayWrite()) : null;
        connections.begin(call, limit, deadlineNs, waitFor);
        for (int attempt = 0; ; attempt++) {
            String problem;
            IOException cause = null;
            try {
                if (kind != null) {
                    return allShards.attempt(kind, call.command(), waitFor);
                }
                Route<Target> route = router.route(slot, firstTarget(slot, attempt));
                Reply reply = router.execute(route, call.request());
                call.requireOutbox(reply, route.node());
                if (!Call.isTransient(reply)) {
                    return reply.value();
                }
                problem = route.node() + " replied " + reply.readableText();
            } catch (ScriptErrorException e) {
                return e.reply().value();
            } catch (IOException e) {
                if (!(e instanceof NotSentException) && !call.isReadOnly()) {
                    throw call.unconfirmed(e);
                }
                problem = e.getMessage();
                cause = e;
            }
            if (!awaitRetry(attempt, deadlineNs)) {
                throw call.timedOut(options, problem, cause);
            }
        }
    }

    /** Waits after a failed attempt. Returns false if no time is left for another. */
    boolean awaitRetry(int attempt, long deadlineNs) throws InterruptedException {
        long delayNs = Math.min(FIRST_DELAY_NS << Math.min(attempt, MAX_DOUBLINGS), MAX_DELAY_NS);
        waits.sleep(Math.max(1, Math.min(delayNs, deadlineNs - waits.nowNs())));
        checkOpen();
        return waits.nowNs() - deadlineNs < 0;
    }

    void checkOpen() {
        checkOpen.run();
    }

    /** Returns the node that serves a slot in this machine's view, so that a batch needs no redirect at first. */
    Target ownerOf(int slot, int attempt) {
        Target first = firstTarget(slot, attempt);
        Address owner = nodes.isClustered() && attempt == 0 ? nodes.ownerOf(slot) : null;
        return owner == null || nodes.masterOf(slot) != null
                ? first
                : connections.nodeAt(owner.host(), owner.port(), first);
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

    void close() {
        connections.close();
    }
}
