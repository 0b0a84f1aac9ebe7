package io.clusterjar.sentinel.brain;

import io.clusterjar.protocol.RespValue;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Connects to monitored instances and sends them {@code PING}, {@code INFO}, hello messages and reconfiguration
 * commands.
 */
final class Contacts {
    private static final int MAX_PENDING_COMMANDS = 100;
    private static final long CLOSE_WATCH_MS = 1000;
    private static final int SHOWN_ID = 8;

    private final SentinelState state;
    private final BiConsumer<RedisInstance, String> onInfo;
    private final Consumer<String> onHello;

    Contacts(SentinelState state, BiConsumer<RedisInstance, String> onInfo, Consumer<String> onHello) {
        this.state = state;
        this.onInfo = onInfo;
        this.onHello = onHello;
    }

    // ---- connections

    /** Opens missing connections, at most once per ping period. */
    void reconnect(Instance instance) {
        InstanceLink link = instance.link;
        long nowMs = state.nowMs();
        if (!link.disconnected
                || instance.address.port() == 0
                || nowMs - link.lastReconnectMs < state.time(Name.PING_PERIOD)) {
            return;
        }
        link.lastReconnectMs = nowMs;
        if (link.commands == null) {
            findAgain(instance);
            if (instance.address.ip().isEmpty()) {
                return; // unresolved: an empty address would connect to the local host
            }
            link.pendingCommands = 0;
            link.commandsSinceMs = nowMs;
            link.commands = dial(instance, link::commandsEnded);
            introduce(instance, link.commands, "cmd");
            ping(instance);
        }
        if (instance instanceof RedisInstance && link.messages == null) {
            link.messagesSinceMs = nowMs;
            Wire wire = dial(instance, link::messagesEnded);
            link.messages = wire;
            introduce(instance, wire, "pubsub");
            wire.listen(
                    message -> heard(link, message),
                    instance.master().renamed("SUBSCRIBE"),
                    SentinelState.HELLO_CHANNEL);
        }
        link.disconnected = false;
    }

    private Wire dial(Instance instance, Runnable onEnd) {
        return state.actions.dial(instance.address.ip(), instance.address.port(), onEnd);
    }

    private void findAgain(Instance instance) {
        if (state.resolveHostnames) {
            InstanceAddress before = instance.address;
            String ip = state.resolve(before.hostname());
            if (ip != null) {
                instance.address = new InstanceAddress(before.hostname(), ip, before.port());
            }
        }
    }

    /** Authenticates and sets the client name. */
    private void introduce(Instance instance, Wire wire, String purpose) {
        List<String> login = loginFor(instance);
        if (!login.isEmpty()) {
            tell(instance.link, wire, login.toArray(String[]::new));
        }
        String name = "sentinel-" + state.id.substring(0, SHOWN_ID) + "-" + purpose;
        tell(instance.link, wire, instance.master().renamed("CLIENT"), "SETNAME", name);
    }

