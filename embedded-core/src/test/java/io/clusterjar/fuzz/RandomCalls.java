package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Generates calls of every command for ACL checks. Arguments are either random, which puts keys in unusual positions,
 * or taken from the request groups.
 */
final class RandomCalls {
    private static final String[] WORDS = {
        "a", "a1", "b", "b1", "c", "{e}1", "d", "0", "1", "2", "x", "", "store", "streams", "keys", "by", "get", "*",
        "0-1"
    };
    private static final int MOST_WORDS = 5;
    private static final int AHEAD = 64;

    private final SplittableRandom random;
    private final List<String> commands;
    private final List<RequestGroup> groups;
    private final List<byte[][]> ahead = new ArrayList<>();

    RandomCalls(SplittableRandom random, List<String> commands) {
        this.random = random;
        this.commands = commands;
        groups = RequestGroups.names().map(RequestGroups::of).toList();
    }

    byte[][] next() {
        return random.nextInt(3) == 0 ? sensible() : of(commands.get(random.nextInt(commands.size())));
    }

    /** Returns a random call of {@code command}. Subcommands have the form {@code config|get}. */
    byte[][] of(String command) {
        List<byte[]> words = new ArrayList<>();
        for (String word : command.split("\\|")) {
            words.add(Bytes.latin1(word));
        }
        String last = "";
        for (int i = random.nextInt(MOST_WORDS + 1); i > 0; i--) {
            String word = WORDS[random.nextInt(WORDS.length)];
            // SORT k STORE store ASC writes to the key "store", but Redis checks the permission for the key "ASC".
            if (!word.equals("store") || !word.equals(last)) {
                words.add(Bytes.latin1(word));
                last = word;
            }
        }
        return words.toArray(byte[][]::new);
    }

    private byte[][] sensible() {
        while (ahead.isEmpty()) {
            for (Step step : groups.get(random.nextInt(groups.size())).episode(random, AHEAD)) {
                if (!step.isGathering()
                        && commands.contains(Bytes.text(step.words()[0]).toLowerCase(Locale.ROOT))) {
                    ahead.add(step.words());
                }
            }
        }
        return ahead.remove(ahead.size() - 1);
    }
}
