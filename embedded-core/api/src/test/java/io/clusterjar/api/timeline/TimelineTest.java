package io.clusterjar.api.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.TimelineClient;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineTest {
    private static EmbeddedCluster stepped(long seed) {
        return EmbeddedCluster.builder().masters(3).replicas(1).startStepped(seed);
    }

    /** Isolates a master until it is replaced, then lets it rejoin as a replica. */
    private static void splitAndHeal(EmbeddedCluster cluster) {
        ClusterNode old = cluster.node(1);
        Fault cut = cluster.network().isolate(old);
        cluster.await().masterOfSlot(8000).isNot(old);
        cluster.clock().advance(Duration.ofSeconds(10));
        cut.close();
        cluster.await().converged();
    }

    @Test
    void shouldRecordAllEventsWhenAMasterIsIsolated() {
        try (EmbeddedCluster cluster = stepped(7)) {
            splitAndHeal(cluster);

            String json = cluster.timeline().jsonLines();

            assertThat(json.lines()).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
            assertThat(json)
                    .contains("\"kind\":\"fault-begun\"", "\"kind\":\"fault-ended\"", "isolate node-2")
                    .contains("\"kind\":\"suspected\",\"lane\":\"node-1\",\"other\":\"node-2\"")
                    .contains("\"other\":\"node-2\",\"byQuorum\":1")
                    .contains("\"kind\":\"vote-granted\"", "\"kind\":\"elected\"", "\"kind\":\"election-asked\"")
                    .contains("\"type\":\"auth-req\"", "\"type\":\"auth-ack\"", "\"type\":\"fail node-2\"")
                    .contains("\"kind\":\"link-down\"", "\"kind\":\"link-up\"")
                    .contains("\"kind\":\"drop\",\"lane\":\"node-2\"", "\"what\":\"bus ping\"")
                    .contains("\"kind\":\"packets\",\"lane\":\"node-1\",\"ping\":")
                    .containsPattern("\"kind\":\"role\",\"lane\":\"node-5\",\"master\":1,\"epoch\":[0-9]+")
                    .containsPattern("\"kind\":\"slots\",\"lane\":\"node-2\",\"count\":0");
        }
    }

    @Test
    void shouldWriteOneLinePerFaultWhenNodesDisksAndClocksFail() {
        try (EmbeddedCluster cluster = stepped(7)) {
            ClusterNode node = cluster.node(0);
            cluster.network().isolate(cluster.node(1));
            Fault crash = cluster.node(2).crash();
            cluster.node(3).pause();
            node.disk().full();
            node.disk().failFsync();
            node.disk().slow(Duration.ofMillis(10));
            node.clock().skew(Duration.ofSeconds(5));
            node.clock().drift(1.5);
            cluster.clock().advance(Duration.ofSeconds(1));
            crash.close();

            List<String> lines = cluster.timeline()
                    .jsonLines()
                    .lines()
                    .filter(line -> line.startsWith("{\"kind\":\"node-fault\""))
                    .toList();

            assertThat(lines).hasSize(7);
            assertThat(lines.get(0)).contains("\"faultId\":2", crash.description(), "\"ended\":", "[\"node-3\"]");
            assertThat(lines.subList(1, 7)).noneMatch(line -> line.contains("\"ended\":"));
            assertThat(lines.subList(2, 7)).allMatch(line -> line.endsWith("\"nodes\":[\"node-1\"]}"));
        }
    }

    @Test
    void shouldFormatTimesIndependentlyOfTheLocale() {
        Locale before = Locale.getDefault();
        try (EmbeddedCluster cluster = stepped(7)) {
            Locale.setDefault(Locale.ROOT);
            String output = cluster.timeline().ascii(120);

            Locale.setDefault(Locale.forLanguageTag("ar-EG")); // This locale has non-ASCII digits.

            assertThat(cluster.timeline().ascii(120)).isEqualTo(output).contains("00:00.");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void shouldBeTheSameTextWhenTheSeedIsTheSame() {
        String[] output = new String[2];
        for (int i = 0; i < output.length; i++) {
            try (EmbeddedCluster cluster = stepped(11)) {
                splitAndHeal(cluster);
                output[i] = cluster.timeline().jsonLines();
            }
        }

        assertThat(output[0]).isEqualTo(output[1]);
    }

    @Test
    void shouldShowRolesAndFaultsInColumnsWhenAskedForText() {
        try (EmbeddedCluster cluster = stepped(7)) {
            splitAndHeal(cluster);
            cluster.node(0).crash();
            cluster.timeline().violation("order 42 is lost", cluster.node(2));

            String text = cluster.timeline().ascii(120);

            assertThat(text.lines()).allMatch(line -> line.length() <= 120);
            assertThat(text)
                    .contains("            1 2 3 4 5 6\n")
                    .containsPattern("00:0\\d\\.\\d{3}  M M M r r r  1 +fault 1 begins: isolate node-2\\n")
                    .containsPattern("M M M r r r  1 +node-5: is elected master, epoch \\d+, 2 votes")
                    .containsPattern("M r M r M r +node-2: is a replica of node-5")
                    .containsPattern("\\. r M r M r +node-1: crashed")
                    .containsPattern("node-3: VIOLATION: order 42 is lost\n$");
        }
    }

    @Test
    void shouldListEventsThatRepeatWithinASecond() {
        try (EmbeddedCluster cluster = stepped(7)) {
            ClusterNode node = cluster.node(0);
            node.crash();
            node.restart();
            node.crash();
            cluster.node(1).pause();
            cluster.node(2).pause();
            cluster.node(1).resume();
            cluster.node(1).pause();

            String text = cluster.timeline().ascii(120);

            assertThat(text.lines().filter(line -> line.endsWith("node-1: crashed")))
                    .hasSize(2);
            assertThat(text.lines().filter(line -> line.endsWith("paused")))
                    .satisfiesExactly(
                            both -> assertThat(both).endsWith("node-2 node-3: paused"),
                            again -> assertThat(again).endsWith("node-2: paused"));
        }
    }

    @Test
    void shouldNotMergeEventsWithDifferentValues() {
        try (EmbeddedCluster cluster = stepped(7)) {
            cluster.node(0).clock().skew(Duration.ofHours(5));
            cluster.node(1).clock().skew(Duration.ofHours(-1));
            cluster.node(2).clock().skew(Duration.ofHours(-1));
            cluster.node(3).execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.clock().advance(Duration.ofMillis(10)); // Lets the next node learn the new epoch.
            cluster.node(4).execute("CLUSTER", "FAILOVER", "TAKEOVER");
            cluster.clock().advance(Duration.ofMillis(10));

            assertThat(cluster.timeline().ascii(120))
                    .containsPattern(" node-1: clock skewed by 18000000ms")
                    .containsPattern(" node-2 node-3: clock skewed by -3600000ms")
                    .containsPattern(
                            " node-4: is a master, epoch " + cluster.node(3).configEpoch())
                    .containsPattern(
                            " node-5: is a master, epoch " + cluster.node(4).configEpoch());
            assertThat(cluster.node(3).configEpoch())
                    .isNotEqualTo(cluster.node(4).configEpoch());
        }
    }

    @Test
    void shouldRecordClientOperations() {
        try (EmbeddedCluster cluster = stepped(1)) {
            TimelineClient client = cluster.timeline().client("z1");
            TimelineClient.Operation set = client.operation("SET a \"b\"");
            cluster.clock().advance(Duration.ofMillis(1500));
            set.unknown("timed out");
            client.note("gives up");

            assertThat(cluster.timeline().jsonLines())
                    .contains("{\"kind\":\"lane\",\"lane\":\"z1\",\"type\":\"client\"}")
                    .containsPattern("\"kind\":\"operation\",\"lane\":\"z1\",\"began\":\\d+,\"outcome\":2,"
                            + "\"operation\":\"SET a \\\\\"b\\\\\" -> timed out\"".replace(">", "\\\\u003e"))
                    .contains("\"kind\":\"note\",\"lane\":\"z1\",\"note\":\"gives up\"");
            assertThat(cluster.timeline().ascii(120))
                    .contains("z1: SET a \"b\" -> timed out (1500ms, outcome unknown)");
            assertThatThrownBy(() -> cluster.timeline().client("node-1"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("name=node-1");
        }
    }

    @Test
    void shouldRecordCommandsAndDropsOfASimulatedClient() {
        try (EmbeddedCluster cluster = stepped(1)) {
            SimulatedClient client = SimulatedClient.of(cluster, "c1");
            client.set("a", "b");
            Fault cut = cluster.network().partition(client.view(), cluster.masterOf("a"));
            assertThatThrownBy(() -> client.set("a", "c")).isInstanceOf(UnknownOutcomeException.class);
            cut.close();

            assertThat(cluster.timeline().jsonLines())
                    .containsPattern("\"kind\":\"operation\",\"lane\":\"c1\",\"began\":\\d+,\"outcome\":0,"
                            + "\"operation\":\"SET a b -.u003e OK\"")
                    .containsPattern("\"outcome\":2,\"operation\":\"SET a c -.u003e ")
                    .containsPattern("\"kind\":\"drop\",\"lane\":\"c1\",\"other\":\"node-3\",\"fault\":1,\"nth\":1,"
                            + "\"what\":\"client data\"");
        }
    }

    @Test
    void shouldRecordEveryHeldVote() {
        try (EmbeddedCluster cluster = stepped(3)) {
            HeldMessages votes =
                    cluster.network().messages(BusMessageType.FAILOVER_AUTH_ACK).hold();
            cluster.node(0).crash();
            cluster.clock().advance(Duration.ofSeconds(25));
            votes.close();

            List<String> drops = cluster.timeline()
                    .jsonLines()
                    .lines()
                    .filter(line -> line.contains("\"what\":\"bus auth-ack\""))
                    .toList();
            assertThat(drops).hasSize((int) votes.matched()).hasSizeGreaterThanOrEqualTo(2);
            assertThat(drops).allMatch(line -> line.contains("\"other\":\"node-4\",\"fault\":1,"));
        }
    }

    @Test
    void shouldRecordSendAndArrivalTimes() {
        try (EmbeddedCluster cluster = stepped(3)) {
            Fault slow = cluster.network().allLinks().latency(Duration.ofMillis(40));
            cluster.node(0).crash();
            cluster.await().masterOfSlot(0).isNot(cluster.node(0));
            slow.close();

            Matcher request = Pattern.compile(
                            "\"t\":(\\d+),\"kind\":\"message\",\"lane\":\"node-4\",\"other\":\"node-2\","
                                    + "\"sent\":(\\d+),\"epoch\":7,\"type\":\"auth-req\"")
                    .matcher(cluster.timeline().jsonLines());
            assertThat(request.find()).isTrue();
            assertThat(Long.parseLong(request.group(1)) - Long.parseLong(request.group(2)))
                    .isEqualTo(40_000_000);
        }
    }

    @Test
    void shouldBeClearedWhenTheDeploymentIsReset() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(0).start()) {
            cluster.node(1).crash();

            cluster.reset();

            assertThat(cluster.timeline().jsonLines())
                    .doesNotContain("crashed")
                    .containsPattern("\"kind\":\"role\",\"lane\":\"node-2\",\"master\":1");
        }
    }

    @Test
    void shouldWriteFilesWhenAsked(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = stepped(1)) {
            Path page = cluster.timeline().writeTo(directory.resolve("deep/run.html"));

            assertThat(page).isEqualTo(directory.resolve("deep/run.html"));
            assertThat(Files.readString(directory.resolve("deep/run.jsonl")))
                    .isEqualTo(cluster.timeline().jsonLines());
        }
    }

    @Test
    void shouldDocumentEveryEventKind() throws IOException {
        List<String> documented = Files.readAllLines(Path.of("src/main/java/io/clusterjar/Timeline.java")).stream()
                .map(line -> line.replaceFirst("^ *[*] *", "").strip().replaceAll(" +", " "))
                .toList();

        for (EventKind kind : EventKind.values()) {
            String text = kind.textField().isEmpty() ? "" : " " + kind.textField();
            String numbers = kind.numbers().stream().map(name -> " " + name).collect(Collectors.joining());
            assertThat(documented).contains(kind.label() + numbers + text);
        }
    }
}
