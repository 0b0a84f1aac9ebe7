package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import java.util.Arrays;
import java.util.List;

/** The clients that wait for a key with a timeout, and so expect an empty reply. For cleanups, at a safepoint. */
public final class Polls {
    private final Engine engine;

    public Polls(Engine engine) {
        this.engine = engine;
    }

    /** Returns the IDs of the clients that poll a key of this name. */
    public List<Long> clientsOf(byte[] key) {
        return all().stream()
                .filter(state -> Arrays.stream(state.keys).anyMatch(name -> Arrays.equals(name.key(), key)))
                .map(state -> state.client.id())
                .toList();
    }

    /** Returns the number that the next blocking command gets. */
    public long nextSequence() {
        return engine.blockedClients().nextSequence();
    }

    /**
     * Times out the polls that delay another request of their client, and the pops and group reads from the given
     * number on. Repeats that for the requests that the node has already received.
     *
     * @return true if a poll has ended
     */
    public boolean timeOutLate(long fromSequence) {
        boolean hasEnded = false;
        while (true) {
            List<BlockingState> late =
                    all().stream().filter(state -> isLate(state, fromSequence)).toList();
            if (late.isEmpty()) {
                return hasEnded;
            }
            late.forEach(state -> engine.blockedClients().unblock(state.client, false));
            engine.endIteration();
            hasEnded = true;
        }
    }

    private static boolean isLate(BlockingState state, long fromSequence) {
        boolean takesData = state.command != null && state.command.has(CommandFlag.WRITE);
        return state.client.parser.pendingBytes() > 0 || (takesData && state.sequence >= fromSequence);
    }

    private List<BlockingState> all() {
        return engine.blockedClients().all().stream()
                .filter(state ->
                        state.cause == BlockingState.Cause.KEYS && state.timeoutAtMs != BlockingState.NO_DEADLINE)
                .toList();
    }
}
