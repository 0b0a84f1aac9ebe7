package io.clusterjar.cli.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.Main;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.PlanFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.JsonNode;

class SimulateCommandTest {
    private static final Pattern SHELL_WORD = Pattern.compile("['\"]([^'\"]*)['\"]|(\\S+)");
    private static final String SPLIT_BRAIN = "--node-timeout 1s --duration 5s --faults '@500+4000 cut node-1 rest'";

    @TempDir
    Path directory;

    private record Result(int exitCode, String out, String err) {}

    private Result simulate(String options, String... more) {
        return simulate(false, options, more);
    }

    private Result simulate(boolean terminal, String options, String... more) {
        List<String> args = new ArrayList<>(List.of("simulate"));
        SHELL_WORD
                .matcher(options)
                .results()
                .forEach(word -> args.add(word.group(1) != null ? word.group(1) : word.group(2)));
        args.addAll(List.of(more));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Context context = new Context(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of("CLUSTERJAR_HOME", directory.toString()),
                terminal,
                new CountDownLatch(1));
        int exitCode = Main.run(context, args.toArray(String[]::new));
        return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    @Test
    void shouldFailWhenNoSeedHasAFaultUnlessThatIsWaived() {
        Result result = simulate("--seeds 1..2 --duration 2s");

        assertThat(result.exitCode()).isOne();
        assertThat(result.out()).contains("No fault met the workload", "pass --waive faults", "FAILED");
        assertThat(simulate("--seeds 1..2 --duration 2s --waive faults").exitCode())
                .isZero();
    }

    @Test
    void shouldPrintPlainProgressWhenTheOutputIsNotATerminal() {
        Result result = simulate("--seeds 1..2 --duration 2s --faults none --server-version valkey-8.1 --masters 4");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).contains("valkey-8.1 cluster, 4 masters", "PASSED: 2 seeds");
        assertThat(result.err().lines()).containsExactly("1 of 2 seeds, 0 failed", "2 of 2 seeds, 0 failed");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--sentinel | 1 master with 1 replica and 3 sentinels",
                "--sentinel a,b | 2 masters with 1 replica each and 3 sentinels",
                "--sentinel=a,b | 2 masters with 1 replica each and 3 sentinels",
                "--sentinel=false | cluster, 3 masters"
            })
    void shouldSimulateOneMasterPerNameWhenSentinelHasNames(String option, String deployment) {
        Result result = simulate(option + " --seeds 1 --duration 1s --faults none");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains(deployment);
    }

    @Test
    void shouldRepeatTheMasterNamesInTheReplayCommand() {
        String arguments = "--sentinel a,b --replicas 2";
        ParseResult parsed = new CommandLine(new ShapeOptions()).parseArgs(arguments.split(" "));

        assertThat(ReplayCommand.of(parsed, "line")).isEqualTo("clusterjar simulate " + arguments + " --replay line");
    }

    @Test
    void shouldRedrawAndEraseTheBarWhenTheOutputIsATerminal() {
        Result result = simulate(true, "--standalone --seeds 1..2 --duration 1s --faults none --workload none");

        assertThat(result.err())
                .contains("\r[" + "#".repeat(15) + "-".repeat(15) + "] 1 of 2 seeds")
                .doesNotContain("\n")
                .endsWith(" \r");
    }

    @Tag("slow")
    @Test
    void shouldShrinkAndReplayALostWriteWhenTheExampleOfTheHelpRuns() throws IOException {
        String example = "--check no-lost-writes --node-timeout 2s --duration 1m";
        assertThat(simulate("--help").out()).contains("clusterjar simulate " + example);

        // Seed 6 is the first of the default seeds that fails.
        Result result = simulate(example + " --seeds 6 --shrink-runs 6 -o", directory.toString());

        assertThat(result.exitCode()).isEqualTo(1);
        Path page = directory.resolve("clusterjar-seed-6-shrunk.html");
        assertThat(result.out())
                .contains("Seed 6 violates no-lost-writes", "to 1 fault in", "Timeline: " + page, "FAILED: 1 of 1 seed")
                .contains("SADD s3 from client beside-node-2", "crash node-2", "Client beside-NODE is");
        assertThat(Files.readString(page)).contains("acknowledged writes lost");
        List<String> commands = result.out()
                .lines()
                .filter(line -> line.startsWith("  Replay the "))
                .toList();
        assertThat(commands).hasSize(2).as("cmd has no single quotes").noneMatch(line -> line.contains("'"));

        Result replay = simulate(
                commands.get(1).replace("Replay the shrunk run: clusterjar simulate", "") + " --json --no-timeline");

        assertThat(replay.exitCode()).isEqualTo(1);
        JsonNode json = Json.parse(replay.out());
        assertThat(json.get("remark").isNull()).isTrue();
        assertThat(json.at("/failures/0/plan")).hasSize(1);
        assertThat(commands.get(1)).contains(json.at("/failures/0/replayLine").asString());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"set,history", "counter,history", "list,linearizable", "register,linearizable"})
    void shouldFindTheLossInTheHistoryOnlyWhenThereIsASplitBrain(String workload, String check) throws IOException {
        String options = " --seeds 1..3 --json --details 0 --workload " + workload + " --check " + check;

        JsonNode failed = Json.parse(simulate(SPLIT_BRAIN + options).out());
        JsonNode passed = Json.parse(
                simulate("--standalone --faults none --duration 3s" + options).out());

        assertThat(failed.get("failures").findValuesAsString("invariant"))
                .isNotEmpty()
                .containsOnly(check);
        assertThat(passed.get("passed").asBoolean()).isTrue();
    }

    @Tag("slow")
    @Test
    void shouldExcuseTheLossWhenAPlanFileHasAByteOrderMarkAndCrlf() throws IOException {
        Path plan = Files.writeString(directory.resolve("plan"), "\uFEFF# split\r\n@500+4000 cut node-1 rest\r\n");

        Result result = simulate(
                "--seeds 1 --node-timeout 1s --duration 5s --check lost-writes-are-excused --json --faults-file",
                plan.toString());

        assertThat(result.exitCode()).isZero();
        assertThat(Json.parse(result.out()).at("/coverage/elected").asInt()).isEqualTo(1);
    }

    @Tag("slow")
    @Test
    void shouldFailOverWhenSentinelsAreSimulated() throws IOException {
        Result result = simulate("--sentinel --seeds 1 --workload register --json " + SPLIT_BRAIN);

        assertThat(result.exitCode()).isZero();
        assertThat(Json.parse(result.out()).get("coverage").toString()).contains("switch-master");
    }

    @Tag("slow")
    @Test
    void shouldOnlyWarnWhenTheTimelineCannotBeWritten() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        Result result = simulate(SPLIT_BRAIN + " --seeds 1..2 --check no-lost-writes --no-shrink -o", file.toString());

        assertThat(result.err()).contains("warning: cannot write " + file);
        assertThat(result.out())
                .contains("@500ms+4s isolate node-1", "Other failing seeds", "FAILED: 2 of 2 seeds")
                .doesNotContain("Timeline:");
    }

    @Test
    void shouldRefuseAPlanFileWhenItExceedsTheLimit() throws IOException {
        Path plan = Files.write(directory.resolve("plan"), new byte[PlanFile.MAX_BYTES + 1]);

        Result result = simulate("--faults-file", plan.toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("is larger than 1048576 bytes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--seeds 1..10001 | must select 1 to 10000 seeds",
                "--faults '@1+1 crash node-9' | node-9",
                "--faults '@90000+1 crash node-1' | step=@90s+1ms",
                "--faults-file no-such-plan | does not exist",
                "--config no-such-parameter=1 | no-such-parameter",
                "--config-file no-such.conf | no-such.conf",
                "--invariants no-such | one-vote-per-epoch",
                "--check history | needs reads",
                "--check no-lost-writes --workload none | nothing to check",
                "--workload set --clients 101 | between 1 and 100",
                "--clients 2 | does not apply",
                "--standalone --masters 2 | remove --masters",
                "--threads 0 | threads=0",
                "--replay nonsense | does not contain clusterjar-replay:",
                "--replay x --seeds 1 | --seeds has no effect with --replay"
            })
    void shouldExitWithTwoWhenAnOptionIsInvalid(String options, String message) {
        Result result = simulate(options);

        assertThat(result.exitCode()).as(result.err()).isEqualTo(2);
        assertThat(result.err()).contains(message);
    }
}
