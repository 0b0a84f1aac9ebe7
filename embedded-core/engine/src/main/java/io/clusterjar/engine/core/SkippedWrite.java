package io.clusterjar.engine.core;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The first write from the master that has failed since the last full resync, on an edge machine without peers. A site
 * resyncs at once, and Redis keeps no such record. Confined to the node's thread.
 *
 * <p>A file keeps the record across restarts. It has the format version and the command, as in {@code 1 msetex}. A
 * restart continues the stream, because a full resync could fail for ever on the types that the command has created. If
 * the file has any other content, a restart resyncs fully.
 */
public final class SkippedWrite {
    private static final String FILE = "skipped-write";
    private static final String FORMAT_VERSION = "1";
    private static final int MAX_NAME_CHARS = 64;

    private final NodeEnvironment env;
    private final Disk disk;
    private @Nullable String command;
    private boolean allowsPartialResync = true;
    /** True from a full resync until the file is deleted. */
    private boolean isObsolete;

    /** Reads the record of the previous run. */
    public SkippedWrite(NodeEnvironment env, Disk disk) {
        this.env = env;
        this.disk = disk;
        try {
            byte[] content = disk.read(FILE);
            if (content != null) {
                String[] fields = Bytes.text(content).strip().split(" ", 2);
                allowsPartialResync = fields.length == 2 && fields[0].equals(FORMAT_VERSION);
                command = allowsPartialResync ? printable(fields[1]) : null;
            }
        } catch (UncheckedIOException e) {
            allowsPartialResync = false;
            env.log().warning("Cannot read " + FILE + ", so a replica resyncs fully: " + e.getMessage());
        }
    }

    /** Returns the name of the command in lower case, or null if none has failed. */
    public @Nullable String command() {
        return command;
    }

    /** Returns false if the replication ID of the stored data must be neither used nor saved. */
    public boolean allowsPartialResync() {
        return allowsPartialResync;
    }

    /**
     * Returns true if the data can differ from the master's after this command has failed. A failed {@code SELECT} or
     * {@code MULTI} affects the writes after it. A command of a module can change an index without the write flag.
     */
    static boolean canAffectData(CommandSpec spec) {
        if (spec.has(CommandFlag.WRITE) || spec.module() != null) {
            return true;
        }
        return switch (spec.name()) {
            case "select", "reset", "pfcount", "debug", "cluster|reset" -> true;
            default ->
                !spec.has(CommandFlag.READONLY)
                        && (spec.categories() & (AclCategory.SCRIPTING | AclCategory.TRANSACTION)) != 0;
        };
    }

    void onCommandSkipped(String name) {
        if (command == null) {
            command = printable(name);
            isObsolete = false;
            allowsPartialResync = write(FORMAT_VERSION + " " + command + "\n");
        }
    }

    /** Called after a full resync. The file is only emptied, because a crash can still bring back the old data. */
    public void onResynced() {
        if (command != null || !allowsPartialResync) {
            command = null;
            allowsPartialResync = true;
            isObsolete = true;
            var unused = write("");
        }
    }

    /** Called when the AOF has the data of the last full resync. */
    public void onStored() {
        if (isObsolete) {
            isObsolete = false;
            try {
                disk.delete(FILE);
            } catch (UncheckedIOException e) {
                env.log().warning("Cannot delete " + FILE + ": " + e.getMessage());
            }
        }
    }

    private boolean write(String content) {
        try {
            disk.replace(FILE, Bytes.latin1(content));
            return true;
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot write " + FILE + ": " + e.getMessage());
            return false;
        }
    }

    private static String printable(String name) {
        String shown = name.isEmpty() ? "?" : name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
        return shown.replaceAll("[^!-~]", "?").toLowerCase(Locale.ROOT);
    }
}
