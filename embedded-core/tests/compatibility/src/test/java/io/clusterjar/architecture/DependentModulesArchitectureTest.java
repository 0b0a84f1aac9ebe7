package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that dependent modules use only the packages exported to them and have no mutable static state. It reads
 * their sources, which also show constants and the initial values of fields.
 */
class DependentModulesArchitectureTest {
    private static final String ROOT = "io.clusterjar";

    /** The exported packages, relative to {@link #ROOT}. */
    private static final Set<String> API_PACKAGES = PublishedModules.apiPackages().stream()
            .map(name -> name.substring(ROOT.length()))
            .collect(Collectors.toSet());

    /** The packages that are exported only to the JUnit and Spring modules. */
    private static final Set<String> EXTENSION_PACKAGES = Set.of(
            ".access",
            ".access.simulation",
            ".engine.port.time",
            ".frameworks",
            ".frameworks.recovery",
            ".internal.report");

    /** The packages outside the API that each module may use. */
    private static final Map<String, Set<String>> OTHER_PACKAGES = Map.of(
            "embedded-core/junit4",
            Set.of(".frameworks"),
            "embedded-core/agent",
            union(
                    EXTENSION_PACKAGES,
                    Set.of(
                            ".agent.internal",
                            ".engine.port.memory",
                            ".engine.port.net",
                            ".engine.protocol",
                            ".engine.util",
                            ".internal.deployment",
                            ".internal.launch",
                            ".internal.managed",
                            ".internal.settings",
                            ".internal.simulation.app",
                            ".internal.timeline",
                            ".junit5",
                            ".junit5.internal",
                            ".runtime",
                            ".runtime.simthread",
                            ".runtime.virtualnet",
                            ".spring")),
            "embedded-junit5",
            // It names EdgeRedis to recognise an application with its own server, but does not load it.
            union(EXTENSION_PACKAGES, Set.of(".edge")),
            "embedded-spring",
            union(EXTENSION_PACKAGES, Set.of(".edge", ".edge.internal.options", ".internal.deployment")),
            "embedded-core/cli",
            Set.of(
                    ".control",
                    ".edge",
                    ".edge.internal.machine",
                    ".edge.internal.options",
                    ".edge.internal.remote",
                    ".engine.port.time",
                    ".engine.util",
                    ".frameworks",
                    ".internal.fault.spec",
                    ".runtime.os",
                    ".runtime.tls",
                    ".server"),
            "samples",
            Set.of(".edge"));

    private static final Pattern PACKAGE = Pattern.compile("io\\.clusterjar((?:\\.[a-z][a-z0-9]*)*)");
    private static final Pattern VARIABLE =
            Pattern.compile("^ *(?:(?:public|protected|private|volatile) )*static (?!.*\\bfinal\\b)[^(=;]+[=;]");
    private static final Pattern MUTABLE =
            Pattern.compile("\\bstatic\\b[^(=]*= *new \\w*(?:Map|List|Set|Queue|Deque|Atomic\\w+|ThreadLocal)\\b");

    private record Line(Path file, String text) {
        @Override
        public String toString() {
            return file.getFileName() + ": " + text.strip();
        }
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> all = new TreeSet<>(first);
        all.addAll(second);
        return all;
    }

    private static List<Line> lines(String module) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (Path file : PublishedModules.sourceFiles(PublishedModules.CHECKOUT.resolve(module))) {
            if (!file.endsWith("module-info.java")) {
                Files.readAllLines(file).forEach(line -> lines.add(new Line(file, line)));
            }
        }
        return lines;
    }

    /** Returns the packages that the module declares. */
    private static Set<String> declaredPackages(List<Line> lines) {
        Set<String> packages = new TreeSet<>();
        for (Line line : lines) {
            if (line.text().startsWith("package ")) {
                packages.add(line.text().replaceAll("package io\\.clusterjar|;", ""));
            }
        }
        return packages;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "embedded-core/agent",
                "embedded-core/junit4",
                "embedded-junit5",
                "embedded-spring",
                "embedded-core/cli",
                "samples"
            })
    void shouldUseOnlyPackagesExportedToThem(String module) throws IOException {
        List<Line> lines = lines(module);
        Set<String> own = declaredPackages(lines);
        assertThat(own).isNotEmpty().doesNotContainAnyElementsOf(API_PACKAGES);
        Set<String> allowed = new TreeSet<>(own);
        allowed.addAll(API_PACKAGES);
        allowed.addAll(OTHER_PACKAGES.get(module));

        assertThat(lines.stream().filter(line -> usesOtherPackage(line, allowed)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "edge-site", "junit", "shop"})
    void shouldUseOnlyPublicApiWhenASampleIsForCopying(String sample) throws IOException {
        Set<String> allowed = union(API_PACKAGES, Set.of(".agent", ".edge", ".junit5", ".spring"));
        List<Line> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(PublishedModules.CHECKOUT.resolve("samples/" + sample + "/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.readAllLines(file).forEach(line -> lines.add(new Line(file, line)));
            }
        }

        assertThat(lines)
                .isNotEmpty()
                .filteredOn(line -> usesOtherPackage(line, allowed))
                .isEmpty();
    }

    private static boolean usesOtherPackage(Line line, Set<String> allowed) {
        return PACKAGE.matcher(line.text())
                .results()
                .map(name -> name.group(1))
                .anyMatch(name -> !allowed.contains(name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "embedded-core/junit4",
                "embedded-junit5",
                "embedded-spring",
                "embedded-core/modules/json",
                "embedded-core/modules/search",
                "embedded-core/modules/bloom",
                "embedded-core/modules/timeseries",
                "embedded-core/modules/vectorset",
                "embedded-core/chronicle",
                "embedded-core/edge",
                "embedded-core/control",
                "embedded-core/cli",
                "samples"
            })
    void shouldHaveNoMutableStaticState(String module) throws IOException {
        assertThat(mutableStaticState(module)).isEmpty();
    }

    /** Hooks in JDK classes have no object through which to find the installation or their thread's task. */
    @Test
    void shouldHaveStaticStateOnlyForTheInstallationAndThreadLookupInTheAgent() throws IOException {
        assertThat(mutableStaticState("embedded-core/agent"))
                .extracting(line -> line.file().getFileName().toString())
                .containsOnly("Agent.java", "Installation.java", "TaskLookup.java");
    }

    /** The JDK creates the log handler, so the server cannot pass it the log of a node. */
    @Test
    void shouldHaveStaticStateOnlyForTheLogOfAThreadInTheServer() throws IOException {
        assertThat(mutableStaticState("embedded-core/server"))
                .extracting(line -> line.file().getFileName().toString())
                .containsExactly("NodeLogs.java");
    }

    private static List<Line> mutableStaticState(String module) throws IOException {
        return lines(module).stream()
                .filter(line -> VARIABLE.matcher(line.text()).find()
                        || MUTABLE.matcher(line.text()).find())
                .toList();
    }
}
