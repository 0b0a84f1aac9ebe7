package io.clusterjar.engine.replication;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.util.NodeLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A replica's log messages about its master link, in Redis' wording. */
final class MasterLinkLog {
    private final NodeLog log;
    /** The last authentication failure since the link was in sync. */
    private @Nullable String authFailure;

    MasterLinkLog(NodeLog log) {
        this.log = log;
    }

    /** Returns the failure reason for a link that closed in {@code state}, or empty if it was in sync. */
    static String closed(MasterLink.State state, CloseCause cause, String tlsFailure) {
        String reason = switch (cause) {
            case END_OF_STREAM -> "connection lost";
            case RESET -> tlsFailure.isEmpty() ? "Connection reset by peer" : "TLS failed: " + tlsFailure;
            case REFUSED -> "Connection refused";
            case TIMED_OUT -> "Connection timed out";
        };
        return switch (state) {
            case CONNECTING -> "Error condition on socket for SYNC: " + reason;
            case HANDSHAKE -> "Failed to read response from the server: " + reason;
            case TRANSFER -> "I/O error trying to sync with MASTER: " + reason;
            case CONNECTED, CLOSED -> "";
        };
    }

    /** Returns the failure reason for a link that exceeded {@code repl-timeout} in {@code state}. */
    static String timedOut(MasterLink.State state) {
        return switch (state) {
            case CONNECTING, HANDSHAKE -> "Timeout connecting to the MASTER...";
            case TRANSFER ->
                "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' "
                        + "parameter in redis.conf to a larger value.";
            case CONNECTED, CLOSED -> "MASTER timeout: no data nor PING received...";
        };
    }

    void connecting(Address master, boolean wasInSync) {
        log.progress((wasInSync ? "Reconnecting" : "Connecting") + " to MASTER " + master);
        log.progress("MASTER <-> REPLICA sync started");
    }

    void continued(@Nullable String changedId) {
        authFailure = null;
        log.progress("Successful partial resynchronization with master.");
        if (changedId != null) {
            log.progress("Master replication ID changed to " + changedId);
        }
        log.progress("MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.");
    }

    void loading(boolean flushes) {
        if (flushes) {
            log.progress("MASTER <-> REPLICA sync: Flushing old data");
        }
        log.progress("MASTER <-> REPLICA sync: Loading DB in memory");
    }

    /** Logs a failed load. {@code retryMs} is the back-off, or 0 if there is none. */
    void loadFailed(String failure, long retryMs) {
        String retry = retryMs == 0 ? "" : ". Retrying in " + retryMs / 1000 + " s";
        log.warning("Failed trying to load the MASTER synchronization DB: " + failure + retry);
    }

    void loaded() {
        authFailure = null;
        log.progress("MASTER <-> REPLICA sync: Finished with success");
    }

    /** Returns true if a master that restarts or hands over causes this failure. Health reports one that lasts. */
    private static boolean isExpected(String reason) {
        for (CloseCause cause : List.of(CloseCause.END_OF_STREAM, CloseCause.RESET, CloseCause.REFUSED)) {
            if (reason.equals(closed(MasterLink.State.CONNECTING, cause, ""))
                    || reason.equals(closed(MasterLink.State.HANDSHAKE, cause, ""))) {
                return true;
            }
        }
        return reason.contains("-LOADING ")
                || reason.contains("-MASTERDOWN ")
                || reason.contains("Keeping my data")
                || reason.startsWith("Waiting for the other copies");
    }

    /** Logs the end of a link. The replica retries every second, so a refusal warns only once. */
    void lost(String reason, boolean wasConnected) {
        boolean denied = reason.startsWith(MasterHandshake.AUTH_FAILED)
                || reason.startsWith(ReplicationGuard.Handshake.CLUSTER_REFUSED)
                || reason.contains("NOAUTH")
                || reason.contains("NOPERM");
        if (denied && !reason.equals(authFailure)) {
            authFailure = reason;
            log.warning(reason);
        } else if (!reason.isEmpty()) {
            log.log(denied || isExpected(reason) ? NodeLog.Severity.EXPECTED : NodeLog.Severity.FAULT, reason);
        }
        if (wasConnected) {
            log.progress("Connection with master lost.");
        }
    }
}
