package io.clusterjar.junit5;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs test classes in a separate class loader. */
final class IsolatedRunner {
    private IsolatedRunner() {}

    /**
     * Calls {@code runner.messages(type)} in a new class loader and returns the result.
     *
     * @param excludedJars name prefixes of the jars to omit from the class path
     */
    static List<?> run(Class<?> runner, Class<?> type, String... excludedJars) throws Exception {
        return run(runner, type, List.of(), excludedJars);
    }

    /** Also adds jars to the class path. */
    static List<?> run(Class<?> runner, Class<?> type, List<Path> addedJars, String... excludedJars) throws Exception {
        Stream<Path> remaining = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(path -> Stream.of(excludedJars)
                        .noneMatch(jar -> path.getFileName().toString().startsWith(jar)));
        URL[] urls = Stream.concat(addedJars.stream(), remaining)
                .map(IsolatedRunner::url)
                .toArray(URL[]::new);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            return (List<?>) loader.loadClass(runner.getName())
                    .getMethod("messages", Class.class)
                    .invoke(null, loader.loadClass(type.getName()));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL url(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
