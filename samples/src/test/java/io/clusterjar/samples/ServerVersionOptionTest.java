package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerVersionOptionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serve --server-version 8                                      | --server-version=8 is not one of [redis-7.2,
            edge --server-version=8 box 127.0.0.1:1                       | --server-version=8 is not one of [redis-7.2,
            serve --server-version redis-8.8 --config availability-zone=a | is not a parameter of redis-8.8
            """)
    void shouldRefuseWhenTheVersionIsUnknownOrLacksAParameter(String commandLine, String message) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(output, true, StandardCharsets.UTF_8);

        int status = Main.run(commandLine.split(" "), printed, printed, new CountDownLatch(0));

        assertThat(status).isEqualTo(Main.USAGE);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains(message);
    }
}
