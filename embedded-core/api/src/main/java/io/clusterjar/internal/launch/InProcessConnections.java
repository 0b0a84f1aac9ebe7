package io.clusterjar.internal.launch;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.Bytes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one in-process client, opened on demand, one per node. Confined to one thread, which must not be a
 * node's.
 */
public final class InProcessConnections implements AutoCloseable {
    public record Login(String user, String password) {
        public Login {
            Objects.requireNonNull(user, "user");
            Objects.requireNonNull(password, "password");
        }
    }

    private final Launcher launcher;
    private final @Nullable Login login;
    private final boolean administrative;
    private final IdentityHashMap<ManagedNode, InProcessStream> links = new IdentityHashMap<>();
    private final ConnectionSetup setup = new ConnectionSetup();
    /** The setup commands that the {@link #connecting} connection has yet to send. */
    private final Deque<byte[][]> setupCommands = new ArrayDeque<>();
    /** The connection whose setup is incomplete. It must send no request, which would run as the wrong user. */
    private @Nullable InProcessStream connecting;

    private boolean closed;

    /** Creates connections that authenticate as {@code login}, or with the deployment's password if it is null. */
    public InProcessConnections(Launcher launcher, @Nullable Login login) {
        this(launcher, login, false);
    }

    private InProcessConnections(Launcher launcher, @Nullable Login login, boolean administrative) {
        this.launcher = launcher;
        this.login = login;
        this.administrative = administrative;
    }

    /** Creates connections for the deployment's own operations, exempt from ACL rules and {@code rename-command}. */
    public static InProcessConnections administrative(Launcher launcher) {
        return new InProcessConnections(launcher, null, true);
    }

    /**
     * Records a reply for a single-node client, so that a reconnect can restore connection state such as the database.
     * If the connection is lost in a transaction, the next request fails instead.
     */
    public void onReply(RequestClassifier.Effect effect, byte[][] args, RespValue reply) {
        if (effect != RequestClassifier.Effect.NONE || setup.isInTransaction()) {
            setup.onReply(effect, args, reply);
        }
    }

    /**
     * Sends a request and waits for the reply, skipping push messages.
     *
     * @throws IllegalStateException if the node is not running, or does not reply within {@code timeout} of real time
     */
    public RespValue call(ManagedNode node, Duration timeout, byte[]... args) {
        if (node.state() != ManagedNode.State.RUNNING) {
            throw new IllegalStateException(node.name() + " is not running");
        }
        RespValue reply = launcher.lifecycle().callOnNode(node, () -> sendNow(node, args));
        while (reply == null && isConnecting(node)) {
            RespValue setupReply = waitForReply(node, timeout);
            if (setupReply instanceof RespValue.ErrorReply) {
                disconnect(node);
                return setupReply;
            }
            reply = launcher.lifecycle().callOnNode(node, () -> sendNow(node, args));
        }
        return reply != null ? reply : waitForReply(node, timeout);
    }

    /**
     * Sends two requests in one iteration of the node, and returns the first reply. The caller must collect the
     * second with {@link #receive}. Not supported with a {@link Login}.
     *
     * @param isLast selects the first replies that need no second one, and close the connection
     * @throws IllegalStateException as {@link #call} does
     */
    public RespValue callAndSend(
            ManagedNode node, Duration timeout, byte[][] first, byte[][] second, Predicate<RespValue> isLast) {
        RespValue immediate = launcher.lifecycle().callOnNode(node, () -> {
            RespValue reply = sendNow(node, first);
            InProcessStream link = Objects.requireNonNull(links.get(node));
            if (link.isOpen() && (reply == null || !isLast.test(reply))) {
                link.send(second);
                node.running().endIteration();
            }
            return reply;
        });
        RespValue reply = immediate != null ? immediate : waitForReply(node, timeout);
        if (isLast.test(reply)) {
            disconnect(node);
        }
        return reply;
    }

    /** Returns the reply to the second request of {@link #callAndSend}. */
    public RespValue receive(ManagedNode node, Duration timeout) {
        return waitForReply(node, timeout);
    }

    /**
     * Sends several requests without waiting for each reply. The first error reply is the last one collected. An error
     * reply or an exception closes the connection, which discards the requests that have not started. Not supported
     * with a {@link Login}.
     *
     * @param replies an empty list that receives the replies; it keeps those that arrived before an exception
     * @throws IllegalStateException if the node is not running, or a reply takes longer than {@code timeout}
     */
    public void pipeline(ManagedNode node, Duration timeout, List<byte[][]> requests, List<RespValue> replies) {
        try {
            InProcessStream link = launcher.lifecycle().callOnNode(node, () -> {
                RespValue first = sendNow(node, requests.getFirst());
                if (first != null) {
                    replies.add(first);
                }
                InProcessStream open = Objects.requireNonNull(links.get(node));
                if (!endsWithError(replies)) {
                    requests.subList(1, requests.size()).forEach(open::send);
                }
                return open;
            });
            while (replies.size() < requests.size() && !endsWithError(replies)) {
                int before = replies.size();
                // Far cheaper than a wait, which stops the nodes after each iteration.
                launcher.runtime().time().settle();
                launcher.atSafepoint(() -> takeReplies(link, replies));
                if (replies.size() == before) {
                    replies.add(waitForReply(node, timeout));
                }
            }
        } finally {
            if (replies.size() < requests.size() || endsWithError(replies)) {
                disconnect(node);
            }
        }
    }

