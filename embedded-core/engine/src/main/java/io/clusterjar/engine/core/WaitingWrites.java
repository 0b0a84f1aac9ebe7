package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Postpones writes until the next round of acknowledgements is complete, while the master is {@linkplain
 * HeldReplies.Progress#isStalled stalled} or has {@link #MAX_UNCONFIRMED_BYTES} of unconfirmed writes. They then run in
 * the order of their arrival. Only an edge node that confirms its replies has this check. Confined to the node's thread.
 */
public final class WaitingWrites implements CommandCheck {
    /** Every reply waits for the earlier writes, so this limits the delay that one writer causes for other clients. */
    private static final long MAX_UNCONFIRMED_BYTES = 512 * 1024;

    /** A client without a held reply may exceed that limit by one such write, so that it overtakes bulk loads. */
    private static final long SMALL_WRITE_BYTES = 4 * 1024;

    /**
     * After this time without a complete round, a client whose input has ended counts as gone. Before that, it may be a
     * client such as {@code nc -N} that waits for a slow disk.
     */
    private static final long HALF_CLOSE_MS = 1000;

    private static final Rejection NOT_EXECUTED =
            Rejection.of("NOREPLICAS The write was not executed, because too few copies have confirmed this master for "
                    + HeldReplies.MAX_WAIT_MS + " ms");

    private final BlockedClients blockedClients;
    private final HeldReplies.Progress progress;
    private final List<Connection> waiting = new ArrayList<>();
    private long turns;

    public WaitingWrites(Engine engine, HeldReplies.Progress progress) {
        blockedClients = engine.blockedClients();
        this.progress = progress;
    }

    @Override
    public int flagMask() {
        return CommandFlag.WRITE | CommandFlag.MAY_REPLICATE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        if (!(progress.isStalled() || exceedsLimit(request)) || !mayWait(request)) {
            return null;
        } else if (progress.waitedMs() >= HeldReplies.MAX_WAIT_MS) {
            return NOT_EXECUTED;
        }
        ReplyHold hold = ReplyHold.of(request.client());
        hold.turn = request.isRetry() ? hold.turn : ++turns;
        if (!hold.throttled) {
            waiting.add(request.client());
            hold.setThrottled(true);
        }
        progress.requestRound();
        return Rejection.POSTPONED;
    }

    /** A blocking command is exempt, because it would lose its place among the waiters of its key. */
    private boolean exceedsLimit(Request request) {
        return progress.unconfirmedBytes() >= MAX_UNCONFIRMED_BYTES
                && !request.command().has(CommandFlag.BLOCKING)
                && (ReplyHold.of(request.client()).isHolding()
                        || request.isRetry()
                        || request.lengthBytes() > SMALL_WRITE_BYTES);
    }

    /** A transaction waits at its {@code EXEC}. A blocked client is served together with the write that wakes it. */
    private boolean mayWait(Request request) {
        Command command = request.command();
        return request.caller().kind() == Caller.Kind.CLIENT
                && request.caller().canBlock()
                && HeldReplies.usesData(command)
                && (!command.has(CommandFlag.BLOCKING)
                        || !request.isRetry()
                        || ReplyHold.of(request.client()).throttled)
                && (command.trait == CommandTrait.EXEC || !request.session().inTransaction())
                && progress.isMaster();
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Drops the writes of clients that have left, and rejects all writes once they have waited too long. */
    public void onTick() {
        dropAbandoned(progress.waitedMs());
        if (progress.waitedMs() >= HeldReplies.MAX_WAIT_MS) {
            retryAll(0);
        }
    }

    private void dropAbandoned(long waitedMs) {
        for (Connection client : waiting) {
            if (waitedMs >= HALF_CLOSE_MS && client.hasInputEnded() && isPostponed(client)) {
                client.closeAfterReply();
                blockedClients.end(client);
            }
        }
        waiting.removeIf(client -> client.closed || client.isClosing());
    }

    /**
     * Checks the writes again at the end of the iteration.
     *
     * @param waitedMs the time for which no round has completed until now
     */
    public void retryAll(long waitedMs) {
        if (waiting.isEmpty()) {
            return;
        }
        dropAbandoned(waitedMs);
        waiting.sort(Comparator.comparingLong(client -> ReplyHold.of(client).turn));
        for (Connection client : waiting) {
            ReplyHold.of(client).setThrottled(false);
            BlockingState state = client.blocking;
            if (state != null && isPostponed(client)) {
                state.unread = true; // for the monitors
                blockedClients.scheduleRetry(state);
            } else {
                client.removeIfDone();
            }
        }
        waiting.clear();
    }

    private static boolean isPostponed(Connection client) {
        return client.blocking != null && client.blocking.cause == BlockingState.Cause.PAUSE;
    }
}
