package io.clusterjar.control.fault;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.NodeClock;
import io.clusterjar.NodeDisk;
import io.clusterjar.NodeState;
import io.clusterjar.OldAddress;
import io.clusterjar.ServerNode;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Injects the process, disk or node clock fault that a request describes. */
final class NodeFaults {
    private static final int MAX_DRIFT = 100;

    private final Session session;
    private final NewFault spec;

    NodeFaults(Session session, NewFault spec) {
        this.session = session;
        this.spec = spec;
    }

    Expression<Fault> crash() {
        Expression<ServerNode> node = node();
        if (node.value().state() == NodeState.DOWN) {
            throw ApiException.conflict(node.value().name() + " is already down");
        }
        return Fields.isTrue(spec.powerLoss())
                ? node.call(server -> server.crash(CrashMode.POWER_LOSS), "crash", CrashMode.POWER_LOSS)
                : node.call(ServerNode::crash, "crash");
    }

    Expression<Fault> pause() {
        if (spec.duration() == null) {
            return node().call(ServerNode::pause, "pause");
        }
        Duration duration = Fields.positive("duration", spec.duration());
        return node().call(server -> server.pause(duration), "pause", duration);
    }

    Expression<NodeDisk> disk() {
        return node().call(ServerNode::disk, "disk");
    }

    Expression<Fault> slowDisk() {
        Duration duration = Fields.positive("duration", spec.duration());
        return disk().call(disk -> disk.slow(duration), "slow", duration);
    }

    Expression<Fault> skew() {
        Duration offset = Durations.parseSigned("offset", ApiException.require(spec.offset(), "offset"));
        return clock().call(clock -> clock.skew(offset), "skew", offset);
    }

    Expression<Fault> drift() {
        double rate = Fields.factor("rate", spec.rate(), MAX_DRIFT);
        return clock().call(clock -> clock.drift(rate), "drift", rate);
    }

    Expression<Fault> newAddress() {
        Fields.atMostOne(spec, "", List.of("oldAddress", "successor"));
        Expression<ServerNode> node = node();
        if (spec.successor() == null) {
            OldAddress old = Objects.requireNonNullElse(spec.oldAddress(), OldAddress.REFUSED);
            return node.call(server -> server.restartAtNewAddress(old), "restartAtNewAddress", old);
        }
        Expression<ServerNode> successor = Expression.of(session, session.server("successor", spec.successor()));
        return Fields.attribute(
                "successor",
                () -> node.call(
                        server -> server.restartAtNewAddress(successor.value()), "restartAtNewAddress", successor));
    }

    Expression<Fault> loading() {
        LoadCause cause = Objects.requireNonNullElse(spec.cause(), LoadCause.RESTART);
        ClusterNode node = session.node("node", ApiException.require(spec.node(), "node"));
        return Expression.of(session, node).call(server -> server.holdLoading(cause), "holdLoading", cause);
    }

    private Expression<NodeClock> clock() {
        return node().call(ServerNode::clock, "clock");
    }

    private Expression<ServerNode> node() {
        return Expression.of(session, session.server("node", ApiException.require(spec.node(), "node")));
    }
}
