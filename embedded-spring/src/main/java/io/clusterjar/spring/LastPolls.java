package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.recovery.BlockedPoll;
import io.clusterjar.frameworks.recovery.Polling;
import java.time.Duration;
import java.util.List;

/** Ends the polls that Spring leaves running when the application cancels, removes or stops a stream listener. */
final class LastPolls {
    /** Exceeds Spring's default poll timeout of 2s, because the polls of an external server cannot be ended. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    /** The wait for the other readers of the streams, which need not poll again. */
    private static final Duration OTHER_READERS_TIMEOUT = Duration.ofSeconds(1);

    private LastPolls() {}

    /**
     * Times out all polls of the listeners' streams, because a server does not show whose they are.
     *
     * @param knownReaders the number of other listeners that read these streams
     */
    static void end(List<StreamListenerTask> cancelled, long knownReaders, RedisDeployment deployment) {
        long others = Math.max(knownReaders, pollsOf(cancelled, deployment).size() - cancelled.size());
        Polling.atMost(END_TIMEOUT, "its cancelled stream listeners have ended", () -> {
            List<StreamListenerTask> active = cancelled.stream()
                    .filter(it -> it.isCancelled() && it.task().isActive())
                    .toList();
            pollsOf(active, deployment).forEach(BlockedPoll::timeOut);
            return active.isEmpty();
        });
        // A reader without a group misses the entries before its next poll.
        Polling.atMost(
                OTHER_READERS_TIMEOUT,
                "the other readers poll again",
                () -> pollsOf(cancelled, deployment).size() >= others);
    }

    private static List<BlockedPoll> pollsOf(List<StreamListenerTask> listeners, RedisDeployment deployment) {
        return listeners.stream()
                .flatMap(it -> BlockedPoll.of(it.key(), deployment).stream())
                .distinct()
                .toList();
    }
}
