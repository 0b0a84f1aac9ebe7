package io.clusterjar.command;

import static org.assertj.core.api.Assertions.assertThat;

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
 * <p>Tables use the format of {@link SameAsRedis}. Timestamps may differ by {@value #TIME_TOLERANCE_MS} ms.
 */
public final class SameEffects implements AutoCloseable {
    /** Options required for {@link RealRedis#start}. */
    public static final String OPTIONS = "--repl-diskless-sync no --notify-keyspace-events KEA"
            + " --lazyfree-lazy-server-del no --lazyfree-lazy-expire no --lazyfree-lazy-user-del no";

    private static final long TIME_TOLERANCE_MS = 20_000;
    private static final int TIME_DIGITS = 13;
    private static final String MARK = "__keyevent@0__:the-end";
    private static final Set<String> FRAMES = Set.of("select", "multi", "exec", "ping");

    private final CallFixture ours;
    private final SameAsRedis requests;
    private final RespClient control;
    private final RespClient events;
    private final RespClient replica;

    /** The server must have been started with {@link #OPTIONS}. */
    public SameEffects(RealRedis redis, CallFixture ours) {
        this.ours = ours;
        control = redis.connect();
        events = redis.connect();
        events.call("PSUBSCRIBE", "__keyevent@*");
        requests = new SameAsRedis(redis, ours);
        replica = redis.connect();
        replica.becomeReplica();
        mark();
        replicated();
        notified();
    }

    /** Runs a table against a fixture with {@code groups} and against {@code redis}. */
    public static void table(RealRedis redis, String table, CommandGroup... groups) {
        try (SameEffects same = new SameEffects(redis, new CallFixture(groups))) {
            table.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(same::line);
            same.requests.check();
        }
    }

    private void line(String line) {
        ours.forget();
        requests.line(line);
        mark();
        List<String> realEvents = notified();
        List<String> realCommands = replicated();
        if (line.charAt(0) == '?' || line.charAt(0) == '@') {
            return;
        }
        assertThat(ours.events()).as("events of %s", line).isEqualTo(realEvents);
        assertThat(sameButForTimes(ours.propagated(), realCommands))
                .as("%s propagates%n  %s%nbut Redis%n  %s", line, ours.propagated(), realCommands)
                .isTrue();
    }

    private void mark() {
        control.call("PUBLISH", MARK, "");
    }

    private List<String> notified() {
        List<String> found = new ArrayList<>();
        while (true) {
            byte[][] message = RespText.wordsOf(events.read());
            String channel = new String(message[2], StandardCharsets.ISO_8859_1);
            if (channel.equals(MARK)) {
                return found;
            }
            int db = Integer.parseInt(channel.substring("__keyevent@".length(), channel.indexOf("__:")));
            String event = channel.substring(channel.indexOf("__:") + 3);
            found.add(event + " " + RespText.line(message[3]) + (db == 0 ? "" : "@" + db));
        }
    }

    private List<String> replicated() {
        List<String> found = new ArrayList<>();
        while (true) {
            byte[][] words = RespText.wordsOf(replica.read());
            String name = new String(words[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
            if (name.equals("publish")) {
                return found;
            }
            if (!FRAMES.contains(name)) {
                found.add(RespText.line(words));
            }
        }
    }

    private static boolean sameButForTimes(List<String> ours, List<String> theirs) {
        String[] our = String.join(" ; ", ours).split(" ");
        String[] their = String.join(" ; ", theirs).split(" ");
        boolean same = our.length == their.length;
        for (int i = 0; same && i < our.length; i++) {
            same = our[i].equals(their[i])
                    || (isTime(our[i])
                            && isTime(their[i])
                            && Math.abs(Long.parseLong(our[i]) - Long.parseLong(their[i])) < TIME_TOLERANCE_MS);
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
