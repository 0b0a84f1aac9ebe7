package io.clusterjar.engine.core;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The command of the master at which an edge machine without peers stops replicating.
 *
 * @param name the name in lower case, such as {@code function|load}
 * @param lacksMemory true if the command has failed for lack of memory
 * @param needsUndo true if its transaction or script may have changed the data in memory. No sink has those changes.
 */
public record FailedCommand(String name, boolean lacksMemory, boolean needsUndo) {
    private static final int MAX_NAME_CHARS = 64;
    private static final Pattern MISSING_INDEX = Pattern.compile("(?i)no such index|index not found|unknown index");

    /**
     * Returns true if the data can differ from the master's after this error. A failed {@code SELECT} or {@code MULTI}
     * affects the writes after it. A command of a module can change an index without the write flag, but a replica
     * need not have the indexes of its master.
     */
    static boolean canAffectData(CommandSpec spec, String error) {
        if (spec.module() != null) {
            return !MISSING_INDEX.matcher(error).find();
        } else if (spec.has(CommandFlag.WRITE)) {
            return true;
        }
        return switch (spec.name()) {
            case "select", "reset", "pfcount", "debug", "cluster|reset" -> true;
            default ->
                !spec.has(CommandFlag.READONLY)
                        && (spec.categories() & (AclCategory.SCRIPTING | AclCategory.TRANSACTION)) != 0;
        };
    }

    /** Makes a name from the network or a file safe for the log. */
    static String printable(String name) {
        String shown = name.isEmpty() ? "?" : name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
        return shown.replaceAll("[^!-~]", "?").toLowerCase(Locale.ROOT);
    }

    FailedCommand withUndo() {
        return new FailedCommand(name, lacksMemory, true);
    }

    /** Returns the name in messages, such as {@code FUNCTION LOAD}. */
    public String title() {
        return name.replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
