package io.clusterjar.engine.acl;

import io.clusterjar.engine.acl.Denial.Reason;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An ACL selector: a self-contained set of commands, key patterns and channel patterns. A user may run a command if any
 * one selector allows it.
 */
public final class AclSelector {
    static final long ALLOWED = -1;

    private static final Reason[] REASONS = Reason.values();
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int WRITE_FLAGS = KeyFlag.INSERT | KeyFlag.DELETE | KeyFlag.UPDATE;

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

    private final CommandPermissions commands;
    private final List<KeyPattern> keys = new ArrayList<>();
    private final List<byte[]> channels = new ArrayList<>();
    /** The position of each pattern in {@link #keys}. Never iterated. */
    private Map<String, Integer> keyPositions = new HashMap<>();
    /** The patterns in {@link #channels}. */
    private Set<String> channelPatterns = new LinkedHashSet<>();

    private boolean anyKey;
    private boolean anyChannel;
    /** Null if all databases are allowed. */
    private @Nullable DatabasePermissions databases;

    /** Creates a selector that allows no commands or keys. */
    AclSelector(AclTargets table, boolean anyChannel) {
        this(new CommandPermissions(table), anyChannel);
    }

    private AclSelector(CommandPermissions commands, boolean anyChannel) {
        this.commands = commands;
        this.anyChannel = anyChannel;
    }

    AclSelector copy() {
        AclSelector copy = new AclSelector(commands.copy(), anyChannel);
        copy.keys.addAll(keys);
        copy.channels.addAll(channels);
        copy.keyPositions.putAll(keyPositions);
        copy.channelPatterns.addAll(channelPatterns);
        copy.anyKey = anyKey;
        copy.databases = databases;
        return copy;
    }

    // ---- rules

    /** Applies a rule, or throws {@link AclRuleException} if it is invalid. */
    void apply(String rule) {
        switch (AclSyntax.lower(rule)) {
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
            default -> applyToDatabases(AclSyntax.lower(rule));
        }
    }

