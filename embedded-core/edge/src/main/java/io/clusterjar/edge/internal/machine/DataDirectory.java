package io.clusterjar.edge.internal.machine;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.monitor.SyncRecord;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.DamageCheck;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.runtime.OffHeapDiskFactory;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Checks and prepares a machine's directory, which may have been written with other options. */
public final class DataDirectory {
    /** The file that describes the topology. */
    public static final String RECORD = "deployment.conf";

    static final String NODE = "node-1";
    /** The file from which Chronicle storage starts, with or without an AOF. */
    private static final String CHECKPOINT = "checkpoint";

    private static final String NODE_TABLE = "nodes.conf";
    private static final String DAMAGED_RECORD = RECORD + ".damaged";
    private static final String COPY = "rdb-to-aof.tmp";
    private static final int BUFFER_BYTES = 64 * 1024;

    private DataDirectory() {}

    /** Refuses storage that this JVM cannot open. Must precede every change to the directory, such as a restore. */
    public static void checkStorage(MachineSettings settings) {
        if (settings.storage() instanceof ChronicleStorage) {
            try {
                OffHeapDiskFactory.checkJvm();
            } catch (IllegalStateException e) {
                throw new StartFailedException(settings.name() + " cannot start: " + e.getMessage(), e);
            }
        }
    }

    /** Refuses the subdirectory of a node, and a directory whose topology differs in the use of peers. */
    public static void check(MachineSettings settings, boolean hasPeers) {
        Path directory = settings.directory().toAbsolutePath().normalize();
        String subject = "directory=" + settings.directory();
        if (!Files.isRegularFile(directory.resolve(RECORD))) {
            if (String.valueOf(directory.getFileName()).matches("node-\\d+")
                    && Files.isDirectory(directory)
                    && Files.isRegularFile(directory.resolveSibling(RECORD))) {
                throw new IllegalArgumentException(
                        subject + " is the subdirectory of one node. Use its parent, " + directory.getParent());
            }
            checkTopology(subject, directory, "", hasPeers);
            return;
        }
        String topology;
        try {
            topology = Files.readString(directory.resolve(RECORD), StandardCharsets.ISO_8859_1);
            if (topology.chars().anyMatch(c -> c > '~' || c < ' ' && !Character.isWhitespace(c))) {
                Files.move(
                        directory.resolve(RECORD),
                        directory.resolve(DAMAGED_RECORD),
                        StandardCopyOption.REPLACE_EXISTING);
                warn(settings, directory.resolve(RECORD) + " is damaged and is written again. It holds no data");
            }
        } catch (IOException e) {
            throw new StartFailedException(settings.name() + " cannot start: " + e, e);
        }
        checkTopology(subject, directory, topology, hasPeers);
    }

    /** Recognises a site by the files of its nodes too, because the record of the topology may be lost. */
    private static void checkTopology(String subject, Path directory, String topology, boolean hasPeers) {
        boolean standalone = topology.startsWith("a standalone");
        boolean site = topology.contains("a cluster of their own accord")
                || (!standalone
                        && !topology.startsWith("a cluster")
                        && Files.exists(directory.resolve(NODE).resolve(NODE_TABLE)));
        if (hasPeers && standalone) {
            throw new IllegalArgumentException(subject + " contains a standalone node, which cannot join a cluster."
                    + " Remove peers(..) to open it, or use an empty directory for the cluster");
        }
        if (!hasPeers && site) {
            throw new IllegalArgumentException(subject + " contains a machine of a cluster."
                    + " Set peers(..) to open it, or use an empty directory for a standalone node");
        }
    }

    /** Prepares the directory of a standalone node. Returns true if it has made an AOF from the RDB file. */
    static boolean prepare(MachineSettings settings, NodeSettings.Resolved resolved) {
        RedisFiles.requireNone(settings, resolved);
        ServerConfig config = resolved.config();
        Path directory = settings.directory().resolve(NODE);
        if (!Files.isDirectory(directory)) {
            return false;
        }
        boolean adopted;
        try (Disk disk = new FileDisk(directory, FileAccess.OWNER_ONLY, null)) {
            List<String> files = disk.list(config.aofPrefix());
            adopted = !hasAof(files, config) && adoptSnapshot(disk, files, settings, config);
            if (files.contains(SyncRecord.FILE)
                    && config.text(ConfigKey.REPLICAOF).isEmpty()) {
                warn(settings, "was a replica, but starts as a master, because no server to replicate is set");
            }
        } catch (UncheckedIOException e) {
            throw new StartFailedException(settings.name() + " cannot start: " + e.getMessage(), e);
        }
        setSavedUsersAside(settings, config, directory);
        return adopted;
    }

