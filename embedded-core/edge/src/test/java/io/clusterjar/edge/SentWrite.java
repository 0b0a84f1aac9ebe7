package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.ClusterjarException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A write whose short timeout must expire after the client has sent it. */
public final class SentWrite {
    private static final int MAX_ATTEMPTS = 20;

    private SentWrite() {}

    /** Returns what the write throws. Retries only while a slow machine makes it time out before it is sent. */
    public static Throwable failureOf(ThrowingCallable write) {
        for (int attempt = 1; ; attempt++) {
            Throwable failure = catchThrowable(write);
            boolean unsent =
                    failure instanceof ClusterjarException && failure.toString().contains("which has changed nothing");
            if (!unsent || attempt == MAX_ATTEMPTS) {
                return failure;
            }
        }
    }
}
