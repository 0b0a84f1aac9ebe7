package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final CapturedOutput out = new CapturedOutput();
    private final CapturedOutput err = new CapturedOutput();

    @ParameterizedTest(name = "[{0}]")
    @CsvSource(delimiter = '|', textBlock = """
            ''                              | missing command
            bogus                           | unknown command bogus
            failover fast                   | failover takes no options, but was given fast
            timeline                        | timeline requires one output file
            edge box-1                      | edge requires a directory and HOST:PORT
            edge box-1 10.0.0.1:70000       | edge requires a directory and HOST:PORT
            scale                           | scale requires an output file
            scale a.html 10,x               | size=x must be an integer from 6 to 1000
            serve 7000                      | serve has no option 7000; see --help
            serve --prot 7000               | serve has no option --prot; see --help
            serve --port                    | Missing required parameter for option '--port'
            serve --port abc                | '--port': 'abc' is not an int
            serve --port -1                 | --port=-1 must be at least 0
            serve --port 70000              | --port=70000 is not within 1 to 65535
            serve --port 55531              | --port=55536 is too high: the cluster bus port
            serve --standalone --port 65536 | --port=65536 is not within 1 to 65535
            serve --masters 0               | --masters=0 is not within 1 to 1000
            serve --masters 1001            | --masters=1001 is not within 1 to 1000
            serve --replicas -1             | --replicas=-1 is not within 0 to 1000
            serve --standalone --masters 2  | remove --masters
            serve --standalone=yes          | '--standalone': 'yes' is not a boolean
            serve --config maxmemory        | --config="maxmemory" must have the form "name=value"
            serve --config =1               | --config="=1" must have the form "name=value"
            serve --config maxmemry=1       | did you mean maxmemory?
            serve --config maxmemory=much   | maxmemory=much: argument must be a memory value
            serve --config port=7001        | use --port
            serve --config Requirepass=x    | use --password
            serve --config replicaof=x      | use --replicas
            serve --config dir=x            | use --directory
            """)
    void shouldRefuseInOneLineWhenTheCommandLineIsWrong(String line, String message) {
        String[] args = line.isEmpty() ? new String[0] : line.split(" ");

        assertThat(run(args)).isEqualTo(Main.USAGE);

        assertThat(err.text()).startsWith("clusterjar: ").contains(message);
        assertThat(err.text().lines()).hasSize(1);
        assertThat(out.text()).isEmpty();
    }

    @Test
    void shouldNameThePortWhenItIsTaken() throws IOException {
        int port = FreePorts.consecutive(3);
        try (ServerSocket taken = Ports.occupy(port + 1)) {
            int status = run("serve", "--port", "" + port, "--replicas", "0");

            assertThat(status).isEqualTo(Main.USAGE);
            assertThat(err.text()).startsWith("clusterjar: cannot listen on 127.0.0.1:" + taken.getLocalPort() + ": ");
            assertThat(err.text().lines()).hasSize(1);
            assertThat(Ports.areFree(port, 1))
                    .as("what was open already is closed")
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "help", "serve --help", "failover --help"})
    void shouldListEverySampleAndOptionInTheHelp(String line) {
        assertThat(run(line.split(" "))).isEqualTo(Main.OK);

        assertThat(out.text())
                .contains("split-brain", "failover", "resharding", "serve")
                .contains("--port", "--masters", "--replicas", "--standalone", "--config", "--password");
        assertThat(err.text()).isEmpty();
    }

    private int run(String... args) {
        return Main.run(args, out.stream(), err.stream(), new CountDownLatch(0));
    }
}
