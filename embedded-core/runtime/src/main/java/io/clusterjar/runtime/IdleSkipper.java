package io.clusterjar.runtime;

/**
 * Decides when one clock advance skips idle time. Used at safepoints.
 *
 * <pre>
 * start, or a change                                       deadline
 * |--- settling ---|- margin -|.....skipped.....|- margin -|- margin -|.....skipped.....|- margin -| target
 * </pre>
 *
 * <p>The deployment has <em>settled</em> once its state has not changed for the nodes' longest timeout. It is
 * <em>quiet</em> while no observable event occurs. A skip requires both, and ends a margin before the next deadline.
 */
final class IdleSkipper {
    /** The time played before and after each deadline, so that crons and replication act as without a skip. */
    static final long MARGIN_NS = 2_000_000_000L;

    private static final long SAMPLE_INTERVAL_NS = 1_000_000_000L;
    /** Bounds the back-off between searches for the next deadline, which may cost more than a second of heartbeats. */
    private static final long MAX_SEARCH_INTERVAL_NS = 16_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    private final IdleState state;
    private final long targetNs;
    private long nextSampleNs;
    private boolean sampled;
    private long version;
    private long changedAtNs;
    private long activity;
    private long nextSearchNs;
    private long searchIntervalNs = SAMPLE_INTERVAL_NS;
    /** The next deadline that the previous search found, or 0 if an event has occurred since. */
    private long quietUntilNs;

    IdleSkipper(IdleState state, long startNs, long targetNs) {
        this.state = state;
        this.targetNs = targetNs;
        this.nextSampleNs = startNs;
    }

    /** Returns true if an advance is long enough to contain a skip. */
    static boolean isWorthwhile(long durationNs) {
        return durationNs > 2 * MARGIN_NS + SAMPLE_INTERVAL_NS;
    }

    /** Records that another thread had access to the nodes. */
    void onYield() {
        quietUntilNs = 0;
    }

    /** Skips if possible, and returns true if it did. Called with all loops idle. */
    boolean trySkip(long nowNs) {
        if (nowNs < nextSampleNs) {
            return false;
        }
        if (targetNs - nowNs <= MARGIN_NS) {
            nextSampleNs = NEVER;
            return false;
        }
        nextSampleNs = nowNs + SAMPLE_INTERVAL_NS;
        sample(nowNs);
        return nowNs >= nextSearchNs && hasSettled(nowNs) && skipIfQuiet(nowNs);
    }

    private void sample(long nowNs) {
        long currentVersion = state.version();
        if (!sampled || currentVersion != version) {
            sampled = true;
            version = currentVersion;
            changedAtNs = nowNs;
            quietUntilNs = 0;
        }
        long currentActivity = state.activity();
        if (currentActivity != activity) {
            activity = currentActivity;
            quietUntilNs = 0;
        }
    }

    private boolean hasSettled(long nowNs) {
        long missingNs = state.settlingNs() - (nowNs - changedAtNs);
        if (missingNs > 0) {
            // Recheck before the end: healing a fault or changing a timeout can shorten the settling.
            nextSearchNs = nowNs + Math.min(missingNs, MAX_SEARCH_INTERVAL_NS);
            quietUntilNs = 0;
        }
        if (missingNs > targetNs - nowNs) { // cannot settle in this advance, so sampling would be wasted
            nextSampleNs = nextSearchNs;
            sampled = false;
        }
        return missingNs <= 0;
    }

    /** Skips only on the second of two searches with no event between them, so that earlier events have completed. */
    private boolean skipIfQuiet(long nowNs) {
        long idleNs = Math.min(state.idleNs(), targetNs - nowNs);
        long periodNs = state.periodNs();
        long skipNs = (idleNs - MARGIN_NS) / periodNs * periodNs;
        boolean wasQuiet = nowNs < quietUntilNs;
        quietUntilNs = 0;
        if (skipNs <= 0) {
            nextSearchNs = nowNs + Math.max(idleNs, searchIntervalNs);
            searchIntervalNs = Math.min(2 * searchIntervalNs, MAX_SEARCH_INTERVAL_NS);
            return false;
        }
        if (!wasQuiet) {
            quietUntilNs = nowNs + idleNs;
            nextSearchNs = nowNs + MARGIN_NS + state.networkSettlingNs();
            return false;
        }
        state.skip(skipNs);
        searchIntervalNs = SAMPLE_INTERVAL_NS;
        nextSearchNs = nowNs + idleNs;
        return true;
    }
}
