package io.clusterjar.engine.acl;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Glob;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.command.KeyFlag;
import io.clusterjar.engine.acl.Denial.Reason;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An ACL selector: a self-contained set of commands, key patterns and channel patterns. A user may run a command if any
 * one selector allows it.
 */
public final class Selector {
    static final long ALLOWED = -1;

    private static final Reason[] REASONS = Reason.values();
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int CHANGES = KeyFlag.INSERT | KeyFlag.DELETE | KeyFlag.UPDATE;

    /** A key pattern with its read and write permissions. */
    private static final class KeyPattern {
        final byte[] glob;
        final int access;

        KeyPattern(byte[] glob, int access) {
            this.glob = glob;
            this.access = access;
        }

        @Override
        public String toString() {
            return (access == READ ? "%R~" : access == WRITE ? "%W~" : "~") + Bytes.text(glob);
        }
    }

    private final CommandRights commands;
    private final List<KeyPattern> keys = new ArrayList<>();
    private final List<byte[]> channels = new ArrayList<>();
    /** The position of each pattern in {@link #keys}. Never iterated. */
    private Map<String, Integer> keyPositions = new HashMap<>();
    /** The patterns in {@link #channels}. */
    private Set<String> channelPatterns = new LinkedHashSet<>();

    private boolean anyKey;
    private boolean anyChannel;

    /** Creates a selector that allows no commands or keys. */
    Selector(RuledCommands table, boolean anyChannel) {
        this(new CommandRights(table), anyChannel);
    }

    private Selector(CommandRights commands, boolean anyChannel) {
        this.commands = commands;
        this.anyChannel = anyChannel;
    }

    Selector copy() {
        Selector copy = new Selector(commands.copy(), anyChannel);
        copy.keys.addAll(keys);
        copy.channels.addAll(channels);
        copy.keyPositions.putAll(keyPositions);
        copy.channelPatterns.addAll(channelPatterns);
        copy.anyKey = anyKey;
        return copy;
    }

    // ---- rules

    /** Applies a rule, or throws {@link BadRule} if it is invalid. */
    void apply(String rule) {
        switch (Rules.lower(rule)) {
            case "allkeys", "~*" -> allKeys(true);
            case "resetkeys" -> allKeys(false);
            case "allchannels", "&*" -> allChannels(true);
            case "resetchannels" -> allChannels(false);
            case "allcommands", "+@all" -> commands.setAll(true);
            case "nocommands", "-@all" -> commands.setAll(false);
            default -> applyTo(rule.isEmpty() ? 0 : rule.charAt(0), rule);
        }
    }

    private void applyTo(int kind, String rule) {
        switch (kind) {
            case '~' -> addKeys(rule.substring(1), READ | WRITE);
            case '%' -> addKeys(rule);
            case '&' -> addChannels(rule.substring(1));
            case '+', '-' -> commands.apply(rule);
            default -> throw BadRule.syntax();
        }
    }

    private void allKeys(boolean all) {
        anyKey = all;
        keys.clear();
        keyPositions = new HashMap<>();
    }

    private void allChannels(boolean all) {
        anyChannel = all;
        channels.clear();
        channelPatterns = new LinkedHashSet<>();
    }

    /**
     * Parses a pattern prefixed by {@code %R~}, {@code %W~} or {@code %RW~}, with the letters in any case and order.
     */
    private void addKeys(String rule) {
        requirePattern(anyKey, "allkeys", "resetkeys", "patterns");
        int access = 0;
        int at = 1;
        while (at < rule.length() && rule.charAt(at) != '~') {
            int letter =
                    switch (rule.charAt(at++)) {
                        case 'r', 'R' -> READ;
                        case 'w', 'W' -> WRITE;
                        default -> 0;
                    };
            if (letter == 0 || (access & letter) != 0) {
                throw BadRule.syntax();
            }
            access |= letter;
        }
        if (access == 0) {
            throw BadRule.syntax();
        }
        addKeys(rule.substring(Math.min(at + 1, rule.length())), access);
    }

    private void addKeys(String pattern, int access) {
        requirePattern(anyKey, "allkeys", "resetkeys", "patterns");
        requireNoBlanks(pattern);
        byte[] glob = Bytes.latin1(pattern);
        Integer position = keyPositions.putIfAbsent(pattern, keys.size());
        if (position == null) {
            keys.add(new KeyPattern(glob, access));
        } else {
            keys.set(position, new KeyPattern(glob, keys.get(position).access | access));
        }
    }

    private void addChannels(String pattern) {
        requirePattern(anyChannel, "allchannels", "resetchannels", "channels");
        requireNoBlanks(pattern);
        if (channelPatterns.add(pattern)) {
            channels.add(Bytes.latin1(pattern));
        }
    }

