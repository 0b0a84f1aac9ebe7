package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.AclTarget;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSource;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.NameTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one node under their original names. It creates the groups of a {@link CommandSource} when one of
 * their commands is first looked up. The order of the commands is that of registration, whichever is used first.
 */
final class CommandRegistry {
    /** Longer than the name of any command in a catalogue. */
    private static final int MAX_NAME_BYTES = 64;

    private final CommandCatalogue catalogue;
    private final NameTable<Command> byName;
    private final ArrayList<Command> commands = new ArrayList<>();
    /** The sources whose commands are not in the table yet, in registration order. */
    private final List<Deferred> deferred = new ArrayList<>();
    /** Commands without these flags are not added. */
    private final int requiredFlags;
    /** Number of commands and subcommands in the table. */
    private int count;
    /** The index of the source whose creation heap exhaustion has interrupted, or -1. It may lack subcommands. */
    private int interrupted = -1;

    /** A source, and the progress of adding its commands. After heap exhaustion, the next look-up continues. */
    private static final class Deferred {
        final CommandSource source;
        final List<String> families;
        /** The index in {@link CommandRegistry#commands} of the source's next command. */
        int position;

        @Nullable
        List<CommandGroup> groups;

        int nextGroup;
        int nextDefinition;

        Deferred(CommandSource source, List<String> families, int position) {
            this.source = source;
            this.families = families;
            this.position = position;
        }
    }

    CommandRegistry(CommandCatalogue catalogue, int slots, int requiredFlags) {
        this.catalogue = catalogue;
        this.requiredFlags = requiredFlags;
        byName = new NameTable<>(slots);
    }

    // ---- registration

    void add(CommandGroup group, CommandCatalogue source) {
        if (source != catalogue) {
            createAll(); // so that a module's name conflict is reported at start-up
        }
        for (CommandDefinition definition : group.definitions()) {
            CommandSpec spec = definition.spec(source);
            if (spec != null) {
                int bar = spec.name().indexOf('|');
                if (bar >= 0) {
                    find(Bytes.latin1(spec.name()), 0, bar); // the container may not have been created yet
                }
                insert(group, definition, spec, commands.size());
            }
        }
    }

    void addOnFirstUse(CommandSource source, List<String> families) {
        deferred.add(new Deferred(source, families, commands.size()));
        if (requiredFlags != 0) {
            createAll(); // the first registration of a name must win
        }
    }

    /** Adds one command, or changes nothing if it throws. Returns true if it added a top-level command. */
    private boolean insert(CommandGroup group, CommandDefinition definition, CommandSpec spec, int position) {
        String name = spec.name().toLowerCase(Locale.ROOT); // modules have upper-case names too
        if (requiredFlags != 0 && (!spec.has(requiredFlags) || findCreated(name) != null)) {
            return false;
        }
        if (count == AclTarget.LIMIT) {
            throw new IllegalStateException(spec.name() + " does not fit in the command table: limit=" + count);
        }
        int bar = name.indexOf('|');
        Command parent = bar < 0 ? null : byName.find(name.substring(0, bar));
        Command command = new Command(group, definition, spec, parent, count);
        if (parent != null) {
            parent.addChild(command);
        } else if (bar < 0) {
            commands.ensureCapacity(commands.size() + 1);
            byName.put(name, command);
            commands.add(position, command);
        } else {
            throw new IllegalArgumentException("name=" + name + " is registered before its parent command");
        }
        count++;
        return parent == null;
    }

    /** Adds the commands of the deferred source at {@code index}, and removes it from the list. */
    private void create(int index) {
        interrupted = index;
        Deferred next = deferred.get(index);
        List<CommandGroup> groups = next.groups;
        if (groups == null) {
            groups = next.source.createCommands(next.families.getFirst());
            next.groups = groups;
        }
        for (; next.nextGroup < groups.size(); next.nextGroup++) {
            CommandGroup group = groups.get(next.nextGroup);
            CommandDefinition[] definitions = group.definitions();
            for (; next.nextDefinition < definitions.length; next.nextDefinition++) {
                CommandDefinition definition = definitions[next.nextDefinition];
                CommandSpec spec = definition.spec(catalogue);
                if (spec != null && insert(group, definition, spec, next.position)) {
                    for (int later = index; later < deferred.size(); later++) {
                        deferred.get(later).position++;
                    }
                }
            }
            next.nextDefinition = 0;
        }
        deferred.remove(index);
        interrupted = -1;
    }

    private void finishInterrupted() {
        if (interrupted >= 0) {
            create(interrupted);
        }
    }

    private void createAll() {
        finishInterrupted();
        while (!deferred.isEmpty()) {
            create(0);
        }
    }

    // ---- look-up

    /** Finds a top-level command, ignoring case. */
    @Nullable
    Command find(byte[] buffer, int offset, int length) {
        Command command = byName.find(buffer, offset, length);
        return deferred.isEmpty() || (command != null && interrupted < 0)
                ? command
                : createAndFind(buffer, offset, length);
    }

    /** Creates the sources of the command's family until one has the command. An unknown name creates nothing. */
    private @Nullable Command createAndFind(byte[] buffer, int offset, int length) {
        if (interrupted >= 0) {
            finishInterrupted();
            return find(buffer, offset, length);
        }
        CommandSpec spec = length > MAX_NAME_BYTES ? null : catalogue.findByName(Bytes.text(buffer, offset, length));
        if (spec == null) {
            return null;
        }
        String family = spec.family();
        for (int index = indexOf(family); index >= 0; index = indexOf(family)) {
            create(index);
            Command command = byName.find(buffer, offset, length);
            if (command != null) {
                return command;
            }
        }
        createAll();
        return byName.find(buffer, offset, length);
    }

    private int indexOf(String family) {
        for (int index = 0; index < deferred.size(); index++) {
            if (deferred.get(index).families.contains(family)) {
                return index;
            }
        }
        return -1;
    }

    /** Finds a command or {@code container|sub} without creating it. */
    @Nullable
    Command findCreated(String name) {
        int bar = name.indexOf('|');
        byte[] bytes = Bytes.latin1(name);
        Command command = byName.find(bytes, 0, bar < 0 ? bytes.length : bar);
        return command == null || bar < 0 ? command : command.child(bytes, bar + 1, bytes.length - bar - 1);
    }

    /** Returns the top-level commands that have been created. The list is live. */
    List<Command> created() {
        return commands;
    }

    /** Creates and returns all top-level commands. The list is live. */
    List<Command> all() {
        createAll();
        return commands;
    }
}
