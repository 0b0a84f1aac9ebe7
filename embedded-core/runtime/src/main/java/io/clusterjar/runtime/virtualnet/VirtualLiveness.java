package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.CloseCause;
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
            // A handshake that cannot complete is a futile retry, which a one-way cut repeats indefinitely.
            SkipPolicy policy = peer.state == TcpState.CONNECTING ? SkipPolicy.POSTPONE : SkipPolicy.PREVENT;
            timer().onUnacknowledged(sentNs, state.isTerminated(), policy);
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
            timer = new LivenessTimer(stream.in.loop(), stream.in.times(), this::onTimeout);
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

    /** Called when a fault has silently dropped the idle connection. */
    void onDropped() {
        VirtualStream peer = stream.peer;
        if (peer != null) {
            onLinkChanged(peer);
        }
    }

    /** Called when the retransmission or keepalive timeout expires. */
    private void onTimeout() {
        VirtualStream peer = stream.peer;
        if (peer != null) {
            stream.owner.eventLoop().submit(peer.owner.eventLoop(), peer.in::clear);
        }
        stream.owner.deliver(() -> stream.onEnd(CloseCause.TIMED_OUT));
    }

    void stop() {
        if (timer != null) {
            timer.stop();
        }
    }
}
