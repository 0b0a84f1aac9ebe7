package io.clusterjar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ActiveFault;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeState;
import io.clusterjar.Plane;
import io.clusterjar.ServerVersion;
import io.clusterjar.cli.api.Json;
import io.clusterjar.control.ControlServer;
import io.clusterjar.simulation.plan.FaultPlan;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the commands against a real control server, and checks their output and the state of the cluster. */
class RemoteCommandsTest {
    private final Path home;
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().replicas(1).recordRequests(true).start();
    private final ControlServer server = ControlServer.start(cluster);

    RemoteCommandsTest(@TempDir Path home) {
        this.home = home;
    }

    @AfterEach
    void close() {
        server.close();
        cluster.close();
    }

    @Test
    void shouldSuggestTheCorrectionWhenAnOptionNameIsMissing() {
        assertThat(run("chaos plan.txt").fails(2)).contains("use --file plan.txt");
        assertThat(run("inject latency node-1 200ms").fails(2)).contains("latency=200ms");
    }

    @Test
    void shouldShowNodesAndFaultsWhenStatusRuns() throws IOException {
        cluster.client().execute("SET", "b", "1");
        cluster.node("node-6").crash();

        assertThat(run("status").succeeds())
                .startsWith("redis-7.2 cluster: ")
                .containsPattern("NODE +ADDRESS +STATE +ROLE +KEYS +LAG +EPOCH +SLOTS +NOTES\n")
                .containsPattern("node-1 +" + cluster.node(0).address() + " +running +master +1 +- +1 +0-5460\n")
                .containsPattern("node-4 .* replica of node-1 ")
                .containsPattern("node-6 .* down ")
                .containsPattern("\n1 +crash ")
                .doesNotContain("null", "Split brain");
        JsonNode json = Json.parse(run("status --json").succeeds());
        assertThat(json.path("nodes")).hasSize(6);
        assertThat(json.path("faults")).hasSize(1);
    }

    @Test
    void shouldInjectAndHealFaultsWhenTheirCommandsRun() {
        assertThat(run("partition node-1,node-4 node-2 --one-way --planes bus").succeeds())
                .startsWith("Injected partition node-1,node-4 node-2 oneWay=true planes=bus")
                .endsWith("(fault 1)\n")
                .hasLineCount(1);
        ActiveFault partition = cluster.activeFaults().get(0);
        assertThat(partition.sideA()).containsExactly("node-1", "node-4");
        assertThat(partition.sideB()).containsExactly("node-2");
        assertThat(partition.isOneWay()).isTrue();
        assertThat(partition.planes()).containsExactly(Plane.BUS);

        run("pause " + cluster.node("node-5").address()).succeeds();
        run("crash node-6").succeeds();
        assertThat(cluster.node("node-5").state()).isEqualTo(NodeState.PAUSED);
        assertThat(cluster.node("node-6").state()).isEqualTo(NodeState.DOWN);
        assertThat(run("faults").succeeds()).containsSubsequence("FAULT", "partition", "pause", "crash");

        run("heal 1").succeeds();
        run("resume " + cluster.node("node-5").address()).succeeds();
        run("restart node-6 --server-version redis-7.4").succeeds();
        assertThat(cluster.activeFaults()).isEmpty();
        assertThat(cluster.node("node-6").version()).isEqualTo(ServerVersion.REDIS_7_4);
        assertThat(run("faults").succeeds()).isEqualTo("No active faults\n");
    }

    @Test
    void shouldPassEveryOptionWhenAShortFormInjectsAFault() {
        run("isolate node-1 node-2,node-3 --mode hold").succeeds();
        run("latency 1s node-1 node-4 --jitter 5ms --one-way").succeeds();
        run("pause node-4 --for 1h").succeeds();
        run("crash node-5 --power-loss").succeeds();

        assertThat(cluster.activeFaults())
                .extracting(ActiveFault::description)
                .containsExactly(
                        "isolate node-1,node-2,node-3 mode=hold",
                        "latency node-1 node-4 latency=1s jitter=5ms oneWay=true",
                        "pause node-4 duration=1h",
                        "crash node-5 powerLoss=true");
        assertThat(run("inject full-disk node-1,node-2").succeeds()).endsWith("(faults 5, 6)\n");
    }

