package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.protocol.Args;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The commands that a selector allows: one bit per command, plus the allowed first arguments. */
final class CommandPermissions {
    /** Commands that a node may lack. Rules written for {@code redis-server} may name them, and then have no effect. */
    private static final Set<String> MAY_BE_ABSENT = Set.of("bgrewriteaof");

    private final AclTargets table;
    private final long[] allowed = new long[AclTarget.LIMIT / Long.SIZE];
    /** Commands that are allowed only with one of these first arguments. */
    private final Map<AclTarget, Set<String>> firstArgs = new LinkedHashMap<>();
    /** The rules since the last {@code +@all} or {@code -@all}, in order, keyed by their text without the sign. */
    private Map<String, String> rules = new LinkedHashMap<>();
    /** The keys of {@link #rules}, sorted so that the subcommands of a command form a range. */
    private final TreeSet<String> ruleNames = new TreeSet<>();

    private boolean allCommands;
    /** True if the rules start with {@code +@all}, which includes commands registered later. */
    private boolean fromAll;

    CommandPermissions(AclTargets table) {
        this.table = table;
    }

    AclTargets targets() {
        return table;
    }

    CommandPermissions copy() {
        CommandPermissions copy = new CommandPermissions(table);
        System.arraycopy(allowed, 0, copy.allowed, 0, allowed.length);
        for (Map.Entry<AclTarget, Set<String>> entry : firstArgs.entrySet()) {
            copy.firstArgs.put(entry.getKey(), new LinkedHashSet<>(entry.getValue()));
        }
        copy.rules.putAll(rules);
        copy.ruleNames.addAll(ruleNames);
        copy.allCommands = allCommands;
        copy.fromAll = fromAll;
        return copy;
    }

    // ---- rules

    void setAll(boolean all) {
        Arrays.fill(allowed, all ? -1 : 0);
        allCommands = all;
        fromAll = all;
        firstArgs.clear();
        rules = new LinkedHashMap<>();
        ruleNames.clear();
    }

    /** Applies a {@code +} or {@code -} rule for a command, {@code container|sub} or {@code @category}. */
    void apply(String rule) {
        boolean allow = rule.charAt(0) == '+';
        if (rule.startsWith("@", 1)) {
            changeCategory(rule.substring(2), allow);
        } else if (allow && rule.indexOf('|') >= 0) {
            allowWithArg(rule.substring(1));
        } else {
            change(rule.substring(1), allow);
        }
    }

    /** Resolves a command name. Returns null for an absent optional command. */
    private @Nullable AclTarget resolve(String name) {
        AclTarget command = table.find(name);
        if (command == null && !MAY_BE_ABSENT.contains(AclSyntax.lower(name))) {
            throw AclRuleException.unknownName();
        }
        return command;
    }

    /** Allows a subcommand ({@code config|get}) or a first argument ({@code select|0}). */
    private void allowWithArg(String name) {
        int bar = name.lastIndexOf('|');
        String arg = name.substring(bar + 1);
        AclTarget command = resolve(name.substring(0, bar));
        if (command != null && command.spec().name().indexOf('|') >= 0) {
            throw AclRuleException.of("Allowing first-arg of a subcommand is not supported");
        } else if (arg.isEmpty()) {
            throw AclRuleException.syntax();
        } else if (command != null && !command.children().isEmpty()) {
            change(name, true);
            return;
        } else if (AclSyntax.hasWhitespace(arg) || arg.indexOf('"') >= 0 || arg.indexOf('\'') >= 0) {
            throw AclRuleException.syntax(); // Redis accepts this, then crashes when it lists the user
        } else if (command != null) {
            firstArgs.computeIfAbsent(command, _ -> new LinkedHashSet<>()).add(AclSyntax.lower(arg));
        }
        recordRule("+" + AclSyntax.lower(name));
    }

    private void changeCategory(String name, boolean allow) {
        int category = table.category(name);
        if (category == 0) {
            throw AclRuleException.unknownName();
        }
        for (AclTarget command : table.commands()) {
            changeIfIn(category, command, allow);
            command.children().forEach(child -> changeIfIn(category, child, allow));
        }
        recordRule((allow ? "+@" : "-@") + AclSyntax.lower(name));
    }

    private void changeIfIn(int category, AclTarget command, boolean allow) {
        if ((command.spec().categories() & category) != 0) {
            change(command, allow);
        }
    }

    private void change(String name, boolean allow) {
        AclTarget command = resolve(name);
        if (command != null) {
            change(command, allow);
        }
        recordRule((allow ? "+" : "-") + AclSyntax.lower(name));
    }

    /** A rule for a container also applies to its subcommands. */
    private void change(AclTarget command, boolean allow) {
        set(command, allow);
        firstArgs.remove(command);
        for (AclTarget child : command.children()) {
            set(child, allow);
        }
    }

    private void set(AclTarget command, boolean allow) {
        long bit = 1L << command.number();
        if (allow) {
            allowed[command.number() / Long.SIZE] |= bit;
        } else {
            allowed[command.number() / Long.SIZE] &= ~bit;
            allCommands = false;
        }
    }

    /** Records a rule, replacing earlier rules for the same command or its subcommands. */
    private void recordRule(String rule) {
        String name = rule.substring(1);
        Set<String> subcommandRules = ruleNames.subSet(name + '|', name + (char) ('|' + 1));
        subcommandRules.forEach(rules::remove);
        subcommandRules.clear();
        rules.remove(name);
        rules.put(name, rule);
        ruleNames.add(name);
    }

    // ---- permission checks

    boolean allowsAll() {
        return allCommands;
    }

    boolean allows(AclTarget command, Args args) {
        int number = command.number();
        if (allCommands
                || (allowed[number / Long.SIZE] & 1L << number) != 0
                || command.spec().has(CommandFlag.NO_AUTH)) {
            return true;
        }
        Set<String> allowedArgs = firstArgs.isEmpty() || args.count() < 2 ? null : firstArgs.get(command);
        return allowedArgs != null && allowedArgs.stream().anyMatch(arg -> args.is(1, arg));
    }

    /** Returns the rules that recreate these permissions. */
    @Override
    public String toString() {
        return (fromAll ? "+@all" : "-@all") + (rules.isEmpty() ? "" : " " + String.join(" ", rules.values()));
    }
}
