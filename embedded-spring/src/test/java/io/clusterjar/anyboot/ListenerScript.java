package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import org.springframework.data.redis.stream.Subscription;

/** Seeded tests of an application that adds and ends stream listeners. It records the calls of all handlers. */
final class ListenerScript implements AutoCloseable {
    private static final int TESTS = 4;
    private static final int MAX_LISTENERS = 5;
    private static final Pattern POLL = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b.* cmd=xread");

    final StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;

    private final Random random;
    private final RedisDeployment redis;
    private final boolean pollsOften;
    private final boolean cancelsOnError;
    private final boolean errorHandlerThrows;
    private final List<Subscription> listeners = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private int entries;
    private boolean hadFault;

    /** What happens between two tests, of which the first has ended with a fault or {@link Leftover#NOTHING}. */
    interface Boundary {
        void cross(Leftover fault) throws Exception;
    }

    /** Runs the start of the application. */
    ListenerScript(long seed, RedisDeployment redis, RedisConnectionFactory factory) {
        this.redis = redis;
        random = new Random(seed);
        pollsOften = random.nextInt(4) == 0;
        cancelsOnError = random.nextInt(4) > 0;
        errorHandlerThrows = random.nextBoolean();
        container = StreamMessageListenerContainer.create(
                factory,
                StreamMessageListenerContainerOptions.builder()
                        .pollTimeout(Duration.ofMillis(pollsOften ? 100 : 55_000))
                        .executor(this::startThread)
                        .build());
        container.start();
        addSome();
    }

    private void startThread(Runnable task) {
        Thread thread = new Thread(task, "orders");
        thread.setUncaughtExceptionHandler((ended, error) -> calls.add("error: uncaught"));
        thread.start();
        threads.add(thread);
    }

    /** Returns the steps, the calls, and the listeners that were active in each test. */
    List<String> run(Boundary boundary) throws Exception {
        addSome();
        endSome();
        boundary.cross(Leftover.NOTHING);
        for (int i = 0; i < TESTS; i++) {
            // A listener that fails in the test that added it is not restarted.
            Leftover fault = random.nextInt(6) == 0 ? pickFault() : Leftover.NOTHING;
            log.add("next test, which leaves " + fault);
            if (random.nextInt(3) > 0) {
                container.start();
            }
            if (fault == Leftover.NOTHING) {
                addSome();
            }
            publish("book");
            log.add("active: " + listeners.stream().map(Subscription::isActive).toList());
            if (fault == Leftover.NOTHING) {
                addSome();
            }
            endSome();
            boundary.cross(fault);
            if (fault != Leftover.NOTHING) {
                hadFault = true;
                settle();
                calls.removeIf(call -> call.startsWith("error"));
            }
        }
        if (pollsOften || random.nextBoolean()) {
            publish("poison");
        } else {
            settle();
            unblock("ERROR");
            recordCalls();
        }
        return log;
    }

    private Leftover pickFault() {
        List<Leftover> faults = List.of(Leftover.CRASH, Leftover.PAUSE, Leftover.CONNECTIONS_RESET);
        return faults.get(random.nextInt(faults.size()));
    }

    private void addSome() {
        while (listeners.size() < MAX_LISTENERS && random.nextInt(3) == 0) {
            // A new listener with the consumer and the handler's class of a restarted one counts as its replacement.
            boolean inGroup = random.nextBoolean() || hadFault;
            String name = inGroup ? "the group" : "listener " + listeners.size();
            ReadOffset offset = inGroup ? ReadOffset.lastConsumed() : ReadOffset.from(entries + "-0");
            var request = StreamReadRequest.builder(StreamOffset.create(TestSequence.STREAM, offset))
                    .cancelOnError(error -> calls.add("error: cancelOnError of " + name) && cancelsOnError)
                    .errorHandler(error -> onError(name, error));
            if (inGroup) {
                request = request.consumer(Consumer.from("billing", "consumer " + listeners.size()));
            }
            log.add("add " + name);
            listeners.add(container.register(
                    request.build(), entry -> onEntry(name, entry.getValue().get("item"))));
            settle();
        }
    }

    private void onEntry(String listener, String item) {
        calls.add(listener + " takes " + item);
        if (item.equals("poison")) {
            throw new IllegalArgumentException(item);
        }
    }

    private void onError(String listener, Throwable error) {
        calls.add("error: handler of " + listener + " gets " + error.getClass().getName());
        if (errorHandlerThrows) {
            throw new IllegalStateException(error);
        }
    }

    private void endSome() {
        for (int i = 0; i < listeners.size(); i++) {
            int choice = random.nextInt(7);
            if (choice == 0) {
                log.add("cancel " + i);
                listeners.get(i).cancel();
            } else if (choice == 1) {
                log.add("remove " + i);
                container.remove(listeners.get(i));
            }
        }
        if (random.nextInt(6) == 0) {
            log.add("stop");
            container.stop();
        }
    }

    private void publish(String item) {
        master().execute("XADD", TestSequence.STREAM, ++entries + "-0", "item", item);
        redis.await().replicated();
        recordCalls();
    }

    private void recordCalls() {
        settle();
        calls.stream().sorted().forEach(log::add);
        calls.clear();
    }

    /** Replaces a cleanup for plain Spring: the current polls time out, and the entries are deleted. */
    void timeOutPolls() {
        settle();
        unblock("TIMEOUT");
        settle();
        master().execute("XTRIM", TestSequence.STREAM, "MAXLEN", "0");
        redis.await().replicated();
    }

    /** Waits until each thread has ended or is blocked in a poll, and so has called its handlers. */
    private void settle() {
        redis.await().untilAsserted(() -> {
            long running = threads.stream().filter(Thread::isAlive).count();
            assertThat(redis.nodes().stream().flatMap(node -> pollsAt(node).stream()))
                    .as("polls after %s", log)
                    .hasSize((int) running);
        });
    }

    private void unblock(String reply) {
        List<Runnable> commands = new ArrayList<>(); // A listener's next poll can go to another node.
        for (ClusterNode node : redis.nodes()) {
            pollsAt(node).forEach(id -> commands.add(() -> node.execute("CLIENT", "UNBLOCK", id, reply)));
        }
        commands.forEach(Runnable::run);
    }

    private static List<String> pollsAt(ClusterNode node) {
        return POLL.matcher((String) node.execute("CLIENT", "LIST"))
                .results()
                .map(client -> client.group(1))
                .toList();
    }

    private ClusterNode master() {
        return redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : TestSequence.STREAM)
                .orElseThrow();
    }

    @Override
    public void close() {
        container.stop();
        timeOutPolls();
    }
}
