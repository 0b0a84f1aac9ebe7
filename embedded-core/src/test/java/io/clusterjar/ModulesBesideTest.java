package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.PublicTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that dependent modules use only the public API and have no mutable static state. It reads their sources,
 * because their classes are built later.
 */
class ModulesBesideTest {
    private static final String ROOT = "io.clusterjar";

    /** The packages that users and extensions may use. */
    private static final Set<String> FRONT = Stream.concat(
                    PublicTypes.PACKAGES.stream(), Stream.of(ROOT + ".integration"))
            .map(room -> room.substring(ROOT.length()))
            .collect(Collectors.toSet());

    private static final Pattern ROOM = Pattern.compile("io\\.clusterjar((?:\\.[a-z][a-z0-9]*)*)");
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

    private static List<Line> lines(String module) throws IOException {
        Path sources = Path.of("").toAbsolutePath().resolveSibling(module).resolve("src/main/java");
        List<Line> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(
                            found -> found.toString().endsWith(".java") && !found.endsWith("module-info.java"))
                    .sorted()
                    .toList()) {
                Files.readAllLines(file).forEach(line -> lines.add(new Line(file, line)));
            }
        }
        return lines;
    }

    /** Returns the packages that the module declares. */
    private static Set<String> own(List<Line> lines) {
        Set<String> rooms = new TreeSet<>();
        for (Line line : lines) {
            if (line.text().startsWith("package ")) {
                rooms.add(line.text().replaceAll("package io\\.clusterjar|;", ""));
            }
        }
        return rooms;
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded-junit5", "embedded-spring", "samples"})
    void shouldUseTheFrontOnly(String module) throws IOException {
        List<Line> lines = lines(module);
        Set<String> own = own(lines);
        assertThat(own).isNotEmpty().doesNotContainAnyElementsOf(FRONT);

        assertThat(lines.stream().filter(line -> entersAnother(line, own))).isEmpty();
    }

    private static boolean entersAnother(Line line, Set<String> own) {
        return ROOM.matcher(line.text())
                .results()
                .map(room -> room.group(1))
                .anyMatch(room -> !FRONT.contains(room) && !own.contains(room));
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded-junit5", "embedded-spring", "samples"})
    void shouldHaveNoStaticStateThatChanges(String module) throws IOException {
        assertThat(lines(module).stream()
                        .filter(line -> VARIABLE.matcher(line.text()).find()
                                || MUTABLE.matcher(line.text()).find()))
                .isEmpty();
    }
}
