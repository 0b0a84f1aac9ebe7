package io.clusterjar.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.cli.Main;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.control.ControlServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

class DemoCommandTest {
    private final CompletableFuture<String> announced = new CompletableFuture<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream() {
        @Override
        public void flush() {
            if (toString(UTF_8).contains("Press Ctrl-C")) {
                announced.complete(toString(UTF_8));
            }
        }
    };

    @TempDir
    Path directory;

    private int run(String... args) {
        return Main.run(context(), args);
    }

    private Context context() {
        return new Context(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of("CLUSTERJAR_HOME", directory.toString()),
                false,
                stop);
    }

    @Test
    void shouldListTheDemosWhenNoNameIsGiven() {
        assertThat(run("demo")).isZero();

        assertThat(out.toString(UTF_8).lines().takeWhile(line -> !line.isEmpty()))
                .hasSize(8)
                .anyMatch(line -> line.matches("split-brain +An isolated master .*"));
    }

    @Test
    void shouldPrintTheStoryAndWriteTheTimelineWhenTheSplitBrainRuns() throws IOException {
        Path page = directory.resolve("new/page.html");

        assertThat(run("demo", "split-brain", "-o", page.toString())).isZero();

        assertThat(out.toString(UTF_8))
                .contains("Verdict:    20 acknowledged writes lost", "Timeline:   " + page)
                .doesNotContain("\u001b");
        assertThat(out.toString(UTF_8).lines().filter(line -> !line.startsWith("Timeline:")))
                .allMatch(line -> line.length() <= 100);
        assertThat(Files.readString(page)).contains("client-a");
        assertThat(err.toString(UTF_8)).isEmpty();
    }

    @Tag("slow")
    @Test
    void shouldFailWhenTheRequestedTimelineCannotBeWritten() throws IOException {
        Path page = Files.createFile(directory.resolve("file")).resolve("page.html");

        assertThat(run("demo", "resharding", "--commands", "-o", page.toString()))
                .isEqualTo(1);

        assertThat(err.toString(UTF_8)).contains("clusterjar: cannot write the timeline to " + page);
        assertThat(out.toString(UTF_8))
                .contains("$ clusterjar reshard", "Verdict:")
                .doesNotContain("Timeline:");
    }

    @Test
    void shouldExitWithOneWhenTheVerdictIsUnexpected() {
        try (EmbeddedRedis idle = EmbeddedRedis.builder().start();
                ControlServer server = ControlServer.start(idle)) {
            ApiClient api = new ApiClient(server.uri(), server.token());
            JsonNode started = api.put("/v1/demo", Json.object().put("name", "resharding"));
            api.forDemo().post("/v1/faults", Json.object().put("kind", "crash").put("node", "node-1"));
            DemoCommand command = CommandLine.populateCommand(new DemoCommand(context()), "--no-timeline");

            assertThat(command.play(api, started)).isEqualTo(1);
        }
        assertThat(out.toString(UTF_8))
                .contains("Script: The slot is marked", "-> Failed: ")
                .contains("UNEXPECTED: No acknowledged write was lost, out of 10.");
    }

    @Test
    void shouldServeTheDemoAtItsStartWhenTheConsoleIsRequested() throws Exception {
        CompletableFuture<Integer> exitCode =
                CompletableFuture.supplyAsync(() -> run("demo", "majority", "--console", "--no-open"));
        try {
            Matcher url = Pattern.compile("(http://\\S+)/#token=(\\S+)").matcher(announced.get(60, TimeUnit.SECONDS));
            assertThat(url.find()).isTrue();

            ApiClient api = new ApiClient(URI.create(url.group(1)), url.group(2));

            assertThat(api.get("/v1/demo").get("name").asString()).isEqualTo("majority");
            assertThat(api.get("/v1/demo").get("completed").asInt()).isZero();
        } finally {
            stop.countDown();
        }
        assertThat(exitCode.get(60, TimeUnit.SECONDS)).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "demo splitbrain | the demos are lost-write, split-brain",
                "demo --console | need the name of a demo",
                "demo majority --no-open | requires --console",
                "demo majority --console --no-timeline | no effect with --console",
                "demo majority --no-timeline --jsonl | --jsonl has no effect with --no-timeline",
                "demo majority --no-timeline -o x | no effect with --no-timeline"
            })
    void shouldExitWithTwoWhenTheCommandLineIsInvalid(String line, String message) {
        assertThat(run(line.split(" ", -1))).isEqualTo(2);

        assertThat(err.toString(UTF_8)).contains(message);
    }
}
