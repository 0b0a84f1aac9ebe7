package io.clusterjar.engine.acl;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.protocol.Args;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The commands that a selector allows: one bit per command, plus the allowed first arguments. */
final class CommandRights {
    /** Commands that a node may lack. Rules written for {@code redis-server} may name them, and then have no effect. */
    private static final Set<String> MAY_BE_ABSENT = Set.of("bgrewriteaof");

    private final RuledCommands table;
    private final long[] allowed = new long[RuledCommand.LIMIT / Long.SIZE];
    /** Commands that are allowed only with one of these first arguments. */
    private final Map<RuledCommand, Set<String>> firstWords = new LinkedHashMap<>();
    /** The rules since the last {@code +@all} or {@code -@all}, in order, keyed by their text without the sign. */
    private Map<String, String> rules = new LinkedHashMap<>();
    /** The keys of {@link #rules}, sorted so that the subcommands of a command form a range. */
    private final TreeSet<String> ruleNames = new TreeSet<>();

    private boolean any;
    /** True if the rules start with {@code +@all}, which includes commands registered later. */
    private boolean fromAll;

    CommandRights(RuledCommands table) {
        this.table = table;
    }

    CommandRights copy() {
        CommandRights copy = new CommandRights(table);
        System.arraycopy(allowed, 0, copy.allowed, 0, allowed.length);
        firstWords.forEach((command, words) -> copy.firstWords.put(command, new LinkedHashSet<>(words)));
        copy.rules.putAll(rules);
        copy.ruleNames.addAll(ruleNames);
        copy.any = any;
        copy.fromAll = fromAll;
        return copy;
    }

    // ---- rules

    void setAll(boolean all) {
        Arrays.fill(allowed, all ? -1 : 0);
        any = all;
        fromAll = all;
        firstWords.clear();
        rules = new LinkedHashMap<>();
        ruleNames.clear();
    }

    /** Applies a {@code +} or {@code -} rule for a command, {@code container|sub} or {@code @category}. */
    void apply(String rule) {
        boolean allow = rule.charAt(0) == '+';
        if (rule.startsWith("@", 1)) {
            changeCategory(rule.substring(2), allow);
        } else if (allow && rule.indexOf('|') >= 0) {
            allowPart(rule.substring(1));
        } else {
            change(rule.substring(1), allow);
        }
    }

    /** Resolves a command name. Returns null for an absent optional command. */
    private @Nullable RuledCommand named(String name) {
        RuledCommand command = table.find(name);
        if (command == null && !MAY_BE_ABSENT.contains(Rules.lower(name))) {
            throw BadRule.unknownName();
        }
        return command;
    }

    /** Allows a subcommand ({@code config|get}) or a first argument ({@code select|0}). */
    private void allowPart(String name) {
        int bar = name.lastIndexOf('|');
        String word = name.substring(bar + 1);
        RuledCommand command = named(name.substring(0, bar));
        if (command != null && command.spec().name().indexOf('|') >= 0) {
            throw BadRule.of("Allowing first-arg of a subcommand is not supported");
        } else if (word.isEmpty()) {
            throw BadRule.syntax();
        } else if (command != null && !command.children().isEmpty()) {
            change(name, true);
            return;
        } else if (Rules.hasBlanks(word) || word.indexOf('"') >= 0 || word.indexOf('\'') >= 0) {
            throw BadRule.syntax(); // Redis accepts this, then crashes when it lists the user
        } else if (command != null) {
            firstWords.computeIfAbsent(command, unused -> new LinkedHashSet<>()).add(Rules.lower(word));
        }
        note("+" + Rules.lower(name));
    }

    private void changeCategory(String name, boolean allow) {
        int category = AclCategory.named(name);
        if (category == 0) {
            throw BadRule.unknownName();
        }
        for (RuledCommand command : table.commands()) {
            changeIfIn(category, command, allow);
            command.children().forEach(child -> changeIfIn(category, child, allow));
        }
        note((allow ? "+@" : "-@") + Rules.lower(name));
    }

    private void changeIfIn(int category, RuledCommand command, boolean allow) {
        if ((command.spec().categories() & category) != 0) {
            change(command, allow);
        }
    }

    private void change(String name, boolean allow) {
        RuledCommand command = named(name);
        if (command != null) {
            change(command, allow);
        }
        note((allow ? "+" : "-") + Rules.lower(name));
    }

    /** A rule for a container also applies to its subcommands. */
    private void change(RuledCommand command, boolean allow) {
        set(command, allow);
        firstWords.remove(command);
        for (RuledCommand part : command.children()) {
            set(part, allow);
        }
    }

    private void set(RuledCommand command, boolean allow) {
        long bit = 1L << command.number();
        if (allow) {
            allowed[command.number() / Long.SIZE] |= bit;
        } else {
            allowed[command.number() / Long.SIZE] &= ~bit;
            any = false;
        }
    }

    /** Records a rule, replacing earlier rules for the same command or its subcommands. */
    private void note(String rule) {
        String name = rule.substring(1);
        Set<String> parts = ruleNames.subSet(name + '|', name + (char) ('|' + 1));
        parts.forEach(rules::remove);
        parts.clear();
        rules.remove(name);
        rules.put(name, rule);
        ruleNames.add(name);
    }

    // ---- permission checks

    boolean isAny() {
        return any;
    }

    boolean allows(RuledCommand command, Args args) {
        int number = command.number();
        if (any
                || (allowed[number / Long.SIZE] & 1L << number) != 0
                || command.spec().has(CommandFlag.NO_AUTH)) {
            return true;
        }
        Set<String> words = firstWords.isEmpty() || args.count() < 2 ? null : firstWords.get(command);
        return words != null && words.stream().anyMatch(word -> args.is(1, word));
    }

    /** Returns the rules that recreate these permissions. */
    @Override
    public String toString() {
        return (fromAll ? "+@all" : "-@all") + (rules.isEmpty() ? "" : " " + String.join(" ", rules.values()));
    }
}
