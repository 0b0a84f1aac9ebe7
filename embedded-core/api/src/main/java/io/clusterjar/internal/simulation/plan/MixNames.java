package io.clusterjar.internal.simulation.plan;

import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultMix.Kind;

/** The kinds of a {@link FaultMix} under the names that fault plans and reports use. */
public final class MixNames {
    private MixNames() {}

    /** Returns the name of the fault that a kind generates, where the kind has an older name. */
    public static String of(Kind kind) {
        return switch (kind) {
            case ISOLATION -> "isolate";
            case LOSSY -> "loss";
            case SLOW -> "latency";
            case NARROW -> "bandwidth";
            case REQUESTS -> "request";
            case CLOSE -> "close-after";
            case IDLE -> "drop-idle";
            case RELOCATE -> "address";
            default -> kind.toString();
        };
    }

    /** Returns the text form of a mix with these names. {@link FaultMix#toString} keeps the old ones. */
    public static String format(FaultMix mix) {
        String text = mix.toString();
        for (Kind kind : Kind.values()) {
            text = text.replace(" " + kind + "=", " " + of(kind) + "=");
        }
        return text;
    }
}
