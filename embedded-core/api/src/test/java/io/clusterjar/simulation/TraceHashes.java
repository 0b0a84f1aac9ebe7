package io.clusterjar.simulation;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints one trace hash per run. The output must be the same on every JVM and with any options. The hash covers every
 * byte that any node received.
 */
public final class TraceHashes {
    private TraceHashes() {}

    /** Takes one argument: the number of seeds for a 6-node cluster. A 15-node cluster runs half as many. */
    public static void main(String[] args) {
        lines(Integer.parseInt(args[0])).forEach(System.out::println);
    }

    static List<String> lines(int seeds) {
        List<String> lines = new ArrayList<>();
        add(lines, "3+3", EmbeddedCluster.builder().masters(3).replicas(1), seeds);
        add(lines, "5+10", EmbeddedCluster.builder().masters(5).replicas(2), seeds / 2);
        return lines;
    }

    static Simulation simulation(EmbeddedClusterBuilder spec) {
        return Simulation.of(spec.nodeTimeout(Duration.ofSeconds(3)))
                .faults(FaultMix.standard().perMinute(20))
                .workload(new MixedTypesWorkload())
                .duration(Duration.ofSeconds(40));
    }

    private static void add(List<String> lines, String name, EmbeddedClusterBuilder spec, int seeds) {
        Simulation simulation = simulation(spec);
        for (long seed = 1; seed <= seeds; seed++) {
            SeedResult result = simulation.runSeed(seed);
            lines.add(name + " seed " + seed + " trace " + TextHash.hex(result.traceHash()) + " " + result.violatedAt()
                    + " " + result.violation().map(Object::toString).orElse("passes"));
        }
    }
}
