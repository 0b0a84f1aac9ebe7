package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.LostWrite;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides which writes have the same outcome in every replay. It covers a healthy deployment and its first partition
 * or crash. Any other kind of action ends the analysis.
 *
 * <p>The exported test asserts the numbers of these writes. Commands, other faults, {@code maxmemory} and
 * {@code min-replicas-to-write} turn those assertions off.
 */
final class WriteOutcomes {

    /** A cluster node suspects a peer one node timeout after an unanswered ping, so not before this share of it. */
    private static final double CLUSTER_ACCEPTS_UNTIL = 0.9;

    private record Sent(WriteRun run, boolean determined) {}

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

    WriteOutcomes(TopologyStrategy topology, Shape shape, Snapshot initial) {
        state = initial;
        acceptsForMs = shape.detectionMs() * (topology.hasSlots() ? CLUSTER_ACCEPTS_UNTIL : Expectations.EARLIEST);
        covered = !shape.mayRefuseWrites();
    }

    void giveUp() {
        covered = false;
    }

    void onAction(Operation operation) {
        if (operation instanceof Wait wait) {
            onWait();
            if (wait.condition() == WaitCondition.CLUSTER_DOWN) {
                down.addAll(wait.nodes());
            }
        } else if (!(operation instanceof Advance)) {
            covered &= operation.traits().contains(Operation.Trait.PREDICTABLE);
            // Moving a client to the other side changes which node gets its writes.
            covered &=
                    !(faulted && operation.traits().contains(Operation.Trait.PLACES_CLIENT) && !sinceFault.isEmpty());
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
        boolean determined = switch (run.outcome()) {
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
