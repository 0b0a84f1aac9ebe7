package io.clusterjar.access.simulation;

import io.clusterjar.access.Handles;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.SeedResult;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Judges the probes and the {@link SanityCheck}s of a simulation whose seeds run as separate tests. Thread-safe. */
public final class TestVerdict {
    private static final VarHandle PROBES = Handles.field(PreparedRun.class, "probes", Set.class);

    private final Set<String> reached = new TreeSet<>();
    private final RunEvidence evidence = new RunEvidence(Set.of());
    private final int seeds;
    private int passed;

    /** Takes the number of seeds, or 0 to check nothing because the user has selected other seeds. */
    public TestVerdict(int seeds) {
        this.seeds = seeds;
    }

    /**
     * Counts a seed that has passed.
     *
     * @throws AssertionError if it is the last one, and the seeds together have missed a probe or a sanity check
     */
    public synchronized void onPassed(PreparedRun run, SeedResult result) {
        reached.addAll(result.probes());
        evidence.addAll(RunEvidence.of(run.run()));
        if (++passed != seeds) {
            return;
        }
        List<String> problems = new ArrayList<>(evidence.unconfirmed(SanityCheck.values()));
        List<String> missed = ((Set<?>) PROBES.get(run))
                .stream()
                        .map(probe -> ((Probe) probe).name())
                        .filter(name -> !reached.contains(name))
                        .toList();
        if (!missed.isEmpty()) {
            problems.addFirst("probes never reached: " + missed + "; the seeds of this test reached " + reached);
        }
        if (!problems.isEmpty()) {
            throw new AssertionError(String.join("\n", problems));
        }
    }
}
