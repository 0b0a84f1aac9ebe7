package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.outbox.KeyEvent;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Overwrites, adds and deletes large values, queues events, and checks that nothing acknowledged is lost. */
final class DiskWorkload {
    /** The time in which machines serve and drain again once their faults have ended. */
    static final long RECOVERY_MS = 120_000;

    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(3));
    private static final int ABSENT = 0;

    private final DiskFaults faults;
    private final List<SessionPool> clients;

    /** The hash codes of the values that each key may have. */
    private final Map<String, Set<Integer>> possible = new TreeMap<>();

    final List<String> events = new ArrayList<>();
    private int nextId;
    private String lastError = "";
    int refusals;

    DiskWorkload(DiskFaults faults, List<SessionPool> clients) {
        this.faults = faults;
        this.clients = clients;
    }

    /** Sends requests of one kind, and ends early after five failures. */
    void runEpisode(int requests) {
        int kind = faults.random.nextInt(5);
        int failures = 0;
        int sent = 0;
        for (; sent < requests && failures < 5; sent++) {
            boolean acknowledged = switch (kind) {
                case 0 -> set("hot" + faults.random.nextInt(5));
                case 1, 2 -> set("key" + nextId++);
                case 3 ->
                    possible.isEmpty()
                            || delete(List.copyOf(possible.keySet()).get(faults.random.nextInt(possible.size())));
                default -> addEvent();
            };
            failures += acknowledged ? 0 : 1;
        }
        faults.note("sent " + sent + " of kind " + kind + (failures > 0 ? ": " + lastError : ""));
    }

    boolean set(String key) {
        byte[] value = faults.newValue();
        return write(key, Bytes.text(value).hashCode(), Bytes.utf8("SET"), Bytes.utf8(key), value);
    }

    /** Sends {@code MSET} or {@code DEL} for a batch of 500 short keys, which {@link #check} ignores. */
    boolean executeForSmallKeys(String name, int batch) {
        Stream<String> words = IntStream.range(500 * batch, 500 * (batch + 1))
                .boxed()
                .flatMap(key -> name.equals("DEL")
                        ? Stream.of("sensor:" + key)
                        : Stream.of("sensor:" + key, "temperature is 21 C"));
        return call(
                        OPTIONS.withTimeout(Duration.ofSeconds(30)),
                        Stream.concat(Stream.of(name), words).map(Bytes::utf8).toArray(byte[][]::new))
                != null;
    }

    private boolean delete(String key) {
        return write(key, ABSENT, Bytes.utf8("DEL"), Bytes.utf8(key));
    }

    private boolean write(String key, int state, byte[]... command) {
        Set<Integer> states = possible.computeIfAbsent(key, _ -> new HashSet<>(Set.of(ABSENT)));
        boolean acknowledged = call(OPTIONS, command) != null;
        if (acknowledged) {
            states.clear();
        }
        states.add(state);
        return acknowledged;
    }

    private boolean addEvent() {
        String id = "event" + nextId++;
        List<byte[]> fields = List.of(Bytes.utf8("value"), Bytes.utf8(id), Bytes.utf8("padding"), faults.newValue());
        return call(
                                OPTIONS.withEvent(() -> KeyEvent.encode(fields)),
                                Bytes.utf8("INCR"),
                                Bytes.utf8("sold" + nextId % 5))
                        != null
                && events.add(id);
    }

    /** Returns null unless the request has succeeded. */
    private Reply call(CallOptions options, byte[]... command) {
        try {
            Reply reply =
                    new Reply(clients.get(faults.random.nextInt(clients.size())).execute(command, options));
            if (!reply.isError()) {
                return reply;
            }
            lastError = reply.text();
            refusals += lastError.contains("disk") ? 1 : 0;
        } catch (IOException | ClusterjarException e) {
            lastError = e.getMessage();
        }
        return null;
    }

    /** Reads every key, and returns what prevents that, or an empty string. */
    String check() {
        for (Map.Entry<String, Set<Integer>> key : possible.entrySet()) {
            Reply reply = call(OPTIONS, Bytes.utf8("GET"), Bytes.utf8(key.getKey()));
            if (reply == null) {
                return "a read fails: " + lastError;
            }
            int state = reply.type() == Reply.Type.NIL ? ABSENT : reply.text().hashCode();
            assertThat(key.getValue())
                    .as("the possible values of %s", key.getKey())
                    .contains(state);
        }
        return "";
    }

    /** Deletes all but ten keys and writes again. Returns what prevents that, or an empty string. */
    String shrink() {
        for (String key : possible.keySet().stream().skip(10).toList()) {
            if (!possible.get(key).equals(Set.of(ABSENT)) && !delete(key)) {
                return "a deletion fails: " + lastError;
            }
        }
        return set("hot0") && addEvent() ? "" : "a write fails: " + lastError;
    }
}
