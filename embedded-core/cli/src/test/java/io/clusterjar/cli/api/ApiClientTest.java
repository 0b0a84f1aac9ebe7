package io.clusterjar.cli.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.cli.support.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiClientTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /v1/events?cursor=0 |                    | 60
            POST | /v1/faults          | {}                 | 150
            POST | /v1/reshard         | {}                 | 630
            POST | /v1/await           | {}                 | 90
            POST | /v1/await           | {"timeout":"5m"}   | 330
            POST | /v1/await           | {"timeout":"30d"}  | 90
            POST | /v1/await           | {"timeout":"soon"} | 90
            """)
    void shouldAddAMarginWhenItDerivesTheReadTimeout(String method, String path, String body, long seconds) {
        assertThat(ReadTimeouts.of(method, path, body)).hasSeconds(seconds);
    }

    @Test
    void shouldFailWhenTheServerNeverReplies() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            ApiClient api = new ApiClient(URI.create("http://127.0.0.1:" + silent.getLocalPort()), "token");

            assertThatThrownBy(() -> api.send("POST", "/v1/faults", "{}", Duration.ofMillis(20)))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContaining("is not responding");
        }
    }
}
