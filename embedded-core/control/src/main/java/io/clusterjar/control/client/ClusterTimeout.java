package io.clusterjar.control.client;

import io.clusterjar.ClusterClock;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The reply timeout of one connection to a deployment. It does not depend on the machine's load: a reply counts as
 * missing only if {@link #REPLY_TIMEOUT} of cluster time has passed, or the clock is frozen, and the nodes have also
 * finished all work that is due. The connection of a {@link Pacer} waits for cluster time only.
 */
final class ClusterTimeout implements SocketConnection.Watchdog {
    /** The cluster time that a reply may take. It equals the default timeout of Jedis. */
    static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

    /** The real time between two checks. */
    static final int POLL_MS = 10;

    /** How often the nodes must be idle without a reply. A new connection needs one round to be accepted. */
    private static final int IDLE_ROUNDS = 3;

    private final ClusterClock clock;
    private final Duration realTimeLimit;
    private final @Nullable Pacer pacer;
    private Instant sentAt = Instant.EPOCH;
    private long sentAtNs;
    private int idleRounds;
    private int earlyRounds;
    private boolean runsScript;

    /** Creates a timeout that ends the wait after {@code realTimeLimit} even if the nodes are never idle. */
    ClusterTimeout(RedisDeployment deployment, Duration realTimeLimit, @Nullable Pacer pacer) {
        this.clock = deployment.clock();
        this.realTimeLimit = realTimeLimit;
        this.pacer = pacer;
    }

    /** Waits for {@link #REPLY_TIMEOUT} of real time from now on, because a node that runs a script can appear idle. */
    void expectScript() {
        runsScript = true;
    }

    @Override
    public void onWait() {
        sentAt = clock.now();
        sentAtNs = System.nanoTime();
        onData();
    }

    @Override
    public void onData() {
        idleRounds = 0;
        earlyRounds = 0;
    }

    @Override
    public void onSilence(SocketTimeoutException timeout) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the request was cancelled");
        }
        if (pacer != null && !pacer.isStopped() && clock.now().isBefore(sentAt.plus(REPLY_TIMEOUT))) {
            sentAtNs = System.nanoTime();
            allowNextStep(pacer);
            return;
        }
        Duration real = Duration.ofNanos(System.nanoTime() - sentAtNs);
        if (real.compareTo(realTimeLimit) > 0) {
            throw new SocketTimeoutException("no reply within " + realTimeLimit.toSeconds() + "s");
        }
        if (runsScript && real.compareTo(REPLY_TIMEOUT) < 0) {
            return;
        }
        boolean frozen = clock.isFrozen() && !runsScript && clock.now().isBefore(sentAt.plus(REPLY_TIMEOUT));
        if (frozen || real.compareTo(REPLY_TIMEOUT) >= 0 || !clock.now().isBefore(sentAt.plus(REPLY_TIMEOUT))) {
            if (idleRounds++ == IDLE_ROUNDS) {
                throw new SocketTimeoutException(
                        frozen
                                ? "no reply while the clock is frozen"
                                : "no reply within " + REPLY_TIMEOUT.toSeconds() + "s");
            }
            finishDueWork();
        }
    }

    /** Lets a waiting advance continue once it is certain that the reply needs more cluster time. */
    private void allowNextStep(Pacer waiting) throws IOException {
        if (!waiting.isAwaited()) {
            return;
        }
        if (earlyRounds < IDLE_ROUNDS) {
            earlyRounds++;
            finishDueWork();
        } else {
            waiting.confirm(waiting.step());
        }
    }

    private void finishDueWork() throws IOException {
        try {
            // Unlike an advance by zero, this also waits for background tasks, such as TLS handshakes and fsync.
            clock.advanceUntil(() -> false, Duration.ofNanos(1));
        } catch (IllegalStateException e) { // the deployment is closed, or linked to a real server
            throw new IOException("no reply in time", e);
        }
    }
}
