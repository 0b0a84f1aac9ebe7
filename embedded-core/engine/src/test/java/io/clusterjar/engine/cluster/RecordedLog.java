package io.clusterjar.engine.cluster;

import java.util.ArrayList;
import java.util.List;

/** Records the log of a node. Each line starts with Redis' mark: {@code *} for a notice, {@code #} for a warning. */
public final class RecordedLog implements ClusterTrace {
    private final List<String> lines = new ArrayList<>();

    @Override
    public void log(Severity severity, String text) {
        lines.add((severity == Severity.PROGRESS || severity == Severity.NOTICE ? "* " : "# ") + text);
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }
}
