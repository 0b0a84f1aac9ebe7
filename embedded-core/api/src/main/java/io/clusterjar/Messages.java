package io.clusterjar;

import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.Arrays;
import java.util.Objects;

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
    /** A message fault of any kind, with the arguments that select the messages. */
    private final FaultValue selection;

    Messages(Network network, FaultValue selection) {
        this.network = network;
        this.selection = selection;
    }

    /** Returns a copy that selects only messages from these nodes. */
    public Messages from(ClusterNode... senders) {
        Objects.requireNonNull(senders, "senders");
        return new Messages(network, selection.with("a", network.selectorOf("senders", Arrays.asList(senders))));
    }

    /** Returns a copy that selects only messages to these nodes. */
    public Messages to(ClusterNode... receivers) {
        Objects.requireNonNull(receivers, "receivers");
        return new Messages(network, selection.with("b", network.selectorOf("receivers", Arrays.asList(receivers))));
    }

    /** Holds the selected messages back until they are released. */
    public HeldMessages hold() {
        return new HeldMessages(inject(ActiveFault.Kind.HOLD_MESSAGES));
    }

    /** Drops the selected messages. */
    public MessageFault drop() {
        return new DefaultMessageFault(inject(ActiveFault.Kind.DROP_MESSAGES));
    }

    /** Delivers each selected message twice. */
    public MessageFault duplicate() {
        return new DefaultMessageFault(inject(ActiveFault.Kind.DUPLICATE_MESSAGES));
    }

    private NetworkFault inject(ActiveFault.Kind kind) {
        return network.injector().messages(FaultValue.of(kind, selection.arguments()));
    }
}
