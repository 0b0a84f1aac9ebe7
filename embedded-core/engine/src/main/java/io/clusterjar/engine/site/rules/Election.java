package io.clusterjar.engine.site.rules;

import io.clusterjar.engine.site.rules.PollResult.NoReport;
import io.clusterjar.engine.site.rules.PollResult.Report;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whom a copy follows, and when it stands for election. A wrong decision costs time but no confirmed write.
 *
 * <p>A replica polls its master. Without a master that makes progress, it polls all copies, and its own {@link PreVote}
 * supports those that answer. A copy stands once it has enough support. It then still needs the promises that {@link
 * MasterRules} demands. A master that one copy cannot reach thus stays while the others follow it.
 */
public final class Election {
    /** The node timeouts for which a candidate is left to collect its promises. */
    static final int CANDIDATE_PATIENCE = 2;
    /** Leaves time for the ten round trips of a replica's handshake on a slow link. */
    static final int RECONNECT_TICKS = 15 * Polls.TICKS_PER_SECOND;

    /** The node timeouts for which a shard must have a majority before a failure to feed it is forgotten. */
    static final int RECOVERY_TIMEOUTS = 12;

    private final Copy copy;
    private final MasterRules master;
    private final ElectionPorts ports;
    private final Polls polls;
    private final RestartHold hold;
    private final Candidacy candidacy;

    private long ticks;
    /** The master of this replica at the last tick. */
    private @Nullable String masterId;
    /** True if the shard has a master that makes progress, or a candidate that may yet win. */
    private boolean led;

    private boolean majority;
    private long changedTick;
    private Ballot latestCandidate = Ballot.NONE;
    private long candidateTick;
    private long stalledTicks;

    /** The time for which the replicas of this master could have connected, and no majority has received data. */
    private long unfedTicks;

    /**
     * Positive if this copy has reached a majority as a master, but could not feed it. It then replaces no other master,
     * so a fault that all copies share gives each one turn.
     */
    private long unfitTicks;

    /** A master that has been out of reach can be stalled for lack of this replica, which first tries to follow it. */
    private long patientUntilTick;

    private long unacknowledgedTicks;
    private boolean wasLinkUp;

    public Election(Copy copy, MasterRules master, ElectionPorts ports) {
        this.copy = copy;
        this.master = master;
        this.ports = ports;
        polls = new Polls(ports);
        hold = new RestartHold(copy, master, polls, ports);
        candidacy = new Candidacy(copy, master, ports);
    }

    public RestartHold hold() {
        return hold;
    }

    /** Forgets the other copies, because this node has left its shard. */
    public void reset() {
        polls.retain(List.of());
        hold.end();
        majority = false;
        unfitTicks = 0;
        latestCandidate = Ballot.NONE;
    }

    /** Returns true if this copy has or is a master that a majority follows. */
    public boolean hasMajority() {
        return majority;
    }

    /** Returns false for a restarted replica that has found no master that it may follow. */
    public boolean mayConnect() {
        PollResult result = masterResult();
        return !hold.isHeld()
                || result == NoReport.FOREIGN
                || (result instanceof Report report && hold.allowsFollowing(report.status()));
    }

    /**
     * Returns true if this replica has a running master that keeps no position. It must then give no pre-vote: a copy
     * that has yet to learn of that master would take this one for empty, and stand with older data.
     */
    public boolean hasForeignMaster() {
        PollResult result = masterResult();
        return result == NoReport.FOREIGN || (result == NoReport.PENDING && hasNoVote() && ports.isLinkUp());
    }

    public PreVote preVote() {
        List<String> supported = led || (ports.isMaster() && isLed())
                ? List.of()
                : polls.reports(copy.position()).stream()
                        .filter(report -> hold.allowsVote(report.position()))
                        .map(Report::id)
                        .toList();
        return new PreVote(ports.id(), ports.isMaster(), isStalled(), supported);
    }

    /** Does not wait for the next tick, or a master would support the very copy whose return has ended its stall. */
    private boolean isStalled() {
        return master.isActive()
                ? stalledTicks >= ports.nodeTimeoutTicks() && cannotConfirm()
                : ports.cannotStore() || unfitTicks > 0;
    }

