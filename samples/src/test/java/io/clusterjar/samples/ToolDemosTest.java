package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Timeline;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ToolDemosTest {
    private final CapturedOutput out = new CapturedOutput();

    @ParameterizedTest
    @CsvSource({
        "failover, Lost write after a crash",
        "sentinel, Sentinel failover",
        "resharding, Resharding with ASK",
    })
    void shouldRunTheDemoOfTheTool(String command, String title) {
        assertThat(run(command)).as(out::text).isEqualTo(Main.OK);

        assertThat(out.text()).containsSubsequence(title, "Verdict: ").doesNotContain("Timeline: ");
    }

    @Tag("slow")
    @Test
    void shouldRunBothSplitBrainsAndWriteThePageToTheReportDirectory() {
        Path page = Timeline.reportDirectory().resolve("split-brain.html").toAbsolutePath();

        assertThat(run("split-brain")).as(out::text).isEqualTo(Main.OK);

        assertThat(out.text()).containsSubsequence("Verdict: ", page.toString(), "min-replicas", "Verdict: ");
        assertThat(page).content().startsWith("<!DOCTYPE html>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "run.html", "run.jsonl"})
    void shouldWriteThePageAndItsJsonLines(String file, @TempDir Path directory) {
        assertThat(run("timeline", directory.resolve("new/" + file).toString()))
                .as(out::text)
                .isEqualTo(Main.OK);

        assertThat(directory.resolve("new/run.html")).content().startsWith("<!DOCTYPE html>");
        assertThat(directory.resolve("new/run.jsonl")).content().startsWith("{").contains("node-2", "client-a");
    }

    private int run(String... args) {
        return Main.run(args, out.stream(), out.stream(), new CountDownLatch(0));
    }
}
