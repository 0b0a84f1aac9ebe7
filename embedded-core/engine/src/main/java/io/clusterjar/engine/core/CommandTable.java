package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.AclTargets;
import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSource;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.NameTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one node, in registration order and by name. Clients use the names set by {@code rename-command}; ACL
 * rules use the original names.
 */
public final class CommandTable {
    private final CommandRegistry registry;
    /** The commands by their current names. Null unless a command is renamed. */
    private @Nullable NameTable<Command> renamed;
    /** The commands that {@code rename-command} has not disabled. Null unless a command is renamed. */
    private @Nullable List<Command> enabled;

    private boolean propagatesResizes;

    private List<String> moduleCategories = List.of();

    private final ServerProfile profile;
    private final CommandCatalogue catalogue;

    /**
     * Creates a table that registers only commands with all the required flags. If any are required, the first
     * registration of a name wins.
     *
     * @param slots a power of two; the table holds {@code slots / 2} commands before it grows
     */
    CommandTable(ServerProfile profile, int slots, int requiredFlags) {
        this.profile = profile;
        catalogue = CommandCatalogue.of(profile);
        registry = new CommandRegistry(catalogue, slots, requiredFlags);
    }

    /** Registers the commands of a group that the catalogue has. Each subcommand must follow its container. */
    public void add(CommandGroup group) {
        add(group, catalogue);
    }

    /** Adds the commands of a group that a module's catalogue describes. */
    public void add(CommandGroup group, CommandCatalogue source) {
        registry.add(group, source);
    }

    /**
     * Registers groups that are created when one of their commands is first looked up. They must not add subcommands to
     * the containers of other groups.
     *
     * @param families the {@link CommandSpec#family} of the commands; {@code source} receives the first one
     */
    public void addOnFirstUse(CommandSource source, String... families) {
        registry.addOnFirstUse(source, List.of(families));
    }

    /** Sets the ACL categories that modules add, in the order of their bits. */
    public void setModuleCategories(List<String> names) {
        moduleCategories = names;
    }

    /** Returns the bit of an ACL category of this node, or 0 if there is none. */
    public int category(String name) {
        return AclCategory.byName(name, profile) | AclCategory.ofModule(name, moduleCategories);
    }

    /** Returns the names of the ACL categories whose bits are set. */
    public List<String> categoryNames(int categories) {
        List<String> names = AclCategory.names(categories, profile);
        for (String name : moduleCategories) {
            if ((categories & category(name)) != 0) {
                names.add(name);
            }
        }
        return names;
    }

    /**
     * Returns the request's command or subcommand, the container if no subcommand is given, or null if either is
     * unknown.
     */
    public @Nullable Command find(Args args) {
        return subcommand(find(args.buffer(), args.offset(0), args.length(0)), args);
    }

    /** Finds the command of a request under the names that are valid for its caller. */
    @Nullable
    Command find(Args args, Caller caller) {
        if (renamed == null) {
            return find(args);
        }
        if (caller.session().isAdministrative()) {
            return findOriginal(args);
        }
        return caller.kind() == Caller.Kind.MASTER ? findPropagated(args) : find(args);
    }

    /**
     * Finds a command of the replication stream or the AOF. The commands that a slot migration propagates also keep
     * their original names. Otherwise replicas would lose migrated keys when one of them is renamed.
     */
    public @Nullable Command findPropagated(Args args) {
        Command command = find(args);
        boolean migrates =
                command == null && (args.is(0, "del") || args.is(0, "restore") || args.is(0, "restore-asking"));
        boolean resizes = command == null && propagatesResizes && (args.is(0, "function") || args.is(0, "flushall"));
        return migrates || resizes ? findOriginal(args) : command;
    }

    private @Nullable Command findOriginal(Args args) {
        return subcommand(registry.find(args.buffer(), args.offset(0), args.length(0)), args);
    }

    private static @Nullable Command subcommand(@Nullable Command command, Args args) {
        if (command == null || !command.isContainer() || args.count() < 2) {
            return command;
        }
        return command.child(args.buffer(), args.offset(1), args.length(1));
    }

