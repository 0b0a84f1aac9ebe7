package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LostWrite;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides which writes have the same outcome in every replay. It covers a healthy deployment and its first partition
 * or crash. Any other kind of action ends the analysis.
 */
final class WriteOutcomes {
    private static final String COVERED_CALLS =
            "isolate|partition|crash|close|heal\\w*|activeFaults|freeze|unfreeze|speed|placeWith|placeAlone|reset";

    /** A cluster node suspects a peer one node timeout after an unanswered ping, so not before this share of it. */
    private static final double CLUSTER_ACCEPTS_UNTIL = 0.9;

    private record Sent(WriteRun run, boolean determined) {}

    private final Session session;
    private final double acceptsForMs;
    private final List<Sent> sinceFault = new ArrayList<>();

    /** The nodes for whose {@code cluster_state:fail} the replay has waited since the fault. */
    private final Set<ClusterNode> down = new HashSet<>();

    private Snapshot state;
    private boolean covered;
    private boolean faulted;
    private long faultAtMs;

    /** Whether the replay has waited since the fault, which takes a different time in each run. */
    private boolean waited;

    WriteOutcomes(Session session, Shape shape, Snapshot initial) {
        this.session = session;
        state = initial;
        acceptsForMs = shape.detectionMs()
                * (session.deployment() instanceof EmbeddedCluster ? CLUSTER_ACCEPTS_UNTIL : Expectations.EARLIEST);
        covered = shape.calls().stream().noneMatch(call -> call.contains("min-replicas") || call.contains("maxmemory"));
    }

    void giveUp() {
        covered = false;
    }

    void onAction(Action action) {
        String code = Statements.code(action.java()).strip();
        if (Statements.isWait(action)) {
            onWait();
            state.nodes().stream()
                    .map(Snapshot.Node::node)
                    .filter(node -> action.java().contains(".node(" + session.java(node) + ").isClusterDown()"))
                    .forEach(down::add);
        } else if (!code.isEmpty() && !code.startsWith("write(") && !Statements.isAdvance(action)) {
            covered &= Statements.calls(code, COVERED_CALLS) && !code.contains("POWER_LOSS");
            // Moving a client to the other side changes which node gets its writes.
            covered &= !(faulted && Statements.calls(code, "placeWith|placeAlone") && !sinceFault.isEmpty());
        }
    }

    void onWait() {
        waited |= faulted;
    }

    void onState(Snapshot next) {
        if (!state.faults().containsAll(next.faults())) {
            covered &= !faulted && state.converged();
            faulted = true;
            faultAtMs = state.timeMs();
        }
        if (next.faults().isEmpty()) {
            down.clear();
        }
        state = next;
    }

    /** Returns true if a replay certainly gets all of these writes acknowledged, or none, as recorded. */
    boolean onWrites(WriteRun run, boolean continuous) {
        if (run.node() == null) {
            return false;
        }
        boolean early = !waited && !state.faults().isEmpty() && state.timeMs() - faultAtMs < acceptsForMs;
        boolean determined =
                switch (run.outcome()) {
                    // A single continuous write may have been in flight when the fault began.
                    case ACKNOWLEDGED -> faulted ? early && !(continuous && run.count() == 1) : state.converged();
                    case REFUSED -> down.contains(run.node());
                    case UNKNOWN -> false;
                };
        if (faulted) {
            sinceFault.add(new Sent(run, determined));
        }
        return covered && determined;
    }

    /** Returns true if every replay that replaces these masters loses exactly these writes. */
    boolean losesExactly(List<LostWrite> lost, Set<ClusterNode> replaced) {
        List<String> expected = new ArrayList<>();
        for (Sent sent : sinceFault) {
            WriteRun run = sent.run();
            boolean acknowledged = run.outcome() == WriteRun.Outcome.ACKNOWLEDGED;
            if (acknowledged && !replaced.contains(run.node())) {
                continue;
            }
            if (!sent.determined()) {
                return false;
            }
            if (acknowledged) {
                IntStream.range(0, run.count()).forEach(i -> expected.add(run.prefix() + (run.first() + i)));
            }
        }
        List<String> actual =
                lost.stream().map(write -> write.key().orElse("")).sorted().toList();
        return covered && actual.equals(expected.stream().sorted().toList());
    }
}
