package io.clusterjar.agent.internal.install;

import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The class files of the running JDK, by internal name. Thread-safe. */
final class JdkClasses {
    private static final String SUFFIX = ".class";

    private final FileSystem image = FileSystems.getFileSystem(URI.create("jrt:/"));
    private final Map<String, String> moduleByPackage = new HashMap<>();

    JdkClasses() {
        for (Module module : ModuleLayer.boot().modules()) {
            // The system class loader defines some of the JDK's modules, such as jdk.compiler.
            if (Files.exists(image.getPath("/modules", module.getName()))) {
                module.getPackages().forEach(name -> moduleByPackage.put(name.replace('.', '/'), module.getName()));
            }
        }
    }

    /** Returns the package of an internal name or prefix. */
    static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Returns the JDK's packages that contain classes with this name or, if it ends in {@code *}, this prefix. */
    List<String> packagesOf(String pattern) {
        String direct = packageOf(pattern);
        String prefix = pattern.substring(0, pattern.length() - 1);
        return moduleByPackage.keySet().stream()
                .filter(name -> name.equals(direct) || (pattern.endsWith("*") && name.startsWith(prefix)))
                .toList();
    }

    List<String> classesIn(String packageName) {
        try (Stream<Path> files =
                Files.list(image.getPath("/modules", moduleByPackage.get(packageName), packageName))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> packageName + "/" + file.substring(0, file.length() - SUFFIX.length()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the JDK package " + packageName, e);
        }
    }

    @Nullable
    ClassFile read(String name) {
        String module = moduleByPackage.get(packageOf(name));
        if (module == null) {
            return null;
        }
        Path file = image.getPath("/modules", module, name + SUFFIX);
        try {
            return Files.exists(file) ? new ClassFile(Files.readAllBytes(file), Origin.JDK) : null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the JDK class " + name, e);
        }
    }
}
