package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealSentinel;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.SentinelWaits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and the three sentinels of {@code link-faults-sentinel.txt}. {@code PROCESS} has no sentinels, so real ones
 * run beside it and reach the nodes through the relay, as clients.
 */
final class LinkFaultSentinels extends LinkFaultReplication {
    private static final int SENTINELS = 3;
    private static final String PASSWORD = "current";
    private static final long WATCH_LINKS_INTERVAL_MS = 70;

    /** Sends a {@code SENTINEL} subcommand, and returns the strings of its reply. An error reply throws. */
    private interface Sentinel {
        List<String> call(String arguments);
    }

    private final List<Sentinel> sentinels = new ArrayList<>();
    private final List<RealSentinel> processes = new ArrayList<>();

    private LinkFaultSentinels(RedisDeployment deployment) {
        super(deployment);
    }

    static LinkFaultDeployment embedded(ServerVersion version, long seed) {
        EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .version(version)
                .replicas(REPLICAS)
                .sentinels(SENTINELS)
                .config(SETTINGS)
                .password(PASSWORD)
                .startStepped(seed);
        LinkFaultSentinels group = new LinkFaultSentinels(redis);
        for (SentinelNode sentinel : redis.sentinels()) {
            group.sentinels.add(
                    arguments -> strings(sentinel.execute(words(arguments))).toList());
        }
        group.configure();
        return group;
    }

    static LinkFaultDeployment real(ServerVersion version) {
        EmbeddedRedis redis =
                builder(version).password(PASSWORD).engine(NodeEngine.PROCESS).start();
        LinkFaultSentinels group = new LinkFaultSentinels(redis);
        try {
            group.startProcesses(RealServer.valueOf(version.name()), redis.port());
            group.configure();
            return group;
        } catch (RuntimeException | AssertionError e) {
            group.close();
            throw e;
        }
    }

    private void startProcesses(RealServer server, int masterPort) {
        for (int i = 0; i < SENTINELS; i++) {
            RealSentinel process = RealSentinel.start(server);
            processes.add(process);
            Sentinel sentinel = arguments -> call(process, arguments);
            sentinels.add(sentinel);
            sentinel.call("DEBUG tilt-trigger 100000"); // a stall of the machine must not suspend the sentinel
            sentinel.call("MONITOR mymaster 127.0.0.1 " + masterPort + " 2");
            sentinel.call("SET mymaster auth-pass " + PASSWORD);
        }
        for (RealSentinel process : processes) {
            try (RespClient client = process.connect()) {
                SentinelWaits.awaitGroup(client, REPLICAS, SENTINELS - 1);
            }
        }
    }

    /**
     * Only the first sentinel can reach its quorum, so no vote is split. The others confirm a failure later, so it has
     * noticed all nodes that failed together before it starts a failover.
     */
    private void configure() {
        for (int i = 0; i < SENTINELS; i++) {
            sentinels.get(i).call("DEBUG info-period 1000");
            sentinels.get(i).call("SET mymaster quorum " + (i == 0 ? 2 : SENTINELS + 1));
            sentinels.get(i).call("SET mymaster down-after-milliseconds " + (i == 0 ? 2000 : 3500));
        }
    }

    private static List<String> call(RealSentinel process, String arguments) {
        try (RespClient client = process.connect()) {
            String reply = client.call(words(arguments));
            assertThat(reply).as(arguments).doesNotStartWith("-");
            return Stream.of(RespText.bulkStrings(Bytes.latin1(reply)))
                    .map(Bytes::text)
                    .toList();
        }
    }

    private static String[] words(String arguments) {
        return ("SENTINEL " + arguments).split(" ", -1);
    }

    private static Stream<String> strings(@Nullable Object reply) {
        if (reply instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .flatMap(entry -> Stream.concat(strings(entry.getKey()), strings(entry.getValue())));
        }
        return reply instanceof Collection<?> elements
                ? elements.stream().flatMap(LinkFaultSentinels::strings)
                : Stream.of(String.valueOf(reply));
    }

    @Override
    void act(List<String> words, List<String> lines) {
        switch (words.get(0)) {
            case "set" -> sentinel(words.get(1)).call("SET mymaster " + words.get(2) + " " + words.get(3));
            case "watch-links" -> lines.add(words.get(1) + " " + watchLinks(sentinel(words.get(1))));
            default -> super.act(words, lines);
        }
    }

    private Sentinel sentinel(String name) {
        return sentinels.get(Integer.parseInt(name.substring(1)));
    }

    /** A sentinel reconnects every second, and clears the flag until that connection fails too. */
    private String watchLinks(Sentinel sentinel) {
        Map<String, Integer> balance = new TreeMap<>();
        for (long ms = 0; ms < WATCH_MS; ms += WATCH_LINKS_INTERVAL_MS) {
            for (String subcommand : List.of("MASTER", "REPLICAS")) {
                flags(sentinel, subcommand)
                        .forEach((node, flags) ->
                                balance.merge(node, flags.contains("disconnected") ? 1 : -1, Integer::sum));
            }
            elapse(WATCH_LINKS_INTERVAL_MS);
        }
        balance.values().removeIf(sum -> sum <= 0);
        return "disconnected from " + balance.keySet();
    }

    @Override
    List<String> observe() {
        Map<String, String> views = new LinkedHashMap<>();
        for (int i = 0; i < SENTINELS; i++) {
            views.put("S" + i, view(sentinels.get(i), "MASTER") + " < " + view(sentinels.get(i), "REPLICAS"));
        }
        return Stream.concat(super.observe().stream(), lines(views).stream()).toList();
    }

    private String view(Sentinel sentinel, String subcommand) {
        return flags(sentinel, subcommand).entrySet().stream()
                .map(node -> node.getKey() + (node.getValue().contains("s_down") ? "?" : ""))
                .collect(Collectors.joining(" "));
    }

    /** Returns the flags of the master or of the replicas, by the number of the node. */
    private Map<String, String> flags(Sentinel sentinel, String subcommand) {
        Map<String, String> flags = new TreeMap<>();
        List<String> fields = sentinel.call(subcommand + " mymaster");
        String node = "";
        for (int i = 0; i < fields.size(); i += 2) {
            if (fields.get(i).equals("port")) {
                node = indexOf(fields.get(i + 1));
            } else if (fields.get(i).equals("flags")) {
                flags.put(node, fields.get(i + 1));
            }
        }
        return flags;
    }

    @Override
    public void close() {
        try {
            processes.forEach(RealSentinel::close);
        } finally {
            super.close();
        }
    }
}
