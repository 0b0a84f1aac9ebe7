package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.BusMessageType;
import io.clusterjar.Fault;
import io.clusterjar.NodeEngine;
import io.clusterjar.Plane;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.virtualnet.BusMessage;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.LinkRule;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.MessageFilter;
import io.clusterjar.runtime.virtualnet.TcpTimeouts;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import io.clusterjar.simulation.plan.Selector;
import java.util.function.Predicate;

/**
 * Applies partition, link, message and TCP faults to the virtual network. Their selectors must be resolved: names,
 * {@code clients}, {@code rest}, or {@code all}, which here includes clients and later servers.
 */
public record NetworkFaults(Deployment deployment) {
    /** Rejects servers whose traffic does not pass through the virtual network. */
    public void checkSupported(Predicate<String> isLocalAddress) {
        deployment.checkOpen();
        deployment.requireManaged("a fault of the network");
        if (deployment.engine() == NodeEngine.PROCESS) {
            SourceAddresses.firstMissing(deployment.nodes().size(), isLocalAddress)
                    .ifPresent(address -> {
                        throw EngineLimits.missingLoopbackAddress(address);
                    });
        }
    }

    /** Injects a partition or link fault. */
    public Fault link(FaultValue given) {
        FaultValue fault = given.kind() == Kind.DROP_IDLE ? given.with("oneWay", false) : given;
        Links links = linksOf(fault);
        LinkRule.Factory rule = fault.linkRule();
        double share = fault.has("share") ? fault.number("share") : 1;
        FaultRegistry faults = deployment.faultRegistry();
        return faults.inject(
                fault, links, () -> new NetworkFault(faults, network().apply(links, share, rule, fault.toString())));
    }

    /** Resets the open connections that a link fault would affect. */
    public void reset(FaultValue selection) {
        String text = "connections reset:" + FaultSyntax.formatArguments(selection);
        deployment.atSafepoint(() -> {
            network().reset(linksOf(selection), selection.number("share"));
            deployment.launcher().recorder().record(EventKind.DEPLOYMENT, null, null, text);
        });
    }

    private static Links linksOf(FaultValue fault) {
        Endpoints a = endpoints(fault.selector("a"));
        Selector b = fault.has("b") ? fault.selector("b") : Selector.rest();
        Links links = Links.between(a, b == Selector.rest() ? Endpoints.allBut(a.names()) : endpoints(b))
                .on(fault.list("planes", Plane.class).stream()
                        .map(plane -> StreamPlane.valueOf(plane.name()))
                        .toArray(StreamPlane[]::new));
        return fault.isSet("oneWay") ? links.oneWay() : links;
    }

    static Endpoints endpoints(Selector selector) {
        return selector == Selector.all() ? Endpoints.all() : Endpoints.of(Targets.named(selector));
    }

    /** Injects a fault that holds, drops or duplicates bus messages. Its rule is a {@link MessageFilter}. */
    public NetworkFault messages(FaultValue fault) {
        boolean[] selected = new boolean[BusMessageType.values().length];
        fault.list("types", BusMessageType.class).forEach(type -> selected[type.ordinal()] = true);
        Predicate<BusMessage> predicate =
                message -> message.type() >= 0 && message.type() < selected.length && selected[message.type()];
        MessageFilter.Action action = switch (fault.kind()) {
            case HOLD_MESSAGES -> MessageFilter.Action.HOLD;
            case DROP_MESSAGES -> MessageFilter.Action.DROP;
            default -> MessageFilter.Action.DUPLICATE;
        };
        Links links = Links.between(endpoints(fault.selector("a")), endpoints(fault.selector("b")))
                .oneWay()
                .on(StreamPlane.BUS);
        FaultRegistry faults = deployment.faultRegistry();
        return faults.inject(
                fault,
                links,
                () -> new NetworkFault(faults, network().filterMessages(links, predicate, action, fault.toString())));
    }

    public Fault tcpRetries(FaultValue fault) {
        TcpTimeouts times = TcpTimeouts.LINUX.withRetries((int) fault.integer("retries"));
        Runnable heal = () -> network().setTimeouts(TcpTimeouts.LINUX);
        FaultRegistry faults = deployment.faultRegistry();
        return times.equals(TcpTimeouts.LINUX)
                ? faults.clear(fault, null, heal)
                : faults.inject(fault, null, () -> network().setTimeouts(times), heal);
    }

    private VirtualNetwork network() {
        return deployment.launcher().runtime().network();
    }
}
