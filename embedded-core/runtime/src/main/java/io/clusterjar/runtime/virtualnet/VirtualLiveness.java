package io.clusterjar.runtime.virtualnet;

import org.jspecify.annotations.Nullable;

/**
 * Tracks unacknowledged data and keepalive for one end of a virtual stream. Creates no timer while both directions are
 * healthy. Confined to that end's loop.
 */
final class VirtualLiveness {
    private final VirtualStream stream;
    private @Nullable LivenessTimer timer;
    private @Nullable KeepAlive keepAlive;

    VirtualLiveness(VirtualStream stream) {
        this.stream = stream;
    }

    void setKeepAlive(@Nullable KeepAlive settings) {
        keepAlive = settings;
    }

    /** Called when data sent at {@code sentNs} is not acknowledged. */
    void onUnacknowledged(long sentNs) {
        VirtualStream peer = stream.peer;
        TcpState state = stream.state;
        if (peer == null || !isBlackholed(peer) && !isOutOfRetries(sentNs, state)) {
            return;
        }
        if (state == TcpState.OPEN || state.retransmits() && peer.state.acceptsSegments()) {
            timer().onUnacknowledged(sentNs, state.isTerminated());
        }
    }

    private boolean isOutOfRetries(long sentNs, TcpState state) {
        return stream.in.times().nextNs(sentNs, stream.in.loop().nowNs(), state.isTerminated()) == TcpTimeouts.NEVER;
    }

    private boolean isBlackholed(VirtualStream peer) {
        return stream.in.isBlackholed() || peer.in.isBlackholed();
    }

    private LivenessTimer timer() {
        if (timer == null) {
            timer = new LivenessTimer(stream.in.loop(), stream.in.times(), stream::onLivenessTimeout);
        }
        return timer;
    }

    /** Called when the conditions of either direction change. */
    void onLinkChanged(VirtualStream peer) {
        if (!isBlackholed(peer)) {
            if (timer != null) {
                timer.onHealed();
            }
        } else if (keepAlive != null && stream.state == TcpState.OPEN) {
            timer().startKeepAlive(keepAlive);
        }
    }

    void stop() {
        if (timer != null) {
            timer.stop();
        }
    }
}
