package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Connects to monitored instances and sends them {@code PING}, {@code INFO}, hello messages and reconfiguration
 * commands.
 */
final class LinkManager {
    private static final int MAX_PENDING_COMMANDS = 100;
    private static final long FAST_INFO_PERIOD_MS = 1000;
    private static final int ID_PREFIX_LENGTH = 8;

    private final SentinelState state;
    private final BiConsumer<MonitoredServer, String> onInfo;
    private final Consumer<String> onHello;

    LinkManager(SentinelState state, BiConsumer<MonitoredServer, String> onInfo, Consumer<String> onHello) {
        this.state = state;
        this.onInfo = onInfo;
        this.onHello = onHello;
    }

    // ---- connections

    /** Opens missing connections, at most once per ping period. */
    void reconnect(MonitoredInstance instance) {
        InstanceLink link = instance.link;
        long nowMs = state.nowMs();
        if (!link.disconnected
                || instance.address.port() == 0
                || nowMs - link.lastReconnectMs < state.time(Timing.PING_PERIOD)) {
            return;
        }
        link.lastReconnectMs = nowMs;
        if (link.commands == null) {
            resolveAgain(instance);
            if (instance.address.ip().isEmpty()) {
                return; // unresolved: an empty address would connect to the local host
            }
            link.pendingCommands = 0;
            link.commandsSinceMs = nowMs;
            link.commands = connect(instance, link::onCommandsClosed);
            handshake(instance, link.commands, "cmd");
            ping(instance);
        }
        if (instance instanceof MonitoredServer && link.pubSub == null) {
            link.pubSubSinceMs = nowMs;
            SentinelConnection connection = connect(instance, link::onPubSubClosed);
            link.pubSub = connection;
            handshake(instance, connection, "pubsub");
            connection.subscribe(
                    message -> onMessage(link, message),
                    instance.master().renamed("SUBSCRIBE"),
                    SentinelState.HELLO_CHANNEL);
        }
        link.disconnected = false;
    }

    private SentinelConnection connect(MonitoredInstance instance, Runnable onClose) {
        return state.actions.connect(instance.address.ip(), instance.address.port(), onClose);
    }

    private void resolveAgain(MonitoredInstance instance) {
        if (state.resolveHostnames) {
            InstanceAddress previous = instance.address;
            String ip = state.resolve(previous.hostname());
            if (ip != null) {
                instance.address = new InstanceAddress(previous.hostname(), ip, previous.port());
            }
        }
    }

    /** Authenticates and sets the client name. */
    private void handshake(MonitoredInstance instance, SentinelConnection connection, String purpose) {
        List<String> login = authCommand(instance);
        if (!login.isEmpty()) {
            sendIgnoringReply(instance.link, connection, login.toArray(String[]::new));
        }
        String name = "sentinel-" + state.id.substring(0, ID_PREFIX_LENGTH) + "-" + purpose;
        sendIgnoringReply(instance.link, connection, instance.master().renamed("CLIENT"), "SETNAME", name);
    }

    List<String> authCommand(MonitoredInstance instance) {
        MonitoredMaster master = instance.master();
        boolean redis = instance instanceof MonitoredServer;
        String password = redis ? master.authPass : state.sentinelPass;
        String user = redis ? master.authUser : state.sentinelUser;
        if (!redis && password == null && !state.actions.ownPassword().isEmpty()) {
            password = state.actions.ownPassword(); // assume that all sentinels share one requirepass
            user = null;
        }
        if (password == null) {
            return List.of();
        }
        String auth = master.renamed("AUTH");
        return user == null ? List.of(auth, password) : List.of(auth, user, password);
    }

    private static void sendIgnoringReply(InstanceLink link, SentinelConnection connection, String... args) {
        if (connection == link.pubSub) {
            link.pendingHandshakes++;
            connection.send(_ -> link.pendingHandshakes--, args);
        } else {
            link.pendingCommands++;
            connection.send(_ -> link.pendingCommands--, args);
        }
    }

