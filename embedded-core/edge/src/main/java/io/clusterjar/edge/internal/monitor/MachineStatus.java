package io.clusterjar.edge.internal.monitor;

import io.clusterjar.engine.util.SafeText;
import io.clusterjar.internal.deployment.OperationalState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a machine reports about itself over its Redis port. A number that is unknown or does not apply is {@link
 * #UNKNOWN}, and such a text is empty.
 *
 * <p>The reply has names and values in turn. "reason", "code" and "peer" repeat, and each "node" begins the
 * values of a node. A reader ignores the names that it does not know.
 *
 * @param reasonCodes one for each reason. A later release can send codes that {@link ReasonCode} lacks.
 * @param outboxEvents the events that wait for delivery, as {@link OutboxCount#get} returns them
 * @param peers the first address of each machine in the options, resolved as far as possible; none outside a site
 */
public record MachineStatus(
        String name,
        boolean live,
        boolean ready,
        List<String> reasons,
        List<String> reasonCodes,
        long outboxEvents,
        List<String> peers,
        List<Node> nodes) {
    public static final long UNKNOWN = -1;

    /**
     * The latest sample of a node.
     *
     * @param role {@code master}, {@code replica}, {@code loading} or {@code stopped}
     * @param master the address of a replica's master
     * @param offset the replication offset
     */
    public record Node(
            String name,
            String id,
            int port,
            String role,
            long keys,
            String slots,
            String master,
            boolean linkUp,
            long offset,
            long dataAgeMs) {

        static Node of(NodeSample sample, OperationalState state) {
            boolean serves = state.isRunning() && !state.loading();
            String role = !state.isRunning()
                    ? "stopped"
                    : state.loading() ? "loading" : state.isMaster() ? "master" : "replica";
            return new Node(
                    sample.name(),
                    state.status().id(),
                    Integer.parseInt(sample.address().substring(sample.address().lastIndexOf(':') + 1)),
                    role,
                    serves ? state.status().keys() : UNKNOWN,
                    serves ? String.join(",", state.status().slots()) : "",
                    state.isMaster() ? "" : sample.master(),
                    state.isLinkUp(),
                    serves ? state.status().offset() : UNKNOWN,
                    state.dataAgeMs().orElse(UNKNOWN));
        }

        private static Node of(Map<String, String> values) {
            return new Node(
                    text(values, "node"),
                    text(values, "id"),
                    Math.toIntExact(number(values, "port")),
                    text(values, "role"),
                    number(values, "keys"),
                    text(values, "slots"),
                    text(values, "master"),
                    Boolean.parseBoolean(text(values, "link-up")),
                    number(values, "offset"),
                    number(values, "data-age-ms"));
        }

        private void addTo(List<String> reply) {
            add(reply, "node", name, "id", id, "port", port, "role", role, "keys", keys, "slots", slots);
            add(reply, "master", master, "link-up", linkUp, "offset", offset, "data-age-ms", dataAgeMs);
        }
    }

    /** Returns the names and values. */
    public List<String> encode() {
        List<String> reply = new ArrayList<>();
        add(reply, "machine", name, "live", live, "ready", ready, "outbox-events", outboxEvents);
        reasons.forEach(reason -> add(reply, "reason", reason));
        reasonCodes.forEach(code -> add(reply, "code", code));
        peers.forEach(peer -> add(reply, "peer", peer));
        nodes.forEach(node -> node.addTo(reply));
        return reply;
    }

    private static void add(List<String> reply, Object... namesAndValues) {
        Stream.of(namesAndValues).map(String::valueOf).forEach(reply::add);
    }

    /** Parses the result of {@link #encode}, or throws a {@link RuntimeException}. Escapes and shortens each text. */
    public static MachineStatus parse(List<String> reply) {
        Map<String, String> machine = new HashMap<>();
        List<Map<String, String>> nodes = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        List<String> codes = new ArrayList<>();
        List<String> peers = new ArrayList<>();
        for (int i = 0; i + 1 < reply.size(); i += 2) {
            String value = SafeText.line(reply.get(i + 1));
            switch (reply.get(i)) {
                case "reason" -> reasons.add(value);
                case "code" -> codes.add(value);
                case "peer" -> peers.add(value);
                case "node" -> nodes.add(new HashMap<>(Map.of("node", value)));
                default -> (nodes.isEmpty() ? machine : nodes.getLast()).put(reply.get(i), value);
            }
        }
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("it has no node");
        } else if (codes.size() != reasons.size()) {
            throw new IllegalArgumentException("it has " + codes.size() + " codes for " + reasons.size() + " reasons");
        }
        return new MachineStatus(
                text(machine, "machine"),
                Boolean.parseBoolean(text(machine, "live")),
                Boolean.parseBoolean(text(machine, "ready")),
                List.copyOf(reasons),
                List.copyOf(codes),
                number(machine, "outbox-events"),
                List.copyOf(peers),
                nodes.stream().map(Node::of).toList());
    }

    private static String text(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("it lacks the field " + name);
        }
        return value;
    }

    private static long number(Map<String, String> values, String name) {
        return Long.parseLong(text(values, name));
    }
}