    List<String> loginFor(Instance instance) {
        MonitoredMaster master = instance.master();
        boolean redis = instance instanceof RedisInstance;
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

    private static void tell(InstanceLink link, Wire wire, String... words) {
        if (wire == link.messages) {
            link.pendingGreetings++;
            wire.send(reply -> link.pendingGreetings--, words);
        } else {
            link.pendingCommands++;
            wire.send(reply -> link.pendingCommands--, words);
        }
    }

    /** Handles a Pub/Sub message. This sentinel's own hello only counts as link activity. */
    private void heard(InstanceLink link, RespValue message) {
        link.lastMessageMs = state.nowMs();
        String text = Replies.message(message);
        if (text != null && !text.contains(state.id)) {
            onHello.accept(text);
        }
    }

    // ---- periodic commands

    void sendWhatIsDue(Instance instance) {
        InstanceLink link = instance.link;
        if (link.disconnected || link.pending() >= MAX_PENDING_COMMANDS * link.users) {
            return;
        }
        long nowMs = state.nowMs();
        if (instance instanceof RedisInstance redis
                && (redis.infoMs == 0 || nowMs - redis.infoMs > infoPeriodMs(redis))) {
            link.send(
                    redis,
                    reply -> {
                        String info = Replies.text(reply);
                        if (info != null) {
                            onInfo.accept(redis, info);
                        }
                    },
                    redis.master().renamed("INFO"));
        }
        long pingPeriodMs = Math.min(instance.downAfterMs, state.time(Name.PING_PERIOD));
        if (nowMs - link.lastReplyMs > pingPeriodMs && nowMs - link.lastPingMs > pingPeriodMs / 2) {
            ping(instance);
        }
        if (nowMs - instance.lastPublishMs > state.time(Name.PUBLISH_PERIOD)) {
            greet(instance);
        }
    }

    /**
     * Returns the {@code INFO} period. It is shorter for a replica whose master is down, failing over or disconnected.
     */
    private long infoPeriodMs(RedisInstance instance) {
        MonitoredMaster master = instance.master();
        boolean closely = instance != master
                && (master.objectivelyDown || master.failoverInProgress || instance.reportedLinkDown);
        return closely ? CLOSE_WATCH_MS : state.time(Name.INFO_PERIOD);
    }

    private void ping(Instance instance) {
        InstanceLink link = instance.link;
        link.send(instance, reply -> pinged(instance, reply), instance.master().renamed("PING"));
        link.lastPingMs = state.nowMs();
        if (link.unansweredSinceMs == 0) {
            link.unansweredSinceMs = link.lastPingMs;
        }
    }

    private void pinged(Instance instance, RespValue reply) {
        InstanceLink link = instance.link;
        String text = Replies.line(reply);
        if (text != null) {
            boolean pong = text.startsWith("PONG");
            if (pong || text.startsWith("LOADING") || text.startsWith("MASTERDOWN")) {
                link.lastValidReplyMs = state.nowMs();
                link.unansweredSinceMs = 0;
                if (pong && instance instanceof MonitoredMaster master) {
                    master.rebooted = false;
                }
            } else if (text.startsWith("BUSY") && instance.subjectivelyDown && !instance.scriptKillSent) {
                link.send(instance, ignored -> {}, instance.master().renamed("SCRIPT"), "KILL");
                instance.scriptKillSent = true;
            }
        }
        link.lastReplyMs = state.nowMs();
    }

    /** Publishes this sentinel's address and its master configuration through {@code instance}. */
    private void greet(Instance instance) {
        Wire wire = instance.link.commands;
        String ownHost = state.announceIp != null ? state.announceIp : wire == null ? null : wire.localHost();
        if (ownHost == null) {
            return;
        }
        MonitoredMaster master = instance.master();
        InstanceAddress address = master.currentAddress();
        Hello hello = new Hello(
                ownHost,
                state.announcePort != 0 ? state.announcePort : state.actions.ownPort(),
                state.id,
                state.currentEpoch,
                master.name,
                state.shown(address),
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
    void greetSoon(MonitoredMaster master) {
        long earlierMs = state.time(Name.PUBLISH_PERIOD) + 1;
        master.lastPublishMs -= earlierMs;
        master.sentinels.values().forEach(sentinel -> sentinel.lastPublishMs -= earlierMs);
        master.replicas.values().forEach(replica -> replica.lastPublishMs -= earlierMs);
    }

    // ---- reconfiguration

    /** Sends {@code SLAVEOF NO ONE} in the same transaction as {@link #follow}. */
    void promote(RedisInstance instance) {
        order(instance, "NO", "ONE");
    }

    /**
     * Sends {@code SLAVEOF}, rewrites the instance's configuration and disconnects its clients, so that they look up
     * the master again. The next {@code INFO} shows whether it succeeded.
     *
     * @return false if {@code instance} is the master under another name; nothing is sent
     */
    boolean follow(RedisInstance instance, InstanceAddress master) {
        if (instance.address.isAt(master)) {
            return false;
        }
        order(instance, state.shown(master), Integer.toString(master.port()));
        return true;
    }

    private void order(RedisInstance instance, String host, String port) {
        MonitoredMaster group = instance.master();
        InstanceLink link = instance.link;
        link.send(instance, ignored -> {}, group.renamed("MULTI"));
        link.send(instance, ignored -> {}, group.renamed("SLAVEOF"), host, port);
        link.send(instance, ignored -> {}, group.renamed("CONFIG"), "REWRITE");
        link.send(instance, ignored -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "normal");
        link.send(instance, ignored -> {}, group.renamed("CLIENT"), "KILL", "TYPE", "pubsub");
        link.send(instance, ignored -> {}, group.renamed("EXEC"));
    }
}
