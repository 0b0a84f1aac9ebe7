package io.clusterjar.control.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.WriteCounts;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Interferes with the demos, and compares their narration and verdict with the nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DemoInterferenceTest {
    /** The number of interferences, taken in turn, that follow each step. 19 runs every combination. */
    private static final int PER_STEP = Integer.getInteger("clusterjar.test.interferences", 6);

    /** How many of them run before the long tier. */
    private static final int SAMPLED_PER_STEP = 2;

    /** Phrases of the scripts, and what is true after a step with that phrase has gone as scripted. */
    private static final Map<String, Predicate<RedisDeployment>> CLAIMS = Map.of(
            "which replicates to node-5", nodes -> nodes.node("node-5").isLinkedTo(nodes.node("node-2")),
            "writes that it cannot replicate", DemoInterferenceTest::lags,
            "node-2 still accepts writes", DemoInterferenceTest::lags,
            "never received the last write", nodes -> !nodes.lostWrites().isEmpty(),
            "holds writes that no other node has", nodes -> !nodes.lostWrites().isEmpty(),
            "leaves one master of three",
                    nodes -> nodes.nodes().stream()
                                    .filter(node -> node.isRunning() && node.isMaster())
                                    .count()
                            == 1,
            "node-5 lags behind", DemoInterferenceTest::lags,
            "node-1 becomes the owner", nodes -> Interference.master(nodes).equals(Optional.of(nodes.node("node-1"))),
            "sentinels still name node-1", nodes -> !nodes.node("node-1").isRunning());

    private final ApiFixture api = new ApiFixture(EmbeddedRedis.builder().start());

    @AfterAll
    void close() {
        api.close();
    }

    static List<Arguments> everyStep() {
        List<Arguments> cases = new ArrayList<>();
        Interference[] all = Interference.values();
        int count = Tier.isLong() ? PER_STEP : SAMPLED_PER_STEP;
        int first = 0;
        for (Demo demo : Demo.all()) {
            for (int steps = 0; steps < demo.story().get().steps().size(); steps++) {
                for (int i = 0; i < count; i++) {
                    cases.add(Arguments.of(demo.name(), steps, all[(first + i) % all.length]));
                }
                first += PER_STEP;
            }
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("everyStep")
    void shouldAgreeWithTheNodesWhenTheViewerInterferesAfterAnyStep(String demo, int steps, Interference interference) {
        play(demo, steps, interference);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "split-brain | 3 | HEAL | ===~!----- | No acknowledged write was lost, out of 30.",
                "split-brain | 2 | WRITER | ========== | which expected only its own writes",
                "split-brain | 4 | RESET | ====!----- | No acknowledged write was lost, out of 0 since the reset.",
                "lost-write | 2 | HEAL | ==~~=~= | No acknowledged write was lost, out of 11.",
                "lost-write | 3 | CRASH_MASTER | ===!--- | 1 acknowledged write lost, out of 11. node-5 is a master"
            })
    void shouldMarkTheStepsWhenTheViewerLeavesTheScript(
            String demo, int steps, Interference interference, String outcomes, String verdict) {
        JsonNode status = play(demo, steps, interference);

        Map<String, String> symbols = Map.of("as-scripted", "=", "differed", "~", "failed", "!", "skipped", "-");
        assertThat(status.get("steps").findValuesAsString("outcome").stream()
                        .map(symbols::get)
                        .collect(Collectors.joining()))
                .as(status::toPrettyString)
                .isEqualTo(outcomes);
        assertThat(status.at("/verdict/text").asString()).contains(verdict);
    }

    private JsonNode play(String demo, int steps, Interference interference) {
        JsonNode status = api.put("/v1/demo", "{'name':'" + demo + "'}").ok();
        RedisDeployment nodes = api.session().demo().current().orElseThrow().deployment();
        for (int index = 0; status.get("verdict").isNull(); index++) {
            if (index == steps) {
                interference.apply(api, nodes);
            }
            status = api.post("/v1/demo/next", "{}").ok();
            // After an unexpected last step, the demo advances the clock until the nodes have settled.
            if (status.at("/verdict/asExpected").asBoolean(true)) {
                checkStep(nodes, status.get("steps"), index, demo + " " + steps + " " + interference);
            }
        }
        String context = demo + " " + steps + " " + interference + ": " + status.at("/verdict/text");
        checkVerdict(nodes, status, context);
        if (interference != Interference.FLUSH && interference != Interference.DELETE_CLIENT) {
            checkKeys(nodes, context);
        }
        return status;
    }

    private static void checkStep(RedisDeployment nodes, JsonNode steps, int index, String run) {
        JsonNode step = steps.get(index);
        String context = run + ": " + step.get("text") + " " + step.get("result");
        checkFacts(nodes, step.get("result").asString(), context);
        long narrated = sum(
                        "(\\d+) of \\d+ writes? acknowledged",
                        steps.findValuesAsString("result").toString())
                + sum("(\\d+) writes? outside the script", step.get("result").asString());
        assertThat(narrated).as(context).isEqualTo(acknowledged(nodes));
        if (step.get("outcome").asString().equals("as-scripted")) {
            CLAIMS.forEach((phrase, claim) -> {
                if (step.get("text").asString().contains(phrase)) {
                    assertThat(claim.test(nodes)).as(context).isTrue();
                }
            });
        }
    }

    private static void checkVerdict(RedisDeployment nodes, JsonNode status, String context) {
        String text = status.at("/verdict/text").asString();
        List<LostWrite> lost = nodes.lostWrites();
        assertThat(find("^(No|\\d+) acknowledged writes? (?:was )?lost, out of (\\d+)", text))
                .as(context)
                .map(counts -> counts.group(1) + "/" + counts.group(2))
                .containsExactly((lost.isEmpty() ? "No" : lost.size()) + "/" + acknowledged(nodes));
        for (MatchResult share : find("(node-\\d) acknowledged (?:all )?(\\d+)", text)) {
            assertThat(lost)
                    .as(context)
                    .filteredOn(write -> write.node().equals(share.group(1)))
                    .hasSize(Integer.parseInt(share.group(2)));
        }
        checkFacts(nodes, text, context);
        if (status.at("/verdict/asExpected").asBoolean()) {
            assertThat(status.get("steps").findValuesAsString("outcome"))
                    .as(context)
                    .containsOnly("as-scripted");
        } else {
            assertThat(text)
                    .as(context)
                    .contains(Interference.master(nodes)
                            .map(master -> master.name() + " is a master and has")
                            .orElse("No running master"));
        }
    }

    /** Checks the roles and key counts in a text. */
    private static void checkFacts(RedisDeployment nodes, String text, String context) {
        for (MatchResult fact : find("(node-\\d)(?: is a [\\w -]+? and)? has (\\d+) key", text)) {
            assertThat(keys(nodes, fact.group(1))).as(context).isEqualTo(Long.parseLong(fact.group(2)));
        }
        for (MatchResult fact : find("(node-\\d) is a (master|replica)", text)) {
            ClusterNode node = nodes.node(fact.group(1));
            assertThat(node.isRunning() && node.isMaster() == fact.group(2).equals("master"))
                    .as(context)
                    .isTrue();
        }
    }

    /** Checks the count of lost writes without the recording's analysis: every write has a key of its own. */
    private static void checkKeys(RedisDeployment nodes, String context) {
        if (nodes.isConverged()) {
            long stored = nodes.masters().stream()
                    .filter(ClusterNode::isRunning)
                    .mapToLong(master -> (Long) master.execute("DBSIZE"))
                    .sum();
            long kept = acknowledged(nodes) - nodes.lostWrites().size();
            long unanswered = nodes.writeCounts().stream()
                    .mapToLong(WriteCounts::unanswered)
                    .sum();
            assertThat(stored).as(context).isBetween(kept, kept + unanswered);
        }
    }

    private static long acknowledged(RedisDeployment nodes) {
        return nodes.writeCounts().stream().mapToLong(WriteCounts::acknowledged).sum();
    }

    private static boolean lags(RedisDeployment nodes) {
        ClusterNode replica = nodes.node("node-5");
        return !replica.isRunning() || replica.isMaster() || !nodes.isReplicated();
    }

    private static long keys(RedisDeployment nodes, String name) {
        return nodes.node(name).keyCount();
    }

    private static long sum(String regex, String text) {
        return find(regex, text).stream()
                .mapToLong(number -> Long.parseLong(number.group(1)))
                .sum();
    }

    private static List<MatchResult> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().toList();
    }
}
