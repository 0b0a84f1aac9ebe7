package io.clusterjar.cli.up;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.Main;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code up -- COMMAND} and {@code up --detach}, in JVMs of their own. */
class UpProcessTest {
    private final Path home;
    private final Path files;
    private final Path stderr;
    private final List<ProcessHandle> started = new ArrayList<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    UpProcessTest(@TempDir Path home, @TempDir Path files) {
        this.home = home;
        this.files = files;
        stderr = files.resolve("stderr");
    }

    @AfterEach
    void killSurvivors() {
        for (ProcessHandle process : started) {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    @Test
    void shouldReturnTheExitCodeWhenTheCommandHasUsedTheDeployment() throws Exception {
        ProcessBuilder tool = tool(up("--standalone", Probe.command("report")));
        tool.environment().put("JAVA_HOME", "another jdk");
        tool.environment().put("REDIS_SENTINELS", "inherited:26379");
        Process process = start(tool);

        Map<String, String> report = report(process);

        assertThat(report)
                .containsEntry("reply", "+PONG")
                .containsEntry("stdin", "typed")
                .containsEntry("JAVA_HOME", "another jdk")
                .containsEntry("REDIS_HOST", "127.0.0.1")
                .containsEntry("REDIS_NODES", "127.0.0.1:" + report.get("REDIS_PORT"))
                .containsEntry("REDIS_URL", "redis://" + report.get("REDIS_NODES"))
                .containsValue(System.getenv("PATH"))
                .containsKeys("CLUSTERJAR_URL", "CLUSTERJAR_TOKEN")
                .doesNotContainKeys("REDIS_SENTINELS", "REDIS_CA_FILE");
        assertThat(stderr).content().contains("node-1", "the probe's stderr").doesNotContain("Ctrl-C");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void shouldPublishBothDeploymentsWhenTheyAreNested() throws Exception {
        List<String> inner = up("--sentinel", Probe.command("report"));
        ProcessBuilder tool = tool(up("--standalone --tls", inner));
        tool.environment().put("CLUSTERJAR_NAME", "my-cache");

        Map<String, String> report = report(start(tool));

        assertThat(report).containsEntry("reply", "+PONG").doesNotContainKey("REDIS_CA_FILE");
        assertThat(report.get("REDIS_SENTINELS")).matches("127.0.0.1:\\d+(,127.0.0.1:\\d+){2}");
        assertThat(report.get("MY_CACHE_REDIS_URL")).startsWith("rediss://");
        assertThat(report.get("MY_CACHE_REDIS_CA_FILE")).isNotEmpty();
        assertThat(report.get("MY_CACHE_REDIS_PORT")).isNotEqualTo(report.get("REDIS_PORT"));
        assertThat(home).isEmptyDirectory();
    }

    @Tag("slow")
    @Test
    void shouldNotInterpretAnArgumentWhenItFollowsTheDelimiter() throws Exception {
        String file = "@" + Files.writeString(files.resolve("arguments"), "expanded");
        Process process = start(tool(up("--standalone", Probe.command("arguments", file, "--help", "--", "--detach"))));

        assertThat(process.inputReader(UTF_8).lines().toList())
                .containsExactly("<" + file + ">", "<--help>", "<-->", "<--detach>");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldEndTheCommandBeforeTheDeploymentWhenUpIsTerminated() throws Exception {
        Process process = start(tool(up("--standalone", Probe.command("parent"))));
        try (BufferedReader out = process.inputReader(UTF_8)) {
            assertThat(out.readLine()).isEqualTo("waiting");
            started.addAll(process.descendants().toList());

            long signalNs = System.nanoTime();
            process.toHandle().destroy();

            // The pipe ends only when the grandchild has ended too.
            assertThat(out.lines().toList()).containsExactly("at exit: +PONG");
            assertThat(Duration.ofNanos(System.nanoTime() - signalNs))
                    .as("the time that the command had to exit by itself")
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(5));
        }
        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(home).isEmptyDirectory();
    }

    @Tag("slow")
    @Test
    void shouldEndTheCommandAndItsDescendantsWhenDownStopsTheDeployment() throws Exception {
        Process process = start(tool(up("--standalone", Probe.command("parent"))));
        try (BufferedReader out = process.inputReader(UTF_8)) {
            assertThat(out.readLine()).isEqualTo("waiting");
            started.addAll(process.descendants().toList());

            assertThat(run("down")).isZero();

            assertThat(out.lines().toList()).isSubsetOf("at exit: +PONG");
        }
        assertThat(process.waitFor()).isNotZero();
    }

    @Test
    void shouldOutliveItsParentAndReleaseItsPipesWhenDetached() throws Exception {
        Process parent = start(tool(up("--standalone --detach --name ci --json", List.of())));

        JsonNode json = Json.parse(new String(parent.getInputStream().readAllBytes(), UTF_8));
        ProcessHandle.of(json.path("pid").asLong()).ifPresent(started::add);

        assertThat(parent.waitFor()).isZero();
        assertThat(stderr).content().contains("node-1", "Run 'clusterjar down --name ci' to stop.");
        assertThat(run("exec", "node-1", "PING")).isZero();
        assertThat(output.toString(UTF_8)).contains("PONG");
        assertThat(run("down")).isZero();
        assertThat(home).isEmptyDirectory();
    }

    @Tag("slow")
    @Test
    void shouldReturnTheErrorWhenTheDetachedDeploymentCannotStart() {
        assertThat(run("up", "--detach", "--port", "0", "--config-file", "no such.conf"))
                .isEqualTo(2);
        assertThat(output.toString(UTF_8)).contains("clusterjar: ", "no such.conf");
        assertThat(home).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            up --port 0 --                  | a command must follow --
            up --port 0 -- no-such-program  | cannot run 'no-such-program': no such program is on the PATH
            up --port 0 -- ./no-such-file   | cannot run './no-such-file': it is not an executable file
            up --port 0 mvn verify          | unexpected argument 'mvn'; to run a command, put it after --
            up --port 0 mvn -v              | unexpected argument 'mvn'; to run a command, put it after --
            up --port 0 --pasword secret    | unknown option '--pasword'
            up --port 0 --sentinel-prt 0    | unknown option '--sentinel-prt'
            up --port 0 stray -- mvn        | unexpected argument 'stray'
            up --port 0 --detach -- mvn     | --detach cannot run a command
            """)
    void shouldStartNothingWhenTheCommandIsInvalid(String line, String message) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(output.toString(UTF_8)).startsWith("clusterjar: " + message);
        assertThat(home).isEmptyDirectory();
    }

    private static List<String> up(String options, List<String> command) {
        List<String> words = Probe.java(Main.class, "up", "--port", "0");
        if (options.contains("--sentinel")) {
            words.addAll(List.of("--sentinel-port", "0"));
        }
        words.addAll(List.of(options.split(" ")));
        if (!command.isEmpty()) {
            words.add("--");
            words.addAll(command);
        }
        return words;
    }

    private ProcessBuilder tool(List<String> command) {
        ProcessBuilder builder = Probe.builder(command).redirectError(stderr.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", home.toString());
        return builder;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        started.add(process.toHandle());
        return process;
    }

    private Map<String, String> report(Process process) throws Exception {
        try (OutputStream in = process.getOutputStream()) {
            in.write("typed".getBytes(UTF_8));
        }
        Map<String, String> report = new HashMap<>();
        process.inputReader(UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> report.put(pair[0], pair[1]));
        assertThat(process.waitFor()).as(Files.readString(stderr)).isEqualTo(Probe.EXIT_CODE);
        return report;
    }

    /** Runs the tool in this JVM. */
    private int run(String... args) {
        PrintStream stream = new PrintStream(output, true, UTF_8);
        return Main.run(new Context(stream, stream, Map.copyOf(tool(List.of()).environment())), args);
    }
}
