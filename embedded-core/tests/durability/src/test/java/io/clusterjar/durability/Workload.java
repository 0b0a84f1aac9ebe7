package io.clusterjar.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.durability.Requests.Operation;
import io.clusterjar.testing.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Sends writes and events with unique IDs, records those that are acknowledged, and checks that none is lost. */
final class Workload {
    static final String STREAM = "events";

    /** A site of three machines has each of these keys in another shard. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    /** The limit of each wait. Only a failing test, or a very busy machine, comes near it. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** A client can wait long for a silent machine, so a request is sent again after this time. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    /** One way of writing on one host. */
    record Writer(Host host, Operation operation) {}

    private record Write(Host host, String key, String id) {}

    private final Set<Write> writes = ConcurrentHashMap.newKeySet();
    private final Set<String> events = ConcurrentHashMap.newKeySet();
    private int lastId;

    /** Sends one request of each writer for each key, and does not wait. A late acknowledgement counts too. */
    void send(List<Writer> writers) {
        for (Writer writer : writers) {
            for (String key : KEYS) {
                var _ = send(writer, key);
            }
        }
    }

    /** Returns once each writer has a new acknowledgement for each key. */
    void write(List<Writer> writers) throws Exception {
        List<Call> calls = new ArrayList<>();
        for (Writer writer : writers) {
            KEYS.forEach(key -> calls.add(new Call(writer.host(), () -> send(writer, key))));
        }
        await(calls);
    }

    private CompletableFuture<List<String>> send(Writer writer, String key) {
        String id = writer.host().name() + ":" + writer.operation() + ":" + ++lastId;
        return writer.host().process().send(writer.operation(), key, id).thenApply(reply -> {
            if (writer.operation() != Operation.ADD_EVENT) {
                writes.add(new Write(writer.host(), key, id));
            }
            if (writer.operation() != Operation.WRITE) {
                events.add(id);
            }
            return reply;
        });
    }

    /** Checks that the reader finds every write that one of the writers' hosts has acknowledged. */
    void assertKept(String after, Host reader, List<Host> writers) throws Exception {
        List<Write> acknowledged =
                writes.stream().filter(write -> writers.contains(write.host())).toList();
        Set<String> found = new HashSet<>();
        for (String key : KEYS) {
            found.addAll(read(reader, Operation.MEMBERS, key));
        }
        assertThat(acknowledged).isNotEmpty();
        assertThat(acknowledged.stream().map(Write::id).filter(id -> !found.contains(id)))
                .as("lost writes of %d, read on %s after %s", acknowledged.size(), reader.name(), after)
                .isEmpty();
    }

    /** Waits until the central server has every acknowledged event, and checks that it has none twice. */
    void assertDelivered(String after, Host central) throws Exception {
        Set<String> missing = new HashSet<>(events);
        assertThat(missing).isNotEmpty();
        Poll.until(() -> "these events arrive after " + after + ": " + missing, PATIENCE, () -> {
            List<String> found = read(central, Operation.EVENTS, STREAM);
            assertThat(found).as("events after %s", after).doesNotHaveDuplicates();
            found.forEach(missing::remove);
            return missing.isEmpty();
        });
    }

    private static List<String> read(Host host, Operation operation, String key) throws Exception {
        Call call = new Call(host, () -> host.process().send(operation, key, ""));
        await(List.of(call));
        return call.reply.join();
    }

    private static void await(List<Call> calls) throws Exception {
        List<Call> open = new ArrayList<>(calls);
        Poll.until(() -> "these processes reply: " + open, PATIENCE, () -> {
            open.removeIf(call -> call.reply.isDone());
            for (Call call : open) {
                call.attempt();
            }
            return open.isEmpty();
        });
    }

    /** A request that is sent until one attempt succeeds. */
    private static final class Call {
        private final Host host;
        private final Supplier<CompletableFuture<List<String>>> request;
        private final CompletableFuture<List<String>> reply = new CompletableFuture<>();
        private long nextAttemptNs = System.nanoTime();

        Call(Host host, Supplier<CompletableFuture<List<String>>> request) {
            this.host = host;
            this.request = request;
        }

        void attempt() throws Exception {
            host.process().requireAlive();
            if (System.nanoTime() - nextAttemptNs >= 0) {
                nextAttemptNs = System.nanoTime() + RETRY_AFTER.toNanos();
                var _ = request.get().thenAccept(reply::complete);
            }
        }

        @Override
        public String toString() {
            return host.process().toString();
        }
    }
}
