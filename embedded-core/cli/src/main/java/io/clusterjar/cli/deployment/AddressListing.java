package io.clusterjar.cli.deployment;

import static java.util.Objects.requireNonNull;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import io.clusterjar.SlotRange;
import io.clusterjar.StableEndpoint;
import io.clusterjar.frameworks.DeploymentMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the servers of a deployment that has just started, and how to connect to it. */
public final class AddressListing {
    private AddressListing() {}

    /** Returns the Redis nodes, then the sentinels, then the proxies. */
    public static List<ServerNode> servers(RedisDeployment deployment) {
        return requireNonNull(deployment, "deployment").servers().stream()
                .sorted(Comparator.comparingInt(server -> switch (server) {
                    case ClusterNode _ -> 0;
                    case SentinelNode _ -> 1;
                    case ProxyNode _ -> 2;
                }))
                .toList();
    }

    /** Returns what a server does, such as {@code master of slots 0-5460}. A proxy is described by its name. */
    public static String role(ServerNode server) {
        return switch (requireNonNull(server, "server")) {
            case ClusterNode node -> nodeRole(node);
            case SentinelNode _ -> "sentinel";
            case ProxyNode proxy -> proxy.name();
        };
    }

    private static String nodeRole(ClusterNode node) {
        Optional<ClusterNode> master = node.master();
        if (master.isPresent()) {
            return "replica of " + master.get().address();
        }
        return switch (DeploymentMode.of(node.deployment())) {
            case CLUSTER ->
                "master of slots "
                        + node.slots().stream().map(SlotRange::toString).collect(Collectors.joining(" "));
            case STANDALONE -> "master";
            case SENTINEL -> "master " + namesOf(node, (EmbeddedSentinel) node.deployment());
        };
    }

    private static String namesOf(ClusterNode master, EmbeddedSentinel redis) {
        return redis.masterNames().stream()
                .filter(name -> redis.masterNamed(name) == master)
                .collect(Collectors.joining(" "));
    }

    /**
     * Returns a {@code redis-cli} command for the proxy, the first stable endpoint, the first sentinel or the first node.
     *
     * @param login whether the command asks for the password
     */
    public static String redisCli(RedisDeployment deployment, boolean login) {
        List<ServerNode> servers = servers(deployment);
        ServerNode last = servers.getLast();
        ServerNode target = last instanceof ProxyNode
                ? last
                : servers.stream()
                        .filter(SentinelNode.class::isInstance)
                        .findFirst()
                        .orElse(servers.getFirst());
        List<StableEndpoint> endpoints = deployment.stableEndpoints();
        int port = target instanceof ClusterNode && !endpoints.isEmpty()
                ? endpoints.getFirst().port()
                : target.port();
        return redisCli(deployment, target, port, login);
    }

    /**
     * Returns a {@code redis-cli} command for one server.
     *
     * @param login whether the command asks for the password
     */
    public static String redisCli(RedisDeployment deployment, ServerNode target, boolean login) {
        requireNonNull(deployment, "deployment");
        requireNonNull(target, "target");
        return redisCli(deployment, target, target.port(), login);
    }

    private static String redisCli(RedisDeployment deployment, ServerNode target, int port, boolean login) {
        StringBuilder command = new StringBuilder("redis-cli");
        if (deployment.usesTls()) {
            command.append(" --tls --cacert ").append(deployment.tls().caCertificate());
        }
        if (DeploymentMode.of(deployment) == DeploymentMode.CLUSTER && !(target instanceof ProxyNode)) {
            command.append(" -c");
        }
        command.append(" -p ").append(port);
        if (login && target instanceof ClusterNode && !deployment.username().isEmpty()) {
            // The deployment's own user may be a generated one, with a random password.
            command.append(" --user NAME");
        }
        return command.append(login ? " --askpass" : "").toString();
    }
}
