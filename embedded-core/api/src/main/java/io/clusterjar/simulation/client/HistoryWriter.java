package io.clusterjar.simulation.client;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.TimelineClient;
import io.clusterjar.access.Handles;
import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.Receipt;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.simulation.client.PendingCommand;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records one client's commands in the timeline, and those that checkers support in a history. */
final class HistoryWriter {
    private static final int MAX_DISPLAY_CHARS = 80;

    private final RedisDeployment deployment;
    private final String clientName;
    private final TimelineClient lane;
    private final Set<Integer> usedLanes = new TreeSet<>();
    private @Nullable History history;

    /** A command in the form that checkers use. */
    private record Invocation(
            Kind kind, String key, @Nullable String argument) {}

    HistoryWriter(RedisDeployment deployment, String clientName) {
        this.deployment = deployment;
        this.clientName = clientName;
        this.lane = deployment.timeline().client(clientName);
    }

    void setHistory(History target) {
        history = target;
    }

    /** Records the start of a command now, and its outcome on completion. */
    void track(PendingCommand command, String... args) {
        TimelineClient.Operation operation = lane.operation(abbreviate(args));
        command.addListener((value, failure) -> {
            if (failure == null) {
                operation.done(abbreviate(String.valueOf(value)));
            } else if (failure instanceof UnknownOutcomeException) {
                operation.unknown(abbreviate(String.valueOf(failure.getMessage())));
            } else {
                operation.refused(abbreviate(String.valueOf(failure.getMessage())));
            }
        });
        addToHistory(command, args);
    }

    private static String abbreviate(String... args) {
        return ReportText.truncate(String.join(" ", args), MAX_DISPLAY_CHARS);
    }

    private void addToHistory(PendingCommand command, String... args) {
        History target = history;
        Invocation invocation = target == null ? null : parse(args);
        if (target == null || invocation == null) {
            return;
        }
        int free = 1;
        while (!usedLanes.add(free)) {
            free++;
        }
        int laneNumber = free;
        String name = laneNumber == 1 ? clientName : clientName + "/" + laneNumber;
        History.Pending pending = target.invoke(name, invocation.kind(), invocation.key(), invocation.argument());
        command.addListener((value, failure) -> {
            usedLanes.remove(laneNumber);
            if (failure == null) {
                recordSuccess(pending, invocation.kind(), value, command.target());
            } else if (failure instanceof UnknownOutcomeException) {
                pending.unknown();
            } else {
                pending.fail();
            }
        });
    }

    private void recordSuccess(History.Pending pending, Kind kind, @Nullable Object value, Address server) {
        switch (kind) {
            case MEMBERS, ELEMENTS -> pending.ok(SimulatedClient.toStrings(value));
            case READ, COUNT -> pending.ok((String) value);
            case WRITE, DELETE, ADD -> recordWithReceipt(pending, null, server);
            case INCREMENT, APPEND -> recordWithReceipt(pending, String.valueOf(value), server);
        }
    }

    /** Records the node's offset at the time of the reply, which is an upper bound for the offset of the write. */
    private void recordWithReceipt(History.Pending pending, @Nullable String value, Address server) {
        List<ClusterNode> nodes = deployment.nodes();
        Stream.concat(
                        nodes.stream()
                                .filter(node ->
                                        Handles.server(node).clientAddress().equals(server)),
                        // The node can have moved while the reply was in transit.
                        nodes.stream()
                                .filter(node -> Handles.server(node)
                                        .managedNode()
                                        .addresses()
                                        .wasAt(server)))
                .findFirst()
                .ifPresentOrElse(
                        node -> pending.ok(
                                value, new Receipt(node.name(), node.replicationOffset(), node.replicationId())),
                        () -> pending.ok(value));
    }

    private static @Nullable Invocation parse(String... args) {
        String name = args[0].toUpperCase(Locale.ROOT);
        return switch (args.length) {
            case 2 -> parseKeyOnly(name, args[1]);
            case 3 -> parseWithArgument(name, args[1], args[2]);
            default ->
                name.equals("LRANGE") && List.of(args).subList(2, args.length).equals(List.of("0", "-1"))
                        ? new Invocation(Kind.ELEMENTS, args[1], null)
                        : null;
        };
    }

    private static @Nullable Invocation parseKeyOnly(String name, String key) {
        return switch (name) {
            case "GET" -> new Invocation(Kind.READ, key, null);
            case "DEL" -> new Invocation(Kind.DELETE, key, null);
            case "INCR" -> new Invocation(Kind.INCREMENT, key, "1");
            case "SMEMBERS" -> new Invocation(Kind.MEMBERS, key, null);
            default -> null;
        };
    }

    private static @Nullable Invocation parseWithArgument(String name, String key, String argument) {
        return switch (name) {
            case "SET" -> new Invocation(Kind.WRITE, key, argument);
            case "INCRBY" -> new Invocation(Kind.INCREMENT, key, argument);
            case "SADD" -> new Invocation(Kind.ADD, key, argument);
            case "RPUSH" -> new Invocation(Kind.APPEND, key, argument);
            default -> null;
        };
    }
}