    /** Deletes the AOF that {@link #prepare} has made for a start that has failed, and returns the failure to report. */
    static StartFailedException undoAdoption(
            MachineSettings settings, ServerConfig config, StartFailedException failure) {
        Path directory = settings.directory().resolve(NODE);
        try (Disk disk = new FileDisk(directory, FileAccess.OWNER_ONLY, null)) {
            String name = config.text(ConfigKey.APPENDFILENAME);
            disk.list(config.aofPrefix()).stream()
                    .filter(file -> file.equals(name) || file.startsWith(config.aofPrefix()))
                    .forEach(disk::delete);
        } catch (UncheckedIOException e) {
            failure.addSuppressed(e);
            return failure;
        }
        return new StartFailedException(
                failure.getMessage() + ". That AOF was a copy of "
                        + directory.resolve(config.text(ConfigKey.DBFILENAME)) + ", which the next start reads again",
                failure);
    }

    /** Prepares the directory of a machine of a site. */
    public static void prepareSite(MachineSettings settings, NodeSettings.Resolved resolved) {
        RedisFiles.requireNone(settings, resolved);
        ServerConfig config = resolved.config();
        for (int node = 1; node <= config.edge().siteCopies(); node++) {
            setSavedUsersAside(settings, config, settings.directory().resolve("node-" + node));
        }
    }

    /** Renames the copy that an earlier release or a test deployment has saved, which a node would prefer. */
    private static void setSavedUsersAside(MachineSettings settings, ServerConfig config, Path node) {
        String acl = config.decodedText(ConfigKey.ACLFILE);
        if (!Files.isRegularFile(node.resolve(acl))) {
            return;
        }
        try (Disk disk = new FileDisk(node)) {
            disk.rename(acl, acl + ".saved");
        } catch (UncheckedIOException e) {
            throw new StartFailedException(settings.name() + " cannot start: " + e.getMessage(), e);
        }
        warn(
                settings,
                "the users that ACL SAVE wrote are not loaded. To keep them, copy them from "
                        + node.resolve(acl + ".saved") + " to the ACL file");
    }

    private static void warn(MachineSettings settings, String text) {
        LazyLogger.of("io.clusterjar.edge").log(Level.WARNING, settings.name() + ": " + text);
    }

    private static boolean hasAof(List<String> files, ServerConfig config) {
        for (String file : files) {
            if (file.contains(config.text(ConfigKey.APPENDFILENAME))) {
                return true;
            }
        }
        return false;
    }

    /** Keeps the data of a directory without an AOF. With the AOF on, a node would ignore it and start empty. */
    private static boolean adoptSnapshot(Disk disk, List<String> files, MachineSettings settings, ServerConfig config) {
        String rdb = config.text(ConfigKey.DBFILENAME);
        if (files.contains(CHECKPOINT)) {
            if (!(settings.storage() instanceof ChronicleStorage)) {
                throw new StartFailedException(
                        settings.name() + " cannot start: " + disk.path() + " was written with Chronicle storage and"
                                + " without an AOF. Set chronicle(entries, averageBytes)",
                        null);
            }
        } else if (files.contains(rdb)) {
            if (files.contains(DamageCheck.AOF_MARKER)) {
                warn(settings, "the AOF is missing from " + disk.path() + ". Loading " + rdb + ", which may be older");
            }
            copy(disk, rdb, config.text(ConfigKey.APPENDFILENAME));
            return true;
        }
        return false;
    }

    /** Copies a file atomically. An RDB file is a valid AOF, which the node moves into its AOF directory. */
    private static void copy(Disk disk, String from, String to) {
        try (ByteSource source = disk.open(from);
                Disk.Appender target = disk.create(COPY)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count; source != null && (count = source.read(buffer, 0, buffer.length)) > 0; ) {
                target.write(buffer, 0, count);
            }
            target.sync();
        }
        disk.rename(COPY, to);
    }
}
