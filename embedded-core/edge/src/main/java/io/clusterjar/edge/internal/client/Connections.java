package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The connections of one session, opened on demand, one per node. Used by one thread at a time. */
final class Connections implements Transport<Target> {
    /** The least time for a reply. A write that is sent just before the deadline would otherwise be unconfirmed. */
    private static final Duration MIN_REPLY_TIME = Duration.ofMillis(500);
    /** The time for the reply of {@code WAIT} to arrive after its own timeout. */
    private static final Duration WAIT_MARGIN = Duration.ofMillis(500);
    /** How long a silent node may still reply after it has lost the slot. After a handover, it replies {@code MOVED}. */
    private static final long REPLACED_NS = TimeUnit.SECONDS.toNanos(2);

    private static final List<String> REJECTIONS_OF_BOTH = List.of("BUSY ", "NOAUTH ", "NOPERM ");

    private final Launcher launcher;
    private final LocalNodes nodes;
    private final ClientHost host;
    private final Waits waits;
    private final KnownNodes known;
    private final InProcessConnections local;
    private final Map<Target.Remote, RemoteConnection> remote = new LinkedHashMap<>();

    // The current command.
    private int slot;
    private long deadlineNs;
    private @Nullable CallOptions confirmation;
    /** The whole limit until the first call, which therefore need not read the clock. */
    private @Nullable Duration unspent;

    Connections(Launcher launcher, LocalNodes nodes, ClientHost host, Waits waits, KnownNodes known) {
        this.launcher = launcher;
        this.nodes = nodes;
        this.host = host;
        this.waits = waits;
        this.known = known;
        this.local = InProcessConnections.administrative(launcher);
    }

    /**
     * Sets the limits of the following calls.
     *
     * @param waitFor the acknowledgements to wait for after the reply, or null
     */
    void begin(int commandSlot, Duration limit, long endNs, @Nullable CallOptions waitFor) {
        slot = commandSlot;
        unspent = limit;
        deadlineNs = endNs;
        confirmation = waitFor;
    }

    @Override
    public Reply call(Target target, boolean asking, byte[]... command) throws IOException {
        if (asking) {
            sendAsking(target);
        }
        return exchange(target, command, confirmation);
    }

