package io.clusterjar.engine;

import io.clusterjar.base.NameTable;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.Renaming;
import io.clusterjar.engine.acl.RuledCommand;
import io.clusterjar.engine.acl.RuledCommands;
import io.clusterjar.protocol.Args;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a node, in the order of their groups and by the names that clients call them by. These may be others than
 * their own ({@code rename-command}), by which users' rules go on naming them.
 */
public final class CommandTable {
    private final List<Command> commands = new ArrayList<>();
    private final NameTable<Command> byOwnName;
    /** The same table until one is renamed. */
    private NameTable<Command> byName;
    /** Those that have a name for clients. */
    private List<Command> offered = commands;
    /** How many commands and subcommands it has been taught. */
    private int known;

    /** Without these flags a command does not exist here. */
    private final int needed;

    /** Has room for half of {@code slots}, a power of two, before it grows. */
    CommandTable(int slots) {
        this(slots, 0);
    }

    /** A table that learns only commands with all of the flags {@code needed}, and keeps those that it knows. */
    CommandTable(int slots, int needed) {
        byOwnName = new NameTable<>(slots);
        byName = byOwnName;
        this.needed = needed;
    }

    /** Adds all rows of {@code group}, in which a subcommand follows its container. */
    void add(CommandGroup group) {
        for (CommandRow row : group.rows()) {
            add(group, row);
        }
    }

    private void add(CommandGroup group, CommandRow row) {
        if (needed != 0 && (!row.spec().has(needed) || find(row.spec().name()) != null)) {
            return;
        }
        if (known == RuledCommand.LIMIT) {
            throw new IllegalStateException(row.spec().name() + " does not fit in the command table: limit=" + known);
        }
        String name = row.spec().name();
        int bar = name.indexOf('|');
        if (bar < 0) {
            Command command = new Command(group, row, null, known++);
            put(name, command);
            commands.add(command);
            return;
        }
        Command parent = find(name.substring(0, bar));
        if (parent == null) {
            throw new IllegalArgumentException("name=" + name + " is registered before its parent command");
        }
        parent.add(new Command(group, row, parent, known++));
    }

    /** The command or subcommand that a request names; a container when the subcommand is missing or unknown. */
    public @Nullable Command find(Args args) {
        return find(byName, args);
    }

    /** Finds the command of a request under the names that are valid for its caller. */
    @Nullable
    Command find(Args args, Caller caller) {
        if (byName == byOwnName) {
            return find(args);
        }
        if (caller.session().isAdministrative()) {
            return find(byOwnName, args);
        }
        return caller.kind() == Caller.Kind.MASTER ? findPropagated(args) : find(args);
    }

    /**
     * Finds a command of the replication stream or the AOF. The commands that a slot migration propagates also keep
     * their original names. Otherwise replicas would lose migrated keys when one of them is renamed.
     */
    @Nullable
    Command findPropagated(Args args) {
        Command command = find(args);
        boolean migrates =
                command == null && (args.is(0, "del") || args.is(0, "restore") || args.is(0, "restore-asking"));
        return migrates ? find(byOwnName, args) : command;
    }

    private static @Nullable Command find(NameTable<Command> table, Args args) {
        Command command = table.find(args.buffer(), args.offset(0), args.length(0));
        if (command == null || !command.isContainer() || args.count() < 2) {
            return command;
        }
        return command.child(args.buffer(), args.offset(1), args.length(1));
    }

    /**
     * Lets clients call commands by other names from now on, or not at all. Nothing else is taught after that.
     *
     * @throws BadRenaming when a command is not there, or a name is taken
     */
    public void rename(List<Renaming> renamings) {
        if (renamings.isEmpty()) {
            return;
        }
        Map<String, Command> names = new LinkedHashMap<>();
        commands.forEach(command -> names.put(command.name(), command));
        for (Renaming renaming : renamings) {
            Command command = names.remove(renaming.from().toLowerCase(Locale.ROOT));
            if (command == null) {
                throw new BadRenaming(renaming, "No such command in rename-command");
            }
            if (!renaming.to().isEmpty()
                    && names.putIfAbsent(renaming.to().toLowerCase(Locale.ROOT), command) != null) {
                throw new BadRenaming(renaming, "Target command name already exists");
            }
        }
        NameTable<Command> table = new NameTable<>(Integer.highestOneBit(names.size()) * 4);
        names.forEach(table::put);
        byName = table;
        offered = commands.stream().filter(names::containsValue).toList();
    }

    /** The commands by the names that are their own. */
    public RuledCommands byOwnNames() {
        return new RuledCommands() {
            @Override
            public @Nullable Command find(String name) {
                return findOwn(name);
            }

            @Override
            public List<Command> commands() {
                return all();
            }
        };
    }

    /** The top-level command of that name in any case, or {@code container|sub}, whatever clients call it. */
    public @Nullable Command findOwn(String name) {
        return find(byOwnName, name);
    }

    /** All top-level commands, also those that nobody can call. */
    public List<Command> all() {
        return List.copyOf(commands);
    }

    /** The top-level command of that name in any case, or {@code container|sub}. */
    public @Nullable Command find(String name) {
        return find(byName, name);
    }

    private static @Nullable Command find(NameTable<Command> table, String name) {
        int bar = name.indexOf('|');
        byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
        if (bar < 0) {
            return table.find(bytes, 0, bytes.length);
        }
        Command parent = table.find(bytes, 0, bar);
        return parent == null ? null : parent.child(bytes, bar + 1, bytes.length - bar - 1);
    }

    /** All top-level commands that clients can call, in the order of their groups and rows. */
    public List<Command> commands() {
        return List.copyOf(offered);
    }

    /** What the rows say, subcommands after their containers. */
    public List<CommandSpec> specs() {
        List<CommandSpec> all = new ArrayList<>();
        for (Command command : offered) {
            all.add(command.spec());
            command.children().forEach(child -> all.add(child.spec()));
        }
        return all;
    }

    /** Sets the statistics of all commands to zero. */
    public void resetStats() {
        for (Command command : commands) {
            command.resetStats();
            for (Command child : command.children()) {
                child.resetStats();
            }
        }
    }

    @Nullable
    Command find(byte[] buffer, int offset, int length) {
        return byName.find(buffer, offset, length);
    }

    void put(String name, Command command) {
        byName.put(name, command);
    }
}
