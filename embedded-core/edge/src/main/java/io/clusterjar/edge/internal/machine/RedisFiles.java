package io.clusterjar.edge.internal.machine;

import io.clusterjar.StartFailedException;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the data that a Redis server has left in the directory of a machine, where no node would load it. */
final class RedisFiles {
    private static final String MANIFEST = ".manifest";

    private final Path directory;
    private final NodeSettings.Resolved resolved;
    private final ServerConfig config;
    private final List<String> entries;

    /** A file or directory of Redis, and the step after which a single machine loads it. */
    private record Found(String name, String step) {}

    private RedisFiles(Path directory, NodeSettings.Resolved resolved) throws IOException {
        this.directory = directory;
        this.resolved = resolved;
        config = resolved.config();
        entries = list("");
    }

    /** Refuses such a directory, unless the machine has files of its own. Writes nothing. */
    static void requireNone(MachineSettings settings, NodeSettings.Resolved resolved) {
        Path directory = settings.directory().toAbsolutePath().normalize();
        String advice;
        try {
            advice = new RedisFiles(directory, resolved).advice();
        } catch (IOException e) {
            throw new StartFailedException(settings.name() + " cannot start: " + e, e);
        }
        if (!advice.isEmpty()) {
            throw new StartFailedException(settings.name() + " cannot start: " + directory + advice, null);
        }
    }

    /** Returns the rest of the message, or an empty string if the machine may start. */
    private String advice() throws IOException {
        if (list(DataDirectory.NODE).stream().anyMatch(name -> !name.equals(FileDisk.LOCK_NAME))) {
            return "";
        }
        List<Found> found = Stream.of(
                        findMultiPartAof().or(() -> findFile(ConfigKey.APPENDFILENAME)), findFile(ConfigKey.DBFILENAME))
                .flatMap(Optional::stream)
                .toList();
        if (found.isEmpty()) {
            return "";
        }
        String cause = " contains the data of a Redis in "
                + found.stream().map(Found::name).collect(Collectors.joining(" and "))
                + ", but the machine would start empty. ";
        if (config.edge().siteCopies() > 0) {
            return cause + "Move that out of the directory, start the site, and load an RDB file with"
                    + " `clusterjar edge restore`. SAVE on that Redis writes one";
        }
        return cause + "To load it, create the subdirectory " + DataDirectory.NODE + ", and "
                + found.get(0).step()
                + (found.size() == 1
                        ? ""
                        : ". If that Redis ran with appendonly no, instead "
                                + found.get(1).step())
                + ". To start without it, use another directory";
    }

    private Optional<Found> findFile(ConfigKey key) {
        return namesOf(key).stream()
                .filter(name -> Files.isRegularFile(directory.resolve(name)))
                .findFirst()
                .map(name -> new Found(name, move(name, key)));
    }

    private Optional<Found> findMultiPartAof() throws IOException {
        for (String folder : namesOf(ConfigKey.APPENDDIRNAME)) {
            List<String> aofs = list(folder).stream()
                    .filter(name -> name.endsWith(MANIFEST))
                    .map(name -> name.substring(0, name.length() - MANIFEST.length()))
                    .toList();
            if (!aofs.isEmpty()) {
                String setting = aofs.contains(config.decodedText(ConfigKey.APPENDFILENAME))
                        ? ""
                        : ", and set appendfilename to " + aofs.getFirst() + " with config(..)";
                return Optional.of(new Found(folder, move(folder, ConfigKey.APPENDDIRNAME) + setting));
            }
        }
        return Optional.empty();
    }

    /** Returns the entries that have the parameter's name. A machine does not use the name in a configuration file. */
    private List<String> namesOf(ConfigKey key) {
        return Stream.of(resolved.valueInFiles(key), config.decodedText(key), key.defaultValue())
                .filter(entries::contains)
                .toList();
    }

    private String move(String name, ConfigKey key) {
        return "move " + name + " to " + DataDirectory.NODE + "/" + config.decodedText(key);
    }

    private List<String> list(String folder) throws IOException {
        if (!Files.isDirectory(directory.resolve(folder))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory.resolve(folder))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}
