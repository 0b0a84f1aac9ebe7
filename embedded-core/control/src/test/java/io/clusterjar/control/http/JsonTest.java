package io.clusterjar.control.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.control.ControlServer;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

class JsonTest {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Inner(
            @Nullable String omitted,
            @JsonProperty("default") double fallback) {}

    record Outer(
            @Nullable String zebra,
            @JsonUnwrapped Inner inner,
            @JsonIgnore Object ignored,
            Map<String, List<Instant>> times) {}

    /** Uses each part of the server that reads or writes JSON. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) throws IOException {
            try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                    ControlServer server = ControlServer.start(redis)) {
                send(server, "GET", "/v1/openapi.json", "");
                send(server, "GET", "/v1/state", "");
                send(server, "PUT", "/v1/clock", "{\"frozen\":true,\"speed\":2}");
                send(server, "PUT", "/v1/demo", "{\"name\":\"lost-write\"}");
                send(server, "POST", "/v1/demo/next", "{}");
            }
        }

        private static void send(ControlServer server, String method, String path, String body) throws IOException {
            var request = (HttpURLConnection) server.uri().resolve(path).toURL().openConnection(Proxy.NO_PROXY);
            request.setRequestMethod(method);
            request.setRequestProperty("Authorization", "Bearer " + server.token());
            if (!body.isEmpty()) {
                request.setRequestProperty("Content-Type", "application/json");
                request.setDoOutput(true);
                request.getOutputStream().write(body.getBytes(UTF_8));
            }
            try (InputStream response = request.getInputStream()) { // throws for an error status
                response.transferTo(System.out);
            }
        }
    }

    private final Outer outer = new Outer(null, new Inner(null, 2), this, Map.of("at", List.of(Instant.EPOCH)));

    @Test
    void shouldWriteTheFieldsOfARecordInDeclarationOrder() {
        assertThat(Json.write(outer))
                .isEqualTo("{\"zebra\":null,\"default\":2.0,\"times\":{\"at\":[\"1970-01-01T00:00:00Z\"]}}");
    }

    @Test
    void shouldLeaveOutNullFieldsWhenItWritesACommandLine() {
        assertThat(Json.cli("PUT", "/v1/x", outer)).contains("default").doesNotContain("zebra");
    }

    /** The introspector fails to initialize with the {@code jackson-annotations} of Spring Boot 3.5. */
    @Tag("slow")
    @Test
    void shouldCreateNoMapperWhenItServesRequests() throws Exception {
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-Xlog:class+load");
        Process process = OtherJvm.start(System.getProperty("java.home"), options, Program.class);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines()).anyMatch(line -> line.contains(JsonNode.class.getName() + " source:"));
        assertThat(output.lines().filter(line -> line.contains(JacksonAnnotationIntrospector.class.getName())))
                .isEmpty();
    }
}
