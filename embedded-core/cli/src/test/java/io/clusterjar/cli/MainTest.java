package io.clusterjar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainTest {
    private final Path home;

    MainTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void shouldListEveryCommandWhenHelpIsRequested() {
        String help = Invocation.start(home, "--help").succeeds();

        assertThat(Commands.names())
                .allSatisfy(name -> assertThat(help).containsPattern("\n  " + name + " +[A-Z].*\\.\n"));
        assertThat(Invocation.start(home, "help").succeeds()).isEqualTo(help);
        assertThat(Invocation.start(home, "help", "heal").succeeds()).startsWith("Usage: clusterjar heal");
    }

    @Test
    void shouldShowExamplesWhenACommandPrintsItsHelp() {
        assertThat(Commands.names())
                .allSatisfy(name -> assertThat(
                                Invocation.start(home, name, "--help").succeeds())
                        .startsWith("Usage: clusterjar " + name)
                        .contains("Example"));
    }

    @Test
    void shouldPrintTheUsageToStderrWhenTheCommandIsMissing() {
        Invocation run = Invocation.start(home);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).startsWith("Usage: clusterjar");
    }

    @Test
    void shouldPrintTheVersionWhenRequested() {
        assertThat(Invocation.start(home, "--version").succeeds()).matches("clusterjar .+\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            stauts                                  | Did you mean status?
            help partiton                           | Did you mean partition?
            up --replica=2                          | Did you mean --replicas?
            crash node-1 node-2                     | unexpected argument 'node-2'
            partition node-1                        | Missing required parameter: 'C,D'
            heal all                                | without an argument
            clock speed fast                        | invalid FACTOR: 'fast' is not a number
            up --masters x                          | invalid --masters: 'x' is not a whole number
            up --masters 99999999999                | '99999999999' is out of range
            simulate --workload x                   | invalid --workload: 'x' is not one of writes, set,
            up redis.conf                           | use --config-file redis.conf
            status --url htp://h/#token=secret      | url=htp://h/#... must have the form
            status http://h/#token=secret           | unexpected argument 'http://h/#...'
            failover --force --takeover             | exclude each other
            reshard --to node-1                     | exactly one of --slots, --key and --range
            reshard --to node-1 --range 5-x         | --range=5-x must be a slot or a range
            clock melt                              | clock has no operation 'melt'
            clock speed NaN                         | clock speed requires a factor
            clock freeze 2                          | clock freeze takes no factor
            write shop                              | exactly one of --count, --start and --stop
            write shop --count 1 --interval 1s      | --interval requires --start
            api PATCH /v1/faults                    | method=PATCH must be one of
            api GET /faults                         | path=/faults must start with /v1/
            api GET /v1/%zz                         | must be percent-encoded
            api GET /v1/faults {}                   | a GET request takes no body
            status --url file:///etc                | must have the form http://HOST:PORT
            status --name ../x                      | --name=../x must be 1 to 64 letters
            completion fish                         | shell=fish must be bash or zsh
            up --port -1                            | --port=-1 must be at least 0
            up --port abc                           | invalid --port: 'abc' is not a whole number
            up --port 70000                         | --port=70000 is not within 1 to 65535
            up --port 55531                         | --port=55536 is too high: the cluster bus port
            up --standalone --port 65536            | --port=65536 is not within 1 to 65535
            up --port 0 --masters 0                 | --masters=0 is not within 1 to 1000
            up --port 0 --replicas -1               | --replicas=-1 is not within 0 to 1000
            up --port 0 --config maxmemory          | --config="maxmemory" must have the form "name=value"
            up --port 0 --config =1                 | --config="=1" must have the form "name=value"
            up --port 0 --config maxmemory=much     | maxmemory=much: argument must be a memory value
            up --port 0 --config port=7001          | use --port
            up --port 0 --config Requirepass=x      | use --password
            up --port 0 --config replicaof=x        | use --replicas
            up --port 0 --config dir=x              | use --directory
            up --port 0 --masters 1001              | --masters=1001 is not within 1 to 1000
            up --port 0 --standalone --masters 2    | remove --masters
            up --port 0 --sentinels 5               | --sentinels requires --sentinel
            up --port 0 --sentinel-config hz=20     | --sentinel-config requires --sentinel
            up --port 0 --node-timeout soon         | invalid --node-timeout: "soon" is not a duration
            up --port 0 --standalone --node-timeout 1s | --node-timeout does not apply to a standalone deployment
            up --port 0 --masters 500 --replicas 2  | --masters=500 with --replicas=2 each makes 1500 nodes
            up --port 0 --sentinel --node-timeout 0s | --node-timeout=0s must be at least 1ms
            up --port 0 --sentinel a/b              | --sentinel=a/b may contain only
            up --port 0 --config maxmemry=1         | did you mean maxmemory?
            up --port 0 --server-version redis-1    | --server-version
            up --port 0 --config-file missing.conf  | missing.conf
            up --port 0 --standalone --api-port -1  | port=-1 is not within 0 to 65535
            """)
    void shouldExplainTheErrorWhenTheCommandLineIsInvalid(String line, String message) {
        try (Invocation run = Invocation.start(home, line.split(" "))) {
            assertThat(run.fails(2)).contains(message);
        }
    }

    @Test
    void shouldNotReadAFileWhenAnArgumentStartsWithAnAtSign() throws IOException {
        Path file = Files.writeString(home.resolve("arguments"), "--version");

        assertThat(Invocation.start(home, "@" + file).fails(2)).contains("unknown command '@");
    }

    @Test
    void shouldEscapeControlCharactersWhenAnErrorQuotesAnArgument() {
        assertThat(Invocation.start(home, "\u001b[2J").fails(2))
                .contains("'\\x1b[2J'")
                .doesNotContain("\u001b");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
    void shouldCompleteCommandsAndOptionsWhenBashLoadsTheScript() throws Exception {
        Path script = Files.writeString(
                home.resolve("completion"), Invocation.start(home, "completion").succeeds());
        String session = """
                source "$1"
                compopt() { :; } # the built-in works only while the user presses Tab
                try() {
                  COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); COMP_LINE="$*"
                  _complete_clusterjar; echo "${COMPREPLY[@]}"
                }
                try clusterjar parti
                try clusterjar crash --pow
                """;
        Process bash = new ProcessBuilder(
                        OptionalProgram.BASH.require().toString(), "-c", session, "bash", script.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8)).isEqualTo("partition\n--power-loss\n");
        assertThat(bash.waitFor()).isZero();
    }
}
