package io.clusterjar.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates rules for {@code ACL SETUSER}. Some are invalid. */
final class RandomRules {
    // SHA-256 of "x"
    private static final String HASH = "2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881";

    private static final String[] FLAGS = {
        "on", "off", "nopass", "resetpass", "sanitize-payload", "skip-sanitize-payload", "clearselectors", "reset", "ON"
    };
    private static final String[] PASSWORDS = {
        ">x", ">y", "<x", "<y", "#" + HASH, "!" + HASH, "#abc", "#" + HASH.toUpperCase(Locale.ROOT), ">", "!", "<"
    };
    private static final String[] KEYS = {
        "~a*",
        "~b",
        "~{e}*",
        "~[ab]",
        "~?",
        "~",
        "~*",
        "~**",
        "~a b",
        "%R~a*",
        "%R~b*",
        "%W~a",
        "%W~c",
        "%RW~d",
        "%wr~b",
        "%R~*",
        "%W~*",
        "%RW~*",
        "%",
        "%R",
        "%~a",
        "%RR~a",
        "%X~a",
        "allkeys",
        "resetkeys",
        "resetkeys",
        "AllKeys"
    };
    private static final String[] CHANNELS = {
        "&a*", "&b", "&*", "&", "&c d", "&[ab]", "allchannels", "resetchannels", "resetchannels", "&a"
    };
    private static final String[] CATEGORIES = {
        "all",
        "all",
        "read",
        "write",
        "keyspace",
        "string",
        "hash",
        "list",
        "set",
        "sortedset",
        "stream",
        "pubsub",
        "admin",
        "fast",
        "slow",
        "blocking",
        "dangerous",
        "connection",
        "transaction",
        "scripting",
        "bitmap",
        "geo",
        "hyperloglog",
        "nosuch",
        "",
        "READ"
    };
    private static final String[] FIRST_WORDS = {"0", "a", "A", "1", "", "x|y", "get"};
    private static final String[] WRONG = {
        "", "x", "+", "-", ")", "()", "+|", "+get|", "-get|a", "allcommand", "nocommands", "allcommands", "|"
    };

    private final SplittableRandom random;
    private final List<String> commands;

    /** Creates a generator for the given command names. Subcommands have the form {@code config|get}. */
    RandomRules(SplittableRandom random, List<String> commands) {
        this.random = random;
        this.commands = commands;
    }

    /** Returns the rules for one {@code ACL SETUSER}. */
    List<String> next() {
        List<String> rules = new ArrayList<>();
        int count = random.nextInt(4) == 0 ? 1 + random.nextInt(12) : 1 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            switch (random.nextInt(24)) {
                case 0, 1 -> rules.add(one(FLAGS));
                case 2 -> rules.add(one(PASSWORDS));
                case 3, 4 -> addSelector(rules);
                default -> rules.add(ofSelector());
            }
        }
        return rules;
    }

    /** Adds a selector as one argument or several, occasionally without the closing parenthesis. */
    private void addSelector(List<String> rules) {
        List<String> inside = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            inside.add(random.nextInt(40) == 0 ? one(FLAGS) : ofSelector());
        }
        String whole = "(" + String.join(" ", inside) + (random.nextInt(60) == 0 ? "" : ")");
        rules.addAll(random.nextBoolean() ? List.of(whole) : List.of(whole.split(" ")));
    }

    private String ofSelector() {
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> one(KEYS);
            case 5, 6 -> one(CHANNELS);
            case 7, 8, 9, 10 -> sign() + "@" + one(CATEGORIES);
            case 11 -> "+" + command() + "|" + one(FIRST_WORDS);
            case 12 -> random.nextInt(4) == 0 ? one(WRONG) : "+@all";
            case 13 -> sign() + command().toUpperCase(Locale.ROOT);
            default -> sign() + command();
        };
    }

    private String sign() {
        return random.nextBoolean() ? "+" : "-";
    }

    private String command() {
        return commands.get(random.nextInt(commands.size()));
    }

    private String one(String[] words) {
        return words[random.nextInt(words.length)];
    }
}
