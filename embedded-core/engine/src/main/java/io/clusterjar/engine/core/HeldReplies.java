package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the reply of each command that has used data, and all later output of its client, until a round of
 * acknowledgements has confirmed it. Only an edge node that confirms its replies has this listener.
 *
 * <p>A client keeps running requests until it has {@link Connection#ITERATION_OUTPUT_LIMIT} bytes of output. A reply
 * that is not confirmed closes the connection, because clients take any error for a known outcome. Confined to the
 * node's thread.
 */
public final class HeldReplies implements CallListener {
    /** The interval of {@link #onTick}. */
    public static final long TICK_MS = 250;

    public static final long MAX_WAIT_MS = 10_000;

    /** The state of the rounds. */
    public interface Progress {
        /** Returns true for a master that has a shard. */
        boolean isMaster();

        /** Returns true if the command has only read data that is confirmed, and needs no acknowledgement. */
        boolean readsConfirmedData(Command command, Args args);

        long unconfirmedBytes();

        /** Returns true from when a round is overdue or the majority is lost, until a round is complete. */
        boolean isStalled();

        /** Returns the time for which rounds have been running without one completing, or 0. */
        long waitedMs();

        void requestRound();
    }

    private final NodeEnvironment env;
    private final Clients clients;
    private final Progress progress;
    private final List<Connection> waiting = new ArrayList<>();
    private boolean needsRound;
    private long ticks;

    public HeldReplies(Engine engine, Progress progress) {
        env = engine.env();
        clients = engine.clients();
        this.progress = progress;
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
        if (client.kind() == Caller.Kind.CLIENT
                && usesData(command)
                && progress.isMaster()
                && !progress.readsConfirmedData(command, args)) {
            awaitRound(client);
        }
    }

    private void awaitRound(Connection client) {
        ReplyHold hold = ReplyHold.of(client);
        if (!hold.isHolding()) {
            waiting.add(client);
        }
        hold.onReply(ticks);
        needsRound = true;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the number of clients with a held reply. */
    public int count() {
        return waiting.size();
    }

    /** Returns true if a reply has been written since the last round started. */
    public boolean needsRound() {
        return needsRound && !waiting.isEmpty();
    }

    public void onRoundStarted(long round) {
        needsRound = false;
        for (Connection client : waiting) {
            ReplyHold.of(client).onRoundStarted(round);
        }
    }

    /** Lets the end of the iteration send the replies of this and all earlier rounds. */
    public void onRoundCompleted(long round) {
        for (Connection client : waiting) {
            ReplyHold hold = ReplyHold.of(client);
            hold.onRoundCompleted(round);
            if (hold.deferred) {
                clients.defer(client);
            }
        }
        waiting.removeIf(client -> client.closed || !ReplyHold.of(client).isHolding());
    }

    /** Closes the clients that have waited for {@value #MAX_WAIT_MS} ms. */
    public void onTick() {
        ticks++;
        waiting.removeIf(client -> client.closed);
        List<Connection> overdue = waiting.stream().filter(this::isOverdue).toList();
        waiting.removeIf(this::isOverdue);
        fail(overdue, "within " + MAX_WAIT_MS + " ms");
    }

    private boolean isOverdue(Connection client) {
        return ticks - ReplyHold.of(client).sinceTick() > MAX_WAIT_MS / TICK_MS;
    }

    /** Closes the clients with a held reply, and those whose command has begun but not ended, such as a slow script. */
    public void failAll() {
        for (BlockingState state : clients.blockedClients().all()) {
            if (state.cause == BlockingState.Cause.PARKED
                    && state.command != null
                    && usesData(state.command)
                    && state.client.kind() == Caller.Kind.CLIENT
                    && !ReplyHold.of(state.client).isHolding()) {
                waiting.add(state.client);
            }
        }
        fail(waiting, "before the term ended");
        waiting.clear();
    }

    private void fail(List<Connection> unconfirmed, String when) {
        if (!unconfirmed.isEmpty()) {
            unconfirmed.forEach(client -> ReplyHold.of(client).fail());
            env.log()
                    .warning("Closing " + unconfirmed.size() + " client(s) whose replies were not confirmed " + when
                            + ", such as " + unconfirmed.getFirst().remoteAddress());
        }
    }
}