    @Test
    void shouldListTheLostWritesWhenTheManualsSplitBrainRuns() {
        assertThat(run("client shop --with node-1").succeeds()).contains("addresses: 127.0.0.1:");
        run("isolate node-1").succeeds();
        assertThat(run("write shop --count 10").succeeds()).isEqualTo("shop: 10 acknowledged, 0 refused, 0 unknown\n");
        assertThat(run("await master-changed node-1 --slot 0 --fast-forward").succeeds())
                .endsWith("the master is node-4\n");
        assertThat(run("status").succeeds())
                .containsPattern("node-2 .*marks node-1 as FAIL")
                .contains("Split brain: node-1 and node-4 both claim 5461 slots");
        assertThat(run("heal node-2").fails(1)).contains("no active fault names 'node-2'");
        assertThat(run("heal node-1").succeeds()).startsWith("Healed ").hasLineCount(1);
        run("await converged --fast-forward").succeeds();

        assertThat(run("lost-writes").succeeds())
                .containsPattern("shop +node-1")
                .endsWith("10 lost writes\n");
        assertThat(cluster.node("node-1").master()).contains(cluster.node("node-4"));
        assertThat(run("events --no-follow").succeeds())
                .containsOnlyOnce("as FAIL")
                .containsOnlyOnce("is elected master");
        assertThat(run("events --no-follow --all").succeeds()).contains("(FAIL message)", "votes for node-4");

        run("reset").succeeds();
        assertThat(cluster.node("node-1").master()).isEmpty();
        assertThat(run("events --no-follow").succeeds()).hasLineCount(1).endsWith("reset\n");
    }

    @Test
    void shouldReportAndDeleteAClientWhenItsNameIsMisspelled() {
        run("client web").succeeds();
        assertThat(run("write wbe --count 1").succeeds())
                .startsWith("wbe: 1 acknowledged")
                .containsPattern("Created the new client wbe; the other clients are .*web");
        assertThat(run("client wbe --delete").succeeds()).isEqualTo("Deleted client wbe\n");
        assertThat(run("client wbe --delete").fails(1)).contains("no client", "web");
        assertThat(run("client web --delete --with node-1").fails(2)).contains("--with");
    }

    @Test
    void shouldNameTheNodeThatAnsweredWhenExecFollowsARedirect() {
        assertThat(run("exec node-1 -c -- SET foo 1").succeeds())
                .isEqualTo("-> Redirected to node-3 (MOVED 12182 "
                        + cluster.node("node-3").address() + ")\nOK\n");
        assertThat(run("exec node-3 -c -- GET foo").succeeds()).isEqualTo("\"1\"\n");
    }

    @Test
    void shouldShutANodeDownWhenStopRuns() {
        assertThat(run("stop node-4").succeeds()).isEqualTo("Stopped node-4\n");
        assertThat(cluster.node("node-4").isRunning()).isFalse();
        run("restart node-4").succeeds();
    }

    @Test
    void shouldExpireAKeyWhenTheClockAdvances() {
        run("clock freeze").succeeds();
        assertThat(run("exec node-1 -- SET b 1 EX 2").succeeds()).isEqualTo("OK\n");
        assertThat(run("clock").succeeds()).endsWith(", frozen\n");

        run("advance 3s").succeeds();

        assertThat(run("exec node-1 -- GET b").succeeds()).isEqualTo("(nil)\n");
    }

    @Test
    void shouldPassAKeyUnchangedWhenItHasSpecialCharacters() throws IOException {
        for (String key : List.of("caf\u00e9", "{user}:1", "\u65e5\u672c [a]|\"b\"\\")) {
            JsonNode owner =
                    Json.parse(run("api", "GET", "/v1/keys/owner?key=" + key).succeeds());

            assertThat(owner.path("key").asString()).isEqualTo(key);
            assertThat(owner.path("slot").asInt()).isEqualTo(EmbeddedCluster.slotOf(key));
        }
    }

    @Test
    void shouldSplitTheCommandWhenExecGetsALine() {
        run("exec", "node-1", "--line", "SET '{b} c' 1").succeeds();

        assertThat(run("exec", "node-1", "--line", "KEYS *").succeeds()).isEqualTo("1) \"{b} c\"\n");
        assertThat(run("exec node-1").fails(2)).contains("--line");
        assertThat(run("exec node-1 --line PING PING").fails(2)).contains("--line");
    }

    @Test
    void shouldMoveSlotsAndRolesWhenReshardAndFailoverRun() {
        cluster.client().execute("SET", "foo", "1");

        run("reshard --to node-2 --range 0-1,5").succeeds();
        assertThat(cluster.node("node-1").slots()).hasToString("[2-4, 6-5460]");
        assertThat(run("reshard --to node-2 --key foo").succeeds()).endsWith("1 key moved\n");
        assertThat(cluster.masterOf("foo").name()).isEqualTo("node-2");
        assertThat(run("failover node-5").succeeds()).contains("from node-2 to node-5");
        assertThat(cluster.node("node-5").master()).isEmpty();
    }

