package io.clusterjar.engine.command;

import io.clusterjar.engine.profile.ServerProfile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The metadata of all commands of one server version, read from a resource. Immutable and shared by all nodes. */
public final class CommandCatalogue {
    private static final String DIRECTORY = "io/clusterjar/engine/command/";

    public static final CommandCatalogue REDIS_7_2 = new CommandCatalogue(read("redis-7.2.commands"));

    private final Map<String, CommandSpec> byHandlerId = new LinkedHashMap<>(1024);

    CommandCatalogue(byte[] file) {
        add(new CatalogueParser(file));
    }

    private CommandCatalogue() {}

    /**
     * Parses the command files of a module.
     *
     * @param moduleCategories the ACL categories of all modules of the node
     */
    public static CommandCatalogue ofModule(String moduleName, List<byte[]> files, List<String> moduleCategories) {
        CommandCatalogue catalogue = new CommandCatalogue();
        files.forEach(file -> catalogue.add(new CatalogueParser(file, moduleCategories)));
        catalogue.byHandlerId.replaceAll((_, spec) -> spec.inModule(moduleName));
        return catalogue;
    }

    private void add(CatalogueParser parser) {
        while (parser.nextEntry()) {
            String id = parser.handlerId();
            if (byHandlerId.put(id, parser.spec()) != null) {
                throw new IllegalArgumentException("handler=" + id + " has two entries in the command catalogue");
            }
        }
    }

    /** Creates the catalogue of a later version, whose file lists only added and changed commands. */
    private CommandCatalogue(ServerProfile profile) {
        byHandlerId.putAll(REDIS_7_2.byHandlerId);
        new CommandCatalogue(read(profile.id() + ".commands")).byHandlerId.forEach((id, spec) -> {
            CommandSpec base = byHandlerId.get(id);
            byHandlerId.put(id, base == null ? spec : spec.inheriting(base));
        });
    }

    /** Returns the catalogue of a profile, which is parsed once per JVM, on first use. */
    public static CommandCatalogue of(ServerProfile profile) {
        if (profile == ServerProfile.REDIS_7_2) {
            return REDIS_7_2; // the switch would load a class
        }
        return switch (profile) {
            case REDIS_7_2 -> REDIS_7_2;
            case REDIS_7_4 -> Redis74.CATALOGUE;
            case REDIS_8_8 -> Redis88.CATALOGUE;
            case VALKEY_8_1 -> Valkey81.CATALOGUE;
            case VALKEY_9_1 -> Valkey91.CATALOGUE;
        };
    }

    /** Returns the command with that {@link CommandDefinition#name}, or null if this version does not have it. */
    public @Nullable CommandSpec find(String handlerId) {
        return byHandlerId.get(handlerId);
    }

    /** Returns the top-level command with that name, ignoring case, or null if this version does not have it. */
    public @Nullable CommandSpec findByName(String name) {
        CommandSpec spec = find(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        return spec != null && spec.name().equalsIgnoreCase(name) ? spec : null;
    }

    /** Returns all commands, including Sentinel's, each container before its subcommands. */
    public List<CommandSpec> specs() {
        return List.copyOf(byHandlerId.values());
    }

    /** Returns the commands of a data node: all except {@code SENTINEL} and its subcommands. */
    public List<CommandSpec> dataNodeSpecs() {
        return byHandlerId.values().stream()
                .filter(spec -> !spec.name().startsWith("sentinel"))
                .toList();
    }

    private static byte[] read(String name) {
        try (InputStream in = open(name)) {
            if (in == null) {
                throw new AssertionError("resource=" + DIRECTORY + name + " is missing");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tries the module first, which avoids a slow search of the JDK's own modules. */
    private static @Nullable InputStream open(String name) throws IOException {
        InputStream in = CommandCatalogue.class.getModule().getResourceAsStream(DIRECTORY + name);
        return in != null ? in : CommandCatalogue.class.getResourceAsStream(name);
    }

    private static final class Redis74 {
        static final CommandCatalogue CATALOGUE = new CommandCatalogue(ServerProfile.REDIS_7_4);
    }

    private static final class Redis88 {
        static final CommandCatalogue CATALOGUE = new CommandCatalogue(ServerProfile.REDIS_8_8);
    }

    private static final class Valkey81 {
        static final CommandCatalogue CATALOGUE = new CommandCatalogue(ServerProfile.VALKEY_8_1);
    }

    private static final class Valkey91 {
        static final CommandCatalogue CATALOGUE = new CommandCatalogue(ServerProfile.VALKEY_9_1);
    }
}
