package io.clusterjar.cli.container;

import io.clusterjar.cli.container.Recipe.Topology;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RedisCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts processes of Redis 7.2 with the settings of a recipe, and with the ports and roles that {@code up} gives. */
final class RealDeployment {
    private static final List<String> SENTINEL_OPTIONS =
            List.of("announce-ip", "resolve-hostnames", "announce-hostnames");

    private RealDeployment() {}

    static void start(ContainerHost host, Recipe recipe, List<Integer> nodes, List<Integer> sentinels, int timeoutMs)
            throws Exception {
        boolean cluster = recipe.topology() == Topology.CLUSTER;
        for (int port : nodes) {
            List<String> lines = new ArrayList<>(List.of("repl-diskless-sync-delay 0", "repl-ping-replica-period 1"));
            lines.addAll(recipe.directives("--config"));
            if (cluster) {
                lines.addAll(List.of("cluster-enabled yes", "cluster-node-timeout " + timeoutMs));
            } else if (port != nodes.get(0)) {
                lines.add("replicaof " + recipe.host() + " " + nodes.get(0));
            }
            startServer(host, port, lines);
            host.await(recipe.host(), port, "PING", "PONG"::equals);
        }
        if (cluster) {
            createCluster(host, recipe, nodes);
        } else { // a sentinel would otherwise find the replica only with its next INFO, ten seconds later
            host.await(recipe.host(), nodes.get(0), "INFO replication", info -> info.contains("state=online"));
        }
        for (int port : sentinels) {
            List<String> lines = new ArrayList<>();
            for (String line : recipe.directives("--sentinel-config")) {
                lines.add(SENTINEL_OPTIONS.contains(line.split(" ", 2)[0]) ? "sentinel " + line : line);
            }
            lines.add("sentinel monitor mymaster " + recipe.host() + " " + nodes.get(0) + " 2");
            lines.add("sentinel down-after-milliseconds mymaster " + timeoutMs);
            lines.add("sentinel failover-timeout mymaster " + 2 * timeoutMs);
            startServer(host, port, lines, "--sentinel");
        }
    }

    private static void createCluster(ContainerHost host, Recipe recipe, List<Integer> nodes) throws Exception {
        List<String> command = new ArrayList<>(List.of(RedisCli.binary(), "--cluster", "create"));
        String ip = recipe.host().equals(Recipe.HOST_IP) ? Recipe.HOST_IP : "127.0.0.1";
        nodes.forEach(port -> command.add(ip + ":" + port));
        command.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        host.run(command);
    }

    private static void startServer(ContainerHost host, int port, List<String> directives, String... options)
            throws IOException {
        Path directory = Files.createDirectory(host.scratch().resolve("server-" + port));
        List<String> lines =
                new ArrayList<>(List.of("port " + port, "bind 127.0.0.1", "dir \"" + directory + "\"", "save \"\""));
        lines.addAll(directives);
        List<String> command = new ArrayList<>(List.of(
                RealRedis.require(RealServer.REDIS_7_2).toString(),
                Files.write(directory.resolve("server.conf"), lines).toString()));
        command.addAll(List.of(options));
        host.start(command);
    }
}
