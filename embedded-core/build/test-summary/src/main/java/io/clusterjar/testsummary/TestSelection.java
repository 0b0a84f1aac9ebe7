package io.clusterjar.testsummary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Selects the tests that a list of changed files can affect, for {@code .ci/changed}. That script runs this source
 * file before anything is built, so it uses only the JDK.
 *
 * <p>The script has two Maven runs. The first tests the changed modules. The second tests their dependants, and runs
 * the single test classes that check the whole checkout or a changed page.
 */
public final class TestSelection {
    /** Files that are no input of the build. Tests can read them. */
    private static final Pattern PROSE =
            Pattern.compile("([^/]+|samples/.*)\\.md|docs/.*|\\.github/.*|\\.editorconfig|\\.gitignore");

    /** The tests that read every page. */
    private static final Pattern MANUAL_TESTS = Pattern.compile(".*/(\\w+In)?ManualTest\\.java");

    /** The architecture and compatibility tests, which read the sources or classes of other modules. */
    private static final Pattern GLOBAL_TESTS = Pattern.compile("io/clusterjar/(architecture|compatibility)/.*");

    /** The projects in this directory are in the reactor only with the slow tests, so they are no dependants. */
    private static final String SAMPLES = "samples/";

    /** This module has no tests. It checks the sources of those projects. */
    private static final String SAMPLE_LINT = "embedded-core/build/sample-lint/";

    private static final String NODE_SAMPLE = "samples/node/";

    /** The slow tests of this module run all JavaScript tests: those of the sample, the console and the timeline. */
    private static final String JAVASCRIPT_TESTS = "embedded-core/cli/src/test/";

    private static final Pattern WEB_FILES = Pattern.compile(".*(\\.(m?js|html|css)|/package(-lock)?\\.json)");

    private record Dependency(String artifact, boolean testScope, boolean testJar) {}

    private record Project(String directory, String artifact, List<Dependency> dependencies) {}

    private final Path root;
    private final List<Project> projects = new ArrayList<>();

    /** Changed files that belong to no module, such as the parent POM. They can affect every test. */
    private final Set<String> shared = new TreeSet<>();

    private final Set<String> changedPages = new TreeSet<>();
    private final Set<String> changed = new TreeSet<>();

    /** The changed modules in which more than the tests has changed. */
    private final Set<String> changedMain = new TreeSet<>();

    private final Set<String> dependants = new TreeSet<>();

    /** Takes the changed files as Git prints them, relative to the root. */
    TestSelection(Path root, List<String> files) {
        this.root = root;
        addProjects("");
        files.forEach(this::addFile);
        addDependants();
    }

    /** Reads the changed files from the standard input, writes Surefire's exclusions, and prints the selection. */
    public static void main(String[] args) throws IOException {
        String files = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
        TestSelection selection = new TestSelection(Path.of(""), files.lines().toList());
        selection.writeExclusions();
        selection.describe().forEach(System.out::println);
    }

    /** Returns the lines that the script reads. */
    List<String> describe() {
        if (!shared.isEmpty()) {
            return List.of("shared: " + String.join(",", shared));
        }
        List<String> others = projects.stream()
                .filter(project -> tests(project).stream().anyMatch(test -> runsWithOthers(project, test)))
                .map(Project::directory)
                .sorted()
                .toList();
        return List.of(
                "changed: " + String.join(",", changed),
                "main: " + String.join(",", changedMain),
                "dependants: " + String.join(",", dependants),
                "others: " + String.join(",", others));
    }

    /** Writes the test classes that each Maven run must skip. Maven also visits the modules that it only builds. */
    void writeExclusions() throws IOException {
        for (Project project : projects) {
            writeExclusions(project, "excluded-from-changed.txt", _ -> changed.contains(project.directory()));
            writeExclusions(project, "excluded-from-others.txt", test -> runsWithOthers(project, test));
        }
    }

    private void writeExclusions(Project project, String name, Predicate<String> runs) throws IOException {
        // The list replaces Surefire's default exclusion of nested classes.
        Stream<String> excluded =
                Stream.concat(Stream.of("**/*$*"), tests(project).stream().filter(runs.negate()));
        Path target = Files.createDirectories(root.resolve(project.directory()).resolve("target"));
        Files.write(target.resolve(name), excluded.toList());
    }

