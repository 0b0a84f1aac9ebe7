package io.clusterjar.edge.internal.outbox;

import io.clusterjar.engine.port.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The known addresses of the central server or cluster. The first is the configured one. Thread-safe. */
final class CentralNodes {
    private final Address configured;
    private volatile List<Address> all;
    private volatile boolean learned;

    CentralNodes(OutboxSettings settings) {
        configured = new Address(settings.central().host(), settings.central().port());
        all = List.of(configured);
    }

    List<Address> all() {
        return all;
    }

    /** Returns true if the server has answered for this address, now or before a restart. */
    boolean isLearned() {
        return learned;
    }

    /** Replaces the addresses, unless the server has named no other. */
    void learn(List<Address> nodes) {
        if (nodes.size() > 1) {
            all = List.copyOf(nodes);
        }
        learned = true;
    }

    /** Returns {@code HOST PORT} of each address, separated by commas. */
    String text() {
        return all.stream().map(node -> node.host() + " " + node.port()).collect(Collectors.joining(","));
    }

    /** Applies a stored {@link #text}, unless that belongs to another configured address. */
    void restore(String text) {
        List<Address> nodes = new ArrayList<>();
        for (String node : text.split(",", -1)) {
            if (node.matches("\\S+ \\d{1,5}")) {
                int space = node.indexOf(' ');
                nodes.add(new Address(node.substring(0, space), Integer.parseInt(node.substring(space + 1))));
            }
        }
        if (!learned && !nodes.isEmpty() && nodes.getFirst().equals(configured)) {
            learn(nodes);
        }
    }
}
