package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.condition.OS;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Builds a copy of a Maven project in {@code src/test/frameworks}. The project gets clusterjar from the class path of
 * this JVM, so nothing has to be installed in the local repository.
 */
final class SnippetProject {
    /** Includes the first download of the frameworks. */
    static final int TIMEOUT_MINUTES = 10;

    private static final Pattern CLUSTERJAR_AND_DEPENDENCIES =
            Pattern.compile("(clusterjar|agrona|jctools|jspecify|lucene|commons-codec)-.*(?<!-tests)\\.jar");

    private final String name;
    private final List<String> options;

    private SnippetProject(String name, List<String> options) {
        this.name = name;
        this.options = options;
    }

    static SnippetProject named(String name, String... mavenOptions) {
        return new SnippetProject(name, List.of(mavenOptions));
    }

    /**
     * Runs the project's tests in {@code directory}. Each method named {@code shouldFail} must fail with a report, and
     * all others must pass.
     *
     * @param tests the tests that must be among them, as {@code Class.method}
     */
    void verify(Path directory, String... tests) throws Exception {
        String output = test(directory);

        Map<String, String> problems = problems(directory);
        assertThat(problems).as(output).containsKeys(tests);
        problems.forEach((test, problem) -> {
            if (test.endsWith(".shouldFail")) {
                assertThat(problem)
                        .as(test)
                        .contains("on purpose", "Redis state at test failure:", "crash node-1", "shouldFail.html");
            } else {
                assertThat(problem).as("%s in:%n%s", test, output).isEmpty();
            }
        });
    }

    /** Returns each test's failure, error or reason for being skipped. It is empty if the test passed. */
    private static Map<String, String> problems(Path directory) throws Exception {
        Map<String, String> problems = new TreeMap<>();
        File reports = directory.resolve("target/surefire-reports").toFile();
        for (File report : reports.listFiles((parent, file) -> file.matches("TEST-.*\\.xml"))) {
            NodeList tests = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report)
                    .getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                Element test = (Element) tests.item(i);
                String method = test.getAttribute("classname").replace("com.example.", "") + "."
                        + test.getAttribute("name").replaceFirst("\\(.*", "");
                problems.put(method, text(test, "failure") + text(test, "error") + text(test, "skipped"));
            }
        }
        return problems;
    }

    private static String text(Element test, String tag) {
        NodeList found = test.getElementsByTagName(tag);
        return found.getLength() == 0 ? "" : tag + ": " + found.item(0).getTextContent();
    }

    /** Returns Maven's output. Tests may fail. */
    private String test(Path directory) throws IOException, InterruptedException {
        copy(Path.of("src/test/frameworks", name), directory);
        writeJar(directory.resolve("clusterjar.jar"));
        Path log = directory.resolve("maven.log");
        ProcessBuilder builder = new ProcessBuilder(command())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (set, added) -> set + " " + added);
        Process maven = builder.start();
        try {
            boolean ended = maven.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            String output = new String(Files.readAllBytes(log));
            assertThat(ended && maven.exitValue() == 0)
                    .withFailMessage("Maven failed or timed out in project %s:%n%s", name, output)
                    .isTrue();
            return output;
        } finally {
            maven.descendants().forEach(ProcessHandle::destroyForcibly);
            maven.destroyForcibly();
        }
    }

    /** Surefire passes on Maven's directory and local repository. An IDE uses the defaults. */
    private List<String> command() {
        String program = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";
        String home = System.getProperty("maven.home");
        List<String> command = new ArrayList<>();
        command.add(home == null ? program : Path.of(home, "bin", program).toString());
        command.addAll(List.of("-B", "-ntp", "-Dmaven.test.failure.ignore", "test"));
        command.addAll(options);
        String repository = System.getProperty("localRepository");
        if (repository != null) {
            command.add("-Dmaven.repo.local=" + repository);
        }
        return command;
    }

    private static void writeJar(Path file) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(file, Map.of("create", "true", "noCompression", "true"))) {
            for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
                Path source = Path.of(element);
                String fileName = String.valueOf(source.getFileName());
                if (Files.isDirectory(source) && !fileName.startsWith("test")) {
                    copy(source, jar.getPath("/"));
                } else if (CLUSTERJAR_AND_DEPENDENCIES.matcher(fileName).matches()) {
                    try (FileSystem library = FileSystems.newFileSystem(source)) {
                        copy(library.getPath("/"), jar.getPath("/"));
                    }
                }
            }
            Files.deleteIfExists(jar.getPath("module-info.class"));
            Files.deleteIfExists(jar.getPath("META-INF/MANIFEST.MF"));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString().replace('\\', '/'));
                Files.createDirectories(target.getParent());
                if (target.getParent().endsWith("services") && Files.exists(target)) {
                    Files.writeString(target, Files.readString(target) + "\n" + Files.readString(file));
                } else {
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
