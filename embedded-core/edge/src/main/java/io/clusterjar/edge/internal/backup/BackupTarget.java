package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.internal.machine.DataDirectory;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.engine.node.DamageCheck;
import io.clusterjar.engine.persistence.rdb.RdbHeader;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.data.RdbFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Refuses a backup that would replace a file of a machine. A machine's directory is recognised by its files, because a
 * command knows only the address of the machine.
 */
public final class BackupTarget {
    /** The entries that a machine, or its outbox, creates in its directory. */
    private static final Pattern OWN_ENTRY = Pattern.compile(
            "(node|sentinel)-\\d+(\\.conf)?|deployment\\.conf.*|\\.lock|backup-id|restore-(un)?verified"
                    + "|delivered(-with-writes)?",
            Pattern.CASE_INSENSITIVE);

    private static final String PEM = "-----BEGIN ";
    private static final int START_BYTES = 8192;

    private BackupTarget() {}

    /** Checks the target of a backup that a machine writes itself. */
    static void check(MachineSettings machine, Path file, String subject) {
        List<Path> inputs = new ArrayList<>(machine.configFiles());
        if (machine.aclFile() != null) {
            inputs.add(machine.aclFile());
        }
        for (Path written : filesOf(file)) {
            requireOutsideMachines(written, subject);
            if (inputs.stream().map(BackupTarget::resolve).anyMatch(resolve(written)::equals)
                    || startOfOtherFile(written).contains(PEM)) {
                throw new IllegalArgumentException(subject + " would replace " + written
                        + ", which is a configuration, key or certificate. Use another place");
            }
        }
    }

    /** Checks the target of a command. Any file that is no RDB may be the machine's configuration or its key. */
    public static void check(Path file) {
        filesOf(file).forEach(written -> requireOutsideMachines(written, "file=" + file));
        if (!startOfOtherFile(file).isEmpty()) {
            throw new IllegalArgumentException(
                    "file=" + file + " exists, and is not a backup. Delete it first, or use another place");
        }
    }

    /** Returns the first bytes of a readable file that is no RDB, or else an empty string. */
    private static String startOfOtherFile(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(START_BYTES);
            return RdbHeader.parse(Arrays.copyOf(start, RdbHeader.LENGTH_BYTES)) == null ? Bytes.text(start) : "";
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static List<Path> filesOf(Path file) {
        return List.of(file, RdbFiles.commandsOf(file));
    }

    private static void requireOutsideMachines(Path file, String subject) {
        if (isOwned(file.toAbsolutePath().normalize()) || isOwned(resolve(file))) {
            throw new IllegalArgumentException(subject + " is inside the directory of a node, or is another file that"
                    + " the machine replaces and deletes. Use another place");
        }
    }

    private static boolean isOwned(Path file) {
        for (Path entry = file; entry.getParent() != null; entry = entry.getParent()) {
            String name = String.valueOf(entry.getFileName());
            int aof = name.indexOf(".aof.");
            if (Files.exists(entry.resolveSibling(DamageCheck.AOF_MARKER))
                    || (aof >= 0 && Files.exists(entry.resolveSibling(name.substring(0, aof) + ".aof.manifest")))
                    || (OWN_ENTRY.matcher(name).matches()
                            && Files.exists(entry.resolveSibling(DataDirectory.RECORD)))) {
                return true;
            }
        }
        return false;
    }

    /** Resolves the symbolic links of a path whose last elements need not exist. */
    private static Path resolve(Path file) {
        Path absolute = file.toAbsolutePath();
        Path resolved = Objects.requireNonNull(absolute.getRoot());
        try {
            for (Path name : absolute) {
                resolved = resolved.resolve(name).normalize();
                resolved = Files.exists(resolved) ? resolved.toRealPath() : resolved;
            }
            return resolved;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot resolve " + file + ": " + e.getMessage(), e);
        }
    }
}
