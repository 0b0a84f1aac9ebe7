package io.clusterjar.runtime.real;

import io.clusterjar.net.tcp.TcpConnection;
import io.clusterjar.net.virtual.KeepAlive;
import io.clusterjar.net.virtual.Lane;
import io.clusterjar.net.virtual.Patience;
import io.clusterjar.net.virtual.Pipe;
import io.clusterjar.net.virtual.TcpTimes;
import org.jspecify.annotations.Nullable;

/**
 * Simulates retransmission and keepalive timeouts for a real socket whose link is black-holed. Creates no timer on a
 * healthy link.
 */
final class Belief {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Pipe in;
    private final Pipe out;
    private final Lane lane;
    private final TcpTimes times;
    private final Runnable whenLost;
    private @Nullable Patience patience;
    private @Nullable KeepAlive keepAlive;

    Belief(Pipe in, Pipe out, Lane lane, TcpTimes times, Runnable whenLost) {
        this.in = in;
        this.out = out;
        this.lane = lane;
        this.times = times;
        this.whenLost = whenLost;
    }

    void keepAlive(@Nullable KeepAlive wanted) {
        keepAlive = wanted;
    }

    /** Also configures keepalive in the kernel, to detect real failures. */
    void tell(TcpConnection socket) {
        KeepAlive wanted = keepAlive;
        if (wanted != null) {
            socket.keepAlive(wanted.idleNs() / NANOS_PER_MILLI, wanted.intervalNs() / NANOS_PER_MILLI, wanted.probes());
        }
    }

    void written() {
        if (isSilent()) {
            patience().unheard(lane.nowNs(), false);
        }
    }

    void look(boolean connected) {
        if (!isSilent()) {
            stop();
        } else if (keepAlive != null && connected) {
            patience().ask(keepAlive);
        }
    }

    void stop() {
        if (patience != null) {
            patience.stop();
        }
    }

    private boolean isSilent() {
        return in.isSilent() || out.isSilent();
    }

    private Patience patience() {
        if (patience == null) {
            patience = new Patience(lane, times, whenLost);
        }
        return patience;
    }
}