    /** Handles a Pub/Sub message. This sentinel's own hello only counts as link activity. */
    private void onMessage(InstanceLink link, RespValue message) {
        if (message instanceof RespValue.ErrorReply error && error.text().startsWith("NOAUTH")) {
            link.closePubSub(); // the instance is "disconnected" until the next attempt
            return;
        }
        link.lastMessageMs = state.nowMs();
        String text = SentinelReplies.pubSubPayload(message);
        if (text != null && !text.contains(state.id)) {
            onHello.accept(text);
        }
    }

    // ---- periodic commands

    void sendPeriodicCommands(MonitoredInstance instance) {
        InstanceLink link = instance.link;
        if (link.disconnected || link.pending() >= MAX_PENDING_COMMANDS * link.refCount) {
            return;
        }
        long nowMs = state.nowMs();
        if (instance instanceof MonitoredServer redis
                && (redis.infoMs == 0 || nowMs - redis.infoMs > infoPeriodMs(redis))) {
            link.send(
                    redis,
                    reply -> {
                        String info = SentinelReplies.bulkText(reply);
                        if (info != null) {
                            onInfo.accept(redis, info);
                        }
                    },
                    redis.master().renamed("INFO"));
        }
        long pingPeriodMs = Math.min(instance.downAfterMs, state.time(Timing.PING_PERIOD));
        if (nowMs - link.lastReplyMs > pingPeriodMs && nowMs - link.lastPingMs > pingPeriodMs / 2) {
            ping(instance);
        }
        // A paused master would postpone PUBLISH, and with it the command that ends the pause.
        boolean paused = instance instanceof MonitoredMaster master
                && master.coordinated
                && master.state.compareTo(FailoverState.RECONF_SLAVES) < 0;
        if (!paused && nowMs - instance.lastPublishMs > state.time(Timing.PUBLISH_PERIOD)) {
            sendHello(instance);
        }
    }

    /**
     * Returns the {@code INFO} period. It is shorter for a replica whose master is down, failing over or disconnected.
     */
    private long infoPeriodMs(MonitoredServer instance) {
        MonitoredMaster master = instance.master();
        boolean fast = instance != master
                && (master.objectivelyDown || master.failoverInProgress || instance.reportedLinkDown);
        return fast ? FAST_INFO_PERIOD_MS : state.time(Timing.INFO_PERIOD);
    }

    private void ping(MonitoredInstance instance) {
        InstanceLink link = instance.link;
        link.send(
                instance,
                reply -> onPingReply(instance, reply),
                instance.master().renamed("PING"));
        link.lastPingMs = state.nowMs();
        if (link.pingPendingSinceMs == 0) {
            link.pingPendingSinceMs = link.lastPingMs;
        }
    }

    private void onPingReply(MonitoredInstance instance, RespValue reply) {
        InstanceLink link = instance.link;
        String text = SentinelReplies.statusOrError(reply);
        if (text != null) {
            boolean pong = text.startsWith("PONG");
            if (pong || text.startsWith("LOADING") || text.startsWith("MASTERDOWN")) {
                link.lastValidReplyMs = state.nowMs();
                link.pingPendingSinceMs = 0;
                if (pong && instance instanceof MonitoredMaster master) {
                    master.rebooted = false;
                }
            } else if (text.startsWith("BUSY") && instance.subjectivelyDown && !instance.scriptKillSent) {
                link.send(instance, _ -> {}, instance.master().renamed("SCRIPT"), "KILL");
                instance.scriptKillSent = true;
            }
        }
        link.lastReplyMs = state.nowMs();
    }

