package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the package dependencies are exactly those in the table in ARCHITECTURE.md, so that every new dependency
 * is visible in review.
 */
@Tag("once")
class PackageDependenciesTest {
    private static final String ROOT = "io.clusterjar";
    private static final Path TABLE = Path.of("..", "ARCHITECTURE.md");
    /** A table row: package, purpose, dependencies. */
    private static final Pattern ROW = Pattern.compile("\\| `([a-z0-9.*]+)` \\| .* \\| ([^|]*) \\|");

    private static final Pattern NAME = Pattern.compile("`([a-z0-9.*]+)`");

    @Test
    void shouldHaveExactlyTheDocumentedDependencies() throws IOException {
        assertThat(text(used()))
                .as("rooms used, as they are (expected: what %s says)", TABLE.getFileName())
                .isEqualTo(text(allowed()));
    }

    private static Map<String, TreeSet<String>> allowed() throws IOException {
        Map<String, TreeSet<String>> allowed = new TreeMap<>();
        for (String line : Files.readAllLines(TABLE)) {
            Matcher row = ROW.matcher(line);
            if (row.matches()) {
                TreeSet<String> packages = new TreeSet<>();
                NAME.matcher(row.group(2)).results().forEach(name -> packages.add(name.group(1)));
                assertThat(allowed.put(row.group(1), packages)).as(row.group(1)).isNull();
            }
        }
        return allowed;
    }

    private static Map<String, TreeSet<String>> used() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("/test/" + ROOT.replace('.', '/')))
                .importPackages(ROOT);
        Map<String, TreeSet<String>> used = new TreeMap<>();
        for (JavaClass type : classes) {
            TreeSet<String> packages = used.computeIfAbsent(packageOf(type), name -> new TreeSet<>());
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getPackageName().startsWith(ROOT)
                        && !packageOf(target).equals(packageOf(type))) {
                    packages.add(packageOf(target));
                }
            }
        }
        return used;
    }

    /** Returns the type's package. All command groups count as one. */
    private static String packageOf(JavaClass type) {
        String name = type.getPackageName();
        return name.equals(ROOT) ? ROOT : name.substring(ROOT.length() + 1).replaceFirst("^command\\..*", "command.*");
    }

    private static String text(Map<String, TreeSet<String>> packages) {
        return packages.entrySet().stream()
                .map(entry -> "`" + entry.getKey() + "`: "
                        + entry.getValue().stream()
                                .map(name -> "`" + name + "`")
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("\n"));
    }
}
