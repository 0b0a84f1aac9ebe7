package io.clusterjar;

import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import io.clusterjar.internal.fault.FaultScope;
import io.clusterjar.runtime.virtualnet.BusMessage;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.MessageFilter;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A selection of cluster bus messages by type, sender and receiver. Immutable.
 *
 * <pre>{@code
 * try (HeldMessages votes = network.messages(FAILOVER_AUTH_ACK).to(replica).hold()) {
 *     ...
 *     votes.release();
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Messages {
    private final Network network;
    private final FaultRegistry faults;
    private final VirtualNetwork virtualNetwork;
    private final Set<BusMessageType> types;
    private final Endpoints from;
    private final Endpoints to;

    Messages(Network network, FaultRegistry faults, VirtualNetwork virtualNetwork, BusMessageType... types) {
        this(
                network,
                faults,
                virtualNetwork,
                Arrays.stream(types.length == 0 ? BusMessageType.values() : types)
                        .collect(Collectors.toUnmodifiableSet()),
                Endpoints.all(),
                Endpoints.all());
    }

    private Messages(
            Network network,
            FaultRegistry faults,
            VirtualNetwork virtualNetwork,
            Set<BusMessageType> types,
            Endpoints from,
            Endpoints to) {
        this.network = network;
        this.faults = faults;
        this.virtualNetwork = virtualNetwork;
        this.types = types;
        this.from = from;
        this.to = to;
    }

    /** Returns a copy that selects only messages from these nodes. */
    public Messages from(ClusterNode... senders) {
        Objects.requireNonNull(senders, "senders");
        List<String> names = network.names("senders", Arrays.asList(senders));
        return new Messages(network, faults, virtualNetwork, types, Endpoints.of(names), to);
    }

    /** Returns a copy that selects only messages to these nodes. */
    public Messages to(ClusterNode... receivers) {
        Objects.requireNonNull(receivers, "receivers");
        List<String> names = network.names("receivers", Arrays.asList(receivers));
        return new Messages(network, faults, virtualNetwork, types, from, Endpoints.of(names));
    }

    /** Holds the selected messages back until they are released. */
    public HeldMessages hold() {
        return new HeldMessages(filter(MessageFilter.Action.HOLD, ActiveFault.Kind.HOLD_MESSAGES, "hold"));
    }

    /** Drops the selected messages. */
    public MessageFault drop() {
        return filter(MessageFilter.Action.DROP, ActiveFault.Kind.DROP_MESSAGES, "drop");
    }

    /** Delivers each selected message twice. */
    public MessageFault duplicate() {
        return filter(MessageFilter.Action.DUPLICATE, ActiveFault.Kind.DUPLICATE_MESSAGES, "duplicate");
    }

    private DefaultMessageFault filter(MessageFilter.Action action, ActiveFault.Kind kind, String verb) {
        boolean[] selected = new boolean[BusMessageType.values().length];
        types.forEach(type -> selected[type.ordinal()] = true);
        Predicate<BusMessage> predicate =
                message -> message.type() >= 0 && message.type() < selected.length && selected[message.type()];
        String names = types.stream().sorted().map(Enum::name).collect(Collectors.joining(","));
        String description = verb + " " + names + " from " + from + " to " + to;
        Links links = Links.between(from, to).oneWay();
        return faults.inject(
                Category.MESSAGE,
                FaultScope.ofLinks(kind, links.on(Plane.internal(Set.of(Plane.BUS)))),
                () -> new DefaultMessageFault(
                        faults, virtualNetwork.filterMessages(links, predicate, action, description)));
    }
}
