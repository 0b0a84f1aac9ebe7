package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.outbox.KeyEvent;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.launch.InProcessConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A writer on every machine of a simulated site, and the checks of the guarantee. Each write adds a new value to a set,
 * through the client of its machine.
 */
final class SiteWorkload {
    /** Every shard of up to five machines has one of these. */
    static final List<String> KEYS = List.of("b", "f", "c", "g", "d", "a", "e", "k", "l");

    /** The time for which a machine may report a clean health although something is wrong. */
    private static final long DETECTION_MS = 20_000;

    private static final long NEVER = Long.MAX_VALUE;

    /** A broken part of the guarantee. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        enum Property {
            SAFE,
            AVAILABLE,
            TRUTHFUL
        }

        final Property property;

        Violation(Property property, String message) {
            super("not " + property + ": " + message);
            this.property = property;
        }
    }

    private record Write(String key, String value, long confirmedAtMs) {}

    private final SimulatedSite site;
    private final InProcessConnections inspector;
    private final List<Write> confirmed = new ArrayList<>();
    private final SessionPool[] clients;
    private final long[] cleanSinceMs;
    private final List<Violation> violations = new ArrayList<>();
    private int values;
    /** The number of the first value that no accepted loss excuses. */
    private int firstChecked;

    /** True if each write queues an event with its value. */
    boolean queuesEvents;

    boolean writersPaused;

    SiteWorkload(SimulatedSite site) {
        this.site = site;
        inspector = InProcessConnections.administrative(
                Handles.deployment(site.cluster).launcher());
        clients = new SessionPool[site.machines()];
        cleanSinceMs = new long[site.machines()];
        Arrays.fill(cleanSinceMs, NEVER);
    }

    /** Starts the writer of a machine that is up. It pauses whenever the machine is down. */
    void startWriter(int machine) {
        site.startThread("writer-" + machine, () -> {
            while (true) {
                site.run(site.random.nextInt(site.random.nextInt(4) == 0 ? 2000 : 200));
                if (site.isUp(machine) && !writersPaused) {
                    writeWhileClean(machine, KEYS.get(site.random.nextInt(KEYS.size())));
                }
            }
        });
    }

    /** Repeats a failed write for as long as the machine claims that nothing is wrong. */
    private void writeWhileClean(int machine, String key) {
        long startMs = site.nowMs();
        boolean confirm = site.random.nextInt(4) > 0;
        String failure = write(machine, key, confirm);
        while (!failure.isEmpty() && cleanSinceMs[machine] <= startMs && site.isClean(machine)) {
            if (site.nowMs() - startMs > DETECTION_MS) {
                violations.add(new Violation(
                        Violation.Property.TRUTHFUL,
                        "machine " + machine + " has no reasons, but has rejected " + key + " since " + startMs + "ms: "
                                + failure));
                return;
            }
            site.run(500);
            failure = write(machine, key, confirm);
        }
    }

    /** Returns the cause of a failure, or an empty string. */
    String write(int machine, String key, boolean confirm) {
        if (clients[machine] == null) {
            clients[machine] = new SessionPool("machine-" + machine, site.servers(machine));
        }
        String value = machine + "." + values++;
        CallOptions options = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(site.random.nextInt(8) == 0 ? 12 : 2));
        if (queuesEvents) {
            options = options.withEvent(() -> KeyEvent.encode(List.of(Bytes.utf8("value"), Bytes.utf8(value))));
        }
        try {
            Reply reply = new Reply(clients[machine].execute(
                    NodeAccess.utf8(List.of("SADD", key, value)), confirm ? options.withMajority() : options));
            if (confirm && !reply.isError()) {
                confirmed.add(new Write(key, value, site.nowMs()));
            }
            return reply.isError() ? reply.text() : "";
        } catch (IOException | ClusterjarException e) {
            return e.getMessage();
        }
    }

    /** Lets time pass, and checks the health of the machines meanwhile. */
    void run(long durationMs) {
        for (long leftMs = durationMs; leftMs > 0; leftMs -= 250) {
            site.run(Math.min(250, leftMs));
            for (int machine = 0; machine < cleanSinceMs.length; machine++) {
                cleanSinceMs[machine] = site.isClean(machine) ? Math.min(cleanSinceMs[machine], site.nowMs()) : NEVER;
            }
            if (!violations.isEmpty()) {
                throw violations.get(0);
            }
        }
        for (int machine = 0; machine < cleanSinceMs.length; machine++) {
            if (site.isClean(machine) && cleanSinceMs[machine] < site.nowMs() - DETECTION_MS) {
                checkCopies(machine);
            }
        }
    }

    private void checkCopies(int machine) {
        for (ClusterNode node : site.nodes(machine)) {
            Write missing = node.isRunning() ? findMissing(node, site.nowMs() - DETECTION_MS) : null; // or just paused
            if (missing != null) {
                throw new Violation(
                        node.isMaster() ? Violation.Property.SAFE : Violation.Property.TRUTHFUL,
                        "machine " + machine + " has no reasons, but " + node.name() + " lacks " + missing);
            }
        }
    }

    /** Checks that every master that serves has all confirmed writes of its keys. Call it without a partition. */
    void checkSafety() {
        for (ClusterNode master : site.cluster.masters()) {
            Write missing = findMissing(master, site.nowMs());
            if (missing != null) {
                throw new Violation(Violation.Property.SAFE, master.name() + " has lost " + missing);
            }
        }
    }

    /** Checks that each stored write, whether confirmed or not, has exactly one event, and each event its write. */
    void checkEvents(List<String> delivered) {
        Map<String, Integer> surplus = new TreeMap<>();
        delivered.forEach(value -> surplus.merge(value, 1, Integer::sum));
        for (String key : KEYS) {
            read(site.cluster.masterOf(key), "SMEMBERS", key)
                    .elements()
                    .forEach(value -> surplus.merge(value.text(), -1, Integer::sum));
        }
        surplus.entrySet()
                .removeIf(value ->
                        value.getValue() == 0 || Integer.parseInt(value.getKey().substring(2)) < firstChecked);
        if (!surplus.isEmpty()) {
            throw new Violation(Violation.Property.SAFE, "the events minus the writes of these values are " + surplus);
        }
    }

    /** Returns a write that was confirmed before a time, and that a node lacks although it serves the key. */
    private Write findMissing(ClusterNode node, long beforeMs) {
        read(node, "READONLY");
        for (String key : KEYS) {
            Reply reply = read(node, "SMEMBERS", key);
            if (!reply.isError()) {
                Set<String> stored = new HashSet<>();
                reply.elements().forEach(element -> stored.add(element.text()));
                for (Write write : confirmed) {
                    if (write.key.equals(key) && write.confirmedAtMs < beforeMs && !stored.contains(write.value)) {
                        return write;
                    }
                }
            }
        }
        return null;
    }

    private Reply read(ClusterNode node, String... command) {
        return new Reply(inspector.call(
                Handles.server(node).managedNode(), Duration.ofMinutes(1), NodeAccess.utf8(List.of(command))));
    }

    /** Excuses the loss of every write that has been confirmed so far. */
    void forgetWrites() {
        confirmed.clear();
        firstChecked = values;
    }

    int confirmedWrites() {
        return confirmed.size();
    }
}
