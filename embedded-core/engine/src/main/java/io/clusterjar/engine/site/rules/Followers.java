package io.clusterjar.engine.site.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The progress of the replicas that a master has accepted, by the number of their link. */
final class Followers {
    /** The lag and the silence that a replica may have. It acknowledges once a second. */
    static final int MAX_LAG_TICKS = 40;

    /** The links in a row whose transfer counts as progress, although none of them has ended in an acknowledgement. */
    static final int MAX_TRANSFERS = 2;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private static final class Follower {
        final String id;
        Ballot durable = Ballot.NONE;
        Ballot announced = Ballot.NONE;
        long offset = -1;
        long fsyncedOffset = -1;
        long progressTick = NEVER;
        boolean transferring;

        /** The last tick at which the master had no more than this replica has now. */
        long currentTick = NEVER;
        /** The master's offsets at {@link #targetTick}. */
        long targetOffset;

        long targetFsyncOffset = -1;
        long targetTick = NEVER;

        Follower(String id) {
            this.id = id;
        }
    }

    private final Map<Long, Follower> followers = new LinkedHashMap<>();

    /** The transfers that each replica has begun since it last acknowledged new data. */
    private final Map<String, Integer> transfers = new HashMap<>();

    private long ticks;

    void add(long link, String id) {
        followers.put(link, new Follower(id));
    }

    boolean has(long link) {
        return followers.containsKey(link);
    }

    void remove(long link) {
        followers.remove(link);
    }

    void clear() {
        followers.clear();
        transfers.clear();
    }

    void onTick() {
        ticks++;
    }

    /**
     * Records an acknowledgement.
     *
     * @param masterOffset the end of the stream
     * @param fsyncOffset the offset up to which the master has asked for an fsync
     */
    void onAck(long link, Ack ack, long masterOffset, long fsyncOffset) {
        Follower follower = followers.get(link);
        if (follower == null) {
            return;
        }
        long offset = ack.offset();
        long fsynced = ack.fsyncedOffset();
        // The first acknowledgement of a link only repeats what the replica had before.
        if ((follower.offset >= 0 && offset > follower.offset) || offset >= masterOffset) {
            follower.progressTick = ticks;
            follower.transferring = false;
            transfers.remove(follower.id);
        }
        follower.durable = ack.term();
        follower.offset = offset;
        follower.fsyncedOffset = fsynced;
        if (offset >= follower.targetOffset && fsynced >= follower.targetFsyncOffset) {
            follower.currentTick = offset >= masterOffset && fsynced >= fsyncOffset ? ticks : follower.targetTick;
            follower.targetOffset = masterOffset;
            follower.targetFsyncOffset = fsyncOffset;
            follower.targetTick = ticks;
        }
    }

    /** Records that a replica has got further with a snapshot or a large command, which it cannot acknowledge yet. */
    void onTransfer(long link) {
        Follower follower = followers.get(link);
        if (follower == null) {
            return;
        }
        if (transfers.merge(follower.id, follower.transferring ? 0 : 1, Integer::sum) <= MAX_TRANSFERS) {
            follower.progressTick = ticks;
        }
        follower.transferring = true;
    }

    /** Returns true once if a replica that receives the stream has not been sent this term. */
    boolean pollUninformed(Ballot ballot) {
        boolean found = false;
        for (Follower follower : followers.values()) {
            if (follower.offset >= 0 && !follower.announced.equals(ballot)) {
                follower.announced = ballot;
                found = true;
            }
        }
        return found;
    }

    /** Returns the replicas that have fsynced the term, and the stream up to an offset. */
    List<String> stored(Ballot ballot, long offset) {
        return ids(follower -> follower.durable.equals(ballot) && follower.fsyncedOffset >= offset);
    }

    /** Returns the replicas that have fsynced the term, and have received the stream up to an offset. */
    List<String> received(Ballot ballot, long offset) {
        return ids(follower -> follower.durable.equals(ballot) && follower.offset >= offset);
    }

    List<String> current(Ballot ballot) {
        return ids(follower -> follower.durable.hasMasterOf(ballot) && ticks - follower.currentTick <= MAX_LAG_TICKS);
    }

    /** Returns the {@link #advancing} replicas that are past their snapshot. */
    List<String> moving() {
        return ids(follower -> follower.offset >= 0 && isAdvancing(follower));
    }

    /** Returns the replicas that have lately had all data, or have received more of it. */
    List<String> advancing() {
        return ids(this::isAdvancing);
    }

    private boolean isAdvancing(Follower follower) {
        return ticks - follower.progressTick <= MAX_LAG_TICKS;
    }

    private List<String> ids(Predicate<Follower> condition) {
        List<String> ids = new ArrayList<>();
        for (Follower follower : followers.values()) {
            if (condition.test(follower) && !ids.contains(follower.id) && ids.size() < 2 * Term.MAX_MEMBERS) {
                ids.add(follower.id);
            }
        }
        return ids;
    }
}
