package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the reply of each command that has used data, and all later output of its client, until a round of
 * acknowledgements has confirmed it. Only an edge node that confirms its replies has this listener.
 *
 * <p>A client keeps running requests until it has {@link Connection#ITERATION_OUTPUT_LIMIT} bytes of output. While
 * {@link #MAX_UNCONFIRMED_BYTES} of writes are unconfirmed, further writes wait in the order of their arrival. A reply
 * that is not confirmed closes the connection, because clients take any error for a known outcome. Confined to the
 * node's thread.
 */
public final class HeldReplies implements CallListener, CommandCheck {
    /** The interval of {@link #onTick}. */
    public static final long TICK_MS = 250;

    private static final long MAX_WAIT_MS = 10_000;

    /** Every reply waits for the earlier writes, so this limits the delay that one writer causes for other clients. */
    private static final long MAX_UNCONFIRMED_BYTES = 512 * 1024;

    /** A client without a held reply may exceed that limit by one such write, so that it overtakes bulk loads. */
    private static final long SMALL_WRITE_BYTES = 4 * 1024;

    private final NodeEnvironment env;
    private final LongSupplier unconfirmedBytes;
    private final Clients clients;
    private final BooleanSupplier isMaster;
    private final List<Connection> waiting = new ArrayList<>();
    private final List<Connection> throttled = new ArrayList<>();
    private long turns;
    private boolean needsRound;
    private long ticks;

    public HeldReplies(Engine engine, BooleanSupplier isMaster, LongSupplier unconfirmedBytes) {
        env = engine.env();
        this.unconfirmedBytes = unconfirmedBytes;
        clients = engine.clients();
        this.isMaster = isMaster;
    }

    /** {@code DBSIZE} is exempt like {@code INFO}, because the machines send it to masters that have no majority. */
    static boolean usesData(Command command) {
        if (command.trait == CommandTrait.EXEC || command.trait == CommandTrait.SCRIPT) {
            return true;
        }
        return (command.flags & (CommandFlag.WRITE | CommandFlag.READONLY)) != 0
                && (command.hasKeys || !command.name().equals("dbsize"));
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        if (client.kind() == Caller.Kind.CLIENT && usesData(command) && isMaster.getAsBoolean()) {
            awaitRound(client);
        }
    }

    private void awaitRound(Connection client) {
        ReplyHold hold = holdOf(client);
        if (!hold.isHolding()) {
            waiting.add(client);
        }
        hold.onReply(ticks);
        needsRound = true;
    }

    @Override
    public int flagMask() {
        return CommandFlag.WRITE | CommandFlag.MAY_REPLICATE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        if (unconfirmedBytes.getAsLong() < MAX_UNCONFIRMED_BYTES
                || !mayThrottle(request)
                || isSingleSmallWrite(request)) {
            return null;
        }
        Connection client = request.client();
        ReplyHold hold = holdOf(client);
        hold.turn = request.isRetry() ? hold.turn : ++turns;
        if (!hold.throttled) {
            throttled.add(client);
            hold.setThrottled(true);
        }
        awaitRound(client);
        return Rejection.POSTPONED;
    }

    /** A transaction waits at its {@code EXEC}. A blocking command would lose its place among the waiters of its key. */
    private boolean mayThrottle(Request request) {
        Command command = request.command();
        return request.caller().kind() == Caller.Kind.CLIENT
                && request.caller().canBlock()
                && usesData(command)
                && !command.has(CommandFlag.BLOCKING)
                && (command.trait == CommandTrait.EXEC || !request.session().inTransaction())
                && isMaster.getAsBoolean();
    }

    private static boolean isSingleSmallWrite(Request request) {
        return !holdOf(request.client()).isHolding()
                && !request.isRetry()
                && request.args().encodedBytes() + request.session().transaction.queuedBytes() <= SMALL_WRITE_BYTES;
    }

    private void retryThrottled() {
        throttled.sort(Comparator.comparingLong(client -> holdOf(client).turn));
        for (Connection client : throttled) {
            holdOf(client).setThrottled(false);
            BlockingState state = client.blocking;
            if (state != null && state.cause == BlockingState.Cause.PAUSE && !client.isClosing()) {
                state.unread = true; // for the monitors
                clients.blockedClients().scheduleRetry(state);
            }
        }
        throttled.clear();
    }

    private static ReplyHold holdOf(Connection client) {
        if (client.hold == null) {
            client.hold = new ReplyHold(client);
        }
        return client.hold;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns true if a reply has been written since the last round started. */
    public boolean needsRound() {
        return needsRound && !waiting.isEmpty();
    }

    public void onRoundStarted(long round) {
        needsRound = false;
        for (Connection client : waiting) {
            holdOf(client).onRoundStarted(round);
        }
    }

    /** Lets the end of the iteration send the replies of this and all earlier rounds. */
    public void onRoundCompleted(long round) {
        for (Connection client : waiting) {
            ReplyHold hold = holdOf(client);
            hold.onRoundCompleted(round);
            if (hold.deferred) {
                clients.defer(client);
            }
        }
        waiting.removeIf(client -> client.closed || !holdOf(client).isHolding());
        retryThrottled();
    }

    /** Closes the clients that have waited for {@value #MAX_WAIT_MS} ms. */
    public void onTick() {
        ticks++;
        waiting.removeIf(client -> client.closed);
        throttled.removeIf(client -> client.closed);
        List<Connection> overdue = waiting.stream().filter(this::isOverdue).toList();
        waiting.removeIf(this::isOverdue);
        fail(overdue, "within " + MAX_WAIT_MS + " ms");
    }

    private boolean isOverdue(Connection client) {
        return ticks - holdOf(client).sinceTick() > MAX_WAIT_MS / TICK_MS;
    }

    /** Closes the clients with a held reply, and those whose command has begun but not ended, such as a slow script. */
    public void failAll() {
        for (BlockingState state : clients.blockedClients().all()) {
            if (state.cause == BlockingState.Cause.PARKED
                    && state.command != null
                    && usesData(state.command)
                    && state.client.kind() == Caller.Kind.CLIENT
                    && !holdOf(state.client).isHolding()) {
                waiting.add(state.client);
            }
        }
        fail(waiting, "before the term ended");
        waiting.clear();
        throttled.clear();
    }

    private void fail(List<Connection> unconfirmed, String when) {
        if (!unconfirmed.isEmpty()) {
            unconfirmed.forEach(client -> holdOf(client).fail());
            env.log()
                    .warning("Closing " + unconfirmed.size() + " client(s) whose replies were not confirmed " + when
                            + ", such as " + unconfirmed.get(0).remoteAddress());
        }
    }
}
