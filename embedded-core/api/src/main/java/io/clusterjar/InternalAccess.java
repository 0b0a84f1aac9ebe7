package io.clusterjar;

import io.clusterjar.internal.Internals;
import io.clusterjar.internal.timeline.Recording;

/** Gives {@link Internals} access to package-private members. */
final class InternalAccess implements Internals.Access {

    @Override
    public Recording recording(Timeline timeline) {
        return timeline.recording();
    }
}
