package io.clusterjar.server;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Expands the argument of an {@code include} directive as {@code glob(3)} does. */
final class IncludePattern {
    private IncludePattern() {}

    /** Returns the matching files in sorted order. A name without wildcards is returned even if it does not exist. */
    static List<Path> expand(Path directory, String pattern) {
        if (!isPattern(pattern)) {
            return List.of(directory.resolve(pattern).normalize());
        }
        // Windows does not allow wildcards in a Path, so only the literal prefix is parsed as one.
        String slashes = pattern.replace(directory.getFileSystem().getSeparator(), "/");
        int literalEnd = slashes.split("[*?\\[]", 2)[0].lastIndexOf('/') + 1;
        List<Path> found = List.of(directory.resolve(slashes.substring(0, literalEnd)));
        for (String name : slashes.substring(literalEnd).split("/")) {
            found = found.stream()
                    .flatMap(folder -> isPattern(name) ? matching(folder, name) : Stream.of(folder.resolve(name)))
                    .filter(Files::exists)
                    .toList();
        }
        return found.stream().filter(file -> !Files.isDirectory(file)).toList();
    }

    private static boolean isPattern(String name) {
        return name.matches(".*[*?\\[].*");
    }

    private static Stream<Path> matching(Path folder, String pattern) {
        String[] names = folder.toFile().list();
        byte[] glob = Bytes.utf8(pattern.replace("[!", "[^"));
        return names == null // not a directory, or not readable
                ? Stream.empty()
                : Arrays.stream(names)
                        .filter(name -> pattern.startsWith(".") || !name.startsWith("."))
                        .filter(name -> Glob.matches(glob, Bytes.utf8(name)))
                        .sorted()
                        .map(folder::resolve);
    }
}
