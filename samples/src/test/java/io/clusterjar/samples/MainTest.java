package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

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
            graduate a b                    | graduate takes at most one server binary
            scale                           | scale requires an output file
            scale a.html 10,x               | size=x must be an integer from 6 to 1000
            """)
    void shouldRefuseInOneLineWhenTheCommandLineIsWrong(String line, String message) {
        String[] args = line.isEmpty() ? new String[0] : line.split(" ");

        assertThat(run(args)).isEqualTo(Main.USAGE);

        assertThat(err.text()).startsWith("clusterjar: ").contains(message);
        assertThat(err.text().lines()).hasSize(1);
        assertThat(out.text()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "help", "scale --help"})
    void shouldListEverySampleInTheHelp(String line) {
        assertThat(run(line.split(" "))).isEqualTo(Main.OK);

        assertThat(out.text()).contains("graduate", "scale");
        assertThat(err.text()).isEmpty();
    }

    private int run(String... args) {
        return Main.run(args, out.stream(), err.stream());
    }
}