    private static void takeReplies(InProcessStream link, List<RespValue> replies) {
        RespValue reply;
        while (!endsWithError(replies) && (reply = reply(link)) != null) {
            replies.add(reply);
        }
    }

    private static boolean endsWithError(List<RespValue> replies) {
        return !replies.isEmpty() && replies.getLast() instanceof RespValue.ErrorReply;
    }

    /**
     * Sends a request without waiting, and returns true if the node replied immediately. Otherwise, poll
     * {@link #isAnswered}. Not supported with a {@link Login}.
     *
     * @throws IllegalStateException if the node is not running
     */
    public boolean send(ManagedNode node, byte[]... args) {
        return launcher.lifecycle().callOnNode(node, () -> sendNow(node, args)) != null;
    }

    /** Returns true if the node has replied to {@link #send}, or the connection has closed. */
    public boolean isAnswered(ManagedNode node) {
        InProcessStream link = links.get(node);
        return link == null || !link.isOpen() || link.poll() != null;
    }

    private boolean isConnecting(ManagedNode node) {
        return connecting != null && connecting == links.get(node);
    }

    private @Nullable RespValue sendNow(ManagedNode node, byte[][] args) {
        if (closed) {
            throw new IllegalStateException("The client is closed");
        }
        InProcessStream link = links.get(node);
        if (link == null || !link.isOpen()) {
            if (setup.isInTransaction()) {
                setup.discardTransaction();
                throw new IllegalStateException(
                        node.name() + " closed the connection during the transaction. No queued command was executed");
            }
            link = node.connectLocally(administrative);
            links.put(node, link);
            startSetup(node, link);
        }
        if (link == connecting) {
            RespValue error = continueSetup(node, link);
            if (error != null || connecting != null) {
                return error;
            }
        }
        link.send(args);
        node.running().endIteration();
        return reply(link);
    }

    /** Starts the authentication and setup of a new connection. */
    private void startSetup(ManagedNode node, InProcessStream link) {
        setupCommands.clear();
        connecting = link;
        String password = node.kind() == NodeDefinition.Kind.SENTINEL || node.kind() == NodeDefinition.Kind.REDIS
                ? node.definition().config().password()
                : launcher.password();
        byte[] auth = node.definition().clientNameOf("AUTH");
        if (login != null) {
            setupCommands.add(new byte[][] {auth, Bytes.utf8(login.user()), Bytes.utf8(login.password())});
        } else if (!password.isEmpty() && !administrative) {
            String user = node.definition().config().imported().username();
            link.send(
                    user.isEmpty()
                            ? new byte[][] {auth, Bytes.utf8(password)}
                            : new byte[][] {auth, Bytes.utf8(user), Bytes.utf8(password)});
            node.running().endIteration();
            if (reply(link) == null) { // if the password has changed, the next reply reports that
                link.discardNextReply();
            }
        }
        setupCommands.addAll(setup.requests());
    }

    /** Sends setup commands until one has no immediate reply. Returns the error reply that ended the setup, or null. */
    private @Nullable RespValue continueSetup(ManagedNode node, InProcessStream link) {
        while (!setupCommands.isEmpty()) {
            link.send(setupCommands.remove());
            node.running().endIteration();
            RespValue reply = reply(link);
            if (reply == null) {
                return null;
            }
            if (reply instanceof RespValue.ErrorReply) {
                links.remove(node);
                link.disconnect();
                return reply;
            }
        }
        connecting = null;
        return null;
    }

    private static @Nullable RespValue reply(InProcessStream link) {
        RespValue reply = link.poll();
        while (reply instanceof RespValue.Push) {
            reply = link.poll();
        }
        return reply;
    }

    private RespValue waitForReply(ManagedNode node, Duration timeout) {
        InProcessStream link = links.get(node);
        RespValue[] reply = new RespValue[1];
        try {
            return waitForReply(node, timeout, link, reply);
        } finally {
            if (reply[0] == null) {
                disconnect(node); // otherwise a late reply would be matched to the next request
            }
        }
    }

    private RespValue waitForReply(
            ManagedNode node, Duration timeout, @Nullable InProcessStream link, @Nullable RespValue[] reply) {
        boolean completed = link != null
                && launcher.runtime()
                        .await(
                                () -> {
                                    reply[0] = reply(link);
                                    return reply[0] != null || !link.isOpen();
                                },
                                timeout,
                                Duration.ZERO);
        if (reply[0] == null) {
            launcher.atSafepoint(node::instance); // throws with the reason if the node is down
            throw new IllegalStateException(node.name()
                    + (completed ? " closed the connection" : " did not reply within " + Durations.format(timeout)));
        }
        return reply[0];
    }

    private void disconnect(ManagedNode node, InProcessStream link) {
        launcher.ifOpen(() -> {
            if (node.state() != ManagedNode.State.DOWN) {
                link.disconnect();
            }
        });
    }

    private void disconnect(ManagedNode node) {
        InProcessStream link = links.remove(node);
        if (link != null) {
            disconnect(node, link);
        }
    }

    /** Closes all connections and rejects further requests. */
    @Override
    public void close() {
        closed = true;
        links.forEach(this::disconnect);
        links.clear();
    }
}
