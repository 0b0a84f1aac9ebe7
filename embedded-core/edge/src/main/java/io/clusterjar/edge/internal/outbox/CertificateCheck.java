package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.TlsFiles;
import io.clusterjar.edge.internal.monitor.CertificateProblems;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports invalid certificates for the central server, even while the outbox is empty. It reads the files each time, as
 * a new connection does. Used by the forwarder's thread.
 */
final class CertificateCheck {
    static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private static final String CONDITION = "outbox-certificates";

    private final @Nullable TlsFiles files;
    private final Monitor monitor;
    private long dueNs;
    private String reported = "";

    CertificateCheck(@Nullable TlsFiles files, Monitor monitor, long nowNs) {
        this.files = files;
        this.monitor = monitor;
        dueNs = nowNs;
    }

    void runIfDue(long nowNs) {
        if (files == null || nowNs - dueNs < 0) {
            return;
        }
        String problem = describe(files);
        if (problem.isEmpty()) {
            monitor.clearCondition(CONDITION);
        } else if (!problem.equals(reported)) {
            String message = "The outbox cannot use TLS: " + problem;
            monitor.setCondition(CONDITION, Impact.DEGRADED, message);
            monitor.warn(EdgeEvent.Type.OUTBOX, null, message);
        }
        reported = problem;
        dueNs = nowNs + INTERVAL_NS;
    }

    private static String describe(TlsFiles files) {
        try {
            return files.certificates().invalidAt(Instant.now()).stream()
                    .map(invalid -> CertificateProblems.describe(invalid, "Renew it"))
                    .collect(Collectors.joining("; "));
        } catch (IllegalArgumentException unreadable) {
            return String.valueOf(unreadable.getMessage());
        }
    }
}