    /** Publishes this sentinel's address and its master configuration through {@code instance}. */
    private void sendHello(MonitoredInstance instance) {
        SentinelConnection connection = instance.link.commands;
        String ownHost =
                state.announceIp != null ? state.announceIp : connection == null ? null : connection.localHost();
        if (ownHost == null) {
            return;
        }
        MonitoredMaster master = instance.master();
        InstanceAddress address = master.currentAddress();
        HelloMessage hello = new HelloMessage(
                ownHost,
                state.announcePort != 0 ? state.announcePort : state.actions.ownPort(),
                state.id,
                state.currentEpoch,
                master.name,
                state.announcedHost(address),
                address.port(),
                master.configEpoch);
        instance.link.send(
                instance,
                reply -> {
                    if (!(reply instanceof RespValue.ErrorReply)) {
                        instance.lastPublishMs = state.nowMs();
                    }
                },
                master.renamed("PUBLISH"),
                SentinelState.HELLO_CHANNEL,
                hello.toString());
    }

    /** Makes the next hello due immediately for {@code master}, its replicas and its sentinels. */
    void forceHello(MonitoredMaster master) {
        long earlierMs = state.time(Timing.PUBLISH_PERIOD) + 1;
        master.lastPublishMs -= earlierMs;
        master.sentinels.values().forEach(sentinel -> sentinel.lastPublishMs -= earlierMs);
        master.replicas.values().forEach(replica -> replica.lastPublishMs -= earlierMs);
    }

    // ---- reconfiguration

    /** Sends {@code SLAVEOF NO ONE} in the same transaction as {@link #replicateFrom}. */
    void promote(MonitoredServer instance) {
        sendReplicaOf(instance, "NO", "ONE");
    }

    /**
     * Sends {@code SLAVEOF}, rewrites the instance's configuration and disconnects its clients, so that they look up
     * the master again. The next {@code INFO} shows whether it succeeded.
     *
     * @return false if {@code instance} is the master under another name; nothing is sent
     */
    boolean replicateFrom(MonitoredServer instance, InstanceAddress master) {
        if (instance.address.hasSameIpAndPort(master)) {
            return false;
        }
        sendReplicaOf(instance, state.announcedHost(master), Integer.toString(master.port()));
        return true;
    }

    private void sendReplicaOf(MonitoredServer instance, String host, String port) {
        MonitoredMaster group = instance.master();
        InstanceLink link = instance.link;
        link.send(instance, _ -> {}, group.renamed("MULTI"));
        link.send(instance, _ -> {}, group.renamed("SLAVEOF"), host, port);
        link.send(instance, _ -> {}, group.renamed("CONFIG"), "REWRITE");
        link.send(instance, _ -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "normal");
        link.send(instance, _ -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "pubsub");
        link.send(instance, _ -> {}, group.renamed("EXEC"));
    }

    /** Makes a live master pause its writes and swap roles with {@code replica} once that has caught up. */
    void handOver(MonitoredMaster master, KnownReplica replica, long timeoutMs) {
        InstanceLink link = master.link;
        String timeout = Long.toString(timeoutMs);
        String host = state.announcedHost(replica.address);
        String port = Integer.toString(replica.address.port());
        link.send(master, _ -> {}, master.renamed("MULTI"));
        link.send(master, _ -> {}, master.renamed("CLIENT"), "PAUSE", timeout, "WRITE");
        link.send(master, _ -> {}, master.renamed("FAILOVER"), "TO", host, port, "TIMEOUT", timeout);
        link.send(master, _ -> {}, master.renamed("EXEC"));
    }

    /** Saves the new role of one side of a handover, disconnects its clients and ends the pause. */
    void finishHandover(MonitoredServer instance) {
        MonitoredMaster group = instance.master();
        InstanceLink link = instance.link;
        link.send(instance, _ -> {}, group.renamed("MULTI"));
        link.send(instance, _ -> {}, group.renamed("CONFIG"), "REWRITE");
        link.send(instance, _ -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "normal");
        link.send(instance, _ -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "pubsub");
        link.send(instance, _ -> {}, group.renamed("CLIENT"), "UNPAUSE");
        link.send(instance, _ -> {}, group.renamed("EXEC"));
    }
}