    private static void requirePattern(boolean any, String flag, String reset, String things) {
        if (any) {
            throw BadRule.of("Adding a pattern after the * pattern (or the '" + flag + "' flag) is not valid and does "
                    + "not have any effect. Try '" + reset + "' to start with an empty list of " + things);
        }
    }

    private static void requireNoBlanks(String pattern) {
        if (Rules.hasBlanks(pattern)) {
            throw BadRule.syntax();
        }
    }

    // ---- permission checks

    boolean isUnrestricted() {
        return commands.isAny() && anyKey && anyChannel;
    }

    /**
     * Returns {@link #ALLOWED} or a packed denial, to be read with {@link #reasonOf} and {@link #wordOf}. A greater
     * value is more specific.
     */
    long judge(RuledCommand command, Args args, FoundKeys found) {
        if (!commands.allows(command, args)) {
            return verdict(Reason.COMMAND, 0);
        }
        if (!anyKey && command.spec().keyed()) {
            KeyFinder finder = found.in(command.spec(), args);
            for (int i = 0; i < finder.count(); i++) {
                int flags = finder.flags(i, command.spec(), args);
                int word = finder.word(i);
                if ((flags & KeyFlag.NOT_KEY) == 0 && !mayUse(args, word, accessOf(flags))) {
                    return verdict(Reason.KEY, word);
                }
            }
        }
        return anyChannel || !command.spec().has(CommandFlag.PUBSUB) ? ALLOWED : judgeChannels(command, args);
    }

    private static long verdict(Reason reason, int word) {
        return (long) reason.ordinal() << Integer.SIZE | word;
    }

    static Reason reasonOf(long verdict) {
        return REASONS[(int) (verdict >>> Integer.SIZE)];
    }

    static int wordOf(long verdict) {
        return (int) verdict;
    }

    /** Returns the required permissions. An existence check needs neither read nor write. */
    private static int accessOf(int flags) {
        return ((flags & KeyFlag.ACCESS) != 0 ? READ : 0) | ((flags & CHANGES) != 0 ? WRITE : 0);
    }

    private boolean mayUse(Args args, int word, int access) {
        for (int i = 0; i < keys.size(); i++) {
            KeyPattern pattern = keys.get(i);
            if ((pattern.access & access) == access && matches(pattern.glob, args, word)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(byte[] glob, Args args, int word) {
        return Glob.matches(glob, 0, glob.length, args.buffer(), args.offset(word), args.length(word), false);
    }

    /** Unsubscribing and {@code PUBSUB} need no channel permission. */
    private long judgeChannels(RuledCommand command, Args args) {
        return switch (command.spec().name()) {
            case "publish", "spublish" -> judgeChannels(args, 2, false);
            case "subscribe", "ssubscribe" -> judgeChannels(args, args.count(), false);
            case "psubscribe" -> judgeChannels(args, args.count(), true);
            default -> ALLOWED;
        };
    }

    private long judgeChannels(Args args, int end, boolean patterns) {
        for (int word = 1; word < Math.min(end, args.count()); word++) {
            if (!mayHear(args, word, patterns)) {
                return verdict(Reason.CHANNEL, word);
            }
        }
        return ALLOWED;
    }

    private boolean mayHear(Args args, int word, boolean pattern) {
        if (pattern) {
            return channelPatterns.contains(args.text(word));
        }
        for (int i = 0; i < channels.size(); i++) {
            if (matches(channels.get(i), args, word)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the channel is allowed. A pattern is allowed only if a rule contains exactly that pattern. */
    boolean mayHear(byte[] channel, boolean pattern) {
        return anyChannel
                || (pattern
                        ? channelPatterns.contains(Bytes.text(channel))
                        : channels.stream().anyMatch(glob -> Glob.matches(glob, channel)));
    }

    boolean mayHearAny() {
        return anyChannel;
    }

    /** Returns the allowed channel patterns. Empty if all channels are allowed. */
    Set<String> channels() {
        return channelPatterns;
    }

    /** Returns true if every key may be read. */
    boolean mayReadAnyKey() {
        return anyKey
                || keys.stream()
                        .anyMatch(pattern ->
                                (pattern.access & READ) != 0 && pattern.glob.length == 1 && pattern.glob[0] == '*');
    }

    // ---- text form

    public String commandRules() {
        return commands.toString();
    }

    public String keyRules() {
        return anyKey
                ? "~*"
                : String.join(" ", keys.stream().map(KeyPattern::toString).toList());
    }

    public String channelRules() {
        return anyChannel
                ? "&*"
                : String.join(
                        " ",
                        channels.stream().map(glob -> "&" + Bytes.text(glob)).toList());
    }

    /** Returns the rules that recreate this selector. */
    @Override
    public String toString() {
        String keyRules = keyRules();
        String channelRules = channelRules();
        return (keyRules.isEmpty() ? "" : keyRules + " ")
                + (anyChannel ? "" : "resetchannels ")
                + (channelRules.isEmpty() ? "" : channelRules + " ")
                + commandRules();
    }
}
