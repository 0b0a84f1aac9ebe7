package io.clusterjar.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.replay.ReplyOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Sends the same requests to a {@link CallFixture} and redis-server, and asserts byte-identical replies.
 *
 * <p>A table has one request per line, in {@code redis-cli} quoting. A line may start with a marker:
 *
 * <pre>
 *   # a comment
 *   ~ KEYS *          the order that {@link ReplyOrder} ignores may differ
 *   ? RANDOMKEY       sent to both, but the replies are not compared
 *   {@literal @}FLUSH            empties both keyspaces
 * </pre>
 *
 * <p>{@code ${now+5}} is a Unix time in seconds and {@code ${nowMs+5}} in milliseconds, relative to the start of the
 * table. The table runs in RESP2 and then in RESP3. Each run reports all its differences at the end.
 */
public final class ReplyComparison implements AutoCloseable {
    private static final int HISTORY_WIDTH = 200;
    /** Number of preceding requests shown with a difference. */
    private static final int CONTEXT_LINES = 3;

    private final CallFixture embedded;
    private final RealServer server;
    private final RespClient client;
    private final List<String> history = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();
    private String seed = "";
    private long startMs;

    public ReplyComparison(RealRedis redis, CallFixture embedded) {
        this.embedded = embedded;
        server = redis.server();
        client = redis.connect();
        reset();
    }

    /** Runs a table against a fixture with {@code groups} and against {@code redis}, in both protocols. */
    public static void table(RealRedis redis, String table, CommandGroup... groups) {
        table(
                redis,
                table,
                () -> new CallFixture(ServerProfile.valueOf(redis.server().profileName()), groups));
    }

    public static void table(RealRedis redis, String table, java.util.function.Supplier<CallFixture> fixture) {
        for (int version = 2; version <= 3; version++) {
            try (ReplyComparison comparison = new ReplyComparison(redis, fixture.get())) {
                comparison.resp(version);
                table.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(comparison::line);
            }
        }
    }

    /** Flushes both sides and sets the fixture's clock to the server's time. */
    public void reset() {
        history.clear();
        client.call("SELECT", "0");
        client.call("FLUSHALL");
        embedded.flushAll();
        String[] time = client.call("TIME").split("\r\n");
        startMs = Long.parseLong(time[2]) * 1000 + Long.parseLong(time[4]) / 1000;
        embedded.nowMs(startMs);
    }

    /** Sets the seed to include in failure messages. */
    public void seed(long seed) {
        this.seed = " seed=" + seed;
    }

    public void resp(int version) {
        client.call("HELLO", Integer.toString(version));
        embedded.resp(version);
    }

    /** Runs one line of a table. Differences are collected and reported by {@link #close}. */
    public void line(String line) {
        if (line.startsWith("#")) {
            return;
        }
        if (line.equals("@FLUSH")) {
            reset();
            return;
        }
        char mark = line.charAt(0);
        boolean marked = mark == '~' || mark == '?';
        byte[][] args = RespText.splitArgs(expandTimes(marked ? line.substring(1) : line));
        switch (mark) {
            case '~' -> recordDifference(reply -> ReplyOrder.show(args, reply), args);
            case '?' -> sendToBoth(args);
            default -> recordDifference(RespText::show, args);
        }
    }

    private void recordDifference(Function<byte[], String> formatter, byte[]... args) {
        String before = String.join("\n", history.subList(Math.max(0, history.size() - CONTEXT_LINES), history.size()));
        String difference = difference(formatter, args);
        if (!difference.isEmpty()) {
            differences.add("after:\n" + before + "\n" + difference);
        }
    }

    /** Sends Latin-1 arguments to both sides and asserts equal replies. */
    public void call(String... args) {
        byte[][] bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) {
            bytes[i] = args[i].getBytes(StandardCharsets.ISO_8859_1);
        }
        compare(RespText::show, bytes);
    }

    /** Sends a request to both sides and asserts that the replies are equal after applying {@code formatter}. */
    public void compare(Function<byte[], String> formatter, byte[]... args) {
        String before = String.join("\n", history);
        assertThat(difference(formatter, args))
                .as("after:%n%s%n%s", before, seed)
                .isEmpty();
    }

    /** Describes how the replies differ. Returns an empty string if they match or differ only by elapsed time. */
    private String difference(Function<byte[], String> formatter, byte[]... args) {
        byte[][] replies = sendToBoth(args);
        String request = RespText.line(args);
        String expected = formatter.apply(replies[1]);
        String actual = formatter.apply(replies[0]);
        return actual.equals(expected) || differsByElapsedTime(request, actual, expected)
                ? ""
                : "RESP%d: %s%n  ours   %s%n  theirs %s"
                        .formatted(embedded.reply().out().version(), request, actual, expected);
    }

    /** The fixture's clock is frozen, so the server's TTLs and idle times may differ by the elapsed time. */
    private boolean differsByElapsedTime(String request, String actual, String expected) {
        boolean idle = request.matches("(?i)object idletime .*");
        String number = ":\\d+\\\\r\\\\n";
        if (!idle && !request.matches("(?i)ttl .*") || !actual.matches(number) || !expected.matches(number)) {
            return false;
        }
        long ahead = Long.parseLong(expected.replaceAll("\\D", "")) - Long.parseLong(actual.replaceAll("\\D", ""));
        long passedMs = System.currentTimeMillis() - startMs;
        // idle time increases at each clock second; TTLs are rounded
        return idle ? ahead >= 0 && ahead <= passedMs / 1000 + 1 : ahead <= 0 && -ahead <= (passedMs + 500) / 1000;
    }

    /** Sends a request to both sides. Returns the fixture's reply, then the server's. */
    public byte[][] sendToBoth(byte[]... args) {
        byte[][] replies = {embedded.run(args), client.call(args)};
        history.add(brief(RespText.line(args)) + "    -> " + brief(RespText.show(replies[1])));
        return replies;
    }

    private static String brief(String text) {
        return text.length() <= HISTORY_WIDTH ? text : text.substring(0, HISTORY_WIDTH) + "...";
    }

    private String expandTimes(String line) {
        String text = line;
        for (int at = text.indexOf("${now"); at >= 0; at = text.indexOf("${now", at)) {
            int end = text.indexOf('}', at);
            String inner = text.substring(at + 2, end);
            boolean ms = inner.startsWith("nowMs");
            String shift = inner.substring(ms ? 5 : 3);
            long base = ms ? startMs : startMs / 1000;
            long value = base + (shift.isEmpty() ? 0 : Long.parseLong(shift));
            text = text.substring(0, at) + value + text.substring(end + 1);
        }
        return text;
    }

    /** Disconnects, and fails if any line produced a difference. */
    @Override
    public void close() {
        client.close();
        assertThat(String.join("\n\n", differences))
                .as("differences from %s", server)
                .isEmpty();
    }
}