    private void sendAsking(Target target) throws NotSentException {
        try {
            exchange(target, new byte[][] {{'A', 'S', 'K', 'I', 'N', 'G'}}, null);
        } catch (IOException e) {
            throw new NotSentException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Sends a command to one node, and waits for the acknowledgements of {@code waitFor} unless that is null. */
    Reply exchange(Target target, byte[][] command, @Nullable CallOptions waitFor) throws IOException {
        return target instanceof Target.Local node
                ? callLocal(node, command, waitFor)
                : callRemote((Target.Remote) target, command, waitFor);
    }

    private Reply callLocal(Target.Local target, byte[][] command, @Nullable CallOptions waitFor) throws IOException {
        if (!target.isRunning()) {
            unspent = null;
            throw new NotSentException(target + " is not running", null);
        }
        Duration limit = replyLimit();
        try {
            if (waitFor == null) {
                return new Reply(local.call(target.node(), limit, command));
            }
            Reply reply = new Reply(local.callAndSend(
                    target.node(),
                    limit,
                    command,
                    waitFor.waitCommand(limit),
                    first -> !waitFor.waitsAfter(new Reply(first))));
            if (waitFor.waitsAfter(reply)) {
                confirm(target, waitFor, reply, new Reply(local.receive(target.node(), limit.plus(WAIT_MARGIN))));
            }
            return reply;
        } catch (IllegalStateException | UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Reply callRemote(Target.Remote target, byte[][] command, @Nullable CallOptions waitFor) throws IOException {
        unspent = null;
        if (Thread.currentThread().isInterrupted()) { // it could send, but not wait for the reply
            throw new NotSentException("the thread is interrupted", null);
        }
        RemoteConnection connection = connectionTo(target);
        Duration limit = replyLimit();
        Reply reply;
        Reply acknowledgements = null;
        boolean reusable = false;
        try {
            connection.send(command, waitFor == null ? null : waitFor.waitCommand(limit));
            reply = connection.receive(limit, new Takeover());
            if (waitFor != null && waitFor.waitsAfter(reply)) {
                acknowledgements = connection.receive(limit.plus(WAIT_MARGIN), new Takeover());
            }
            reusable = waitFor == null || acknowledgements != null;
        } catch (NotSentException e) {
            throw new NotSentException(target + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(target + ": " + e.getMessage(), e);
        } finally {
            if (!reusable) {
                drop(target);
            }
        }
        if (waitFor != null && acknowledgements != null) {
            confirm(target, waitFor, reply, acknowledgements);
        }
        return reply;
    }

    private static void confirm(Target target, CallOptions waitFor, Reply reply, Reply acknowledgements)
            throws IOException {
        String shortfall = waitFor.shortfall(acknowledgements);
        if (shortfall != null && !wasRejected(reply, acknowledgements)) {
            throw new IOException(target + " executed it, but " + shortfall);
        }
    }

    /** Returns true if the node did not execute the command. During a slow script, it rejects both requests. */
    private static boolean wasRejected(Reply reply, Reply acknowledgements) {
        return reply.isError()
                && (acknowledgements.text().startsWith(SiteRequest.NOT_EXECUTED)
                        || REJECTIONS_OF_BOTH.stream()
                                .anyMatch(code -> reply.text().startsWith(code)
                                        && acknowledgements.text().startsWith(code)));
    }

    private Duration replyLimit() {
        Duration left = unspent != null ? unspent : Duration.ofNanos(deadlineNs - waits.nowNs());
        unspent = null;
        return left.compareTo(MIN_REPLY_TIME) < 0 ? MIN_REPLY_TIME : left;
    }

    private RemoteConnection connectionTo(Target.Remote target) throws NotSentException {
        RemoteConnection open = remote.get(target);
        if (open != null) {
            requireTime(target);
            if (open.isUsable()) {
                return open;
            }
            drop(target);
        }
        requireTime(target);
        try {
            RemoteConnection opened = RemoteConnection.open(launcher.runtime(), waits, host.dial(target.address()));
            remote.put(target, opened);
            return opened;
        } catch (IOException | IllegalStateException | IllegalArgumentException | UncheckedIOException e) {
            throw new NotSentException("cannot connect to " + target + ": " + e.getMessage(), e);
        }
    }

    /** Keeps a route from waiting for one silent node after another. */
    private void requireTime(Target target) throws NotSentException {
        if (waits.nowNs() - deadlineNs > 0) {
            throw new NotSentException("the timeout expired before the next request to " + target, null);
        }
    }

    private void drop(Target.Remote target) {
        RemoteConnection connection = remote.remove(target);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public Target nodeAt(String hostName, int port, Target from) {
        Address sender = from instanceof Target.Local node
                ? node.node().address().connectable()
                : ((Target.Remote) from).address();
        Address address = new Address(hostName.isEmpty() ? sender.host() : hostName, port);
        Target.Local own = nodes.at(address);
        return own != null ? own : known.add(address);
    }

    /** Returns the running local nodes, whose view is the most recent. Without one, returns the other machines. */
    @Override
    public List<Target> seeds() {
        List<Target> running = nodes.running();
        return running.isEmpty() ? known.all() : running;
    }

    /** Closes the in-process connections. {@link ClientHost#close} closes the others. */
    void close() {
        local.close();
    }

    /** Detects that the cluster has given the slot to another node while a reply is due. */
    private final class Takeover implements BooleanSupplier {
        private @Nullable Address firstOwner;
        private long lastOwnedNs;

        @Override
        public boolean getAsBoolean() {
            Address owner = nodes.ownerOf(slot);
            if (firstOwner == null) {
                firstOwner = owner;
            }
            if (owner == null || owner.equals(firstOwner)) {
                lastOwnedNs = waits.nowNs();
            }
            return waits.nowNs() - lastOwnedNs > REPLACED_NS;
        }
    }
}
