package io.clusterjar.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The main sources and classes of every published module of the checkout. A module is named after its directory, such
 * as {@code engine} or {@code embedded-spring}.
 */
final class PublishedModules {
    static final Path CHECKOUT = Path.of("../../..").toAbsolutePath().normalize();

    /** The modules that make up clusterjar-core. Each may use only those before it. */
    static final List<String> CORE = List.of("lua", "engine", "runtime", "api");

    static final List<String> DATA = List.of("json", "search", "bloom", "timeseries", "vectorset");

    /** The code that test threads call to start and control deployments. */
    static final DescribedPredicate<JavaClass> API_LAYER = resideInAnyPackage(
            "io.clusterjar",
            "io.clusterjar.internal",
            "io.clusterjar.internal.client..",
            "io.clusterjar.internal.data..",
            "io.clusterjar.internal.deployment..",
            "io.clusterjar.internal.launch..",
            "io.clusterjar.internal.process..",
            "io.clusterjar.internal.settings..");

    private static final String SOURCES = "src/main/java";
    private static final String CLASSES = "target/classes";
    private static final Map<String, Path> DIRECTORIES = findDirectories();

    private PublishedModules() {}

    static Set<String> names() {
        return DIRECTORIES.keySet();
    }

    /** Returns the classes of some modules. Fails if a source file has no class, so that no rule can overlook it. */
    static JavaClasses classesOf(Collection<String> modules) {
        DescribedPredicate<JavaClass> inAny = DescribedPredicate.alwaysFalse();
        for (String module : modules) {
            assertThat(typeNames(module))
                    .filteredOn(name -> !Imported.ALL.contain(name))
                    .as("types of module %s that are not compiled; make tests/compatibility depend on it", module)
                    .isEmpty();
            inAny = inAny.or(inModule(module));
        }
        return Imported.ALL.that(inAny);
    }

    /** Matches the classes in the packages of a module. */
    static DescribedPredicate<JavaClass> inModule(String module) {
        Set<String> packages = typeNames(module).stream()
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .collect(Collectors.toSet());
        return DescribedPredicate.describe("are in module " + module, type -> packages.contains(type.getPackageName()));
    }

    /** Returns the packages that clusterjar-core exports to everyone. */
    static Set<String> apiPackages() {
        return ModuleFinder.of(directory("api").resolve(CLASSES)).findAll().stream()
                .flatMap(module -> module.descriptor().exports().stream())
                .filter(export -> !export.isQualified())
                .map(export -> export.source())
                .collect(Collectors.toSet());
    }

    /** Returns the main Java files of a module's directory. Fails if there are none. */
    static List<Path> sourceFiles(Path moduleDirectory) {
        try (Stream<Path> found = Files.walk(moduleDirectory.resolve(SOURCES))) {
            List<Path> files = found.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            assertThat(files).as("Java files in %s", moduleDirectory).isNotEmpty();
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path directory(String module) {
        assertThat(DIRECTORIES).as("published modules").containsKey(module);
        return DIRECTORIES.get(module);
    }

    private static List<String> typeNames(String module) {
        Path root = directory(module).resolve(SOURCES);
        return sourceFiles(directory(module)).stream()
                .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
                .filter(name -> !name.endsWith("-info.java"))
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .toList();
    }

    private static Map<String, Path> findDirectories() {
        Map<String, Path> directories = new TreeMap<>();
        try (Stream<Path> poms = Files.find(CHECKOUT, 4, (file, attributes) -> file.endsWith("pom.xml"))) {
            for (Path pom : poms.toList()) {
                Path directory = pom.getParent();
                if (Files.isDirectory(directory.resolve(SOURCES))
                        && !directory.startsWith(CHECKOUT.resolve("samples"))
                        && !Files.readString(pom).contains("<maven.deploy.skip>true<")) {
                    directories.put(directory.getFileName().toString(), directory);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return directories;
    }

    /** The import takes seconds, so all tests share it. It reads directories, because some jars bundle libraries. */
    private static final class Imported {
        static final JavaClasses ALL = new ClassFileImporter()
                .importPaths(DIRECTORIES.values().stream()
                        .map(directory -> directory.resolve(CLASSES))
                        .toList());
    }
}
