package io.clusterjar.internal.launch;

import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ImportedFiles.Origins;
import io.clusterjar.engine.config.NodeLogin;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.DryRun;
import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.monitor.MonitoredInstance;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that replicas and sentinels can use the servers that they connect to. As in Redis, these links are subject
 * to ACL rules and renamed commands. A rejected link retries forever, so waiting for it could only time out. With the
 * user's files, it also verifies what only a failover needs. Used at a safepoint.
 */
public final class LinkVerifier {
    private static final String HELLO_CHANNEL = "__sentinel__:hello";
    private static final String PUBLISH_HELLO = "PUBLISH " + HELLO_CHANNEL + " message";

    private LinkVerifier() {}

    /** A link that its server rejects. The message names both sides, the error reply and the settings to change. */
    public static final class RejectedLinkException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        RejectedLinkException(String message) {
            super(message);
        }
    }

    /**
     * Verifies the links of all replicas and sentinels.
     *
     * @throws RejectedLinkException for the first link that is rejected
     */
    @SuppressWarnings("IfChainToSwitch") // A switch would load one more class at every start.
    public static void verify(List<ManagedNode> nodes) {
        boolean hasSentinels = false;
        for (ManagedNode node : nodes) {
            hasSentinels |= node.kind() == NodeDefinition.Kind.SENTINEL;
        }
        for (ManagedNode node : nodes) {
            if (node.isDown()) {
                continue;
            }
            if (node.kind() == NodeDefinition.Kind.SENTINEL) {
                verifySentinel(node, nodes);
            } else if (node.kind() == NodeDefinition.Kind.REDIS) {
                Optional<ManagedNode> master =
                        find(nodes, node.redisNode().view().master());
                if (master.isPresent()) {
                    verifyReplica(node, master.get(), hasSentinels);
                    requireUser(
                            master.get(),
                            "the replicas: +psync +replconf +ping",
                            link -> link.rejection("PSYNC", "?", "-1") == null || link.rejection("SYNC") == null);
                }
            } else if (node.kind() == NodeDefinition.Kind.PROCESS) {
                find(nodes, node.status().masterAddress().orElse(null))
                        .ifPresent(master -> verifyProcess(node, master));
            }
        }
        if (hasSentinels || (!nodes.isEmpty() && isInCluster(nodes.getFirst()))) {
            verifyOtherRoles(nodes, hasSentinels);
        }
    }

    /** After a failover, the node of each configuration file follows any other that can be promoted. */
    private static void verifyOtherRoles(List<ManagedNode> nodes, boolean hasSentinels) {
        Map<String, ManagedNode> byFiles = new LinkedHashMap<>();
        for (ManagedNode node : nodes) {
            if (node.kind() == NodeDefinition.Kind.REDIS && !node.isDown()) {
                byFiles.putIfAbsent(origins(node).configFiles(), node);
            }
        }
        for (ManagedNode replica : byFiles.values()) {
            for (ManagedNode master : byFiles.values()) {
                try {
                    if (replica != master
                            && (master.redisNode().view().master() == null
                                    || canBePromoted(master.definition().config()))) {
                        verifyReplica(replica, master, hasSentinels);
                    }
                } catch (RejectedLinkException e) {
                    throw new RejectedLinkException("After a failover, " + e.getMessage());
                }
            }
        }
    }

    /** Returns false for a replica that neither the sentinels nor the cluster ever promote. */
    public static boolean canBePromoted(ServerConfig config) {
        return config.flag(ConfigKey.CLUSTER_ENABLED)
                ? !config.flag(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER)
                : config.number(ConfigKey.REPLICA_PRIORITY) != 0;
    }

    /**
     * Verifies that an embedded node can replicate from {@code master}. A replica tolerates NOAUTH and NOPERM for its
     * PING, and falls back to SYNC if PSYNC fails.
     *
     * @throws RejectedLinkException if the master rejects the handshake
     */
    public static void verifyReplica(ManagedNode replica, ManagedNode master) {
        verifyReplica(replica, master, false);
    }

    private static void verifyReplica(ManagedNode replica, ManagedNode master, boolean isMonitored) {
        DryRun link = master.redisNode().inspector().dryRun();
        List<String> auth = NodeLogin.ofReplica(replica.redisNode().inspector().config());
        String loginError = link.login(auth);
        String command = "AUTH";
        String error = loginError;
        if (error == null) {
            command = "PING";
            error = link.rejection(command);
            error = error != null && error.startsWith("ERR") ? error : null;
        }
        if (error == null && link.rejection("SYNC") != null) {
            command = "PSYNC";
            error = link.rejection(command, "?", "-1");
        }
        if (error == null && isMonitored && hasFiles(master)) { // the sentinels would not learn the replica's port
            command = "REPLCONF";
            error = link.rejection(command, "listening-port", "0");
        }
        if (error != null) {
            throw new RejectedLink(RejectedLink.Kind.REPLICATION, replica, master, "", auth, loginError)
                    .exception(error, command);
        }
    }

    private static void verifyProcess(ManagedNode replica, ManagedNode master) {
        String error = ((RedisInstance) master.instance())
                .replicaRejection(replica.definition().config());
        if (error != null) {
            List<String> auth = NodeLogin.ofReplica(replica.definition().config());
            String loginError = auth.isEmpty() || error.startsWith("NOPERM") ? null : error;
            throw new RejectedLink(RejectedLink.Kind.REPLICATION, replica, master, "", auth, loginError)
                    .exception(error, "PSYNC");
        }
    }

    private static void verifySentinel(ManagedNode sentinel, List<ManagedNode> nodes) {
        SentinelStateMachine stateMachine = sentinel.sentinel().stateMachine();
        for (MonitoredMaster master : stateMachine.masters()) {
            List<MonitoredInstance> instances = new ArrayList<>(List.of(master));
            instances.addAll(master.replicas());
            instances.addAll(master.sentinels());
            Map<MonitoredInstance, ManagedNode> servers = new LinkedHashMap<>();
            for (MonitoredInstance instance : instances) {
                Address address =
                        new Address(instance.address().ip(), instance.address().port());
                find(nodes, address).ifPresent(server -> servers.put(instance, server));
            }
            boolean isAnnounced = master.sentinels().isEmpty();
            for (Map.Entry<MonitoredInstance, ManagedNode> each : servers.entrySet()) {
                isAnnounced = isAnnounced || acceptsHello(sentinel, each.getKey(), each.getValue());
            }
            for (Map.Entry<MonitoredInstance, ManagedNode> each : servers.entrySet()) {
                verifyMonitoring(sentinel, each.getKey(), each.getValue(), isAnnounced);
            }
        }
    }

    /** The sentinels find each other through any one node, because a master also replicates their messages. */
    private static boolean acceptsHello(ManagedNode sentinel, MonitoredInstance instance, ManagedNode server) {
        if (server.kind() == NodeDefinition.Kind.SENTINEL) {
            return false;
        }
        DryRun link = server.redisNode().inspector().dryRun();
        link.login(sentinel.sentinel().stateMachine().authCommand(instance));
        return rejection(link, instance.master(), PUBLISH_HELLO) == null;
    }

    /** A sentinel ignores a failed AUTH, so that error matters only if a command is rejected afterwards. */
    private static void verifyMonitoring(
            ManagedNode sentinel, MonitoredInstance instance, ManagedNode server, boolean isAnnounced) {
        boolean isPeer = server.kind() == NodeDefinition.Kind.SENTINEL;
        DryRun link = isPeer
                ? server.sentinel().dryRun()
                : server.redisNode().inspector().dryRun();
        MonitoredMaster master = instance.master();
        List<String> auth = sentinel.sentinel().stateMachine().authCommand(instance);
        String loginError = link.login(auth);
        boolean subscribes = needsSubscription(instance, server);
        List<String> requests = isPeer ? List.of("PING") : List.of("PING", "INFO");
        if (hasFiles(sentinel) || hasFiles(server)) {
            requests = isPeer
                    ? List.of("SENTINEL is-master-down-by-addr ip port epoch id")
                    : forFailover(link, master, subscribes, isAnnounced);
        }
        String renamed = origins(server).lines().get("rename-command subscribe");
        if (renamed != null && !isPeer && subscribes) {
            throw new RejectedLinkException(renamed + ": real sentinels receive no messages under another name,"
                    + " and never find each other. Do not rename or disable SUBSCRIBE");
        }
        for (String request : requests) {
            String error = rejection(link, master, request);
            if (error != null) {
                RejectedLink.Kind kind = isPeer ? RejectedLink.Kind.PEER : RejectedLink.Kind.MONITORING;
                throw new RejectedLink(kind, sentinel, server, master.name(), auth, loginError)
                        .exception(error, request.split(" ", -1));
            }
        }
        if (!isPeer) {
            requireUser(
                    server,
                    "the sentinels, which run " + String.join(", ", requests),
                    user -> forFailover(user, master, subscribes, isAnnounced).stream()
                            .allMatch(request -> rejection(user, master, request) == null));
        }
    }

    /**
     * Verifies that the ACL file itself has a suitable user, because a deployment adds one for a login whose file is not
     * loaded. The ACL file of an edge machine is for its clients only.
     */
    private static void requireUser(ManagedNode server, String purpose, Predicate<DryRun> suffices) {
        Origins origins = origins(server);
        if (origins.aclFile().isEmpty() || server.definition().config().edge().protectsData()) {
            return;
        }
        List<DryRun> users = server.redisNode()
                .inspector()
                .dryRun()
                .asEachUser(
                        name -> name.equals(Users.DEFAULT) || origins.lines().containsKey("user " + name));
        if (users.stream().noneMatch(suffices)) {
            throw new RejectedLinkException(origins.aclFile() + " has no enabled user with the permissions of "
                    + purpose + ". Real servers cannot fail over with this file. Add such a user");
        }
    }

    /** Returns the requests with which sentinels monitor a node, find each other and promote a replica. */
    private static List<String> forFailover(
            DryRun link, MonitoredMaster master, boolean subscribes, boolean isAnnounced) {
        List<String> requests = new ArrayList<>(List.of("PING", "INFO"));
        if (subscribes) {
            requests.add("SUBSCRIBE " + HELLO_CHANNEL);
        }
        if (!isAnnounced) {
            requests.add(PUBLISH_HELLO);
        }
        if (!master.replicas().isEmpty()) {
            requests.add("SLAVEOF NO ONE");
            if (rejection(link, master, "MULTI") == null) { // only in a transaction does one error discard the rest
                requests.addAll(List.of("CONFIG REWRITE", "CLIENT KILL TYPE normal", "EXEC"));
            }
        }
        return requests;
    }

    /** A sentinel does not promote a replica on which it has no subscription. */
    private static boolean needsSubscription(MonitoredInstance instance, ManagedNode server) {
        MonitoredMaster master = instance.master();
        return instance == master
                ? master.replicas().isEmpty() && !master.sentinels().isEmpty()
                : canBePromoted(server.definition().config());
    }

    private static @Nullable String rejection(DryRun link, MonitoredMaster master, String request) {
        String[] words = request.split(" ", -1);
        words[0] = master.renamed(words[0]);
        return link.rejection(words);
    }

    private static boolean isInCluster(ManagedNode node) {
        return node.definition().config().flag(ConfigKey.CLUSTER_ENABLED);
    }

    private static boolean hasFiles(ManagedNode server) {
        return !origins(server).lines().isEmpty();
    }

    private static Origins origins(ManagedNode server) {
        return server.definition().config().imported().origins();
    }

    private static Optional<ManagedNode> find(List<ManagedNode> nodes, @Nullable Address address) {
        for (ManagedNode node : nodes) {
            if (!node.isDown() && node.isAt(address)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }
}
