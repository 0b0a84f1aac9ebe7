package io.clusterjar.edge;

import io.clusterjar.ClusterjarException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by {@link EdgeClient} if a command may have changed data, but was not confirmed: its reply was lost, or the
 * requested replicas or fsync did not acknowledge it in time. The client does not repeat such a command. Repeat it only
 * if it is idempotent. {@link Outbox#add} throws it for an event that may have been queued.
 *
 * @since 0.1.0
 */
public final class UnconfirmedWriteException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    UnconfirmedWriteException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
