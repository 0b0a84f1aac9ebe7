package io.clusterjar.launch;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.LocalStream;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one in-process client, opened on demand, one per node. Confined to one thread, which must not be a
 * node's.
 */
public final class LocalLinks implements AutoCloseable {
    public record Login(String user, String password) {}

    private final Launcher launcher;
    private final @Nullable Login login;
    private final boolean administrative;
    private final IdentityHashMap<Member, LocalStream> links = new IdentityHashMap<>();
    private final Introduction introduction = new Introduction();
    /** The setup commands that the {@link #entering} connection has yet to send. */
    private final Deque<byte[][]> greetings = new ArrayDeque<>();
    /** The connection whose setup is incomplete. It must send no request, which would run as the wrong user. */
    private @Nullable LocalStream entering;

    private boolean closed;

    /** Creates connections that authenticate with the deployment's password. */
    public LocalLinks(Launcher launcher) {
        this(launcher, null);
    }

    /** Creates connections that authenticate as {@code login}, or with the deployment's password if it is null. */
    public LocalLinks(Launcher launcher, @Nullable Login login) {
        this(launcher, login, false);
    }

    private LocalLinks(Launcher launcher, @Nullable Login login, boolean administrative) {
        this.launcher = launcher;
        this.login = login;
        this.administrative = administrative;
    }

    /** Creates connections for the deployment's own operations, exempt from ACL rules and {@code rename-command}. */
    public static LocalLinks administrative(Launcher launcher) {
        return new LocalLinks(launcher, null, true);
    }

    /**
     * Records a reply for a single-node client, so that a reconnect can restore connection state such as the database.
     * If the connection is lost in a transaction, the next request fails instead.
     */
    public void answered(Requests.Effect effect, byte[][] words, RespValue reply) {
        if (effect != Requests.Effect.NONE || introduction.isInTransaction()) {
            introduction.answered(effect, words, reply);
        }
    }

    /**
     * Sends a request and waits for the reply, skipping push messages.
     *
     * @throws IllegalStateException if the node is not running, or does not reply within {@code timeout} of real time
     */
    public RespValue ask(Member member, Duration timeout, byte[]... words) {
        if (member.state() != Member.State.RUNNING) {
            throw new IllegalStateException(member.name() + " is not running");
        }
        RespValue reply = launcher.lives().ask(member, () -> askNow(member, words));
        while (reply == null && isEntering(member)) {
            RespValue welcome = waitForReply(member, timeout);
            if (welcome instanceof RespValue.ErrorReply) {
                LocalStream link = links.remove(member);
                if (link != null) {
                    leave(member, link);
                }
                return welcome;
            }
            reply = launcher.lives().ask(member, () -> askNow(member, words));
        }
        return reply != null ? reply : waitForReply(member, timeout);
    }

    /**
     * Sends a request without waiting, and returns true if the node replied immediately. Otherwise, poll
     * {@link #isAnswered}. Not supported with a {@link Login}.
     *
     * @throws IllegalStateException if the node is not running
     */
    public boolean begin(Member member, byte[]... words) {
        return launcher.lives().ask(member, () -> askNow(member, words)) != null;
    }

    /** Returns true if the node has replied to {@link #begin}, or the connection has closed. */
    public boolean isAnswered(Member member) {
        LocalStream link = links.get(member);
        return link == null || !link.isOpen() || link.take() != null;
    }

    private boolean isEntering(Member member) {
        return entering != null && entering == links.get(member);
    }

    private @Nullable RespValue askNow(Member member, byte[][] words) {
        if (closed) {
            throw new IllegalStateException("The client is closed");
        }
        LocalStream link = links.get(member);
        if (link == null || !link.isOpen()) {
            if (introduction.isInTransaction()) {
                introduction.forgetTransaction();
                throw new IllegalStateException(member.name()
                        + " closed the connection during the transaction. No queued command was executed");
            }
            link = member.connectLocally(administrative);
            links.put(member, link);
            enter(member, link);
        }
        if (link == entering) {
            RespValue refusal = greet(member, link);
            if (refusal != null || entering != null) {
                return refusal;
            }
        }
        link.send(words);
        member.endTurn();
        return reply(link);
    }

    /** Starts the authentication and setup of a new connection. */
    private void enter(Member member, LocalStream link) {
        greetings.clear();
        entering = link;
        String password =
                member.kind() == Place.Kind.SENTINEL ? member.place().config().password() : launcher.password();
        byte[] auth = member.clientNameOf("AUTH");
        if (login != null) {
            greetings.add(new byte[][] {auth, Bytes.utf8(login.user()), Bytes.utf8(login.password())});
        } else if (!password.isEmpty() && !administrative) {
            link.send(auth, Bytes.utf8(password));
            member.endTurn();
            if (reply(link) == null) { // if the password has changed, the next reply reports that
                link.passByReply();
            }
        }
        greetings.addAll(introduction.requests());
    }

    /** Sends setup commands until one has no immediate reply. Returns the error reply that ended the setup, or null. */
    private @Nullable RespValue greet(Member member, LocalStream link) {
        while (!greetings.isEmpty()) {
            link.send(greetings.remove());
            member.endTurn();
            RespValue reply = reply(link);
            if (reply == null) {
                return null;
            }
            if (reply instanceof RespValue.ErrorReply) {
                links.remove(member);
                link.leave();
                return reply;
            }
        }
        entering = null;
        return null;
    }

    private static @Nullable RespValue reply(LocalStream link) {
        RespValue reply = link.take();
        while (reply instanceof RespValue.Push) {
            reply = link.take();
        }
        return reply;
    }

    private RespValue waitForReply(Member member, Duration timeout) {
        LocalStream link = links.get(member);
        RespValue[] reply = new RespValue[1];
        try {
            return waitForReply(member, timeout, link, reply);
        } finally {
            if (reply[0] == null && link != null) {
                links.remove(member);
                leave(member, link); // otherwise a late reply would be matched to the next request
            }
        }
    }

    private RespValue waitForReply(
            Member member, Duration timeout, @Nullable LocalStream link, @Nullable RespValue[] reply) {
        boolean came = link != null
                && launcher.world()
                        .await(
                                () -> {
                                    reply[0] = reply(link);
                                    return reply[0] != null || !link.isOpen();
                                },
                                timeout,
                                Duration.ZERO);
        if (reply[0] == null) {
            launcher.atSafepoint(member::resident); // throws with the reason if the node is down
            throw new IllegalStateException(member.name()
                    + (came ? " closed the connection" : " did not reply within " + Durations.format(timeout)));
        }
        return reply[0];
    }

    private void leave(Member member, LocalStream link) {
        launcher.ifOpen(() -> {
            if (member.state() != Member.State.DOWN) {
                link.leave();
            }
        });
    }

    /** Closes all connections and rejects further requests. */
    @Override
    public void close() {
        closed = true;
        links.forEach(this::leave);
        links.clear();
    }
}
