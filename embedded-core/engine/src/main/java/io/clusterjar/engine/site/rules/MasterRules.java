package io.clusterjar.engine.site.rules;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.site.rules.Answer.Follow;
import io.clusterjar.engine.site.rules.Answer.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The master's side of the rules. A candidate begins a term once enough members have promised to follow it and have
 * shown that their data is not newer. Only then does it serve clients and replicas.
 */
public final class MasterRules implements Quorum {
    /** The replication stream of a master. */
    public interface Feed {
        long offset();

        /** Returns the offset up to which the master has fsynced. */
        long fsyncedOffset();

        /** Appends the master's position, for {@link ReplicaRules#onTerm}. */
        void sendTerm(CopyPosition position);

        /** Appends a request for an fsync and an {@link Ack}. */
        void sendFsync();

        /** Accepts the replicas that have been admitted. */
        void onBegun(Term term);

        /** Closes the links of all replicas, because the term or the proposal has ended. */
        void onEnded(boolean served);
    }

    private final Copy copy;
    private final Feed feed;
    private final int siteCopies;
    private final Predicate<InjectedBug> bugs;
    private final Followers followers = new Followers();
    /** The copies that have promised to follow {@link #ballot}. */
    private final Set<String> witnesses = new TreeSet<>();

    private List<String> lost = List.of();
    /** The term that this master serves or proposes. */
    private Ballot ballot = Ballot.NONE;
    /** The latest promise of another copy that has ended a term or a proposal of this master. */
    private Ballot contested = Ballot.NONE;

    private boolean active;
    private long fsyncOffset = -1;

    public MasterRules(Copy copy, Feed feed, int siteCopies, Predicate<InjectedBug> bugs) {
        this.copy = copy;
        this.feed = feed;
        this.siteCopies = siteCopies;
        this.bugs = bugs;
    }

    @Override
    public boolean isActive() {
        return active;
    }

    /** Returns the term that this master serves or proposes, or {@link Ballot#NONE}. */
    public Ballot ballot() {
        return ballot;
    }

    /** Returns the ballot that a proposal must exceed. */
    public Ballot latestPromise() {
        return contested.isAfter(copy.promise()) ? contested : copy.promise();
    }

    public List<String> lost() {
        return lost;
    }

    /** Takes the members whose disks are gone. The rules trust this. */
    public void setLost(List<String> ids) {
        lost = ids;
    }

    /** Ends the term, because this node has changed its role or its shard. */
    public void reset() {
        stop();
        contested = Ballot.NONE;
    }

    private void stop() {
        boolean served = active;
        active = false;
        ballot = Ballot.NONE;
        followers.clear();
        witnesses.clear();
        fsyncOffset = -1;
        feed.onEnded(served);
    }

    /** Returns the ballot that the node {@code id} would propose in an epoch. */
    public Ballot nextBallot(String id, long epoch) {
        Term last = copy.term();
        Ballot first = new Ballot(epoch, id, 1);
        return last != null && last.ballot().hasMasterOf(first) ? last.ballot().next() : first;
    }

    /** Ends any term, and proposes another unless a known promise rules it out. The node has no link to a master. */
    public void propose(String id, long epoch) {
        stop();
        Ballot next = nextBallot(id, epoch);
        if (next.isAfter(copy.promise()) && !contested.isAfter(next)) {
            ballot = next;
            witnesses.add(id);
        }
    }

    /** Begins the proposed term if that is safe. */
    public void tryToBegin() {
        Term last = copy.term();
        if (active
                || ballot.equals(Ballot.NONE)
                || (last != null
                        && !last.isCoveredBy(witnesses, lost)
                        && !bugs.test(InjectedBug.SITE_NEEDS_NO_WITNESS))) {
            return;
        }
        Term term = last == null
                ? new Term(ballot, ballot, List.of(ballot.master()), List.of())
                : new Term(last.origin(), ballot, last.members(), last.former());
        if (store(term)) {
            active = true;
            feed.onBegun(term);
        }
    }

    /** Stores a term before any replica or client sees it. */
    private boolean store(Term term) {
        CopyPosition before = copy.position();
        copy.moveTo(new CopyPosition(term, feed.offset()));
        if (!copy.sync()) {
            copy.moveTo(before);
            return false;
        }
        ballot = term.ballot();
        return true;
    }

    /** Ends the term or the proposal if another copy has made a later promise. Returns true if so. */
    boolean onPromise(Ballot promise) {
        if (!promise.isAfter(ballot)) {
            return false;
        }
        stop();
        contested = promise.isAfter(contested) ? promise : contested;
        return true;
    }