    private boolean runsWithOthers(Project project, String test) {
        if (changed.contains(project.directory())) {
            return false;
        }
        return dependants.contains(project.directory())
                || MANUAL_TESTS.matcher(test).matches()
                || (!changed.isEmpty() && GLOBAL_TESTS.matcher(test).matches())
                || readsChangedPage(project, test);
    }

    private boolean readsChangedPage(Project project, String test) {
        if (changedPages.isEmpty()) {
            return false;
        }
        try {
            String source = Files.readString(testSources(project).resolve(test));
            return changedPages.stream().anyMatch(page -> source.contains(page.replaceFirst("^docs/", "") + '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void addFile(String file) {
        if (PROSE.matcher(file).matches()) {
            changedPages.add(file);
            return;
        }
        if (file.startsWith(NODE_SAMPLE) || WEB_FILES.matcher(file).matches()) {
            addPath(JAVASCRIPT_TESTS);
        }
        if (!file.startsWith(NODE_SAMPLE)) {
            addPath(file);
        }
    }

    private void addPath(String path) {
        Optional<String> module = projects.stream()
                .map(Project::directory)
                .filter(directory -> path.startsWith(directory + "/"))
                .max(Comparator.comparingInt(String::length));
        if (module.isEmpty()) {
            shared.add(path);
            return;
        }
        changed.add(module.get());
        if (module.get().startsWith(SAMPLES)) {
            addPath(SAMPLE_LINT);
        }
        if (!path.startsWith(module.get() + "/src/test/")) {
            changedMain.add(module.get());
        }
    }

    /** A test dependency affects the tests of a module, but not the modules that use it. */
    private void addDependants() {
        Set<String> affectedMain = new TreeSet<>(changedMain);
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Project project : projects) {
                for (Dependency dependency : project.dependencies()) {
                    if (isIn(affectedMain, dependency) || (dependency.testJar() && isIn(changed, dependency))) {
                        dependants.add(project.directory());
                        grown |= !dependency.testScope() && affectedMain.add(project.directory());
                    }
                }
            }
        }
        dependants.removeAll(changed);
        dependants.removeIf(directory -> directory.startsWith(SAMPLES));
    }

    private boolean isIn(Set<String> directories, Dependency dependency) {
        return projects.stream()
                .anyMatch(it -> it.artifact().equals(dependency.artifact()) && directories.contains(it.directory()));
    }

    private Path testSources(Project project) {
        return root.resolve(project.directory()).resolve("src/test/java");
    }

    /** Returns the test sources of a module, such as {@code io/clusterjar/docs/ManualTest.java}. */
    private List<String> tests(Project project) {
        Path sources = testSources(project);
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.map(file -> sources.relativize(file).toString().replace('\\', '/'))
                    .filter(file -> file.endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a module and its children, including those of all profiles. */
    private void addProjects(String directory) {
        Element pom = readPom(root.resolve(directory).resolve("pom.xml"));
        List<Element> sections = new ArrayList<>(List.of(pom));
        sections.addAll(children(List.of(pom), "profiles", "profile"));
        for (Element module : children(sections, "modules", "module")) {
            addProjects((directory.isEmpty() ? "" : directory + "/") + module.getTextContent());
        }
        if (!text(pom, "packaging").equals("pom")) {
            List<Dependency> dependencies = children(sections, "dependencies", "dependency").stream()
                    .map(it -> new Dependency(
                            text(it, "artifactId"),
                            text(it, "scope").equals("test"),
                            text(it, "type").equals("test-jar")))
                    .toList();
            projects.add(new Project(directory, text(pom, "artifactId"), dependencies));
        }
    }

    private static Element readPom(Path file) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalArgumentException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static String text(Element parent, String name) {
        List<Element> found = children(List.of(parent), name);
        return found.isEmpty() ? "" : found.get(0).getTextContent();
    }

    private static List<Element> children(List<Element> parents, String... path) {
        List<Element> level = parents;
        for (String name : path) {
            List<Element> next = new ArrayList<>();
            for (Element parent : level) {
                for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
                    if (node instanceof Element element && element.getTagName().equals(name)) {
                        next.add(element);
                    }
                }
            }
            level = next;
        }
        return level;
    }
}
