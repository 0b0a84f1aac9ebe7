package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Locates the files of the checkout, from the working directory of any module. */
public final class Repository {
    public static final Path ROOT = findRoot();

    /** The directories in {@code embedded-core} that make up clusterjar-core. Each may use only those before it. */
    public static final List<String> CORE_MODULES = List.of("lua", "engine", "runtime", "api");

    private Repository() {}

    /** Returns the main source root of a module in {@code embedded-core}. */
    public static Path sourceRoot(String module) {
        return ROOT.resolve("embedded-core").resolve(module).resolve("src/main/java");
    }

    /** Returns the main source files of all {@link #CORE_MODULES}. */
    public static List<Path> coreSources() {
        return CORE_MODULES.stream()
                .flatMap(module -> javaFiles(sourceRoot(module)).stream())
                .toList();
    }

    /** Returns the {@code src} directories of all modules that are not written in Kotlin alone. */
    public static List<Path> sourceDirectories() {
        try (Stream<Path> found = Files.find(ROOT, 4, (path, info) -> info.isDirectory() && path.endsWith("src"))) {
            return found.filter(path -> !path.equals(ROOT)) // the checkout can be named src
                    .filter(path -> !path.endsWith("agent-kotlin/src"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the Java files below a directory. Fails if there are none, so that a scan cannot pass vacuously. */
    public static List<Path> javaFiles(Path directory) {
        try (Stream<Path> found = Files.walk(directory)) {
            List<Path> files = found.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            assertThat(files).as("Java files in %s", directory).isNotEmpty();
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("embedded-core/pom.xml"))) {
                return directory;
            }
        }
        throw new IllegalStateException("Working directory " + start + " is outside the clusterjar checkout");
    }
}
