package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.reshard.SlotBalancer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Moves slots and their keys between masters, as {@code redis-cli --cluster reshard} does. */
final class SlotTransfer {
    private static final int BATCH_KEYS = 100;
    private static final Duration MIGRATE_TIMEOUT = Duration.ofSeconds(60);
    /** A slot that is being imported, in a line of {@code CLUSTER NODES}. */
    private static final Pattern IMPORTING = Pattern.compile("\\[(\\d+)-<-\\w+]");

    private static final Pattern MIGRATING = Pattern.compile("\\[(\\d+)->-(\\w+)]");

    private final NodeAccess access;
    private final List<String> credentials;

    SlotTransfer(NodeAccess access, List<String> credentials) {
        this.access = access;
        this.credentials = credentials;
    }

    void balance(List<NodeReport> masters) throws IOException {
        double[] weights = new double[masters.size()];
        Arrays.fill(weights, 1);
        run(SlotBalancer.balance(slotsOf(masters), weights), masters);
    }

    void drain(List<NodeReport> masters, NodeReport emptied) throws IOException {
        run(SlotBalancer.drain(slotsOf(masters), masters.indexOf(emptied)), masters);
    }

    private static List<SlotSet> slotsOf(List<NodeReport> masters) {
        return masters.stream().map(node -> Observation.slotsOf(node.self())).toList();
    }

    private void run(List<SlotBalancer.Move> moves, List<NodeReport> masters) throws IOException {
        for (SlotBalancer.Move move : moves) {
            move(move.slot(), masters.get(move.from()), masters.get(move.to()));
        }
    }

    /** Completes the moves that an interrupted operation has left open, also after a failover of either side. */
    void finishOpenSlots(Observation seen) throws IOException {
        Map<Integer, NodeReport> targets = new TreeMap<>();
        for (NodeReport node : seen.reports()) {
            String nodes = node.self().openSlots()
                    ? access.require(node.address(), "CLUSTER", "NODES").text()
                    : "";
            for (Matcher open = IMPORTING.matcher(nodes);
                    open.find() && node.self().isMaster(); ) {
                targets.put(Integer.valueOf(open.group(1)), node);
            }
            for (Matcher open = MIGRATING.matcher(nodes); open.find(); ) {
                NodeReport target = seen.report(open.group(2));
                if (target != null && !target.self().isMaster()) {
                    target = seen.report(target.self().masterId());
                }
                if (target != null) {
                    targets.putIfAbsent(Integer.valueOf(open.group(1)), target);
                }
            }
        }
        for (Map.Entry<Integer, NodeReport> open : targets.entrySet()) {
            for (NodeReport owner : seen.reports()) {
                if (!owner.equals(open.getValue())
                        && Observation.slotsOf(owner.self()).get(open.getKey())) {
                    move(open.getKey(), owner, open.getValue());
                }
            }
        }
    }

    void move(int slot, NodeReport source, NodeReport target) throws IOException {
        String number = Integer.toString(slot);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        setSlot(target, number, "IMPORTING", source);
        setSlot(source, number, "MIGRATING", target);
        while (true) {
            List<Reply> keys = access.require(
                            source.address(), "CLUSTER", "GETKEYSINSLOT", number, Integer.toString(BATCH_KEYS))
                    .elements();
            if (keys.isEmpty()) {
                break;
            }
            migrate(keys, source.address(), target.address());
        }
        setSlot(target, number, "NODE", target);
        setSlot(source, number, "NODE", target);
    }

    private void setSlot(NodeReport node, String slot, String state, NodeReport other) throws IOException {
        byte[][] command = NodeAccess.utf8(List.of("CLUSTER", "SETSLOT", slot, state, other.id()));
        SocketConnection.require(
                "CLUSTER SETSLOT " + slot + " " + state + " on " + node.address(),
                access.call(node.address(), MIGRATE_TIMEOUT, command));
    }

    private void migrate(List<Reply> keys, Address source, Address target) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("MIGRATE", target.host(), Integer.toString(target.port()), "", "0"));
        words.addAll(List.of(Long.toString(MIGRATE_TIMEOUT.toMillis()), "REPLACE"));
        if (!credentials.isEmpty()) {
            words.add(credentials.size() == 1 ? "AUTH" : "AUTH2");
            words.addAll(credentials);
        }
        words.add("KEYS");
        byte[][] command = Stream.concat(
                        Arrays.stream(NodeAccess.utf8(words)),
                        keys.stream().map(key -> key.text().getBytes(StandardCharsets.ISO_8859_1)))
                .toArray(byte[][]::new);
        SocketConnection.require("MIGRATE on " + source, access.call(source, MIGRATE_TIMEOUT.multipliedBy(2), command));
    }
}