    /** Progress means that data moves. A copy that only answers polls counts for the time that it needs to connect. */
    private boolean cannotConfirm() {
        return ports.cannotStore()
                || !isMajority(unfedTicks < ports.nodeTimeoutTicks() ? reached() : master.advancing());
    }

    private void checkProgress() {
        unfedTicks = master.isActive() && !isMajority(master.advancing()) && isMajority(reached()) ? unfedTicks + 1 : 0;
        stalledTicks = master.isActive() && cannotConfirm() ? stalledTicks + 1 : 0;
        boolean failsToFeed = unfedTicks > 0 && isStalled();
        unfitTicks = failsToFeed || (unfitTicks > 0 && !majority)
                ? (long) RECOVERY_TIMEOUTS * ports.nodeTimeoutTicks()
                : unfitTicks - 1;
    }

    private static boolean couldNotConnect(PollResult result) {
        return result instanceof Report report
                ? report.status().state() == CopyStatus.State.HELD
                : result != NoReport.PENDING;
    }

    public void onResult(String id, PollResult result) {
        if (result instanceof Report && couldNotConnect(polls.resultOf(id))) {
            unfedTicks = 0;
            if (id.equals(masterId)) {
                patientUntilTick = ticks + ports.nodeTimeoutTicks();
            }
        }
        polls.onResult(id, result);
        hold.onResult(id, result);
        if (result instanceof Report report && !CopyPosition.areUnrelated(report.position(), copy.position())) {
            if (ports.isMaster() && report.position() != null) {
                master.onPromise(report.status().promise());
            }
            if (report.status().offersTerm()) {
                noteCandidate(report.status().ballot());
                if (ports.isMaster() && !master.isActive()) { // it then follows a later candidate, or outbids it
                    master.onPromise(report.status().ballot());
                }
            }
        }
        if (id.equals(masterId) && result instanceof Report report && isFollowable(report) && !ports.isLinkUp()) {
            ports.connect();
        }
    }

    /** Handles the loss of a connection of {@link ElectionPorts#poll}, which says nothing about the other copy. */
    public void onDisconnected(String id) {
        polls.onDisconnected(id);
    }

    public void onTick() {
        ticks++;
        hold.onTick();
        noteCandidate(master.ballot());
        if (!Objects.equals(masterId, ports.masterId())) {
            onMasterChanged();
        }
        List<Report> reports = polls.reports(copy.position());
        boolean followed = master.isFollowed();
        checkProgress();
        boolean wasLed = led;
        led = isLed();
        Report leader = findLeader(reports);
        if (leader != null) {
            ports.follow(leader.status().ballot());
            onMasterChanged();
            led = true;
        }
        majority = followed
                || (masterResult() instanceof Report report
                        && report.isActive()
                        && report.status().moving().size() + 1 >= master.quorum());
        boolean calm = led
                && !hold.isHeld()
                && (ports.isMaster() ? followed && !master.awaitsFormerMembers() : ports.isLinkUp());
        changedTick = calm || led != wasLed ? ticks : changedTick;
        long periodTicks = calm ? ports.nodeTimeoutTicks() / 2 : Polls.backoffTicks(ticks - changedTick);
        if (mayStand()) {
            candidacy.onTick(
                    new Report(master.status(CopyStatus.State.REPLICA, false, 0), preVote()), reports, periodTicks);
        } else {
            candidacy.reset();
        }
        checkLink();
        polls.onTick(calm || hasNoVote() ? onlyMaster() : allCopies(reports), periodTicks);
    }

    /** Forgets the reports, which precede the news of this master. */
    private void onMasterChanged() {
        masterId = ports.masterId();
        polls.forgetReports();
        changedTick = ticks;
        unacknowledgedTicks = 0;
    }

    private void noteCandidate(Ballot ballot) {
        if (ballot.isAfter(latestCandidate)) {
            latestCandidate = ballot;
            candidateTick = ticks;
        }
    }

    private boolean mayYetWin(Ballot ballot) {
        return ballot.equals(latestCandidate)
                && ticks - candidateTick < (long) CANDIDATE_PATIENCE * ports.nodeTimeoutTicks();
    }

    private PollResult masterResult() {
        String id = ports.masterId();
        return id == null ? NoReport.UNREACHABLE : polls.resultOf(id);
    }

    private List<String> reached() {
        List<String> reached = new ArrayList<>(master.advancing());
        polls.reports(copy.position()).forEach(report -> reached.add(report.id()));
        return reached;
    }