    private void applyToDatabases(String rule) {
        if (!commands.targets().hasDatabaseRules()) {
            throw AclRuleException.syntax();
        } else if (rule.equals("alldbs")) {
            databases = null;
        } else if (rule.equals("resetdbs")) {
            databases = new DatabasePermissions();
        } else if (rule.startsWith("db=")) {
            databases = new DatabasePermissions(rule.substring("db=".length()));
        } else {
            throw AclRuleException.syntax();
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
        int offset = 1;
        while (offset < rule.length() && rule.charAt(offset) != '~') {
            int letter = switch (rule.charAt(offset++)) {
                case 'r', 'R' -> READ;
                case 'w', 'W' -> WRITE;
                default -> 0;
            };
            if (letter == 0 || (access & letter) != 0) {
                throw AclRuleException.syntax();
            }
            access |= letter;
        }
        if (access == 0) {
            throw AclRuleException.syntax();
        }
        addKeys(rule.substring(Math.min(offset + 1, rule.length())), access);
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

    private static void requirePattern(boolean any, String flag, String reset, String noun) {
        if (any) {
            throw AclRuleException.of(
                    "Adding a pattern after the * pattern (or the '" + flag + "' flag) is not valid and does "
                            + "not have any effect. Try '" + reset + "' to start with an empty list of " + noun);
        }
    }

    private static void requireNoBlanks(String pattern) {
        if (AclSyntax.hasWhitespace(pattern)) {
            throw AclRuleException.syntax();
        }
    }

    // ---- permission checks

    boolean isUnrestricted() {
        return commands.allowsAll() && anyKey && anyChannel && databases == null;
    }

    /**
     * Returns {@link #ALLOWED} or a packed denial, to be read with {@link #reasonOf} and {@link #argIndexOf}. A greater
     * value is more specific.
     */
    long check(AclTarget command, Args args, int database, KeyPositionCache keyCache) {
        int deniedIndex =
                databases == null ? DatabasePermissions.ALLOWED : databases.check(command.spec(), args, database);
        if (deniedIndex != DatabasePermissions.ALLOWED) {
            return denial(Reason.DATABASE, deniedIndex);
        }
        if (!commands.allows(command, args)) {
            return denial(Reason.COMMAND, 0);
        }
        if (!anyKey && command.spec().hasKeys()) {
            KeyFinder finder = keyCache.get(command.spec(), args);
            for (int i = 0; i < finder.count(); i++) {
                int flags = finder.flags(i, command.spec(), args);
                int index = finder.argIndex(i);
                if ((flags & KeyFlag.NOT_KEY) == 0 && !allowsKey(args, index, accessOf(flags))) {
                    return denial(Reason.KEY, index);
                }
            }
        }
        return anyChannel || !command.spec().has(CommandFlag.PUBSUB) ? ALLOWED : checkChannels(command, args);
    }

    private static long denial(Reason reason, int index) {
        return (long) reason.ordinal() << Integer.SIZE | index;
    }

    static Reason reasonOf(long result) {
        return REASONS[(int) (result >>> Integer.SIZE)];
    }

    static int argIndexOf(long result) {
        return (int) result;
    }

    /** Returns the required permissions. An existence check needs neither read nor write. */
    private static int accessOf(int flags) {
        return ((flags & KeyFlag.ACCESS) != 0 ? READ : 0) | ((flags & WRITE_FLAGS) != 0 ? WRITE : 0);
    }

    private boolean allowsKey(Args args, int index, int access) {
        for (int i = 0; i < keys.size(); i++) {
            KeyPattern pattern = keys.get(i);
            if ((pattern.access & access) == access && matches(pattern.glob, args, index)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(byte[] glob, Args args, int index) {
        return Glob.matches(glob, 0, glob.length, args.buffer(), args.offset(index), args.length(index), false);
    }

    /** Unsubscribing and {@code PUBSUB} need no channel permission. */
    private long checkChannels(AclTarget command, Args args) {
        return switch (command.spec().name()) {
            case "publish", "spublish" -> checkChannels(args, 2, false);
            case "subscribe", "ssubscribe" -> checkChannels(args, args.count(), false);
            case "psubscribe" -> checkChannels(args, args.count(), true);
            default -> ALLOWED;
        };
    }

    private long checkChannels(Args args, int end, boolean patterns) {
        for (int index = 1; index < Math.min(end, args.count()); index++) {
            if (!allowsChannel(args, index, patterns)) {
                return denial(Reason.CHANNEL, index);
            }
        }
        return ALLOWED;
    }

    private boolean allowsChannel(Args args, int index, boolean pattern) {
        if (pattern) {
            return channelPatterns.contains(args.text(index));
        }
        for (int i = 0; i < channels.size(); i++) {
            if (matches(channels.get(i), args, index)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the channel is allowed. A pattern is allowed only if a rule contains exactly that pattern. */
    boolean allowsChannel(byte[] channel, boolean pattern) {
        return anyChannel
                || (pattern
                        ? channelPatterns.contains(Bytes.text(channel))
                        : channels.stream().anyMatch(glob -> Glob.matches(glob, channel)));
    }

    boolean allowsAllChannels() {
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

    boolean mayReadKey(byte[] key) {
        return anyKey
                || keys.stream().anyMatch(pattern -> (pattern.access & READ) != 0 && Glob.matches(pattern.glob, key));
    }

    /** Returns true if a pattern matches a prefix and ends with a wildcard, which then matches any suffix. */
    boolean mayReadPrefix(byte[] prefix) {
        for (KeyPattern pattern : keys) {
            String glob = Bytes.text(pattern.glob);
            boolean isOpen =
                    glob.endsWith("*") && !glob.endsWith("\\*") && glob.lastIndexOf('[') <= glob.lastIndexOf(']');
            if ((pattern.access & READ) != 0 && isOpen && (glob.length() == 1 || Glob.matches(pattern.glob, prefix))) {
                return true;
            }
        }
        return anyKey;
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

    /** Returns the database rule, which is empty if none is allowed, or null if the version has no such rules. */
    public @Nullable String databaseRules() {
        if (!commands.targets().hasDatabaseRules()) {
            return null;
        }
        return databases == null ? "alldbs" : databases.toString();
    }

    /** Returns the rules that recreate this selector. */
    @Override
    public String toString() {
        String keyRules = keyRules();
        String channelRules = channelRules();
        String databaseRules = databaseRules();
        return (keyRules.isEmpty() ? "" : keyRules + " ")
                + (anyChannel ? "" : "resetchannels ")
                + (channelRules.isEmpty() ? "" : channelRules + " ")
                + (databaseRules == null ? "" : databaseRules.isEmpty() ? "resetdbs " : databaseRules + " ")
                + commandRules();
    }
}
