package io.clusterjar.api.skipping;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The rounds of a scenario. A round sends commands, injects or heals one fault, advances the clock and inspects the
 * nodes. Times are milliseconds since the start of the first round.
 */
final class Schedule {
    /** Rounds and timed faults last whole slots, plus less than a second that varies the phase of the crons. */
    static final long SLOT_MS = 60_000;

    static final long FAULT_DELAY_MS = 500;
    static final int MAX_SKEW_MS = 4000;

    private static final int HOURS_EVERY_SEEDS = 500;
    private static final int SLOTS_IN_TWO_HOURS = 120;

    enum Action {
        NONE,
        HEAL,
        CRASH,
        POWER_LOSS,
        RESTART,
        PAUSE,
        TIMED_PAUSE,
        CLIENT_PAUSE,
        PARTITION,
        CUT_REPLICATION,
        LATENCY,
        SKEW;

        boolean lastsUntilHealed() {
            return switch (this) {
                case NONE, HEAL, RESTART, TIMED_PAUSE, CLIENT_PAUSE -> false;
                case CRASH, POWER_LOSS, PAUSE, PARTITION, CUT_REPLICATION, LATENCY, SKEW -> true;
            };
        }
    }

    /** A round. {@code pauseMs} is the length of a timed fault. */
    record Round(long startMs, long endMs, Action action, long pauseMs) {}

    private final List<Round> rounds = new ArrayList<>();
    private final List<Long> disturbancesMs = new ArrayList<>();
    private final long reactionMs;

    Schedule(long seed, DeploymentKind kind, Random random) {
        reactionMs = kind.reactionMs;
        int count = 2 + random.nextInt(2);
        int longRound = seed % HOURS_EVERY_SEEDS == HOURS_EVERY_SEEDS - 1 ? random.nextInt(count) : -1;
        long startMs = 0;
        Action action = Action.NONE;
        for (int i = 0; i < count; i++) {
            action = nextAction(action, random);
            int slots = i == longRound ? SLOTS_IN_TWO_HOURS : 2 + random.nextInt(4) / 3;
            long pauseMs = (1 + random.nextInt(slots - 1)) * SLOT_MS;
            Round round = new Round(startMs, startMs + slots * SLOT_MS + random.nextInt(1000), action, pauseMs);
            rounds.add(round);
            if (action != Action.NONE && action != Action.CLIENT_PAUSE) {
                disturbancesMs.add(startMs + FAULT_DELAY_MS);
            }
            if (action == Action.TIMED_PAUSE) {
                disturbancesMs.add(startMs + FAULT_DELAY_MS + pauseMs);
            }
            startMs = round.endMs();
        }
    }

    /**
     * Picks an action. Only a replication cut overlaps with another fault: the master then crashes, and the age of the
     * replica's data decides whether it is promoted.
     */
    private static Action nextAction(Action previous, Random random) {
        if (previous == Action.CUT_REPLICATION && random.nextBoolean()) {
            return Action.CRASH;
        }
        if (previous.lastsUntilHealed()) {
            return Action.HEAL;
        }
        Action action = Action.values()[random.nextInt(Action.values().length)];
        return action == Action.HEAL ? Action.NONE : action;
    }

    List<Round> rounds() {
        return rounds;
    }

    /** Returns the time of the fault or heal to which the deployment may still be reacting, or -1. */
    long disturbanceAt(long timeMs) {
        for (long startMs : disturbancesMs) {
            if (timeMs >= startMs && timeMs <= startMs + reactionMs) {
                return startMs;
            }
        }
        return -1;
    }

    /**
     * Returns a delay that ends outside every reaction, even on a skewed clock, and possibly after the last round.
     * Within a reaction, random jitter would decide whether the old or the new master handles the deadline.
     */
    long randomDelayMs(long nowMs, Random random) {
        long rangeMs = rounds.get(rounds.size() - 1).endMs() + SLOT_MS - nowMs;
        long marginMs = MAX_SKEW_MS + 1000;
        while (true) {
            long delayMs = marginMs + random.nextLong(rangeMs);
            if (disturbanceAt(nowMs + delayMs - marginMs) < 0 && disturbanceAt(nowMs + delayMs + marginMs) < 0) {
                return delayMs;
            }
        }
    }
}