    @Test
    void shouldSelectTheFormatByExtensionWhenItWritesAFile() {
        cluster.clock().freeze(); // an export contains the time that has passed
        run("crash node-6").succeeds();
        Path page = home.resolve("run.html");
        Path lines = home.resolve("run.jsonl");
        Path test = home.resolve("RecordedTest.java");

        assertThat(run("timeline", "-o", page.toString()).succeeds()).isEqualTo("Wrote " + page + "\n");
        run("timeline", "-o", lines.toString()).succeeds();
        run("export-test", "-o", test.toString()).succeeds();

        assertThat(page).content(UTF_8).containsIgnoringCase("<!doctype html>");
        assertThat(lines).content(UTF_8).contains("\"crashed\"");
        assertThat(test)
                .content(UTF_8)
                .contains("class RecordedTest", ".crash(")
                .isEqualToNormalizingNewlines(run("export-test").succeeds());
        for (String name : new String[] {"SessionTest", "my-test", "class", "record", "Test"}) {
            Path named = home.resolve(name + ".java");
            run("export-test", "-o", named.toString()).succeeds();
            assertThat(named)
                    .content(UTF_8)
                    .contains("\nclass " + (name.equals("SessionTest") ? name : "RecordedTest") + " {");
        }
        assertThat(run("timeline --width 100").succeeds()).contains("crashed");
        assertThat(run("timeline", "-o", home.toString()).fails(1)).contains("cannot write " + home);
    }

    @Test
    void shouldEscapeControlCharactersWhenTheyComeFromTheDeployment() {
        String text = "a\u001b[2J\u009bb";
        cluster.timeline().note(text);
        run("exec", "node-1", "--", "SET", "b", text).succeeds();

        for (String line : List.of(
                "events --no-follow",
                "events --no-follow --json",
                "timeline",
                "timeline --format jsonl",
                "exec node-1 -- GET b",
                "api GET /v1/events?follow=false",
                "api GET /v1/actions")) {
            assertThat(run(line).succeeds()).as(line).contains("[2J").doesNotContain("\u001b", "\u009b");
        }
    }

    @Test
    void shouldExitWithTheMatchingCodeWhenTheServerRefuses() {
        assertThat(run("crash node-9").fails(1)).contains("node-9");
        assertThat(run("advance soon").fails(2)).contains("soon");
        assertThat(run("await down node-1 --timeout 1ms").fails(1)).containsIgnoringCase("timed out");
        assertThat(run("status --demo").fails(1)).containsIgnoringCase("demo");
        assertThat(run("api POST /v1/faults {").fails(2)).contains("JSON");
        assertThat(run("latency 1s node-1 ,").exitCode()).isNotZero();
        assertThat(cluster.activeFaults()).isEmpty();

        Invocation errorReply = run("exec node-1 -- GET foo");
        assertThat(errorReply.exitCode()).isEqualTo(1);
        assertThat(errorReply.out()).contains("MOVED 12182");
    }

