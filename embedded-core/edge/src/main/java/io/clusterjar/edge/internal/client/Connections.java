package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Transport;
import io.clusterjar.internal.launch.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The connections of one session, opened on demand, one per node. Used by one thread at a time. */
final class Connections implements Transport<Target> {
    /** The least time for a reply. A write that is sent just before the deadline would otherwise be unconfirmed. */
    static final Duration MIN_REPLY_TIME = Duration.ofMillis(500);
    /** The time for the reply of {@code WAIT} to arrive after its own timeout. */
    private static final Duration WAIT_MARGIN = Duration.ofMillis(500);
    /** How long a silent node may still reply after it has lost the slot. After a handover, it replies {@code MOVED}. */
    private static final long REPLACED_NS = TimeUnit.SECONDS.toNanos(2);

    private final Launcher launcher;
    private final LocalNodes nodes;
    private final ClientHost host;
    private final Waits waits;
    private final KnownNodes known;
    private final Map<Target, NodeConnection> open = new LinkedHashMap<>();

    // The current command.
    private int slot;
    private boolean runsScript;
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
    }

    /**
     * Sets the limits of the following calls.
     *
     * @param limit the time until {@code endNs}, if the caller knows it without reading the clock
     * @param waitFor the acknowledgements to wait for after the reply, or null
     */
    void begin(Call call, @Nullable Duration limit, long endNs, @Nullable CallOptions waitFor) {
        slot = call.slot();
        runsScript = call.runsScript();
        unspent = limit;
        deadlineNs = endNs;
        confirmation = waitFor;
    }

    /** Sends the current command. Throws {@link ScriptErrorException} for an error that must not be followed. */
    @Override
    public Reply call(Target target, boolean asking, byte[]... command) throws IOException {
        if (asking) {
            sendAsking(target);
        }
        return exchange(target, command, runsScript, confirmation);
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
        return exchange(target, command, false, waitFor);
    }

    private Reply exchange(Target target, byte[][] command, boolean isScript, @Nullable CallOptions waitFor)
            throws IOException {
        NodeConnection connection = connectionTo(target);
        Duration limit = replyLimit();
        boolean asksOutcome = isScript && (waitFor == null || !waitFor.majority()); // CONFIRM reports it too
        List<byte[][]> requests = new ArrayList<>(3);
        requests.add(command);
        if (asksOutcome) {
            requests.add(Call.outcomeRequest());
        }
        if (waitFor != null) {
            requests.add(waitFor.waitCommand(limit));
        }
        Reply reply;
        Reply outcome = null;
        Reply acknowledgements = null;
        boolean reusable = false;
        try {
            connection.send(requests);
            reply = connection.receive(limit, new Takeover(slot));
            if (asksOutcome) {
                outcome = connection.receive(limit, new Takeover(slot));
            }
            if (waitFor != null && waitFor.waitsAfter(reply, isScript)) {
                acknowledgements = connection.receive(limit.plus(WAIT_MARGIN), new Takeover(slot));
                outcome = outcome != null ? outcome : acknowledgements;
            }
            reusable = waitFor == null || acknowledgements != null;
        } catch (IOException e) {
            throw naming(target, e);
        } finally {
            if (!reusable) {
                drop(target);
            }
        }
        if (outcome == null || Call.wasRejected(reply, outcome, slot)) {
            return reply;
        }
        String shortfall = waitFor == null || acknowledgements == null ? null : waitFor.shortfall(acknowledgements);
        if (shortfall != null) {
            throw new IOException(target + " executed it, but " + shortfall);
        } else if (isScript && Call.isTransient(reply)) {
            throw new ScriptErrorException(reply);
        }
        return reply;
    }

    static IOException naming(Target target, IOException failure) {
        String message = target + ": " + failure.getMessage();
        return failure instanceof NotSentException
                ? new NotSentException(message, failure)
                : new IOException(message, failure);
    }

    private Duration replyLimit() {
        Duration left = unspent != null ? unspent : Duration.ofNanos(deadlineNs - waits.nowNs());
        unspent = null;
        return left.compareTo(MIN_REPLY_TIME) < 0 ? MIN_REPLY_TIME : left;
    }

    /** Returns a connection without pending replies. The caller receives all of its replies, or {@link #drop}s it. */
    NodeConnection connectionTo(Target target) throws NotSentException {
        if (target instanceof Target.Remote remote) {
            unspent = null;
            if (Thread.currentThread().isInterrupted()) { // it could send, but not wait for the reply
                throw new NotSentException("the thread is interrupted", null);
            }
            requireTime(remote);
        } else if (!((Target.Local) target).isRunning()) {
            unspent = null;
            throw new NotSentException(target + " is not running", null);
        }
        NodeConnection connection = open.get(target);
        if (connection == null || !connection.isUsable()) {
            drop(target);
            connection = connect(target);
            open.put(target, connection);
        }
        return connection;
    }

    private NodeConnection connect(Target target) throws NotSentException {
        try {
            if (target instanceof Target.Remote remote) {
                requireTime(remote);
                return RemoteConnection.open(launcher.runtime(), waits, host.dial(remote.address()));
            }
            return new LocalConnection(launcher, waits, (Target.Local) target);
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

    void drop(Target target) {
        NodeConnection connection = open.remove(target);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public Target nodeAt(String hostName, int port, Target from) {
        Address sender = switch (from) {
            case Target.Local local -> local.node().address().connectable();
            case Target.Remote remote -> remote.address();
        };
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

    void close() {
        open.values().forEach(NodeConnection::close);
        open.clear();
    }

    /** Returns the condition under which a reply for a slot is no longer awaited. */
    BooleanSupplier takeoverOf(int awaitedSlot) {
        return new Takeover(awaitedSlot);
    }

    /** Detects that the cluster has given the slot to another node while a reply is due. */
    private final class Takeover implements BooleanSupplier {
        private final int awaitedSlot;
        private @Nullable Address firstOwner;
        private long lastOwnedNs;

        Takeover(int awaitedSlot) {
            this.awaitedSlot = awaitedSlot;
        }

        @Override
        public boolean getAsBoolean() {
            Address owner = nodes.ownerOf(awaitedSlot);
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
