package io.clusterjar.internal.chaos;

import io.clusterjar.ChaosSpec;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.math.BigDecimal;

/** Formats a run as the attributes of a chaos annotation, in Java syntax. */
final class ChaosText {
    /** A longer generated plan is replaced by its mix, which generates it again from the seed. */
    static final int MAX_PRINTED_STEPS = 50;

    private ChaosText() {}

    static String attributes(ChaosSpec spec, FaultPlan plan) {
        long seed = spec.seed();
        String faults = spec.faults() instanceof FaultMix mix && plan.steps().size() > MAX_PRINTED_STEPS
                ? mix.toString()
                : plan.inOneLine();
        return "seed = " + seed + (seed == (int) seed ? "" : "L")
                + ", duration = \"" + Durations.format(spec.duration())
                + "\", speed = "
                + BigDecimal.valueOf(spec.speed()).stripTrailingZeros().toPlainString()
                + ", faults = \"" + faults.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
