package io.clusterjar.launch;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.DryRun;
import io.clusterjar.net.Address;
import io.clusterjar.node.RedisResident;
import io.clusterjar.sentinel.brain.Instance;
import io.clusterjar.sentinel.brain.MonitoredMaster;
import io.clusterjar.sentinel.brain.SentinelBrain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that replicas and sentinels can use the servers that they connect to. As in Redis, these links are subject
 * to ACL rules and renamed commands. A rejected link retries forever, so waiting for it could only time out. Used at a
 * safepoint.
 */
public final class LinkAccess {
    private static final String REPLICA_ADVICE =
            "Set masteruser and masterauth to a user with +psync +replconf +ping, and do not rename these commands";
    private static final String NODE_ADVICE =
            "Set sentinelConfig(\"auth-user\", ..) and sentinelConfig(\"auth-pass\", ..) to a user with the"
                    + " permissions that Sentinel needs, and do not disable its commands";
    private static final String PEER_ADVICE =
            "Set sentinelConfig(\"sentinel-user\", ..) and sentinelConfig(\"sentinel-pass\", ..) to a user of the"
                    + " sentinels, and rename PING and AUTH on the sentinels as on the nodes";

    private LinkAccess() {}

    /** A link that its server rejects. The message names both sides, the error reply and the settings to change. */
    public static final class RejectedLinkException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private RejectedLinkException(String message) {
            super(message);
        }
    }

    /**
     * Verifies the links of all replicas and sentinels.
     *
     * @throws RejectedLinkException for the first link that is rejected
     */
    public static void verify(List<Member> members) {
        for (Member member : members) {
            if (member.isDown()) {
                continue;
            }
            if (member.kind() == Place.Kind.SENTINEL) {
                verifySentinel(member, members);
            } else if (member.kind() == Place.Kind.REDIS) {
                find(members, member.node().master()).ifPresent(master -> verifyReplica(member, master));
            } else if (member.kind() == Place.Kind.PROCESS) {
                find(members, member.facts().masterAddress().orElse(null))
                        .ifPresent(master -> verifyProcess(member, master));
            }
        }
    }

    /**
     * Verifies that an embedded node can replicate from {@code master}.
     *
     * @throws RejectedLinkException if the master rejects the handshake
     */
    public static void verifyReplica(Member replica, Member master) {
        DryRun link = master.node().inside().dryRun();
        String error = link.login(masterLogin(replica.node().inside().config()));
        if (error == null) {
            error = handshakeError(link, replica.place().config().flag(ConfigKey.CLUSTER_ENABLED));
        }
        if (error != null) {
            throw rejected(replica.name() + " cannot replicate from " + master.name(), error, REPLICA_ADVICE);
        }
    }

    private static void verifyProcess(Member replica, Member master) {
        String error = ((RedisResident) master.resident()).replicaRejection();
        if (error != null) {
            throw rejected(replica.name() + " cannot replicate from " + master.name(), error, REPLICA_ADVICE);
        }
    }

    private static List<String> masterLogin(ServerConfig config) {
        String user = config.text(ConfigKey.MASTERUSER);
        String password = config.text(ConfigKey.MASTERAUTH);
        if (password.isEmpty()) {
            return List.of();
        }
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    /**
     * A replica tolerates NOAUTH and NOPERM for its PING, and falls back to SYNC if PSYNC fails. SYNC is not enough in
     * a cluster, which hides replicas without an offset from its clients.
     */
    private static @Nullable String handshakeError(DryRun link, boolean inCluster) {
        String ping = link.refusal("PING");
        if (ping != null && ping.startsWith("ERR")) {
            return ping;
        }
        String psync = link.refusal("PSYNC", "?", "-1");
        return inCluster || link.refusal("SYNC") != null ? psync : null;
    }

    private static void verifySentinel(Member sentinel, List<Member> members) {
        SentinelBrain brain = sentinel.sentinel().brain();
        for (MonitoredMaster master : brain.masters()) {
            List<Instance> instances = new ArrayList<>(List.of(master));
            instances.addAll(master.replicas());
            instances.addAll(master.sentinels());
            for (Instance instance : instances) {
                Address address =
                        new Address(instance.address().ip(), instance.address().port());
                find(members, address).ifPresent(server -> verifyMonitoring(sentinel, instance, server));
            }
        }
    }

    /** A sentinel ignores a failed AUTH, so that error matters only if a command is rejected afterwards. */
    private static void verifyMonitoring(Member sentinel, Instance instance, Member server) {
        boolean isPeer = server.kind() == Place.Kind.SENTINEL;
        DryRun link =
                isPeer ? server.sentinel().dryRun() : server.node().inside().dryRun();
        String loginError = link.login(sentinel.sentinel().brain().loginFor(instance));
        for (String command : isPeer ? List.of("PING") : List.of("PING", "INFO")) {
            String error = link.refusal(instance.master().renamed(command));
            if (error != null) {
                throw rejected(
                        sentinel.name() + " cannot monitor " + server.name(),
                        loginError == null ? error : loginError + "\", then \"" + error,
                        isPeer ? PEER_ADVICE : NODE_ADVICE);
            }
        }
    }

    private static Optional<Member> find(List<Member> members, @Nullable Address address) {
        return members.stream()
                .filter(member -> !member.isDown() && member.isAt(address))
                .findFirst();
    }

    private static RejectedLinkException rejected(String link, String error, String advice) {
        return new RejectedLinkException(link + ", which replies \"" + error + "\". " + advice);
    }
}
