package io.clusterjar.engine.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.Tier;
import io.clusterjar.testing.replay.Replay;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each server profile with the replies that {@link SampleRecorder} recorded. Needs no real server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordedSamplesTest {
    /** The ACL categories whose commands the samples must cover. */
    private static final List<String> CATEGORIES =
            List.of("string bitmap hyperloglog hash list set sortedset geo stream array keyspace transaction pubsub"
                    .split(" ", -1));

    /** Patterns of the commands that have no successful reply in the samples, with the reasons. A null, an empty
     * reply or 0 does not count, because a handler that finds nothing returns it too.
     */
    private static final Map<String, String> NOT_SAMPLED = Map.of(
            ".*\\|help", "The reply is documentation.",
            "object|pubsub|xgroup|xinfo", "Only the subcommands can be executed.",
            "clusterscan|cluster.flushslot|trimslots", "It needs cluster mode.",
            "s?publish|pubsub.(shard)?channels|pubsub.numpat", "The only client cannot also be a subscriber in RESP2.",
            "migrate", "It needs a second server.",
            "pfselftest", "It takes seconds, and tests the server's own internals.");

    private final Map<RealServer, EmbeddedRedis> nodes = new EnumMap<>(RealServer.class);

    static List<RealServer> servers() {
        return Tier.select(List.of(RealServer.REDIS_8_8), SampleGroups.SERVERS);
    }

    @BeforeAll
    void start() {
        for (RealServer server : servers()) {
            nodes.put(
                    server,
                    EmbeddedRedis.builder()
                            .version(ServerVersion.valueOf(server.profileName()))
                            .seed(1)
                            .start());
            try (PipelinedClient client = new PipelinedClient(port(server))) {
                assertThat(Bytes.text(client.call("DEBUG SET-ACTIVE-EXPIRE 0"))).isEqualTo("+OK\r\n");
            }
        }
    }

    @AfterAll
    void stop() {
        nodes.values().forEach(EmbeddedRedis::close);
    }

    private int port(RealServer server) {
        return nodes.get(server).port();
    }

    @TestFactory
    Stream<DynamicContainer> shouldReplyAsRecorded() {
        return servers().stream()
                .map(server ->
                        dynamicContainer(server.name(), Replay.tests(port(server), SampleGroups.DIRECTORY, server)));
    }

    @ParameterizedTest
    @MethodSource("servers")
    @DisabledIfSystemProperty(named = "replay.files", matches = ".+")
    void shouldHaveASuccessfulReplyOfEachCommand(RealServer server) {
        Set<String> missing = commands(server);
        assertThat(missing).contains("get", "xinfo|stream");
        for (List<String> request : Replay.successfulRequests(SampleGroups.DIRECTORY, server)) {
            missing.remove(request.get(0).toLowerCase(Locale.ROOT));
            if (request.size() > 1) {
                missing.remove((request.get(0) + "|" + request.get(1)).toLowerCase(Locale.ROOT));
            }
        }
        missing.removeIf(command -> NOT_SAMPLED.keySet().stream().anyMatch(command::matches));
        assertThat(missing)
                .as("commands of %s without a successful reply; add templates and run SampleRecorder", server)
                .isEmpty();
    }

    private Set<String> commands(RealServer server) {
        Set<String> commands = new TreeSet<>();
        try (PipelinedClient client = new PipelinedClient(port(server))) {
            for (String category : CATEGORIES) {
                for (byte[] name : RespText.bulkStrings(client.call("COMMAND LIST FILTERBY ACLCAT " + category))) {
                    commands.add(Bytes.text(name));
                }
            }
        }
        return commands;
    }
}
