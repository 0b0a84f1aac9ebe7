package io.clusterjar.engine.core;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The record of an earlier release, whose replica skipped a write of its master and continued. It forces a full resync,
 * after which it is deleted. Confined to the node's thread.
 *
 * <p>The file has the format version and the command, as in {@code 1 msetex}. With any other content, the data may be
 * correct.
 */
public final class SkippedWrite {
    private static final String FILE = "skipped-write";
    private static final String FORMAT_VERSION = "1";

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
                allowsPartialResync = false;
                boolean isKnown = fields.length == 2 && fields[0].equals(FORMAT_VERSION);
                command = isKnown ? FailedCommand.printable(fields[1]) : null;
            }
        } catch (UncheckedIOException e) {
            allowsPartialResync = false;
            env.log().warning("Cannot read " + FILE + ", so a replica resyncs fully: " + e.getMessage());
        }
    }

    /** Returns the name of the command in lower case, or null if the record has none. */
    public @Nullable String command() {
        return command;
    }

    /** Returns false if the replication ID of the stored data must be neither used nor saved. */
    public boolean allowsPartialResync() {
        return allowsPartialResync;
    }

    /** Called after a full resync. The file is only emptied, because a crash can still bring back the old data. */
    public void onResynced() {
        if (!allowsPartialResync) {
            command = null;
            allowsPartialResync = true;
            isObsolete = true;
            try {
                disk.replace(FILE, new byte[0]);
            } catch (UncheckedIOException e) {
                env.log().warning("Cannot write " + FILE + ": " + e.getMessage());
            }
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
}
