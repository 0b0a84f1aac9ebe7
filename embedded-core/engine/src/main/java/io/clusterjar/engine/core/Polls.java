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

    /** Makes the polls that begin from now on count as late. */
    public void onFault() {
        engine.blockedClients().onDisruption();
    }

    /** Makes no poll count as late until the next fault. */
    public void forgetFaults() {
        engine.blockedClients().firstLateSequence = Long.MAX_VALUE;
    }

    /**
     * Times out the polls that delay another request of their client, and the pops and group reads that began after a
     * fault. Repeats that for the requests that the node has already received.
     *
     * @return true if a poll has ended
     */
    public boolean timeOutLate() {
        boolean hasEnded = false;
        while (true) {
            List<BlockingState> late = all().stream().filter(this::isLate).toList();
            if (late.isEmpty()) {
                return hasEnded;
            }
            late.forEach(state -> engine.blockedClients().unblock(state.client, false));
            engine.endIteration();
            hasEnded = true;
        }
    }

    private boolean isLate(BlockingState state) {
        boolean takesData = state.command != null && state.command.has(CommandFlag.WRITE);
        return state.client.parser.pendingBytes() > 0
                || (takesData && state.sequence >= engine.blockedClients().firstLateSequence);
    }

    private List<BlockingState> all() {
        return engine.blockedClients().all().stream()
                .filter(state ->
                        state.cause == BlockingState.Cause.KEYS && state.timeoutAtMs != BlockingState.NO_DEADLINE)
                .toList();
    }
}
