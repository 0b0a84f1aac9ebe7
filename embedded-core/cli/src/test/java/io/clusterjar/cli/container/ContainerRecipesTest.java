package io.clusterjar.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.Main;
import io.clusterjar.cli.container.Recipe.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows each recipe of the manual's "Clients in a container" through a failover, with a client in another network
 * namespace. Redis 7.2 must meet the same expectations with the same settings.
 */
@Tag("slow")
class ContainerRecipesTest {
    private static final int TIMEOUT_MS = 1000;
    private static final int FIRST_NODE = 7000;
    private static final int FIRST_SENTINEL = 26379;
    private static final Pattern HOSTS =
            Pattern.compile("\\d+(\\.\\d+){3}|" + Pattern.quote(Recipe.FORWARDED_NAME) + "|localhost");

    @TempDir
    Path scratch;

    static List<Recipe> recipes() throws IOException {
        return Recipe.ofManual();
    }

    @Test
    void shouldHaveARecipeForEachTopologyAndNetwork() throws IOException {
        assertThat(recipes().stream().map(Recipe::toString).distinct()).hasSize(2 * Topology.values().length);
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void shouldServeTheContainerWhenUpFollowsTheRecipe(Recipe recipe) throws Exception {
        try (ContainerHost host = new ContainerHost(scratch)) {
            prepare(host, recipe);
            List<String> arguments = new ArrayList<>(recipe.arguments());
            if (recipe.topology() != Topology.STANDALONE) {
                arguments.addAll(List.of("--node-timeout", TIMEOUT_MS + "ms"));
            }
            if (recipe.topology() == Topology.SENTINEL) { // a split vote is retried after twice this time
                arguments.addAll(List.of("--sentinel-config", "failover-timeout=" + 2 * TIMEOUT_MS));
            }
            host.start(ContainerHost.java(Main.class, arguments));
            host.awaitLog("redis-cli"); // up prints a command to connect when it is ready

            follow(host, recipe);

            assertThat(host.log()).doesNotContainIgnoringCase("warning");
            if (recipe.topology() == Topology.STANDALONE) {
                host.run(ContainerHost.java(Main.class, List.of("failover", "node-1")));
                assertThat(host.call(recipe.host(), FIRST_NODE, "ROLE")).startsWith("master");
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("recipes")
    void shouldServeTheContainerWhenRedisFollowsTheRecipe(Recipe recipe) throws Exception {
        try (ContainerHost host = new ContainerHost(scratch)) {
            prepare(host, recipe);
            RealDeployment.start(host, recipe, nodes(recipe), sentinels(recipe), TIMEOUT_MS);

            follow(host, recipe);
        }
    }

    private static List<Integer> nodes(Recipe recipe) {
        return ports(FIRST_NODE, recipe.topology() == Topology.CLUSTER ? 6 : 2);
    }

    private static List<Integer> sentinels(Recipe recipe) {
        return ports(FIRST_SENTINEL, recipe.topology() == Topology.SENTINEL ? 3 : 0);
    }

    private static List<Integer> ports(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    private static void prepare(ContainerHost host, Recipe recipe) throws Exception {
        host.connect();
        if (recipe.host().equals(Recipe.FORWARDED_NAME)) {
            List<String> arguments = new ArrayList<>(List.of(Recipe.HOST_IP));
            Stream.concat(nodes(recipe).stream(), sentinels(recipe).stream())
                    .forEach(port -> arguments.add(port.toString()));
            host.start(ContainerHost.java(PortForwarder.class, arguments));
        }
    }

    private static void follow(ContainerHost host, Recipe recipe) throws Exception {
        switch (recipe.topology()) {
            case CLUSTER -> followCluster(host, recipe);
            case STANDALONE -> followStandalone(host, recipe);
            case SENTINEL -> followSentinel(host, recipe);
        }
    }

    /** The first node owns the key {@code b}. */
    private static void followCluster(ContainerHost host, Recipe recipe) throws Exception {
        String name = recipe.host();
        int seed = FIRST_NODE + 1;
        for (int port : nodes(recipe)) {
            host.await(name, port, "CLUSTER INFO", info -> info.contains("cluster_state:ok"));
            host.await(name, port, "CLUSTER SLOTS", slots -> slots.split("\\b[0-9a-f]{40}\\b", -1).length == 7);
            host.await(name, port, "INFO replication", ContainerRecipesTest::isLinked);
        }
        assertClusterHosts(host, recipe, nodes(recipe));
        assertThat(host.call(name, seed, "GET b")).isEqualTo("MOVED 3300 " + name + ":" + FIRST_NODE);
        assertThat(host.call(name, seed, "-c SET b kept")).isEqualTo("OK");

        host.call(name, FIRST_NODE, "SHUTDOWN NOSAVE"); // waits for the replica

        host.await(name, seed, "-c GET b", "kept"::equals);
        assertThat(host.call(name, seed, "GET b")).startsWith("MOVED 3300 " + name + ":");
        assertClusterHosts(host, recipe, nodes(recipe).subList(1, 6));
    }

    /** With a host name, replies also have the IP address, which clients do not use. */
    private static void assertClusterHosts(ContainerHost host, Recipe recipe, List<Integer> ports) throws Exception {
        String ip = recipe.host().equals(Recipe.HOST_IP) ? Recipe.HOST_IP : "127.0.0.1";
        for (int port : ports) {
            for (String command : List.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES")) {
                assertThat(hostsIn(host.call(recipe.host(), port, command)))
                        .as("%s at %s", command, port)
                        .containsOnly(recipe.host(), ip);
            }
            for (String command : List.of("ROLE", "INFO replication")) {
                assertThat(hostsIn(host.call(recipe.host(), port, command)))
                        .as("%s at %s", command, port)
                        .isSubsetOf(ip);
            }
        }
    }

    private static void followStandalone(ContainerHost host, Recipe recipe) throws Exception {
        assertReplicationHosts(host, recipe);
        assertThat(host.call(recipe.host(), FIRST_NODE, "SET b kept")).isEqualTo("OK");

        assertThat(host.call(recipe.host(), FIRST_NODE, "FAILOVER")).isEqualTo("OK");

        List<String> role = host.await(recipe.host(), FIRST_NODE, "ROLE", reply -> reply.contains("connected"))
                .lines()
                .toList();
        assertThat(host.call(role.get(1), Integer.parseInt(role.get(2)), "APPEND b !"))
                .isEqualTo("5");
        assertReplicationHosts(host, recipe);
    }

    private static void assertReplicationHosts(ContainerHost host, Recipe recipe) throws Exception {
        for (int port : nodes(recipe)) {
            assertThat(hostsIn(host.await(recipe.host(), port, "INFO replication", ContainerRecipesTest::isLinked)))
                    .containsExactly(recipe.host());
            assertThat(hostsIn(host.call(recipe.host(), port, "ROLE"))).containsExactly(recipe.host());
        }
    }

    private static void followSentinel(ContainerHost host, Recipe recipe) throws Exception {
        String name = recipe.host();
        assertReplicationHosts(host, recipe);
        for (int port : sentinels(recipe)) {
            host.await(name, port, "INFO sentinel", info -> info.contains("slaves=1,sentinels=3"));
        }
        assertSentinelHosts(host, recipe, FIRST_NODE);
        assertThat(host.call(name, FIRST_NODE, "SET b kept")).isEqualTo("OK");

        host.call(name, FIRST_NODE, "SHUTDOWN NOSAVE"); // waits for the replica

        assertSentinelHosts(host, recipe, FIRST_NODE + 1);
        assertThat(host.call(name, FIRST_NODE + 1, "APPEND b !")).isEqualTo("5");
    }

    private static void assertSentinelHosts(ContainerHost host, Recipe recipe, int master) throws Exception {
        String name = recipe.host();
        for (int port : sentinels(recipe)) {
            host.await(name, port, "INFO sentinel", info -> info.contains(":" + master + ","));
            assertThat(host.call(name, port, "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"))
                    .isEqualTo(name + "\n" + master);
            for (String subcommand : List.of("MASTER", "REPLICAS", "SENTINELS")) {
                assertThat(hostsIn(host.call(name, port, "SENTINEL " + subcommand + " mymaster")))
                        .as("SENTINEL %s at %s", subcommand, port)
                        .containsOnly(name);
            }
        }
    }

    private static boolean isLinked(String info) {
        return info.contains("state=online") || info.contains("master_link_status:up");
    }

    private static List<String> hostsIn(String reply) {
        return HOSTS.matcher(reply).results().map(MatchResult::group).toList();
    }
}
