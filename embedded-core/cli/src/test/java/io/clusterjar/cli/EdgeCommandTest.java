package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

class EdgeCommandTest {
    private static final String LOOPBACK = "127.0.0.1";

    @TempDir
    Path home;

    @Test
    void shouldKeepItsDataAndLogItsEventsWhenItIsRestarted() throws Exception {
        try (Invocation edge =
                        edge("data", Map.of(), "--name", "shop-1", "--config", "hz=20", "--config", "timeout=7");
                Jedis jedis = new Jedis(LOOPBACK, portOf(edge), 60_000)) {
            jedis.set("cart:42", "book");

            assertThat(jedis.configGet("hz", "timeout")).isEqualTo(Map.of("hz", "20", "timeout", "7"));
            edge.awaitOutput("Z INFO shop-1");
        }
        Invocation again = edge("data", Map.of());
        try (again;
                Jedis jedis = new Jedis(LOOPBACK, portOf(again), 60_000)) {
            assertThat(jedis.get("cart:42")).isEqualTo("book");
        }
        again.succeeds();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"--name=shop, 1", "--confirm-replies, 1", "--confirm-replies=false, 0"})
    void shouldFsyncBeforeItRepliesUnlessTheFlagIsFalse(String flag, long fsynced) throws Exception {
        try (Invocation edge = edge("data", Map.of(), flag, "--config", "appendfsync=no");
                Jedis jedis = new Jedis(LOOPBACK, portOf(edge), 60_000)) {
            jedis.set("cart:42", "book");

            assertThat(jedis.waitAOF(0, 0, 1).getKey()).isEqualTo(fsynced);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"--peers", "--replica-of", "--outbox", "--backup-directory", "--confirm-replies"})
    void shouldRefuseAFlagWhenItsValueIsEmpty(String flag) throws Exception {
        try (Invocation edge = edge("data", Map.of(), flag + "=")) {
            assertThat(edge.fails(2)).contains(flag + " is empty");
        }
        assertThat(home.resolve("data")).doesNotExist();
    }

    @Test
    void shouldTakeSecretsFromVariablesAndFilesAndNeverPrintThem() throws Exception {
        Path file = Files.writeString(home.resolve("password"), "central-secret\r\n");
        try (Invocation central = edge("central", Map.of("CLUSTERJAR_EDGE_PASSWORD", "central-secret"));
                Jedis writer = new Jedis(LOOPBACK, portOf(central), 60_000);
                Invocation shop = edge(
                        "shop",
                        Map.of("CLUSTERJAR_EDGE_REPLICA_OF_PASSWORD", "overridden-secret"),
                        "--replica-of=" + LOOPBACK + ":" + portOf(central),
                        "--replica-of-password-file=" + file);
                Jedis reader = new Jedis(LOOPBACK, portOf(shop), 60_000)) {
            assertThatThrownBy(() -> writer.get("price")).hasMessageContaining("NOAUTH");
            writer.auth("central-secret");
            writer.set("price", "5");
            while (writer.waitReplicas(1, 1000) == 0) {
                assertThat(shop.err()).isEmpty();
            }

            assertThat(reader.get("price")).isEqualTo("5");
            assertThat(central.out() + central.err() + shop.out()).doesNotContain("secret");
        }
    }

    @Tag("slow")
    @Test
    void shouldRestoreABackupButNeverOverDataUnlessAsked() throws Exception {
        Path backup = home.resolve("backup.rdb");
        try (Invocation old = edge("data", Map.of());
                Jedis jedis = new Jedis(LOOPBACK, portOf(old), 60_000)) {
            jedis.set("price", "5");
            jedis.save();
            Files.copy(home.resolve("data/node-1/dump.rdb"), backup);
            jedis.set("price", "6");
        }
        try (Invocation refused = edge("data", Map.of(), "--restore-from=" + backup)) {
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains("--restore-replacing");
        }
        try (Invocation edge = edge("data", Map.of(), "--restore-replacing=" + backup);
                Jedis jedis = new Jedis(LOOPBACK, portOf(edge), 60_000)) {
            assertThat(jedis.get("price")).isEqualTo("5");
        }
    }

    @Test
    @Tag("slow")
    void shouldAddAndRemoveMachinesThroughAMember() throws Exception {
        int port = FreePorts.consecutive(2);
        String first = LOOPBACK + ":" + port;
        String second = LOOPBACK + ":" + (port + 1);
        Map<String, String> login = Map.of("CLUSTERJAR_EDGE_PASSWORD", "secret");
        try (Invocation a = edge("a", login, "--port=" + port, "--replicas=0", "--peers=" + first);
                Jedis old = new Jedis(LOOPBACK, portOf(a), 60_000)) {
            a.awaitOutput("the cluster is up");
            old.auth("secret");
            assertThat(change("add-machine", second, first, "wrong").fails(1)).contains(first, "WRONGPASS");
            assertThat(change("add-machine", second, first, "secret").fails(1))
                    .contains("Cannot add the machine " + second);
            // Moving slots takes many seconds, so these commands name machines that need no move.
            assertThat(change("add-machine", first, first, "secret").succeeds()).startsWith("Added " + first);
            try (Invocation b = edge(
                    "b",
                    login,
                    "--port=" + (port + 1),
                    "--replicas=0",
                    "--peers=" + first + "," + second,
                    "--outbox=" + LOOPBACK + ":1",
                    "--outbox-stream=sales")) {
                b.awaitOutput("the cluster is up");
                assertThat(old.clusterNodes()).contains(second);

                assertThat(change("remove-machine", second, first, "secret").succeeds())
                        .startsWith("Removed " + second + ". Stop it");
                assertThat(old.clusterNodes()).doesNotContain(second);

                change("add-event", "item=tea", second, "secret").succeeds();
                assertThat(change("remove-machine", second, first, "secret").succeeds())
                        .contains("Removed " + second, "1 undelivered event.", "Keep it running")
                        .doesNotContain("Stop it");
                assertThat(change("remove-machine", second, first, "secret", "--json")
                                .succeeds())
                        .startsWith("{\"machine\":\"" + second + "\",\"outboxEvents\":1,\"warning\":\"Its outbox");
            }
            // The machine is down, and the rest of the site has no outbox.
            assertThat(change("remove-machine", second, first, "secret", "--json")
                            .succeeds())
                    .contains("\"outboxEvents\":0,\"warning\":null}");
        }
    }

    @Test
    @Tag("slow")
    void shouldServeEverySlotAfterAcceptingTheLossOfAMachine() throws Exception {
        int port = FreePorts.consecutive(2);
        String first = LOOPBACK + ":" + port;
        String peers = "--peers=" + first + "," + LOOPBACK + ":" + (port + 1);
        try (Invocation a = edge("a", Map.of(), "--port=" + port, "--replicas=0", peers);
                Jedis survivor = new Jedis(LOOPBACK, portOf(a), 60_000)) {
            try (Invocation b = edge("b", Map.of(), "--port=" + (port + 1), "--replicas=0", peers)) {
                b.awaitOutput("all masters and replicas are in place");
            }

            assertThat(Invocation.start(home, "edge", "accept-data-loss", "--member", first)
                            .succeeds())
                    .startsWith("Every slot is served");

            survivor.disconnect(); // the node has closed its connections
            assertThat(survivor.clusterNodes().lines())
                    .singleElement()
                    .asString()
                    .endsWith(" 0-16383");
        }
    }

    private Invocation change(String command, String peer, String member, String password, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("edge", command, peer, "--member", member));
        arguments.addAll(List.of(flags));
        return Invocation.start(
                Map.of("CLUSTERJAR_HOME", home.toString(), "CLUSTERJAR_EDGE_MEMBER_PASSWORD", password),
                arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            edge add-machine d:1                         | --member is required
            edge accept-data-loss                        | --member is required
            edge add-machine d:1 --member a              | --member=a must have the form HOST:PORT
            edge remove-machine --member a:1             | Missing required parameter: 'HOST:PORT'
            edge --password x remove-machine d:1         | --password does not apply to remove-machine
            """)
    void shouldExplainTheErrorWhenAChangeOfTheClusterIsInvalid(String line, String message) {
        assertThat(Invocation.start(home, line.split(" ")).fails(2)).contains(message);
    }

    @Tag("slow")
    @Test
    void shouldFailWhenTheDirectoryOrThePortIsInUse() throws Exception {
        try (Invocation first = edge("data", Map.of())) {
            String port = Integer.toString(portOf(first));

            assertThat(edge("data", Map.of()).fails(1))
                    .contains(home.resolve("data").toString());
            assertThat(edge("other", Map.of(), "--port", port).fails(1)).contains(port);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port 70000             | --port=70000 is not within 1 to 65535
            --replica-of central     | --replica-of=central must have the form HOST:PORT
            --config maxmemry=1      | did you mean maxmemory?
            --server-version redis-1 | --server-version
            --pasword=secret         | Did you mean --password?
            --pasword-file x         | Did you mean --password-file?
            """)
    void shouldNameTheFlagWhenItIsInvalid(String flags, String message) {
        try (Invocation edge = edge("data", Map.of(), flags.split(" "))) {
            assertThat(edge.fails(2)).contains(message).doesNotContain("secret");
        }
    }

    @Test
    void shouldRequireADirectoryAndAValueInAPasswordVariable() {
        assertThat(Invocation.start(home, "edge").fails(2)).contains("--directory is required");
        try (Invocation edge = edge("data", Map.of("CLUSTERJAR_EDGE_PASSWORD", ""))) {
            assertThat(edge.fails(2)).contains("CLUSTERJAR_EDGE_PASSWORD is empty");
        }
    }

    @Test
    void shouldExplainHowToAddChronicleWhenItIsMissing() {
        try (Invocation edge = edge("data", Map.of(), "--chronicle-entries=100", "--chronicle-average-bytes=10")) {
            assertThat(edge.fails(1)).contains("io.clusterjar:clusterjar-chronicle", Main.class.getName() + " edge");
        }
        assertThat(home.resolve("data")).doesNotExist();
    }

    @Test
    void shouldOfferEveryOptionOfTheTable() {
        String help = Invocation.start(home, "edge", "--help").succeeds();

        assertThat(EdgeOptions.ALL).allSatisfy(option -> assertThat(help).containsPattern(option.flag() + "[=\\s]"));
    }

    @Tag("slow")
    @Test
    void shouldExitForItsServiceManagerWhenItIsNotLive() throws Exception {
        try (Invocation edge = edge("data", Map.of(), "--name", "doomed")) {
            edge.awaitOutput("Ctrl-C");
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("clusterjar-doomed-supervisor"))
                    .forEach(Thread::interrupt);

            assertThat(edge.exitCode()).isEqualTo(1);
            assertThat(edge.err()).contains("only a new process can recover", "doomed-supervisor");
        }
    }

    private Invocation edge(String directory, Map<String, String> variables, String... flags) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("CLUSTERJAR_HOME", home.toString());
        List<String> args = new ArrayList<>(
                List.of("edge", "--directory", home.resolve(directory).toString()));
        args.addAll(List.of(flags));
        return Invocation.start(environment, args.toArray(String[]::new));
    }

    private static int portOf(Invocation edge) throws InterruptedException {
        Matcher address = Pattern.compile("Local clients connect to 127.0.0.1:(\\d+)")
                .matcher(edge.awaitOutput("Ctrl-C").out());
        assertThat(address.find()).as(edge.out()).isTrue();
        return Integer.parseInt(address.group(1));
    }
}
