package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.protocol.Args;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The propagation buffer for one execution unit: a command, transaction or script. A single command is propagated as it
 * is; several are wrapped in {@code MULTI} and {@code EXEC}.
 */
final class Propagation {
    /** Marks a command that needs no {@code SELECT}. */
    static final int NO_DATABASE = -1;

    /** A unit's writes exist twice while they are copied to the replication stream. */
    private static final int COPIES = 2;
    /** Overhead per buffered command. */
    private static final int CALL_BYTES = 40;

    private static final Args MULTI = word("MULTI");
    private static final Args EXEC = word("EXEC");

    private Feed[] feeds = {};
    private List<Args> gathered = new ArrayList<>();
    /** The buffered commands of a suspended unit. */
    private @Nullable List<Args> suspended;

    private int[] suspendedTargets = {};
    private long suspendedBytes;
    private long gatheredBytes;
    /** The buffer size at which memory is checked again. */
    private long roomBytes = Memory.SMALL_BYTES;

    /** For each buffered command: {@code database << 2 | target flags}. */
    private int[] targets = new int[8];

    private int audience = Feed.ALL;
    private boolean fed;
    private boolean muted;

    private static Args word(String word) {
        return Args.of(word.getBytes(StandardCharsets.US_ASCII));
    }

    void add(Feed feed) {
        feeds = Arrays.copyOf(feeds, feeds.length + 1);
        feeds[feeds.length - 1] = feed;
    }

    void mute(boolean wanted) {
        muted = wanted;
    }

    /** Returns true if there is enough memory to buffer further commands. */
    boolean hasRoom(Memory memory) {
        if (gatheredBytes > roomBytes) {
            if (!memory.keeps(gatheredBytes * COPIES)) {
                return false;
            }
            roomBytes = gatheredBytes + gatheredBytes / 4;
        }
        return true;
    }

    private void nothingGathered() {
        gatheredBytes = 0;
        roomBytes = Memory.SMALL_BYTES;
    }

    private boolean isIdle() {
        if (muted) {
            return true;
        }
        for (Feed feed : feeds) {
            if (hears(feed, audience)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hears(Feed feed, int audience) {
        return !feed.isIdle() && (audience == Feed.ALL || (feed.kind() & audience) != 0);
    }

    private void feed(int database, Args words, int to) {
        fed = true;
        for (Feed feed : feeds) {
            if (hears(feed, to)) {
                feed.feed(database, words);
            }
        }
    }

    /** Restricts subsequent commands to the given {@link Feed} flags. */
    void audience(int wanted) {
        audience = wanted;
    }

    /** Buffers a command. The arguments must not change afterwards. */
    void add(int database, Args words) {
        if (isIdle()) {
            return;
        }
        int at = gathered.size();
        if (at == targets.length) {
            targets = Arrays.copyOf(targets, at * 2);
        }
        targets[at] = database << 2 | audience;
        gathered.add(words);
        gatheredBytes += words.buffer().length + CALL_BYTES;
    }

    /** Adds the last command and ends the unit. The arguments are not retained. */
    void addLast(int database, Args words) {
        if (!gathered.isEmpty()) {
            add(database, words);
            end(true);
        } else if (!isIdle()) {
            feed(database, words, audience);
        }
    }

    /** Returns true if anything was propagated since the last call. */
    boolean takeFed() {
        boolean was = fed;
        fed = false;
        return was;
    }

    /** Ends the unit and propagates its commands. */
    void end(boolean atomically) {
        int count = gathered.size();
        if (count == 0) {
            return;
        }
        boolean wrapped = atomically && count > 1;
        if (wrapped) {
            feed(NO_DATABASE, MULTI, Feed.ALL);
        }
        for (int i = 0; i < count; i++) {
            feed(targets[i] >> 2, gathered.get(i), targets[i] & Feed.ALL);
        }
        if (wrapped) {
            feed(NO_DATABASE, EXEC, Feed.ALL);
        }
        gathered.clear();
        nothingGathered();
    }

    /** Sets the unit's commands aside until {@link #resume}. */
    void suspend() {
        suspended = gathered;
        suspendedTargets = targets;
        suspendedBytes = gatheredBytes;
        gathered = new ArrayList<>();
        nothingGathered();
        targets = new int[8];
    }

    /** Restores the commands of the suspended unit. */
    void resume() {
        List<Args> before = suspended;
        if (before != null) {
            end(false);
            gathered = before;
            targets = suspendedTargets;
            gatheredBytes = suspendedBytes;
            suspended = null;
        }
    }

    boolean isSuspended() {
        return suspended != null;
    }

    /** Returns true if a suspended unit has buffered commands. */
    boolean holdsBack() {
        return suspended != null && !suspended.isEmpty();
    }

    void forgetSuspended() {
        suspended = null;
    }

    /** Discards the current unit. */
    void forget() {
        gathered.clear();
        nothingGathered();
        fed = false;
    }

    /** Forwards bytes of the master's stream verbatim. */
    void relay(byte[] bytes, int offset, int length) {
        for (Feed feed : feeds) {
            feed.relay(bytes, offset, length);
        }
    }

    void lostTrack() {
        for (Feed feed : feeds) {
            feed.lostTrack();
        }
    }

    /** Propagates changes made outside commands, such as expiry, and flushes all targets. */
    void endOfTurn() {
        end(false);
        for (Feed feed : feeds) {
            feed.endOfTurn();
        }
    }
}
