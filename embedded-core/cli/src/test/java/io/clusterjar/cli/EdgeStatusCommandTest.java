package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.cli.api.Json;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The commands {@code edge status} and {@code edge add-event}. */
class EdgeStatusCommandTest {
    private static final String LOOPBACK = "127.0.0.1";

    @TempDir
    Path home;

    private Invocation run(int port, String line) {
        return Invocation.start(
                Map.of("CLUSTERJAR_HOME", home.toString(), "CLUSTERJAR_EDGE_MEMBER_PASSWORD", "secret"),
                ("edge " + line + " --member " + LOOPBACK + ":" + port).split(" "));
    }

    private JsonNode status(int port, int exitCode) throws IOException {
        Invocation status = run(port, "status --json");
        assertThat(status.exitCode()).as(status::out).isEqualTo(exitCode);
        return Json.parse(status.out());
    }

    @Test
    void shouldShowAMachineAndAddItsEvents() throws IOException, InterruptedException {
        int port;
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = EdgeRedis.builder(home.resolve("data"))
                        .name("shop-1")
                        .password("secret")
                        .outbox(Upstream.at(LOOPBACK, central.port()), "sales")
                        .start()) {
            port = edge.port();
            assertThat(run(port, "status").succeeds())
                    .startsWith(LOOPBACK + ":" + port + " shop-1: healthy, 0 events in the outbox\n")
                    .containsPattern("node-1 +port " + port + " +master +0 keys");
            assertThat(status(port, 0))
                    .hasToString(("{'state':'healthy','machines':[{'address':'127.0.0.1:PORT','name':'shop-1',"
                                    + "'state':'healthy','live':true,'ready':true,'outboxEvents':0,'reasons':[],"
                                    + "'reasonCodes':[],"
                                    + "'copies':[{'node':'node-1','port':PORT,'role':'master','slots':null,'keys':0,"
                                    + "'master':null,'linkUp':null,'lagBytes':null,'dataAgeMs':null}]}]}")
                            .replace('\'', '"')
                            .replace("PORT", "" + port));

            assertThat(run(port, "add-event item=a=b note=").succeeds()).startsWith("Added the event");

            assertThat(edge.outbox().awaitDelivery(Duration.ofMinutes(1))).isTrue();
            assertThat(central.node(0).execute("XRANGE", "sales", "-", "+"))
                    .asString()
                    .contains("[item, a=b, note, ]");
        }
        assertThat(status(port, 1).at("/machines/0/state").asString()).isEqualTo("unreachable");
        assertThat(status(port, 1).at("/machines/0/reasonCodes/0").asString()).isEqualTo("MACHINE_MISSING");
        assertThat(run(port, "add-event item=tea").fails(1)).contains("Cannot add the event at", "refused");
    }

    @Test
    @Tag("slow")
    void shouldShowEachMachineOfASiteAsItFormsAndLosesOne() throws IOException {
        int port = FreePorts.consecutive(9);
        String[] peers = IntStream.of(0, 3, 6)
                .mapToObj(offset -> LOOPBACK + ":" + (port + offset))
                .toArray(String[]::new);
        List<EdgeRedis> machines = new ArrayList<>();
        try {
            for (int i = 0; i < peers.length; i++) {
                machines.add(EdgeRedis.builder(home.resolve("machine-" + i))
                        .name("shop-" + i)
                        .port(port + 3 * i)
                        .password("secret")
                        .peers(peers)
                        .start());
                if (i == 0) {
                    assertThat(status(port, 4).findValuesAsString("state"))
                            .containsExactly("not-ready", "not-ready", "unreachable", "unreachable");
                }
            }
            EdgeHandles.deployment(machines.get(0)).await().untilAsserted(() -> {
                JsonNode site = status(port + 1, 0); // any node answers for its machine
                assertThat(site.findValuesAsString("address")).containsExactly(peers);
                assertThat(site.findValuesAsString("role"))
                        .containsOnly("master", "replica")
                        .hasSize(9);
                assertThat(site.findValues("lagBytes"))
                        .filteredOn(JsonNode::isNumber)
                        .hasSize(6);
                assertThat(site.findValues("slots")).allMatch(JsonNode::isString);
            });

            machines.get(2).close();

            EdgeHandles.deployment(machines.get(0)).await().untilAsserted(() -> {
                Invocation status = run(port, "status");
                assertThat(status.exitCode()).as(status::out).isEqualTo(3);
                assertThat(status.out()).contains("shop-0: degraded\n  ! ", peers[2] + ": unreachable\n  ! ");
            });
        } finally {
            machines.parallelStream().forEach(EdgeRedis::close);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edge status                          | --member is required
            edge --port 1 status --member a:1    | --port does not apply to status
            edge add-event --member a:1          | Missing required parameter: 'NAME=VALUE'
            edge add-event tea --member a:1      | the field 'tea' must have the form NAME=VALUE
            edge add-event a=1 a=2 --member a:1  | the field 'a' is given twice
            """)
    void shouldExplainTheErrorWhenTheCommandLineIsInvalid(String line, String message) {
        assertThat(Invocation.start(home, line.split(" ")).fails(2)).contains(message);
    }
}
