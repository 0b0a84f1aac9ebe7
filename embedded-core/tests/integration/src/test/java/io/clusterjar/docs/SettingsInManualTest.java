package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Manual;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the code reads each property and variable of the manual. The edge module checks its own options. */
class SettingsInManualTest {
    private static final Manual PAGE = Manual.page("docs/reference/properties.md");
    private static final String FIRST_COLUMN = "(?m)^\\| `(clusterjar\\.[a-z.-]+)` \\|";
    private static final Pattern SETTING = Pattern.compile("\"(clusterjar\\.[a-z.-]+|CLUSTERJAR_[A-Z_]+)\"");

    /** The names that the main sources have as string literals. */
    private static final Set<String> LITERALS = new HashSet<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (Path src : Repository.sourceDirectories()) {
            Path main = src.resolve("main/java");
            for (Path file : Files.isDirectory(main) ? Repository.javaFiles(main) : List.<Path>of()) {
                SETTING.matcher(Files.readString(file)).results().forEach(match -> LITERALS.add(match.group(1)));
            }
        }
    }

    @Test
    void shouldShowOnlySystemPropertiesThatTheCodeReads() {
        assertThat(PAGE.section("System properties and environment variables").find(FIRST_COLUMN))
                .isSubsetOf(LITERALS);
        assertThat(Manual.read().find("-D(clusterjar\\.[a-z.-]*[a-z])")).isSubsetOf(LITERALS);
    }

    @Test
    void shouldShowOnlyVariablesThatTheCodeReadsOrDerivesFromAProperty() {
        Set<String> variables = new HashSet<>();
        LITERALS.forEach(name -> variables.add(name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT)));
        variables.add("CLUSTERJAR_JAR"); // The Node.js sample reads it.

        assertThat(Manual.read().find("\\b(CLUSTERJAR_(?!EDGE_)[A-Z_]+)")).isSubsetOf(variables);
    }

    @Test
    void shouldShowOnlySpringPropertiesThatTheCodeReadsOrBinds() throws IOException {
        String source = Files.readString(Repository.ROOT.resolve(
                "embedded-spring/src/main/java/io/clusterjar/spring/ClusterjarProperties.java"));
        String components = source.substring(source.indexOf("record ClusterjarProperties("), source.indexOf(") {"));
        Set<String> properties = new HashSet<>(LITERALS);
        for (String component : components.split(",\\R", -1)) {
            String name = component.substring(component.lastIndexOf(' ') + 1);
            properties.add("clusterjar." + name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
        }

        assertThat(PAGE.section("Spring properties").find(FIRST_COLUMN)).isSubsetOf(properties);
    }
}
