package io.clusterjar.engine.config;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.List;
import java.util.stream.Stream;

/** Expands the argument of an {@code include} directive as {@code glob(3)} does. */
public final class IncludePattern {
    private IncludePattern() {}

    /**
     * A tree of files, such as a file system or the class path.
     *
     * @param <F> a file or directory
     */
    public interface Tree<F> {
        /** Resolves a relative or absolute name. */
        F resolve(F directory, String name);

        /** Returns the names in a directory, or none if it is not a readable directory. */
        List<String> list(F directory);

        /** Returns true if the file exists and is not a directory. */
        boolean isFile(F file);
    }

    /**
     * Returns the matching files in sorted order. A name without wildcards is returned even if it does not exist.
     *
     * @param pattern names separated by slashes
     */
    public static <F> List<F> expand(Tree<F> tree, F directory, String pattern) {
        if (!isPattern(pattern)) {
            return List.of(tree.resolve(directory, pattern));
        }
        // Windows does not allow wildcards in a Path, so only the literal prefix is parsed as one.
        String prefix = pattern.split("[*?\\[]", 2)[0];
        int literalEnd =
                Math.max(prefix.lastIndexOf('/'), prefix.startsWith("classpath:") ? prefix.indexOf(':') : -1) + 1;
        List<F> found = List.of(tree.resolve(directory, pattern.substring(0, literalEnd)));
        for (String name : pattern.substring(literalEnd).split("/")) {
            found = found.stream()
                    .flatMap(folder -> (isPattern(name) ? matching(tree.list(folder), name) : Stream.of(name))
                            .map(child -> tree.resolve(folder, child)))
                    .limit(IncludeStack.MAX_INCLUDES + 1L)
                    .toList();
            if (found.size() > IncludeStack.MAX_INCLUDES) {
                throw new IllegalArgumentException(
                        pattern + " exceeds the limit of " + IncludeStack.MAX_INCLUDES + " includes");
            }
        }
        return found.stream().filter(tree::isFile).toList();
    }

    /** Returns true if the name contains a wildcard. */
    public static boolean isPattern(String name) {
        return name.matches(".*[*?\\[].*");
    }

    private static Stream<String> matching(List<String> names, String pattern) {
        byte[] glob = Bytes.utf8(pattern.replace("[!", "[^"));
        return names.stream()
                .filter(name -> pattern.startsWith(".") || !name.startsWith("."))
                .filter(name -> Glob.matches(glob, Bytes.utf8(name)))
                .sorted();
    }
}
