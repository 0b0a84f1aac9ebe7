package io.clusterjar.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Sends the same requests to a {@link CallFixture} and redis-server, and asserts that both propagate the same commands
 * and publish the same keyspace events. It connects to the server as a replica and a subscriber.
 *
 * <p>Tables use the format of {@link ReplyComparison}. Timestamps may differ by {@value #TIME_TOLERANCE_MS} ms.
 */
public final class EffectComparison implements AutoCloseable {
    /** Options required for {@link RealRedis#start}. */
    public static final String OPTIONS = "--repl-diskless-sync no --notify-keyspace-events KEA"
            + " --lazyfree-lazy-server-del no --lazyfree-lazy-expire no --lazyfree-lazy-user-del no";

    private static final long TIME_TOLERANCE_MS = 20_000;
    private static final int TIME_DIGITS = 13;
    private static final String MARK = "__keyevent@0__:the-end";
    private static final Set<String> FRAMES = Set.of("select", "multi", "exec", "ping");

    private final CallFixture embedded;
    private final ReplyComparison requests;
    private final RespClient control;
    private final RespClient events;
    private final RespClient replica;

    /** The server must have been started with {@link #OPTIONS}. */
    public EffectComparison(RealRedis redis, CallFixture embedded) {
        this.embedded = embedded;
        control = redis.connect();
        events = redis.connect();
        events.call("PSUBSCRIBE", "__keyevent@*");
        requests = new ReplyComparison(redis, embedded);
        replica = redis.connect();
        replica.becomeReplica();
        mark();
        readPropagated();
        readEvents();
    }

    /** Runs a table against a fixture with {@code groups} and against {@code redis}. */
    public static void table(RealRedis redis, String table, CommandGroup... groups) {
        try (EffectComparison same = new EffectComparison(
                redis, new CallFixture(ServerProfile.valueOf(redis.server().profileName()), groups))) {
            table.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(same::line);
        }
    }

    private void line(String line) {
        embedded.clearEffects();
        requests.line(line);
        mark();
        List<String> realEvents = readEvents();
        List<String> realCommands = readPropagated();
        if (line.charAt(0) == '?' || line.charAt(0) == '@') {
            return;
        }
        assertThat(embedded.events()).as("events of %s", line).isEqualTo(realEvents);
        assertThat(equalIgnoringTimes(embedded.propagated(), realCommands))
                .as("%s propagates%n  %s%nbut Redis%n  %s", line, embedded.propagated(), realCommands)
                .isTrue();
    }

    private void mark() {
        control.call("PUBLISH", MARK, "");
    }

    private List<String> readEvents() {
        List<String> found = new ArrayList<>();
        while (true) {
            byte[][] message = RespText.bulkStrings(events.read());
            String channel = new String(message[2], StandardCharsets.ISO_8859_1);
            if (channel.equals(MARK)) {
                return found;
            }
            int db = Integer.parseInt(channel.substring("__keyevent@".length(), channel.indexOf("__:")));
            String event = channel.substring(channel.indexOf("__:") + 3);
            found.add(event + " " + RespText.line(message[3]) + (db == 0 ? "" : "@" + db));
        }
    }

    private List<String> readPropagated() {
        List<String> found = new ArrayList<>();
        while (true) {
            byte[][] args = RespText.bulkStrings(replica.read());
            String name = new String(args[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
            if (name.equals("publish")) {
                return found;
            }
            if (!FRAMES.contains(name)) {
                found.add(RespText.line(args));
            }
        }
    }

    private static boolean equalIgnoringTimes(List<String> embedded, List<String> real) {
        String[] actual = String.join(" ; ", embedded).split(" ");
        String[] expected = String.join(" ; ", real).split(" ");
        boolean same = actual.length == expected.length;
        for (int i = 0; same && i < actual.length; i++) {
            same = actual[i].equals(expected[i])
                    || (isTime(actual[i])
                            && isTime(expected[i])
                            && Math.abs(Long.parseLong(actual[i]) - Long.parseLong(expected[i])) < TIME_TOLERANCE_MS);
        }
        return same;
    }

    private static boolean isTime(String word) {
        return word.length() == TIME_DIGITS && word.chars().allMatch(Character::isDigit);
    }

    @Override
    public void close() {
        control.close();
        events.close();
        replica.close();
        requests.close();
    }
}
