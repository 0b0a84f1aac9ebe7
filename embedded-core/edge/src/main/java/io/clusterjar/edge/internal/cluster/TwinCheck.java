package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.election.Admission;
import io.clusterjar.engine.site.election.Presence;
import io.clusterjar.engine.site.election.Presence.State;
import io.clusterjar.internal.deployment.Server;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits the nodes of a machine unless another machine has <em>twins</em> of them: nodes with the same IDs, from a copy
 * of the directory. Used by one thread at a time.
 *
 * <p>The original is the twin at its home, or else the one that takes part already. A new address becomes the home
 * only when every node of the site answers, because until then the original may merely be switched off. If it returns,
 * the copy withdraws before the original is admitted. A copy stays one until its machine restarts.
 */
final class TwinCheck {
    /** The node timeouts for which a machine at a new address waits for a missing one, which may be the original. */
    static final int MOVE_PATIENCE = 1;

    /** The same if no other machine answers. */
    static final int LONE_MOVE_PATIENCE = 12;

    /** The node timeouts within which a twin withdraws, or gossip flags a former address. */
    private static final int TWIN_PATIENCE = 2;

    private final ClusterSettings settings;
    private final List<Server> nodes;
    private final NodeAccess access;
    private final long nodeTimeoutMs;
    private Verdict verdict = Verdict.WAITING;
    private long waitingSinceMs;
    private @Nullable Long twinSinceMs;

    private record Verdict(State state, @Nullable String twin) {
        static final Verdict WAITING = new Verdict(State.WAITING, null);
        static final Verdict ADMITTED = new Verdict(State.ADMITTED, null);
    }

    TwinCheck(ClusterSettings settings, List<Server> nodes, NodeAccess access, long nodeTimeoutMs) {
        this.settings = settings;
        this.nodes = nodes;
        this.access = access;
        this.nodeTimeoutMs = nodeTimeoutMs;
        waitingSinceMs = access.nowMs();
    }

    /** Admits the nodes that have restarted, or returns the reason against it. */
    @Nullable
    Reason admit() throws InterruptedException {
        List<Presence> own = presences();
        if (own.stream().allMatch(node -> node.state() == State.ADMITTED)) {
            return null;
        }
        if (verdict.state() == State.WAITING || verdict.state() == State.CONTESTED) {
            Verdict found = judge(new TwinSearch(settings, access, own, List.of()));
            verdict = own.equals(presences()) ? found : verdict; // a node that has restarted looks like its own twin
        }
        forEachNode(admission -> admission.decide(verdict.state(), verdict.twin()));
        return switch (verdict.state()) {
            case ADMITTED -> null;
            case WAITING -> ReasonCode.SETTLING.because("looking for the peers");
            case COPY, CONTESTED ->
                ReasonCode.WRONG_DIRECTORY.because("this machine " + describe(verdict.state(), verdict.twin()));
        };
    }

    /** Describes a machine whose nodes are copies or contested. */
    static String describe(State state, @Nullable String twin) {
        return state == State.COPY
                ? "has a copy of the directory of " + twin + ", and takes no part; stop it, and empty its directory"
                : "has the node IDs of " + twin
                        + ", and either can be the original; stop the copy, and empty its directory";
    }

    private Verdict judge(TwinSearch search) {
        TwinSearch.Twin twin = search.strongestTwin();
        if (twin != null && twin.precedence() >= 0) {
            return new Verdict(twin.precedence() > 0 ? State.COPY : State.CONTESTED, twin.address());
        }
        String active = search.findActiveTwin();
        if (active != null) {
            long sinceMs = Objects.requireNonNullElse(twinSinceMs, access.nowMs());
            twinSinceMs = sinceMs;
            return hasWaited(sinceMs, TWIN_PATIENCE) ? new Verdict(State.CONTESTED, active) : Verdict.WAITING;
        }
        twinSinceMs = null;
        return !search.mayMissOriginal()
                        || hasWaited(waitingSinceMs, search.isAlone() ? LONE_MOVE_PATIENCE : MOVE_PATIENCE)
                ? Verdict.ADMITTED
                : Verdict.WAITING;
    }

    private boolean hasWaited(long sinceMs, int nodeTimeouts) {
        return access.nowMs() - sinceMs >= nodeTimeouts * nodeTimeoutMs;
    }

    /** Restarts the nodes, so that they need a new admission, if a twin has appeared that may be the original. */
    boolean withdraw(Observation seen) throws InterruptedException {
        if (seen.reports().stream()
                .noneMatch(report -> report.view().size() > 1
                        && nodes.stream().anyMatch(node -> node.id().equals(report.id())))) {
            return false; // a node that knows no other needs no admission, and the planner reports it
        }
        List<Presence> own = presences();
        TwinSearch.Twin twin = new TwinSearch(settings, access, own, seen.machines()).strongestTwin();
        if (twin == null || twin.precedence() < 0 || !own.equals(presences())) {
            return false;
        }
        verdict = twin.precedence() > 0 ? new Verdict(State.COPY, twin.address()) : Verdict.WAITING;
        waitingSinceMs = access.nowMs();
        nodes.stream().filter(Server::isRunning).forEach(Server::restart);
        return true;
    }

    /** Stores the address of each node that has no home, or whose move is certain. */
    void recordHomes(Observation seen) {
        boolean certain = Ownership.isFullyKnown(seen);
        forEachNode(admission -> {
            Presence presence = admission.presence();
            NodeReport report = seen.report(presence.id());
            if (report != null && (certain || presence.home() == null)) {
                String address = report.address().toBracketedString();
                if (!address.equals(presence.home())) {
                    admission.settleAt(address);
                }
            }
        });
    }

    private List<Presence> presences() {
        return OwnNodes.presences(nodes);
    }

    private void forEachNode(Consumer<Admission> action) {
        OwnNodes.forEach(nodes, node -> action.accept(node.admission()));
    }
}
