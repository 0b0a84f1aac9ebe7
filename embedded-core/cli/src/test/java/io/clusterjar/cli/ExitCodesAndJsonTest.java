package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.api.Json;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.JsonFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;

/** The commands of {@code clusterjar.jar} keep their exit codes and {@code --json} output. */
class ExitCodesAndJsonTest {
    private static final Path OUTPUT = Path.of("src/test/resources/json-fields.txt");
    private static final Path EDGE_OUTPUT = Path.of("src/test/resources/edge-json-fields.txt");

    /** The objects and arrays whose contents depend on the timing of a run. */
    private static final List<String> VARYING =
            List.of("events $.fields", "simulate $.coverage", "status $.nodes[].suspects");

    /** An exit code and a command line, which runs against one cluster. Add lines, but do not change them. */
    private static final String SESSION = """
            0 client shop --with node-1 --json
            0 isolate node-1 --json
            0 write shop --count 2 --json
            0 await master-changed node-1 --slot 0 --fast-forward --json
            0 status --json
            0 faults --json
            0 heal 1 --json
            0 await converged --fast-forward --json
            0 lost-writes --json
            0 events --no-follow --all --json
            0 reset --json
            0 write shop --start --json
            0 write shop --stop --json
            0 exec --json node-2 -- PING
            1 exec --json node-2 -- GET foo
            0 failover node-5 --json
            0 reshard --to node-1 --key foo --hold-at opened --json
            0 status --json
            0 heal --json
            0 partition node-1 node-2 --json
            0 latency 1ms node-3 --json
            0 pause node-4 --json
            0 resume node-4 --json
            0 crash node-6 --json
            0 restart node-6 --json
            0 clock freeze --json
            0 advance 1s --json
            0 clock --json
            0 timeline --format jsonl
            0 export-test
            0 api GET /v1/clock
            0 completion bash
            0 help status
            0 --version
            1 crash node-9
            1 status --token wrong
            1 await down node-1 --timeout 1ms
            2 advance soon
            2 status --no-such-option
            2 no-such-command
            2 edge
            2 up --port 0 --initial-data no-such-file
            0 down
            1 status
            """;

    private final JsonFields current = new JsonFields();

    @TempDir
    Path home;

    @Test
    void shouldKeepTheExitCodesAndJsonFields() throws Exception {
        try (Invocation up = run("up --port 0 --json")) {
            addValue("up $", up.awaitJson());
            for (String line : SESSION.lines().toList()) {
                addRun(Integer.parseInt(line.substring(0, 1)), line.substring(2));
            }
            assertThat(up.exitCode()).isZero();
        }
        try (Invocation up = run("up --port 0 --sentinel --tls --json")) {
            addValue("up $", up.awaitJson());
            addRun(0, "status --json");
            addRun(0, "chaos --json", "@1h+1s pause node-1");
            addRun(0, "chaos --json");
            addRun(0, "chaos --stop --json");
            addRun(0, "inject loss node-1 probability=0.1 --json");
            addRun(0, "stop node-2 --json");
        }
        for (String topology : List.of("--standalone", "--masters 1")) {
            try (Invocation up = run("up --port 0 --stable-endpoints 1s --json " + topology)) {
                addValue("up $", up.awaitJson());
                addRun(0, "status --json");
                addRun(0, "client shop --json");
            }
        }
        addRun(0, "simulate --standalone --seeds 1 --duration 1s --faults none --json");
        addRun(
                1,
                "simulate --seeds 1 --check no-lost-writes --node-timeout 1s --duration 5s --shrink-runs 1 --json",
                "--faults=@500+4000 cut node-1 rest",
                "-o=" + home);

        current.assertMatches(OUTPUT);
    }

    @Tag("slow")
    @Test
    void shouldKeepTheExitCodesAndJsonFieldsOfEdgeCommands() throws Exception {
        int port = FreePorts.consecutive(2);
        String address = "127.0.0.1:" + port;
        String second = "127.0.0.1:" + (port + 1);
        String member = "--member=" + address;
        String file = home.resolve("backup.rdb").toString();
        try (Invocation edge = run(
                "edge --replicas 0 --port " + port + " --peers " + address, "--directory=" + home.resolve("data"))) {
            edge.awaitOutput("all masters and replicas are in place").awaitOutput("the cluster is up");
            try (Jedis jedis = new Jedis("127.0.0.1", port, 60_000)) {
                jedis.set("price", "5");
            }
            addRun(0, "edge status --json", member);
            addRun(0, "edge backup --json", member, file);
            addRun(0, "edge backup --portable --json", member, file + ".portable");
            addRun(1, "edge restore --json", member, file);
            addRun(0, "edge restore --replace --json", member, file);
            try (Invocation joining = run(
                    "edge --replicas 0 --port " + (port + 1),
                    "--peers=" + address + "," + second,
                    "--directory=" + home.resolve("second"))) {
                joining.awaitOutput("the cluster is up"); // it has no slots, so the removal is quick
                addRun(0, "edge remove-machine --json", member, second);
            }
        }
        addRun(1, "edge status --json", member);
        addRun(1, "edge backup --json", member, file);
        addRun(1, "edge remove-machine --json", member, second);

        current.assertMatches(EDGE_OUTPUT);
    }

    private void addRun(int exitCode, String line, String... more) throws IOException {
        Invocation invocation = run(line, more);
        assertThat(invocation.exitCode())
                .as("exit code of '%s': %s", line, invocation.err())
                .isEqualTo(exitCode);
        if (line.contains("--json")) {
            String[] words = line.split(" ");
            String command = words[0].equals("edge") ? "edge " + words[1] : words[0];
            for (String json : invocation.out().lines().toList()) {
                addValue(command + " $", Json.parse(json));
            }
        }
    }

    private void addValue(String item, JsonNode value) {
        current.add(item, value.isNull() ? "" : value.getNodeType().name().toLowerCase(Locale.ROOT));
        if (VARYING.contains(item)) {
            return;
        }
        if (value.isArray()) {
            value.forEach(element -> addValue(item + "[]", element));
        } else {
            value.properties().forEach(field -> addValue(item + "." + field.getKey(), field.getValue()));
        }
    }

    private Invocation run(String line, String... more) {
        return Invocation.start(
                home, Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
    }
}
