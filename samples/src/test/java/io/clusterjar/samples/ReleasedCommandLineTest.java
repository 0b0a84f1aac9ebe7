package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The released commands and options of the samples jar keep their names and defaults. */
class ReleasedCommandLineTest {
    private final CapturedOutput out = new CapturedOutput();
    private final CapturedOutput err = new CapturedOutput();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --tls                           | port           | 7000
            --tls                           | masters        | 3
            --tls                           | replicas       | 1
            --tls                           | tls            | true
            --port 7100                     | port           | 7100
            --port=7100                     | port           | 7100
            --masters 5                     | masters        | 5
            --replicas 2                    | replicas       | 2
            --standalone                    | standalone     | true
            --standalone                    | replicas       | 0
            --sentinel                      | sentinel       | [mymaster]
            --sentinel                      | sentinels      | 3
            --sentinel                      | sentinelPort   | 26379
            --sentinel a,b                  | sentinel       | [a, b]
            --sentinel --sentinels 5        | sentinels      | 5
            --sentinel --sentinel-port 5000 | sentinelPort   | 5000
            --twemproxy nutcracker.yml      | twemproxy      | nutcracker.yml
            --predixy predixy.conf          | predixy        | predixy.conf
            --config hz=5 --config save=    | config         | {hz=5, save=}
            --password secret               | password       | secret
            --directory data                | directory      | data
            --restart 20                    | restartSeconds | 20
            """)
    void shouldSetTheOptionWhenServeGetsAReleasedCommandLine(String line, String option, String value) {
        assertThat(ServeOptions.parse(List.of(line.split(" "))))
                .extracting(option)
                .hasToString(value);
    }

    /** Surplus arguments show that the command exists without running it. Each sample has a test that runs it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "split-brain",
                "failover",
                "sentinel",
                "resharding",
                "graduate",
                "scale",
                "timeline",
                "edge",
                "serve"
            })
    void shouldRejectOnlyTheArgumentsWhenAReleasedCommandGetsTooMany(String command) {
        assertThat(run(command, "a", "b", "c")).isEqualTo(2);
        assertThat(err.text()).startsWith("clusterjar: " + command + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help", "help", "serve -h", "serve --help"})
    void shouldPrintTheUsageWhenHelpIsRequested(String line) {
        assertThat(run(line.split(" "))).isZero();
        assertThat(out.text()).contains("java -jar clusterjar-samples.jar");
    }

    private int run(String... args) {
        return Main.run(args, out.stream(), err.stream(), new CountDownLatch(0));
    }
}
