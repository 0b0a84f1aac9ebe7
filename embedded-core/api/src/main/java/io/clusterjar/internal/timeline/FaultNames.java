package io.clusterjar.internal.timeline;

/** Shortens the descriptions of faults for the text timeline, findings and reports. */
public final class FaultNames {
    private FaultNames() {}

    /** Omits the default planes and mode of a link fault, and the far side of an isolation. */
    public static String shorten(String description) {
        return description
                .replace(" on [CLIENT, BUS, REPLICATION]", "")
                .replace(" (blackhole)", "")
                .replaceFirst("^isolation of \\[([^]]*)] <> all but \\[\\1]", "isolation of $1");
    }
}
