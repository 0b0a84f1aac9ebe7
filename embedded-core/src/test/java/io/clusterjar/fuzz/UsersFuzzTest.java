package io.clusterjar.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.base.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Applies random ACL rules to an embedded node and to redis-server. Both must accept the same rules, describe the user
 * identically, and permit the same calls.
 *
 * <p>{@code -Dclusterjar.test.fuzz.rules=100000} sets the number of rule changes (by default the run is time-limited),
 * and {@code -Dclusterjar.test.fuzz.seed} the seed.
 */
@BesideRedis
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Tag("once")
class UsersFuzzTest {
    private static final long CHANGES = Long.getLong("clusterjar.test.fuzz.rules", 0);
    private static final long CHANGES_BY_DEFAULT = 20_000;
    private static final long NANOS_BY_DEFAULT = TimeUnit.SECONDS.toNanos(2);
    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);

    private static final int BATCH = 100;
    private static final int CALLS_EACH = 8;
    private static final int USERS = 30;
    private static final String[] KEYS = {"~*", "~a* %R~*", "~a* ~b* ~l* %R~w*"};

    private final RealRedis redis;
    private final EmbeddedRedis ours;
    private final Wire own;
    private final Wire theirs;
    private final List<String> commands;
    private final List<String> said = new ArrayList<>();
    private long allowed;
    private long denied;

    UsersFuzzTest(RealRedis redis) {
        this.redis = redis;
        ours = EmbeddedRedis.builder().start();
        own = new Wire(ours.port());
        theirs = new Wire(redis.port());
        Set<String> known = new TreeSet<>(commandsOf(own));
        known.retainAll(commandsOf(theirs));
        commands = List.copyOf(known);
        assertThat(commands).hasSizeGreaterThan(350);
    }

    private static List<String> commandsOf(Wire wire) {
        List<String> names = new ArrayList<>();
        for (String category : new String[] {"fast", "slow"}) {
            for (byte[] word : RespText.wordsOf(wire.call("ACL CAT " + category))) {
                names.add(Bytes.text(word));
            }
        }
        return names;
    }

    @AfterEach
    void stop() {
        theirs.call("ACL DELUSER alice");
        for (int i = 0; i < USERS; i++) {
            theirs.call("ACL DELUSER user" + i);
        }
        own.close();
        theirs.close();
        ours.close();
    }

    @Test
    void shouldTakeAndTellTheSameRulesAndAllowTheSame() {
        SplittableRandom random = new SplittableRandom(SEED);
        RandomRules rules = new RandomRules(random, commands);
        RandomCalls calls = new RandomCalls(random, commands);
        long deadline = System.nanoTime() + NANOS_BY_DEFAULT;
        long changes = 0;
        while (CHANGES > 0 ? changes < CHANGES : changes < CHANGES_BY_DEFAULT && System.nanoTime() < deadline) {
            List<byte[][]> requests = new ArrayList<>();
            for (int i = 0; i < BATCH; i++) {
                if (random.nextInt(8) == 0) {
                    requests.add(request("ACL", "DELUSER", "alice"));
                }
                List<String> words = new ArrayList<>(List.of("ACL", "SETUSER", "alice"));
                words.addAll(rules.next());
                requests.add(request(words.toArray(String[]::new)));
                requests.add(request("ACL", "GETUSER", "alice"));
                requests.add(request("ACL", "LIST"));
                for (int j = 0; j < CALLS_EACH; j++) {
                    requests.add(tryOut("alice", calls.next()));
                }
            }
            compare(requests);
            changes += BATCH;
        }
    }

    @Test
    void shouldAllowManyUsersTheSameOfEveryCommand() {
        SplittableRandom random = new SplittableRandom(SEED);
        RandomRules rules = new RandomRules(random, commands);
        RandomCalls calls = new RandomCalls(random, commands);
        List<byte[][]> requests = new ArrayList<>();
        for (int i = 0; i < USERS; i++) {
            for (int j = 0; j < 12; j++) {
                List<String> words = new ArrayList<>(List.of("ACL", "SETUSER", "user" + i, i % 2 == 0 ? "" : "+@all"));
                words.addAll(rules.next());
                requests.add(request(words.toArray(String[]::new)));
            }
        }
        compare(requests);
        for (String command : commands) {
            requests.clear();
            for (int i = 0; i < 4; i++) {
                byte[][] call = calls.of(command);
                for (int user = 0; user < USERS; user++) {
                    requests.add(tryOut("user" + user, call));
                }
            }
            compare(requests);
        }
    }

    private static byte[][] request(String... words) {
        return Arrays.stream(words).map(Bytes::latin1).toArray(byte[][]::new);
    }

    /** Executes the requests instead of using {@code ACL DRYRUN}. */
    @Test
    void shouldRefuseTheSameWhenItIsRun() {
        SplittableRandom random = new SplittableRandom(SEED);
        RandomRules rules = new RandomRules(random, commands);
        try (Wire ownAlice = new Wire(ours.port());
                Wire theirAlice = new Wire(redis.port())) {
            for (String group : new String[] {"mixed", "sort", "hyperloglog"}) {
                RequestGroup requests = RequestGroups.of(group);
                for (int i = 0; i < USERS; i++) {
                    List<String> words = new ArrayList<>(List.of("ACL", "SETUSER", "alice"));
                    words.addAll(rules.next());
                    compare(List.of(
                            request(("ACL SETUSER alice reset on nopass +@all " + KEYS[i % KEYS.length]).split(" ")),
                            request(words.toArray(String[]::new)),
                            request("ACL", "SETUSER", "alice", "on", "nopass")));
                    compareRefusals(ownAlice, theirAlice, requests.episode(random, BATCH));
                }
            }
        }
    }

    private void compareRefusals(Wire ownAlice, Wire theirAlice, List<Step> steps) {
        List<byte[][]> requests = new ArrayList<>();
        requests.add(request("AUTH", "alice", "x"));
        steps.stream().map(Step::words).filter(this::isCompared).forEach(requests::add);
        for (byte[][] request : requests) {
            ownAlice.add(request);
            theirAlice.add(request);
        }
        ownAlice.flush();
        theirAlice.flush();
        for (byte[][] request : requests) {
            String expected = refusal(theirAlice.read());
            count(expected.isEmpty());
            assertThat(refusal(ownAlice.read()))
                    .as("%s%nafter%n%s", RespText.line(request), history("alice"))
                    .isEqualTo(expected);
        }
    }

    private boolean isCompared(byte[][] request) {
        return commands.contains(Bytes.text(request[0]).toLowerCase(Locale.ROOT));
    }

    /** Returns the reply if it is a permission error, or else an empty string. */
    private static String refusal(byte[] reply) {
        String text = RespText.show(reply);
        return text.startsWith("-NOPERM") || text.contains("insufficient ACL") ? text : "";
    }

    private static byte[][] tryOut(String user, byte[][] call) {
        List<byte[]> words = new ArrayList<>(List.of(request("ACL", "DRYRUN", user)));
        words.addAll(List.of(call));
        return words.toArray(byte[][]::new);
    }

    private void compare(List<byte[][]> requests) {
        for (byte[][] request : requests) {
            own.add(request);
            theirs.add(request);
        }
        own.flush();
        theirs.flush();
        for (byte[][] request : requests) {
            String line = RespText.line(request);
            if (line.startsWith("ACL DELUSER")) {
                said.clear();
            } else if (line.startsWith("ACL SETUSER")) {
                said.add(line);
            }
            String expected = RespText.show(theirs.read());
            if (line.startsWith("ACL DRYRUN") && !expected.startsWith("-")) {
                count(expected.startsWith("+OK"));
            }
            assertThat(RespText.show(own.read()))
                    .as("%s%nafter%n%s", line, history(Bytes.text(request[request.length > 2 ? 2 : 1])))
                    .isEqualTo(expected);
        }
    }

    private void count(boolean isAllowed) {
        allowed += isAllowed ? 1 : 0;
        denied += isAllowed ? 0 : 1;
    }

    /** Guards against rules that allow almost everything or almost nothing, which would test little. */
    @AfterEach
    void shouldHaveSeenBoth() {
        assertThat(Math.min(allowed, denied))
                .as("%d allowed, %d denied", allowed, denied)
                .isGreaterThan((allowed + denied) / 10);
    }

    private String history(String user) {
        return said.stream()
                .filter(line -> line.startsWith("ACL SETUSER " + user + " "))
                .collect(Collectors.joining("\n"));
    }
}