    /**
     * Applies {@code rename-command} directives. No command may be registered afterwards.
     *
     * @throws InvalidRenameException if a command does not exist or the new name is taken; it names the file and line
     *     of an imported directive
     */
    public void rename(ServerConfig config, CoreOptions options) {
        propagatesResizes = options.propagatesResizes();
        List<CommandRename> renamings = config.commandRenames();
        List<String> locations = config.imported().origins().renames();
        if (renamings.isEmpty()) {
            return;
        }
        List<Command> commands = registry.all();
        Map<String, Command> names = new LinkedHashMap<>();
        commands.forEach(command -> names.put(command.name().toLowerCase(Locale.ROOT), command));
        for (int i = 0; i < renamings.size(); i++) {
            CommandRename renaming = renamings.get(i);
            String location = i < locations.size() ? locations.get(i) : "";
            Command command = names.remove(renaming.from().toLowerCase(Locale.ROOT));
            if (command == null) {
                throw new InvalidRenameException(renaming, location, "No such command in rename-command");
            }
            if (!renaming.to().isEmpty()
                    && names.putIfAbsent(renaming.to().toLowerCase(Locale.ROOT), command) != null) {
                throw new InvalidRenameException(renaming, location, "Target command name already exists");
            }
        }
        NameTable<Command> table = new NameTable<>(Integer.highestOneBit(names.size()) * 4);
        names.forEach(table::put);
        renamed = table;
        enabled = commands.stream().filter(names::containsValue).toList();
    }

    /** Returns a view that uses the original names. */
    public AclTargets byOriginalNames() {
        return new AclTargets() {
            @Override
            public @Nullable Command find(String name) {
                return findOriginal(name);
            }

            @Override
            public List<Command> commands() {
                return all();
            }

            @Override
            public boolean hasDatabaseRules() {
                return profile.has(AdminFeature.DATABASE_RULES);
            }

            @Override
            public int category(String name) {
                return CommandTable.this.category(name);
            }
        };
    }

    /** Finds a command or {@code container|sub} by its original name, ignoring case. */
    public @Nullable Command findOriginal(String name) {
        return find(name, null);
    }

    /** Like {@link #findOriginal(String)}, but also returns null for a command that has not been created yet. */
    @Nullable
    Command findCreated(String name) {
        return registry.findCreated(name);
    }

    /** Returns all top-level commands, including disabled ones. */
    public List<Command> all() {
        return List.copyOf(registry.all());
    }

    /** Finds a command or {@code container|sub} by its current name, ignoring case. */
    public @Nullable Command find(String name) {
        return find(name, renamed);
    }

    private @Nullable Command find(String name, @Nullable NameTable<Command> names) {
        int bar = name.indexOf('|');
        byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
        int length = bar < 0 ? bytes.length : bar;
        Command command = names == null ? registry.find(bytes, 0, length) : names.find(bytes, 0, length);
        return command == null || bar < 0 ? command : command.child(bytes, bar + 1, bytes.length - bar - 1);
    }

    /** Returns the enabled top-level commands in registration order. */
    public List<Command> commands() {
        return enabled != null ? enabled : all();
    }

    /** Returns those of {@link #commands()} that have been created. The others have no statistics. */
    public List<Command> created() {
        return enabled != null ? enabled : List.copyOf(registry.created());
    }

    /** Returns the specifications of enabled commands, each container before its subcommands. */
    public List<CommandSpec> specs() {
        List<CommandSpec> all = new ArrayList<>();
        for (Command command : commands()) {
            all.add(command.spec());
            for (Command child : command.children()) {
                all.add(child.spec());
            }
        }
        return all;
    }

    public void resetStats() {
        for (Command command : registry.created()) {
            command.resetStats();
            for (Command child : command.children()) {
                child.resetStats();
            }
        }
    }

    @Nullable
    Command find(byte[] buffer, int offset, int length) {
        return renamed == null ? registry.find(buffer, offset, length) : renamed.find(buffer, offset, length);
    }
}
