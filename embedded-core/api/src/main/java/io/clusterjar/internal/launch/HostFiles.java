package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.DiskFactory;
import io.clusterjar.runtime.os.ConfigFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's files that parameters refer to, outside the directories of the nodes.
 *
 * <p>Redis resolves a file name against its working directory, but each node has a directory of its own. An ACL file is
 * therefore also looked up in the deployment's directory and in the JVM's working directory. Nodes cannot share data
 * files, so a data file in one of those places causes a warning. No file is ever written here.
 */
public final class HostFiles {
    private static final List<ConfigKey> DATA_FILES = List.of(
            ConfigKey.DBFILENAME, ConfigKey.APPENDDIRNAME, ConfigKey.APPENDFILENAME, ConfigKey.CLUSTER_CONFIG_FILE);

    /** Names that are recognized as Redis files even if no parameter refers to them. */
    private static final String REDIS_FILE = ".*\\.(rdb|aof|aof\\.manifest|acl)|appendonlydir|nodes\\.conf";

    private static final List<String> CONFIG_FILES = List.of("redis.conf", "sentinel.conf");

    private final Optional<Path> directory;
    private final Path workingDirectory = Path.of("").toAbsolutePath();

    /** Creates the lookup for a deployment that stores its files on {@code disks}. */
    public HostFiles(DiskFactory disks) {
        this(disks.directory());
    }

    private HostFiles(Optional<Path> directory) {
        this.directory = directory;
    }

    /** Creates the lookup for a node, whose directory is a child of the deployment's directory. */
    static HostFiles forNode(Disk node) {
        return new HostFiles(
                node.isInMemory()
                        ? Optional.empty()
                        : Optional.ofNullable(Path.of(node.path()).getParent()));
    }

    /**
     * Reads a file that all nodes share.
     *
     * @return null if it exists neither in the deployment's directory nor in the working directory
     * @throws UncheckedIOException if it cannot be read
     */
    byte @Nullable [] readShared(String name) {
        return findShared(name).map(ConfigFiles::readBytes).orElse(null);
    }

    /** Returns the content of the builder's {@code aclFile(..)} if it has this name, or else null. */
    static byte @Nullable [] importedAclFile(ServerConfig config, String name) {
        String content = config.imported().acl();
        return content != null && name.equals(config.text(ConfigKey.ACLFILE)) ? Bytes.latin1(content) : null;
    }

    /** Reads the file that the parameter {@code aclfile} names. Returns null if there is none, or it is imported. */
    public byte @Nullable [] readAclFile(NodeDefinition definition) {
        return definition.config().imported().acl() != null
                        || definition.config().text(ConfigKey.ACLFILE).isEmpty()
                ? null
                : findAclFile(definition).map(ConfigFiles::readBytes).orElse(null);
    }

    private Optional<Path> findAclFile(NodeDefinition definition) {
        String name = definition.config().text(ConfigKey.ACLFILE);
        return directory
                .flatMap(root -> find(root.resolve(definition.name()), name))
                .or(() -> findShared(name));
    }

    private Optional<Path> findShared(String name) {
        return directory.flatMap(root -> find(root, name)).or(() -> find(workingDirectory, name));
    }

    private static Optional<Path> find(Path parent, String name) {
        try {
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(parent.resolve(name)).filter(Files::exists);
        } catch (InvalidPathException noSuchFileCanExist) {
            return Optional.empty();
        }
    }

    /** Returns a message for each file that the user probably expects to be loaded, but that no node will load. */
    public List<String> warnings(List<NodeDefinition> definitions) {
        List<String> warnings = new ArrayList<>();
        Set<String> aclFiles = new LinkedHashSet<>();
        for (NodeDefinition definition : definitions) {
            String name = definition.config().text(ConfigKey.ACLFILE);
            if (!name.isEmpty()
                    && aclFiles.add(name)
                    && definition.config().imported().acl() == null
                    && findAclFile(definition).isEmpty()) {
                warnings.add("aclfile=" + name + " was not found in " + workingDirectory
                        + directory.map(root -> " or " + root).orElse("") + ". " + definition.name()
                        + " starts with only the default user. ACL SAVE creates the file.");
            }
        }
        NodeDefinition first = definitions.getFirst();
        if (directory.isPresent()) {
            warnings.addAll(misplacedIn(directory.get(), first, aclFiles));
        }
        warnings.addAll(misplacedInWorkingDirectory(first));
        return warnings;
    }

    private static List<String> misplacedIn(Path root, NodeDefinition first, Set<String> aclFiles) {
        List<String> warnings = new ArrayList<>();
        for (String name : list(root)) {
            String ignored = root.resolve(name) + " is ignored. ";
            boolean hasFiles = first.config().imported().password() != null;
            if (aclFiles.contains(name) || (hasFiles && CONFIG_FILES.contains(name))) {
                continue;
            }
            if (CONFIG_FILES.contains(name)) {
                warnings.add(ignored
                        + "Set parameters with config(..) or sentinelConfig(..), or load it with configFile(..).");
            } else if (first.config().edge().protectsData()) {
                if (name.matches(REDIS_FILE) || isDataFile(first.config(), name)) {
                    warnings.add(ignored + "A machine loads only the files of its nodes, and those of its options.");
                }
            } else if (name.matches(REDIS_FILE) || isDataFile(first.config(), name)) {
                warnings.add(ignored
                        + (name.endsWith(".acl")
                                ? "Load it with config(\"aclfile\", \"" + name + "\")."
                                : "Each node has its own subdirectory: move it to "
                                        + root.resolve(first.name()).resolve(name) + "."));
            }
        }
        return warnings;
    }

    private static boolean isDataFile(ServerConfig config, String name) {
        return DATA_FILES.stream().anyMatch(key -> config.text(key).equals(name));
    }

    private static List<String> list(Path root) {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(root)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot list " + root + ": " + e.getClass().getSimpleName(), e);
        }
    }

    /** Checks configured names only, because a local redis-server often leaves a dump.rdb in a project. */
    private List<String> misplacedInWorkingDirectory(NodeDefinition first) {
        List<String> warnings = new ArrayList<>();
        for (ConfigKey key : DATA_FILES) {
            String name = first.config().text(key);
            if (!name.equals(key.defaultValue())) {
                find(workingDirectory, name)
                        .ifPresent(file -> warnings.add(key.configName() + "=" + name + " does not refer to " + file
                                + ". To load that file, call directory(path) and copy it to path/" + first.name()
                                + "/" + name + "."));
            }
        }
        return warnings;
    }
}
