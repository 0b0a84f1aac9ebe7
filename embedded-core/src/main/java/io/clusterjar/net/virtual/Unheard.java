package io.clusterjar.net.virtual;

import org.jspecify.annotations.Nullable;

/**
 * Tracks unacknowledged data and keepalive for one end of a virtual stream. Creates no timer while both directions are
 * healthy. Confined to that end's loop.
 */
final class Unheard {
    private final VirtualStream side;
    private @Nullable Patience patience;
    private @Nullable KeepAlive keepAlive;

    Unheard(VirtualStream side) {
        this.side = side;
    }

    void keepAlive(@Nullable KeepAlive wanted) {
        keepAlive = wanted;
    }

    /** Called when data sent at {@code sentNs} is not acknowledged. */
    void since(long sentNs) {
        VirtualStream other = side.peer;
        TcpState state = side.state;
        if (other == null || !isSilent(other) && !isTooLate(sentNs, state)) {
            return;
        }
        if (state == TcpState.OPEN || state.sendsAgain() && other.state.isKnown()) {
            patience().unheard(sentNs, state.isOver());
        }
    }

    private boolean isTooLate(long sentNs, TcpState state) {
        return side.in.times().nextNs(sentNs, side.in.lane().nowNs(), state.isOver()) == TcpTimes.NEVER;
    }

    private boolean isSilent(VirtualStream other) {
        return side.in.isSilent() || other.in.isSilent();
    }

    private Patience patience() {
        if (patience == null) {
            patience = new Patience(side.in.lane(), side.in.times(), side::giveUpSending);
        }
        return patience;
    }

    /** Called when the conditions of either direction change. */
    void look(VirtualStream other) {
        if (!isSilent(other)) {
            if (patience != null) {
                patience.healed();
            }
        } else if (keepAlive != null && side.state == TcpState.OPEN) {
            patience().ask(keepAlive);
        }
    }

    void stop() {
        if (patience != null) {
            patience.stop();
        }
    }
}