    @Test
    void shouldNameItsOwnArgumentsWhenTheServerRefuses() {
        """
        isolate node-9                           | ENDPOINT "node-9" is not one of
        isolate `a`                              | ENDPOINT "`a`" is not one of
        isolate node-1 --mode soft               | --mode soft must be one of [hold, blackhole, reset]
        isolate node-1 --planes x                | --planes x must be one of
        partition node-1 node-1                  | C,D is invalid: node-1 is on both sides
        latency 200 node-1                       | DURATION
        pause node-1 --for 0s                    | --for 0s must be
        heal 99                                  | ID 99 is not an active fault
        restart node-1 --without-data --server-version redis-7.4 | --server-version cannot be combined with --without-data
        restart node-1 --server-version 1        | --server-version
        reshard --to node-4 --slots 1            | --to node-4 is a replica
        reshard --to node-1 --slots 1 --hold-at copied | --hold-at copied is a step of an atomic migration
        reshard --to node-1 --range 9-1          | --range is invalid
        clock speed 0                            | FACTOR 0.0 must be greater than 0
        advance 400d                             | DURATION 400d exceeds 365d
        await down                               | NODE is required
        await converged node-1                   | NODE does not apply to converged, which takes --timeout, --fast-forward
        await master-known --key k --slot 1      | --slot cannot be combined with --key
        await master-known --master-name m       | --master-name does not apply
        client shop --with node-9                | --with "node-9" is not one of
        client a.b                               | CLIENT "a.b" must be
        timeline --format html --width 90        | --width 90 requires --format text
        chaos standard --speed 0                 | --speed 0.0 must be
        inject crash node-9                      | FAULT "node-9" is not one of
        inject latency node-1 latency=5          | FAULT is invalid: latency=5 needs a unit
        inject isolate client(nobody)            | FAULT names the client "nobody", which does not exist
        chaos nonsense                           | PLAN is invalid
        api POST /v1/clock/advance {}            | duration is required
        """.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
            Invocation refused = run(row[0]);
            assertThat(refused.exitCode()).as(row[0]).isNotZero();
            assertThat(refused.err()).as(row[0]).startsWith("clusterjar: " + row[1]);
        });
        cluster.node("node-1").crash();
        assertThat(run("failover node-4").fails(1)).endsWith("use --force\n");
    }

    @Test
    void shouldStartShowAndStopAPlanWhenItsFileIsSavedInAnyEncoding() throws IOException {
        cluster.clock().freeze();
        assertThat(run("chaos").fails(1)).contains("No plan has been started");
        Path file = home.resolve("outage.plan");
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252")) {
            String mark = charset.startsWith("UTF") ? "\ufeff" : "";
            String plan = mark + "# caf\u00e9\r\n@1000+5000 pause node-4\r\n\r\n@2000+5000 pause node-5\r\n";
            Files.writeString(file, plan, Charset.forName(charset));

            assertThat(run("chaos", "--file", file.toString()).succeeds()).startsWith("Started chaos: ");
            cluster.clock().advance(Duration.ofSeconds(1));
            assertThat(cluster.node("node-4").state()).isEqualTo(NodeState.PAUSED);
            assertThat(FaultPlan.parse(run("chaos").succeeds()))
                    .isEqualTo(cluster.chaos().plan());
            assertThat(run("chaos standard").fails(1)).contains("Another plan is running");

            run("chaos --stop").succeeds();
            assertThat(cluster.activeFaults()).extracting(ActiveFault::kind).containsExactly(ActiveFault.Kind.FREEZE);
        }
        Files.writeString(file, "@1000+5000 pause node-4", Charset.forName("UTF-16LE"));
        assertThat(run("chaos", "--file", file.toString()).fails(2)).contains("without a byte order mark");
        assertThat(run("chaos").succeeds()).startsWith("# Ended");
        assertThat(run("chaos --stop").fails(1)).contains("No plan is running");
        Files.writeString(file, "# nothing\n");
        assertThat(run("chaos", "--file", file.toString()).fails(2)).contains("--file " + file + " has no step");
    }

    @Test
    void shouldPreferOptionsToTheEnvironmentWhenItConnects() {
        Map<String, String> noServer = Map.of("CLUSTERJAR_HOME", home.toString());

        assertThat(run("status --token wrong").fails(1)).contains("rejected the token", "CLUSTERJAR_TOKEN");
        assertThat(run("crash node-1 --token wrong").fails(1)).contains("rejected the token");
        assertThat(run("status", "--token", "a\nb").fails(2)).contains("printable ASCII");
        assertThat(run("status --name other").fails(1)).contains("no deployment named other");
        assertThat(Invocation.start(noServer, "status", "--url", server.uri().toString())
                        .fails(2))
                .contains("requires a token");
        assertThat(Invocation.start(
                                noServer, "status", "--url", server.consoleUri().toString())
                        .succeeds())
                .contains("node-1");
        assertThat(cluster.node("node-1").isRunning()).isTrue();
    }

    @Test
    void shouldFollowEventsUntilTheServerCloses() throws InterruptedException {
        try (Invocation events = run("events")) {
            cluster.node("node-6").crash();
            events.awaitOutput("crashed");

            server.close();
            events.exitCode();

            assertThat(events.err()).doesNotContain("\tat ");
            assertThat(run("status").fails(1)).contains("nothing listens at " + server.uri(), "clusterjar up");
        }
    }

    private Invocation run(String line) {
        return Invocation.start(Invocation.environment(home, server), line.split(" "));
    }

    private Invocation run(String command, String... args) {
        return Invocation.start(
                Invocation.environment(home, server),
                Stream.concat(Stream.of(command), Stream.of(args)).toArray(String[]::new));
    }
}
