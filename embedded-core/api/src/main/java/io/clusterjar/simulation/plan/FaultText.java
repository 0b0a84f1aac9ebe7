package io.clusterjar.simulation.plan;

/**
 * The parser of faults.
 *
 * @deprecated Use {@link FaultSpec#parse}.
 * @since 0.1.0
 */
@Deprecated(since = "0.1.0")
public final class FaultText {
    private FaultText() {}

    /** Calls {@link FaultSpec#parse}. */
    public static FaultSpec parse(String text) {
        return FaultSpec.parse(text);
    }
}
