package io.clusterjar.control.fault;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.Messages;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Injects the partition, link, TCP and bus message fault that a request describes. */
final class NetworkFaults {
    private static final int MAX_TCP_RETRIES = 255;

    private final Session session;
    private final NewFault spec;

    NetworkFaults(Session session, NewFault spec) {
        this.session = session;
        this.spec = spec;
    }

    Expression<Fault> partition() {
        List<Endpoint> a = LinkSelection.group(session, "a", spec.a());
        List<Endpoint> b = LinkSelection.otherGroup(session, spec.b(), a);
        boolean pair = a.size() == 1 && b.size() == 1;
        List<Expression<List<Endpoint>>> groups = pair
                ? List.of(Expression.varargs(session, a), Expression.varargs(session, b))
                : List.of(Expression.list(session, a), Expression.list(session, b));
        if (hasDefaultCut()) {
            return network().call(network -> network.partition(a, b), "partition", groups);
        }
        Expression<Cut> cut = cut();
        return network().call(network -> network.partition(a, b, cut.value()), "partition", groups, cut);
    }

    Expression<Fault> isolate() {
        List<Endpoint> group = LinkSelection.group(session, "a", spec.a());
        if (hasDefaultCut()) {
            return network().call(network -> network.isolate(group), "isolate", Expression.varargs(session, group));
        }
        Expression<Cut> cut = cut();
        Expression<?> argument =
                group.size() == 1 ? Expression.varargs(session, group) : Expression.list(session, group);
        return network().call(network -> network.isolate(group, cut.value()), "isolate", argument, cut);
    }

    private boolean hasDefaultCut() {
        return mode() == CutMode.BLACKHOLE && !Fields.isTrue(spec.oneWay()) && spec.planes() == null;
    }

    private CutMode mode() {
        return Objects.requireNonNullElse(spec.mode(), CutMode.BLACKHOLE);
    }

    private Expression<Cut> cut() {
        Expression<Cut> cut = new Expression<>(Cut.of(mode()), Code.of("$." + mode().name(), Cut.class));
        if (spec.planes() != null) {
            List<Plane> only = Fields.list("planes", spec.planes(), plane -> plane);
            cut = cut.call(all -> all.on(only.get(0), only.toArray(Plane[]::new)), "on", only);
        }
        return Fields.isTrue(spec.oneWay()) ? cut.call(Cut::oneWay, "oneWay") : cut;
    }

    Expression<Fault> cutLinks() {
        return links().call(links -> links.cut(mode()), "cut", mode());
    }

    Expression<Fault> latency() {
        Duration latency = ApiException.require(spec.latency(), "latency");
        Duration jitter = spec.jitter();
        return jitter == null
                ? links().call(links -> links.latency(latency), "latency", latency)
                : links().call(links -> links.latency(latency, jitter), "latency", latency, jitter);
    }

    Expression<Fault> loss() {
        double probability = Fields.fraction("probability", spec.probability());
        return links().call(links -> links.loss(probability), "loss", probability);
    }

    Expression<Fault> bandwidth() {
        long limit = Fields.between("bytesPerSecond", spec.bytesPerSecond(), 1, Long.MAX_VALUE);
        return links().call(links -> links.bandwidth(limit), "bandwidth", limit);
    }

    Expression<Fault> flaky() {
        Duration up = Fields.positive("up", spec.up());
        Duration down = Fields.positive("down", spec.down());
        return links().call(links -> links.flaky(up, down), "flaky", up, down);
    }

    Expression<Fault> slice() {
        int maxBytes = (int) Fields.between("maxBytes", spec.maxBytes(), 1, Integer.MAX_VALUE);
        Duration gap = Fields.positive("gap", spec.gap());
        return links().call(links -> links.slice(maxBytes, gap), "slice", maxBytes, gap);
    }

    Expression<Fault> closeAfter() {
        long bytes = Fields.between("bytes", spec.bytes(), 0, Long.MAX_VALUE);
        return links().call(links -> links.closeAfter(bytes), "closeAfter", bytes);
    }

    Expression<Fault> dropIdle() {
        Duration timeout = Fields.positive("timeout", spec.timeout());
        return links().call(links -> links.dropIdle(timeout), "dropIdle", timeout);
    }

    Expression<Fault> tcpRetries() {
        int retries = (int) Fields.between("retries", spec.retries(), 0, MAX_TCP_RETRIES);
        return network().call(network -> network.tcpRetries(retries), "tcpRetries", retries);
    }

    Expression<Messages> messages() {
        session.cluster("A bus message fault");
        List<BusMessageType> types =
                spec.types() == null ? List.of() : Fields.list("types", spec.types(), type -> type);
        Expression<Messages> messages =
                network().call(network -> network.messages(types.toArray(BusMessageType[]::new)), "messages", types);
        if (spec.a() != null) {
            List<ClusterNode> senders = Fields.list("a", spec.a(), name -> session.node("a", name));
            messages = messages.call(
                    all -> all.from(senders.toArray(ClusterNode[]::new)), "from", Expression.varargs(session, senders));
        }
        if (spec.b() != null && !spec.b().isEmpty()) {
            List<ClusterNode> receivers = Fields.list("b", spec.b(), name -> session.node("b", name));
            messages = messages.call(
                    all -> all.to(receivers.toArray(ClusterNode[]::new)), "to", Expression.varargs(session, receivers));
        }
        return messages;
    }

    private Expression<Network.Link> links() {
        return new LinkSelection(spec.a(), spec.b(), spec.oneWay(), spec.planes(), spec.share()).resolve(session);
    }

    private Expression<Network> network() {
        return Expression.deployment(session).call(RedisDeployment::network, "network");
    }
}
