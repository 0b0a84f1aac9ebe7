package io.clusterjar.testsummary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestSelectionTest {
    private static final String MANUAL = "io/clusterjar/docs/ManualTest.java";
    private static final String LAYERS = "io/clusterjar/architecture/LayersTest.java";
    private static final String STORED = "io/clusterjar/compatibility/StoredTest.java";

    @TempDir
    private Path root;

    /** {@code tool} uses {@code core} through {@code lib}, and {@code app} uses a module that only tests with it. */
    @BeforeEach
    void createProject() throws IOException {
        write("pom.xml", """
                <project><packaging>pom</packaging>
                  <modules><module>core</module><module>tool</module><module>lib</module><module>tests-core</module>
                    <module>app</module><module>app/nested</module></modules>
                  <profiles><profile><modules><module>checks</module></modules></profile></profiles>
                </project>""");
        module("core", "");
        module("lib", dependency("core", ""));
        module("tool", dependency("lib", ""));
        module(
                "tests-core",
                "<profiles><profile>" + dependency("core", "<scope>test</scope><type>test-jar</type>")
                        + "</profile></profiles>");
        module("app", dependency("tests-core", ""));
        module("app/nested", "");
        module("checks", "");
        write("checks/src/test/java/" + MANUAL, "");
        write("checks/src/test/java/" + LAYERS, "");
        write("app/src/test/java/" + STORED, "");
        write("tool/src/test/java/x/PageTest.java", "read(\"reference/options.md\")");
    }

    @Test
    void shouldSelectDependantsAndGlobalTestsWhenMainCodeChanges() throws IOException {
        assertThat(select("core/src/main/java/A.java"))
                .containsExactly(
                        "changed: core",
                        "main: core",
                        "dependants: lib,tests-core,tool",
                        "others: app,checks,lib,tests-core,tool");
        assertThat(excluded("core", "changed")).isEmpty();
        assertThat(excluded("core", "others")).containsExactly("x/OwnTest.java");
        assertThat(excluded("lib", "changed")).containsExactly("x/OwnTest.java");
        assertThat(excluded("lib", "others")).isEmpty();
        assertThat(excluded("app", "others")).containsExactly("x/OwnTest.java");
        assertThat(excluded("checks", "others")).containsExactly("x/OwnTest.java");
    }

    @Test
    void shouldSelectOnlyTheUsersOfTheTestJarWhenATestChanges() throws IOException {
        assertThat(select("core/src/test/java/x/OwnTest.java"))
                .containsExactly("changed: core", "main: ", "dependants: tests-core", "others: app,checks,tests-core");
    }

    @Test
    void shouldSelectOnlyTheManualsTestWhenProseChanges() throws IOException {
        assertThat(select("CHANGELOG.md", "docs/guides/new page.md"))
                .containsExactly("changed: ", "main: ", "dependants: ", "others: checks");
        assertThat(excluded("checks", "others")).containsExactly(LAYERS, "x/OwnTest.java");
    }

    @Test
    void shouldSelectATestOfTheManualsNamesWhenAnyPageChanges() throws IOException {
        write("lib/src/test/java/x/OptionsInManualTest.java", "");

        assertThat(select("docs/guides/new page.md")).contains("others: checks,lib");
    }

    @Test
    void shouldSelectTheTestThatReadsAChangedPage() throws IOException {
        assertThat(select("docs/reference/options.md")).contains("others: checks,tool");
        assertThat(excluded("tool", "others")).containsExactly("x/OwnTest.java");
    }

    @Test
    void shouldSelectTheInnermostModule() throws IOException {
        assertThat(select("app/nested/pom.xml")).contains("changed: app/nested", "main: app/nested");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app/src/test/js/a.test.js", "app/src/main/resources/index.html", "app/package.json"})
    void shouldAlsoSelectTheModuleThatRunsTheJavaScriptTestsWhenAWebFileChanges(String file) throws IOException {
        write("pom.xml", """
                <project><packaging>pom</packaging>
                  <modules><module>app</module><module>embedded-core/cli</module></modules>
                </project>""");
        module("embedded-core/cli", "");

        assertThat(select(file)).contains("changed: app,embedded-core/cli");
        assertThat(select("samples/node/cart.js")).contains("changed: embedded-core/cli");
    }

    @Test
    void shouldSelectASampleAndItsLintOnlyWhenItsOwnCodeChanges() throws IOException {
        write("pom.xml", """
                <project><packaging>pom</packaging>
                  <modules><module>core</module><module>samples/shop</module>
                    <module>embedded-core/build/sample-lint</module></modules>
                </project>""");
        module("samples/shop", dependency("core", ""));
        module("embedded-core/build/sample-lint", "");

        assertThat(select("samples/shop/src/test/java/x/OwnTest.java"))
                .contains("changed: embedded-core/build/sample-lint,samples/shop");
        assertThat(select("core/src/main/java/A.java")).contains("dependants: ");
        assertThat(select("samples/shop/README.md")).contains("changed: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", ".ci/run", ".mvn/jvm.config", "unknown/file.md", "core-2/A.java"})
    void shouldSelectEverythingWhenAFileBelongsToNoModule(String file) throws IOException {
        assertThat(select("README.md", file)).containsExactly("shared: " + file);
    }

    private List<String> select(String... files) throws IOException {
        TestSelection selection = new TestSelection(root, List.of(files));
        selection.writeExclusions();
        return selection.describe();
    }

    private List<String> excluded(String module, String run) throws IOException {
        return Files.readAllLines(root.resolve(module + "/target/excluded-from-" + run + ".txt")).stream()
                .filter(line -> line.endsWith(".java"))
                .toList();
    }

    private static String dependency(String artifact, String more) {
        return "<dependencies><dependency><artifactId>" + artifact + "</artifactId>" + more
                + "</dependency></dependencies>";
    }

    private void module(String name, String content) throws IOException {
        write(name + "/pom.xml", "<project><artifactId>" + name + "</artifactId>" + content + "</project>");
        write(name + "/src/test/java/x/OwnTest.java", "");
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content);
    }
}
