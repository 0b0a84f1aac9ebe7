package io.clusterjar.access.simulation;

import io.clusterjar.access.Handles;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.SeedResult;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks the probes of a simulation whose seeds run as separate tests. Thread-safe. */
public final class RequiredProbes {
    private static final VarHandle PROBES = Handles.field(PreparedRun.class, "probes", Set.class);

    private final Set<String> reached = new TreeSet<>();
    private final int seeds;
    private int passed;

    /** Takes the number of seeds, or 0 to check nothing because the user has selected other seeds. */
    public RequiredProbes(int seeds) {
        this.seeds = seeds;
    }

    /**
     * Counts a seed that has passed.
     *
     * @throws AssertionError if it is the last one, and no seed has reached a required probe
     */
    public synchronized void onPassed(PreparedRun run, SeedResult result) {
        reached.addAll(result.probes());
        if (++passed == seeds) {
            List<String> missed = ((Set<?>) PROBES.get(run))
                    .stream()
                            .map(probe -> ((Probe) probe).name())
                            .filter(name -> !reached.contains(name))
                            .toList();
            if (!missed.isEmpty()) {
                throw new AssertionError(
                        "probes never reached: " + missed + "; the seeds of this test reached " + reached);
            }
        }
    }
}
