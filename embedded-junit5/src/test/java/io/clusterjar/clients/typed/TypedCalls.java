package io.clusterjar.clients.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/**
 * Calls every method of a client's typed interfaces on a standalone node and on a cluster, with RESP2 and RESP3. Each
 * call must succeed and, if redis-server is installed, return the same result. {@link CallTable} supplies the
 * arguments.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TypedCalls {
    private static final String KEY = "{t}k";
    /** A long timeout, because none of the thousands of calls is retried and a busy machine can delay any of them. */
    static final int TIMEOUT_MS = 60_000;

    private EmbeddedCluster cluster;
    private EmbeddedRedis standalone;
    private EmbeddedRedis migrationTarget;
    private RedisProcess redisServer;

    /** The client under test, and a direct connection to the node that owns the keys. */
    private record Target(Connected connected, Jedis direct) implements AutoCloseable {
        Object client() {
            return connected.client();
        }

        @Override
        public void close() {
            connected.close().run();
            direct.close();
        }
    }

    /** The object that implements the client's interfaces, and the action that closes it. */
    record Connected(Object client, Runnable close) {}

    /** Returns the table heading for each interface. */
    abstract Map<Class<?>, String> interfaces();

    /** Returns the resource name of the table. */
    abstract String table();

    /** Returns the factories for client-specific types. */
    abstract CallArguments.Factories factories();

    abstract Connected connect(boolean clustered, int protocol, int port);

    @BeforeAll
    void start() throws IOException {
        cluster = EmbeddedCluster.builder().masters(3).start();
        standalone = EmbeddedRedis.builder().start();
        migrationTarget = EmbeddedRedis.builder().start();
        redisServer = RedisProcess.available() ? RedisProcess.start() : null;
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
        standalone.close();
        migrationTarget.close();
        if (redisServer != null) {
            redisServer.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"false,2", "false,3", "true,2", "true,3"})
    void shouldSucceedWithEveryMethod(boolean clustered, int protocol) {
        CallTable table = CallTable.read(table());
        List<String> mismatches = new ArrayList<>();
        int port = clustered ? cluster.masterOf(KEY).port() : standalone.port();
        try (Target embedded = target(clustered, protocol, port);
                Target reference = redisServer == null ? null : target(false, protocol, redisServer.port())) {
            for (Map.Entry<Class<?>, String> type : interfaces().entrySet()) {
                for (Method method : methods(type.getKey())) {
                    CallTable.Line line = table.find(type.getValue(), method);
                    String mismatch =
                            line == null ? "has no line" : findMismatch(method, line, clustered, embedded, reference);
                    if (mismatch != null) {
                        mismatches.add(
                                type.getKey().getSimpleName() + "." + CallTable.signature(method) + " " + mismatch);
                    }
                }
            }
        }
        table.unused().forEach(name -> mismatches.add(name + " is in the table, but no method"));
        assertThat(mismatches).isEmpty();
    }

    private Target target(boolean clustered, int protocol, int port) {
        return new Target(connect(clustered, protocol, port), new Jedis("127.0.0.1", port, TIMEOUT_MS));
    }

    private static List<Method> methods(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .sorted(Comparator.comparing(CallTable::signature))
                .toList();
    }

    /** Runs a call and describes the mismatch, or returns null if there is none. */
    private String findMismatch(
            Method method, CallTable.Line line, boolean clustered, Target embedded, Target reference) {
        Outcome outcome = run(method, line, embedded);
        if (line.isUnsupported()) {
            return outcome.unknown() ? null : "is not refused as unknown: " + outcome.text();
        }
        if (clustered && line.standaloneOnly()) {
            return outcome.failed() ? null : "does not fail in a cluster: " + outcome.text();
        }
        if (outcome.failed()) {
            return "fails: " + outcome.text();
        }
        if (reference == null || line.varies() || clustered && line.clientSpecificInCluster()) {
            return null;
        }
        Outcome expected = run(method, line, reference);
        if (expected.failed() && line.isNew()) {
            return null;
        }
        return outcome.text().equals(expected.text())
                ? null
                : "differs\n    ours: " + outcome.text() + "\n    real: " + expected.text();
    }

    private record Outcome(String text, boolean failed) {
        /** Returns true if the server rejected the command or an option as unknown. */
        boolean unknown() {
            return failed && (text.contains("unknown command") || text.contains("syntax error"));
        }
    }

    private Outcome run(Method method, CallTable.Line line, Target target) {
        target.direct().flushAll();
        migrationTarget.client().execute("FLUSHALL");
        List<String> numbers = new ArrayList<>(line.numbers());
        numbers.replaceAll(number -> number.equals("PORT") ? Integer.toString(migrationTarget.port()) : number);
        try {
            line.before().forEach(command -> send(target.direct(), command));
            List<String> words = new ArrayList<>(line.words());
            words.replaceAll(word -> word.equals("HOST") ? "127.0.0.1" : word.equals("DUMP") ? dump(target) : word);
            CallArguments arguments = new CallArguments(factories(), method, words, numbers);
            Object result = CallArguments.call(target.client(), method, arguments.build());
            return new Outcome(
                    ResultFormatter.format(
                            List.of(arguments.received(), Stream.of(result).toList()), line.unordered()),
                    false);
        } catch (Throwable failure) {
            return new Outcome(failure.toString(), true);
        }
    }

    private static String dump(Target target) {
        return new String(target.direct().dump(KEY), StandardCharsets.ISO_8859_1);
    }

    private static void send(Jedis direct, List<String> command) {
        String[] words = command.toArray(String[]::new);
        byte[] name = words[0].getBytes(StandardCharsets.ISO_8859_1);
        direct.sendCommand(() -> name, Arrays.copyOfRange(words, 1, words.length));
    }
}