    /** Returns true if this master and these copies are most of the members, and of the former ones that it awaits. */
    private boolean isMajority(List<String> others) {
        Term term = Objects.requireNonNull(copy.term());
        List<String> copies = new ArrayList<>(others);
        copies.add(ports.id());
        return Term.hasMajority(term.members(), copies, master.lost())
                && (!master.awaitsFormerMembers() || Term.hasMajority(term.former(), copies, master.lost()));
    }

    private boolean isLed() {
        PollResult result = masterResult();
        if (ports.isMaster()) {
            return master.isActive() && !isStalled();
        } else if (result instanceof Report report) {
            return isFollowable(report) && (makesProgress(report) || (report.isActive() && ticks < patientUntilTick));
        }
        return result != NoReport.UNREACHABLE && result != NoReport.LOADING;
    }

    private boolean makesProgress(Report report) {
        return report.isActive()
                ? !report.vote().stalled()
                : mayYetWin(report.status().ballot());
    }

    private boolean isFollowable(Report report) {
        CopyStatus offer = report.status();
        CopyPosition own = copy.position();
        if (!offer.offersTerm() || !hold.allowsFollowing(offer)) {
            return false;
        } else if (own == null || CopyPosition.areUnrelated(own, offer.position())) {
            return true;
        }
        return report.isActive() // its position has advanced since the report
                ? !own.ballot().replaces(offer.ballot())
                : own.ballot().equals(offer.ballot())
                        || copy.promise().equals(offer.ballot()) // its first writes can precede its term
                        || (!CopyPosition.isNewer(own, offer.position())
                                && !copy.promise().isAfter(offer.ballot()));
    }

    /** Returns the master that this copy should follow instead of its own, or null. */
    private @Nullable Report findLeader(List<Report> reports) {
        if (hasNoVote() || (led && !ports.isMaster() && !(masterResult() instanceof Report))) {
            return null;
        }
        Ballot own = master.ballot();
        Report best = null;
        for (Report report : reports) {
            boolean preferable = report.status().ballot().isAfter(own)
                    || (report.isActive() && !master.isActive() && !mayYetWin(own));
            if (preferable && isFollowable(report) && (best == null || isBetter(report, best))) {
                best = report;
            }
        }
        return best != null && !best.id().equals(masterId) && (!led || makesProgress(best)) ? best : null;
    }

    private boolean isBetter(Report one, Report other) {
        return makesProgress(one) == makesProgress(other)
                ? one.status().ballot().isAfter(other.status().ballot())
                : makesProgress(one);
    }

    /** Returns true for a replica without a position, which only follows the master that it was given. */
    private boolean hasNoVote() {
        return !ports.isMaster() && copy.term() == null;
    }

    private boolean mayStand() {
        return !led && !hasNoVote() && master.ballot().equals(Ballot.NONE) && hold.allowsVote(copy.position());
    }

    /** Replaces a link over which the master gets no acknowledgement although it answers. */
    private void checkLink() {
        if (ports.isLinkUp() && !wasLinkUp) { // the time of its resync does not count against a new link
            unacknowledgedTicks = Math.min(0, unacknowledgedTicks);
        }
        wasLinkUp = ports.isLinkUp();
        if (!(masterResult() instanceof Report report)
                || report.status().moving().contains(ports.id())) {
            unacknowledgedTicks = 0;
        } else if (++unacknowledgedTicks > ports.nodeTimeoutTicks()) {
            unacknowledgedTicks -= RECONNECT_TICKS;
            ports.reconnect();
        }
    }

    private List<String> onlyMaster() {
        return masterId == null ? List.of() : List.of(masterId);
    }

    /** Includes the members of later terms, which a copy that has been away does not know. */
    private List<String> allCopies(List<Report> reports) {
        Set<String> ids = new LinkedHashSet<>(onlyMaster());
        CopyPosition own = copy.position();
        if (own != null) {
            ids.addAll(own.term().everyMember());
        }
        for (Report report : reports) {
            CopyPosition position = report.position();
            if (position != null && CopyPosition.isNewer(position, own)) {
                ids.addAll(position.term().everyMember());
            }
        }
        ids.addAll(ports.routedCopies());
        ids.remove(ports.id());
        return ids.stream().limit(Polls.MAX_PEERS).toList();
    }
}
