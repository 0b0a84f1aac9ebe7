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
 * One in-JVM client's connections, one to each node that it has asked. Used by one thread, which is not a node's own.
 */
public final class LocalLinks implements AutoCloseable {
    /** Who a client is to the nodes. */
    public record Login(String user, String password) {}

    private final Launcher launcher;
    private final @Nullable Login login;
    private final boolean administrative;
    private final IdentityHashMap<Member, LocalStream> links = new IdentityHashMap<>();
    private final Introduction introduction = new Introduction();
    /** What the connection that is {@link #entering} has to say yet before it asks for anything. */
    private final Deque<byte[][]> greetings = new ArrayDeque<>();
    /** Whose node has not heard all yet, or not said what it has against it: nothing must be asked in another's name. */
    private @Nullable LocalStream entering;

    private boolean closed;

    /** Without connections yet, for whoever holds the deployment: he knows its passwords. */
    public LocalLinks(Launcher launcher) {
        this(launcher, null);
    }

    /** Without connections yet, for a user of the nodes; null for whoever holds the deployment. */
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
     * Says what the one node that this client asks has answered. What it was told for good, as a database, is told again
     * by the next connection when this one is lost; in a transaction the next requests go by the same connection or not
     * at all, because by another one they would mean something else.
     */
    public void answered(Requests.Effect effect, byte[][] words, RespValue reply) {
        if (effect != Requests.Effect.NONE || introduction.isInTransaction()) {
            introduction.answered(effect, words, reply);
        }
    }

    /**
     * Asks a node and waits for its reply. What the node sends of its own accord is passed by.
     *
     * @throws IllegalStateException when the node does not run, or does not reply within {@code timeout} of real time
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
     * Asks a node and does not wait; whether it has replied at once. If not, {@link #isAnswered} tells when. For whoever
     * holds the deployment, not for a user.
     *
     * @throws IllegalStateException when the node does not run
     */
    public boolean begin(Member member, byte[]... words) {
        return launcher.lives().ask(member, () -> askNow(member, words)) != null;
    }

    /** Whether a node has replied to what was begun, or never will. */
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

    /** Says who it is, or gets ready to. */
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
            if (reply(link) == null) { // when the password was changed meanwhile, the next reply says so
                link.passByReply();
            }
        }
        greetings.addAll(introduction.requests());
    }

    /** Says what is left to say, until there is no reply yet; what the node has against it, or null. */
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
                leave(member, link); // or the reply would be taken for that of the next request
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
            launcher.atSafepoint(member::resident); // says why, if the node is down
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

    /** Ends the connections; there are no others. */
    @Override
    public void close() {
        closed = true;
        links.forEach(this::leave);
        links.clear();
    }
}
