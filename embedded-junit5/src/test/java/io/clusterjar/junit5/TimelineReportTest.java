package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.frameworks.FailedTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The timeline files and the message of a failed test. */
class TimelineReportTest {
    @TempDir
    Path directory;

    @RedisCluster(replicas = 1)
    static class CrashCase {
        @Test
        void losesItsMaster(EmbeddedCluster cluster, @Master("k") ClusterNode master) {
            master.crash();
            cluster.await().fastForward().masterOf("k").isNot(master);
            throw new AssertionError("the cart is empty");
        }
    }

    @RedisStandalone
    static class ParameterizedCase {
        @ParameterizedTest
        @ValueSource(ints = {7, 8})
        void fails(int number) {
            throw new AssertionError("number " + number);
        }
    }

    @RedisStandalone
    static class DynamicCase {
        @TestFactory
        Stream<DynamicTest> makes() {
            return Stream.of("one", "two")
                    .map(name -> DynamicTest.dynamicTest(name, () -> {
                        throw new AssertionError(name);
                    }));
        }
    }

    static class SeededCase {
        @SimulatedCluster(masters = 1, replicas = 0, seeds = "5, 9")
        void fails(EmbeddedCluster cluster) {
            throw new AssertionError("no");
        }
    }

    private static List<Throwable> failures(Class<?> type, String directory) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(type))
                .configurationParameter("clusterjar.timeline.directory", directory)
                .execute()
                .allEvents()
                .finished()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .flatMap(result -> result.getThrowable().stream())
                .toList();
    }

    private List<String> written() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void shouldReportFaultsAndThePagePathWhenATestFails() throws IOException {
        String message = failures(CrashCase.class, directory.toString()).get(0).getMessage();

        Path page = directory.resolve(CrashCase.class.getName()).resolve("losesItsMaster.html");
        assertThat(message)
                .startsWith("the cart is empty\nRedis state at test failure:")
                .containsPattern("active: crash node-\\d\n")
                .endsWith("Full timeline: " + page.toAbsolutePath());
        assertThat(Files.readString(page))
                .startsWith("<!DOCTYPE html>")
                .contains("<title>CrashCase.losesItsMaster</title>", "\"assertion\":\"the cart is empty\"")
                .containsPattern("node-\\d: is elected master, epoch \\d+");
        assertThat(Files.readString(page.resolveSibling("losesItsMaster.jsonl")))
                .contains("\"kind\":\"crashed\"", "\"kind\":\"elected\"", "\"kind\":\"violation\"");
    }

    @Test
    void shouldWriteAPageForEachInvocationWhenATestHasSeveral() throws IOException {
        assertThat(failures(ParameterizedCase.class, directory.toString())).hasSize(2);

        assertThat(written())
                .containsExactly(
                        ParameterizedCase.class.getName() + "/fails-1.html",
                        ParameterizedCase.class.getName() + "/fails-1.jsonl",
                        ParameterizedCase.class.getName() + "/fails-2.html",
                        ParameterizedCase.class.getName() + "/fails-2.jsonl");
    }

    @Test
    void shouldNameThePagesOfDynamicTestsByTheMethodThatMadeThem() throws IOException {
        assertThat(failures(DynamicCase.class, directory.toString())).hasSize(2);

        assertThat(written())
                .containsExactly(
                        DynamicCase.class.getName() + "/makes-1.html",
                        DynamicCase.class.getName() + "/makes-1.jsonl",
                        DynamicCase.class.getName() + "/makes-2.html",
                        DynamicCase.class.getName() + "/makes-2.jsonl");
    }

    @Test
    void shouldWriteSeparatePagesForLongOrNonAsciiNames() throws IOException {
        String sentence = "sells no more than there is ".repeat(10);
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            for (String name : List.of(sentence + "-1", sentence + "-2", "\uc7a5\ubc14", "\uad6c\ub2c8")) {
                new FailedTest(null, name, name, directory.toString())
                        .writePage(redis.timeline(), new AssertionError(), "");
            }
        }
        assertThat(written()).hasSize(2 * 4);
    }

    @Test
    void shouldNameThePageByTheSeedWhenThereIsOne() throws IOException {
        assertThat(failures(SeededCase.class, directory.toString())).hasSize(2);

        assertThat(written())
                .containsExactly(
                        SeededCase.class.getName() + "/fails-seed-5.html",
                        SeededCase.class.getName() + "/fails-seed-5.jsonl",
                        SeededCase.class.getName() + "/fails-seed-9.html",
                        SeededCase.class.getName() + "/fails-seed-9.jsonl");
    }

    @Test
    void shouldWriteNothingWhenFilesAreDisabled() {
        String message = failures(CrashCase.class, "none").get(0).getMessage();

        assertThat(message).contains("crash node-").doesNotContain("Full timeline");
    }

    @Test
    void shouldReportWhenThePageCannotBeWritten() throws IOException {
        Path taken = Files.writeString(directory.resolve("file"), "not a directory");

        String message = failures(CrashCase.class, taken.toString()).get(0).getMessage();

        assertThat(message).startsWith("the cart is empty").contains("Cannot write the timeline to " + taken);
    }
}
