package io.clusterjar.internal.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.internal.client.Transport.NotSentException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A blocking client that drives a {@link Route} over a {@link Transport}. Not thread-safe. */
public final class RoutingClient<N> {
    private final Route.Policy policy;
    private final Transport<N> transport;
    private final SlotMap<N> slots = new SlotMap<>();

    /** Creates a client. If the policy permits retries, the calling thread waits for them in real time. */
    public RoutingClient(Route.Policy policy, Transport<N> transport) {
        this.policy = policy;
        this.transport = transport;
    }

    /** Returns the owners that redirects have taught this client. */
    public SlotMap<N> slots() {
        return slots;
    }

    /** Starts the route of a command at {@code first}. */
    public Route<N> route(int slot, N first) {
        return new Route<>(policy, transport, slots, slot, first);
    }

    /**
     * Sends a command along its route, and returns the last reply. {@link Route#step()} then shows why the route ended.
     *
     * @throws NotSentException if no node has executed the command
     * @throws IOException if {@link Route#node()} may have executed it
     */
    public Reply execute(Route<N> route, byte[]... command) throws IOException {
        while (true) {
            try {
                Reply reply = transport.call(route.node(), route.isAsking(), command);
                switch (route.onReply(reply)) {
                    case SEND, RETRY_LATER -> {}
                    case REPLIED, TOO_MANY_REDIRECTS, UNKNOWN_TARGET -> {
                        return reply;
                    }
                    case UNREACHABLE -> throw new NotSentException(unreachable(route.node()), null);
                }
            } catch (NotSentException e) {
                if (route.step() == Route.Step.UNREACHABLE || route.onUnreachable() == Route.Step.UNREACHABLE) {
                    throw e;
                }
            }
            if (route.step() == Route.Step.RETRY_LATER) {
                awaitRetry();
            }
        }
    }

    private static void awaitRetry() throws NotSentException {
        try {
            Thread.sleep(Route.RETRY_DELAY_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotSentException("the request was cancelled", e);
        }
    }

    /**
     * Asks the servers in turn, and returns the first reachable master that one of them names.
     *
     * @throws IOException with the last reason if there is none
     */
    public N discover(MasterQuery query, List<? extends N> servers) throws IOException {
        byte[][] command = RequestArgs.utf8(query.command().toArray(String[]::new));
        IOException failure = new IOException("no node is reachable");
        for (N server : servers) {
            try {
                Reply reply = transport.call(server, false, command);
                Optional<N> master = query.masterIn(reply, server, transport);
                if (master.isPresent() && transport.canReach(master.get())) {
                    return master.get();
                }
                failure = new IOException(
                        reply.isError()
                                ? reply.readableText()
                                : master.map(this::unreachable)
                                        .orElse(transport.nameOf(server) + " knows no master in this deployment"));
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private String unreachable(N node) {
        return transport.nameOf(node) + " is unreachable";
    }
}