    /**
     * Admits a replica and returns null, or refuses it. Stops serving if the replica shows that this master is
     * outdated.
     */
    public @Nullable Refusal onFollow(long link, Follow request) {
        Ballot promise = request.promise();
        if (ballot.equals(Ballot.NONE)) {
            return Refusal.NO_TERM;
        } else if (CopyPosition.areUnrelated(request.position(), copy.position())) {
            return Refusal.OTHER_HISTORY;
        } else if (onPromise(promise)) {
            return Refusal.OLDER_TERM;
        } else if (CopyPosition.isNewer(request.position(), copy.position())
                && !bugs.test(InjectedBug.SITE_REPLACES_NEWER_DATA)) {
            if (active) {
                stop();
            }
            return Refusal.OLDER_DATA;
        } else if (!promise.equals(ballot) && !(active && promise.hasMasterOf(ballot))) {
            return Refusal.OTHER_TERM;
        }
        Term last = copy.term();
        if (request.position() != null && last != null && last.everyMember().contains(request.id())) {
            witnesses.add(request.id());
        }
        followers.add(link, request.id());
        return null;
    }

    /** Returns true if the replica of a link was admitted since the last proposal. Only then may it get data. */
    public boolean hasLink(long link) {
        return followers.has(link);
    }

    public void onClosed(long link) {
        followers.remove(link);
    }

    public void onAck(long link, Ack ack) {
        followers.onAck(link, ack, feed.offset(), fsyncOffset);
    }

    /** Records that a snapshot or a large command has advanced on a link. */
    public void onTransfer(long link) {
        followers.onTransfer(link);
    }

    public void onTick() {
        followers.onTick();
    }

    /** Begins to replace the members, unless the term {@code expected} has ended. Returns false if the disk fails. */
    public boolean changeMembers(Ballot expected, List<String> members) {
        Term term = served();
        return term == null
                || term.isChanging()
                || !term.ballot().equals(expected)
                || store(new Term(term.origin(), ballot.next(), members, term.members()));
    }

    /** Completes a change of the members, and sends the term to the replicas that lack it. */
    public void advance() {
        Term term = served();
        if (term == null) {
            return;
        }
        if (term.isChanging() && isCommitted(0)) { // after a failure of the disk, the next call retries
            store(new Term(term.origin(), ballot.next(), term.members(), List.of()));
        }
        if (followers.pollUninformed(ballot)) {
            feed.sendTerm(Objects.requireNonNull(copy.position()));
        }
    }

    @Override
    public void requestFsync(long offset) {
        if (offset > fsyncOffset) {
            fsyncOffset = offset;
            feed.sendFsync();
        }
    }

    private @Nullable Term served() {
        return active ? copy.term() : null;
    }

    /** Returns the copies that have fsynced the term, and the stream up to an offset. */
    private List<String> stored(long offset) {
        List<String> copies = followers.stored(ballot, offset);
        return offset == 0 || feed.fsyncedOffset() >= offset ? withMaster(copies) : copies;
    }

    private List<String> withMaster(List<String> copies) {
        copies.add(ballot.master());
        return copies;
    }

    /** Returns true if no later term can begin without the current members. */
    private boolean isEstablished() {
        Term term = served();
        return term != null && (!term.isChanging() || Term.hasMajority(term.former(), stored(0), lost));
    }

    @Override
    public boolean isConfirmed(long offset) {
        return isEstablished() && countStored(offset) >= quorum();
    }

    /** Like {@link #isConfirmed}, but does not ask for more copies than the shard has members. */
    public boolean isCommitted(long offset) {
        return isEstablished() && Term.hasMajority(members(), stored(offset), lost);
    }

    @Override
    public boolean isAcknowledged(long offset) {
        return isEstablished() && countMembers(withMaster(followers.received(ballot, offset))) >= quorum();
    }

    /** Returns true if enough members to confirm a write have acknowledged this master in the last seconds. */
    public boolean isFollowed() {
        return active && countMembers(withMaster(followers.moving())) >= quorum();
    }

    /** Returns the replicas that acknowledge the stream, or whose transfer advances. */
    List<String> advancing() {
        return followers.advancing();
    }

    /** Returns true while this master confirms nothing, because too few former members have stored a change. */
    boolean awaitsFormerMembers() {
        return active && !isEstablished();
    }

    @Override
    public int countStored(long offset) {
        return countMembers(stored(offset));
    }

    private int countMembers(List<String> copies) {
        int count = 0;
        for (String member : members()) {
            count += copies.contains(member) ? 1 : 0;
        }
        return count;
    }

    private List<String> members() {
        Term term = copy.term();
        return term == null ? List.of() : term.members();
    }

    @Override
    public int quorum() {
        return bugs.test(InjectedBug.SITE_CONFIRMS_ALONE)
                ? 1
                : Math.max(siteCopies, members().size()) / 2 + 1;
    }

    public CopyStatus status(CopyStatus.State state, boolean blocked, long clockMs) {
        return new CopyStatus(
                state,
                ballot,
                latestPromise(),
                copy.position(),
                lost,
                followers.current(ballot),
                followers.moving(),
                blocked,
                clockMs);
    }
}
