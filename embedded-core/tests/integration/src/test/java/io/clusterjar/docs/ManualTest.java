package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the links, code and line widths of every page. {@code -Dclusterjar.test.pages=REGEX} selects pages. */
class ManualTest {
    private static final Path ROOT = Repository.ROOT;
    private static final int MAX_COLUMNS = 120;
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`\n]+)`");

    /**
     * What at least one shell reads differently: PowerShell splits {@code -Da.b} and rejects {@code -Pa,b}, and cmd has
     * no single quotes, comments, line continuation with a backslash, background jobs or variables before a command.
     */
    private static final Pattern SHELL_SYNTAX =
            Pattern.compile(" -[A-Za-z]\\S*[.,]|['#\\\\;{}*]|(?<!&)&$|^(export |[A-Z_]+=)");

    private static final Pattern IMPORT = Pattern.compile("(?m)^import [^;]*;");

    /** The test sources of all modules, and the sample applications. */
    private static List<Source> sources;

    private record Source(List<String> imports, String code) {
        static Source of(String text) {
            return new Source(
                    IMPORT.matcher(text).results().map(MatchResult::group).toList(),
                    IMPORT.matcher(text).replaceAll("").replaceAll("\\s+", ""));
        }

        boolean contains(Source snippet) {
            return code.contains(snippet.code) && imports.containsAll(snippet.imports);
        }
    }

    @BeforeAll
    static void readSources() {
        sources = Repository.sourceDirectories().stream()
                .map(src -> src.getParent().getParent().endsWith("samples") ? src : src.resolve("test"))
                .flatMap(directory -> files(directory, Integer.MAX_VALUE, ".java"))
                .map(file -> Source.of(read(file)))
                .toList();
    }

    static Stream<String> pages() {
        Pattern selected = Pattern.compile(System.getProperty("clusterjar.test.pages", ""));
        return Stream.of(
                        files(ROOT, 1, ".md"),
                        files(ROOT.resolve("docs"), 3, ".md"),
                        files(ROOT.resolve("samples"), 2, ".md"))
                .flatMap(pages -> pages)
                .map(page -> ROOT.relativize(page).toString())
                .filter(selected.asPredicate());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldLinkToExistingFilesAndHeadings(String name) {
        Path page = ROOT.resolve(name);
        List<String> broken = new ArrayList<>();
        LINK.matcher(prose(page)).results().forEach(link -> {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
                broken.add(link.group());
            }
        });

        assertThat(broken).as("broken links in %s", name).isEmpty();
    }

    @Test
    void shouldListEveryPageInTheIndex() {
        Path docs = ROOT.resolve("docs");
        Path index = docs.resolve("README.md");
        List<Path> linked = LINK.matcher(prose(index))
                .results()
                .map(link -> docs.resolve(link.group(1)).normalize())
                .toList();

        assertThat(files(docs, Integer.MAX_VALUE, ".md").filter(page -> !page.equals(index)))
                .as("pages that docs/README.md must link to")
                .isNotEmpty()
                .isSubsetOf(linked);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldShowOnlyJavaThatTestsRun(String name) {
        Stream<String> untested = CODE_BLOCK
                .matcher(read(ROOT.resolve(name)))
                .results()
                .filter(block -> block.group(1).equals("java"))
                .map(block -> block.group(2))
                .filter(snippet -> !isInSources(Source.of(snippet)));

        assertThat(untested)
                .as("snippets of %s that are in no test source (whitespace is ignored)", name)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldWrapProse(String name) {
        Stream<String> tooLong =
                prose(ROOT.resolve(name)).lines().filter(line -> !line.startsWith("|") && line.length() > MAX_COLUMNS);

        assertThat(tooLong).as("lines of %s over %d columns", name, MAX_COLUMNS).isEmpty();
    }

    /** A block marked {@code sh} works in bash, cmd and PowerShell 7. One that needs a POSIX shell is marked bash. */
    @ParameterizedTest
    @MethodSource("pages")
    void shouldShowCommandsThatWorkInEveryShell(String name) {
        Path page = ROOT.resolve(name);
        Stream<String> blocks = CODE_BLOCK
                .matcher(read(page))
                .results()
                .filter(block -> block.group(1).equals("sh") || block.group(1).isEmpty() && isCommand(block.group(2)))
                .flatMap(block -> block.group(2).lines());
        Stream<String> inline = INLINE_CODE
                .matcher(prose(page))
                .results()
                .map(code -> code.group(1))
                .filter(ManualTest::isCommand);

        assertThat(Stream.concat(blocks, inline).filter(ManualTest::dependsOnShell))
                .as("commands of %s that need double quotes, or a block marked bash", name)
                .isEmpty();
    }

    private static boolean isCommand(String code) {
        return Stream.of("mvn ", "java ", "gradle ", "redis-cli ").anyMatch(code::startsWith);
    }

    private static boolean dependsOnShell(String command) {
        return command.contains("$")
                || SHELL_SYNTAX
                        .matcher(command.replaceAll("\"[^\"]*\"", "quoted"))
                        .find();
    }

    private static boolean isInSources(Source snippet) {
        return sources.stream().anyMatch(source -> source.contains(snippet));
    }

    /** Returns the anchors that GitHub generates for the headings of a page. */
    private static List<String> anchors(Path page) {
        return prose(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(read(page)).replaceAll("");
    }

    private static Stream<Path> files(Path directory, int depth, String suffix) {
        if (!Files.isDirectory(directory)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
