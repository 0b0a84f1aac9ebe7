package io.clusterjar.frameworks.recovery;

import io.clusterjar.frameworks.Reflected;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The recovery of one connection of Lettuce. It ends the reconnect delay, after which Lettuce resends its commands and
 * subscribes again. It never closes a silent channel, because the cleanup has already reset the half-open sockets.
 *
 * <p>Lettuce keeps a connection after a command timeout, so pops can queue on it. The server ends them until a PING
 * behind them returns.
 */
final class LettuceConnection {
    /** A channel that is silent for longer is in a blocking command that the cleanup cannot end. */
    private static final long PING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration EVENT_LOOP_TIMEOUT = Duration.ofSeconds(5);

    /** Enough to try each node of a cluster. More failures mean that the server is gone or rejects the login. */
    private static final int MAX_RECONNECTS = 100;

    private final Reflected connection;
    private final Reflected endpoint;
    private Set<Integer> nodePorts = Set.of();
    private Set<Integer> replicaPorts = Set.of();
    private @Nullable Future<?> ping;
    private long pingSentNs;
    private int reconnects;

    /** True after a disconnect or an abandoned command, which have delayed the following commands. */
    private boolean isLate;

    /** The blocking command that delays the PING. */
    private @Nullable LettuceCommand blocker;

    private @Nullable LettuceCommand lastFailed;

    LettuceConnection(Reflected connection) {
        this.connection = connection;
        Reflected writer = connection.call("getChannelWriter");
        while (!writer.isA("DefaultEndpoint")) {
            writer = writer.field("delegate", "writer", "defaultWriter");
        }
        endpoint = writer;
    }

    /** Makes {@link #advance} disconnect once if the channel leads to the wrong one of these nodes. */
    void leaveWrongNode(Set<Integer> nodePorts, Set<Integer> replicaPorts) {
        this.nodePorts = nodePorts;
        this.replicaPorts = replicaPorts;
    }

    /** A Sentinel URI asks for the master. Another URI names a node, from which a failover can have redirected it. */
    private boolean isWrongNode(int port) {
        if (!nodePorts.contains(port)) {
            return false;
        }
        String uri = watchdog().isNull()
                ? null
                : String.valueOf(watchdog().field("redisUri").value());
        return uri == null || uri.contains("-sentinel:")
                ? replicaPorts.contains(port)
                : !uri.matches(".*:" + port + "\\b.*");
    }

    /** Returns true if the connection has no channel, and Lettuce will not open one. */
    boolean isLost() {
        boolean givesUp = watchdog().isNull()
                ? !endpoint.field("clientOptions").call("isAutoReconnect").isTrue()
                : watchdog().call("isReconnectSuspended").isTrue();
        return givesUp
                && !isActive(endpoint.field("channel"))
                && !connection.call("isClosed").isTrue();
    }

    boolean isConnectedTo(int port) {
        Reflected channel = endpoint.field("channel");
        return isActive(channel)
                && channel.call("remoteAddress").value() instanceof InetSocketAddress remote
                && remote.getPort() == port;
    }

    /** Returns true for the connection that a cluster client opens to an arbitrary node, for commands without a key. */
    boolean isDefaultOfCluster() {
        return connection.isA("StatefulRedisClusterConnectionImpl");
    }

    boolean isReconnectingTo(int port) {
        return !isActive(endpoint.field("channel"))
                && !watchdog().isNull()
                && watchdog().field("remoteAddress").value() instanceof InetSocketAddress remote
                && remote.getPort() == port;
    }

    /** Returns true if a command that has not timed out waits for a reconnect. */
    boolean hasQueuedCommand() {
        return endpoint.field("disconnectedBuffer").elements().stream()
                .anyMatch(command -> !new LettuceCommand(command).isAbandoned());
    }

    int reconnects() {
        return reconnects;
    }

    private static boolean isActive(Reflected channel) {
        return !channel.isNull() && channel.call("isActive").isTrue();
    }

    /** Returns true if Lettuce has given up a pop or group read that has no reply yet. */
    boolean hasAbandonedPop() {
        Reflected channel = endpoint.field("channel");
        if (!isActive(channel)) {
            return false;
        }
        CompletableFuture<Boolean> found = onEventLoop(
                channel, () -> LettuceCommand.of(channel).stream().anyMatch(it -> it.takesData() && it.isAbandoned()));
        return Polling.resultOf("the event loop of Lettuce responds", found, EVENT_LOOP_TIMEOUT);
    }

    /**
     * Takes the next step. Returns true if nothing is left to do.
     *
     * @param polls null if the server may not be an embedded node, so that a late pop must end by itself
     */
    boolean advance(@Nullable LatePolls polls) {
        Reflected channel = endpoint.field("channel");
        if (!isActive(channel)) {
            isLate = true;
            return connection.call("isClosed").isTrue() || !endReconnectDelay();
        }
        if (channel.call("remoteAddress").value() instanceof InetSocketAddress remote
                && isWrongNode(remote.getPort())) {
            nodePorts = Set.of();
            Polling.resultOf("the channel to the wrong node has closed", (Future<?>)
                    channel.call("close").as(Future.class));
            return false;
        }
        // On the event loop, no MULTI of another thread can get between the check and the PING.
        if (isInBatch()
                || Polling.resultOf(
                        "the event loop of Lettuce responds",
                        onEventLoop(channel, () -> isInBatch() || isSettled(channel)))) {
            return true;
        }
        if (polls != null && blocker != null) {
            end(blocker, channel, polls);
        }
        return false;
    }

    private static CompletableFuture<Boolean> onEventLoop(Reflected channel, Supplier<Boolean> check) {
        return CompletableFuture.supplyAsync(check, channel.call("eventLoop").as(Executor.class));
    }

    /** Fails a command only once, because the server may already be in the next, which the application awaits. */
    private void end(LettuceCommand command, Reflected channel, LatePolls polls) {
        if (command.isPoll()) {
            polls.timeOut();
        } else if (!command.equals(lastFailed)
                && channel.call("localAddress").value() instanceof InetSocketAddress local
                && polls.fail(local)) {
            lastFailed = command;
        }
    }

    /** A PING would add a result to a transaction, or wait until the application flushes its pipeline. */
    private boolean isInBatch() {
        return (connection.hasField("multi") && !connection.field("multi").isNull())
                || !endpoint.field("autoFlushCommands").isTrue();
    }

    /** Returns true if the PING has returned, or would wait for a blocking command that must or can only stay. */
    private boolean isSettled(Reflected channel) {
        List<LettuceCommand> sent = LettuceCommand.of(channel);
        LettuceCommand oldest =
                sent.stream().findFirst().filter(LettuceCommand::isBlocking).orElse(null);
        boolean abandoned = oldest != null && oldest.isAbandoned();
        blocker = oldest;
        isLate |= abandoned;
        if (oldest != null && !abandoned) {
            boolean canLoseData = oldest.isPoll() && sent.stream().anyMatch(LettuceCommand::takesData);
            if (!canLoseData || !isLate) { // The server ends a poll that began after a fault.
                return isActive(channel);
            }
        }
        if (hasPong()) {
            return true;
        }
        boolean isSilent = isActive(channel) && System.nanoTime() - pingSentNs >= PING_TIMEOUT_NS;
        if (isSilent && oldest != null && abandoned && oldest.takesData()) {
            throw new IllegalStateException("Lettuce has given up a " + oldest.name()
                    + " that is still blocked on the server, where it can take data. Use a shorter poll timeout");
        }
        return isSilent;
    }

    /** Sends a PING past the routing and the timeouts. Its reply or error follows all that Lettuce has resent. */
    private boolean hasPong() {
        if (ping == null) {
            Reflected codec = endpoint.constant("io.lettuce.core.codec.StringCodec", "UTF8");
            Reflected command = endpoint.create(
                    "io.lettuce.core.protocol.AsyncCommand",
                    endpoint.create("io.lettuce.core.RedisCommandBuilder", codec)
                            .call("ping"));
            ping = command.as(Future.class);
            pingSentNs = System.nanoTime();
            endpoint.call("write", command);
        }
        if (!ping.isDone()) {
            return false;
        }
        Reflected output = new Reflected(ping).call("getOutput");
        ping = null;
        return !output.call("get").isNull() || output.call("hasError").isTrue();
    }

    private Reflected watchdog() {
        return endpoint.field("connectionWatchdog");
    }

    /** Starts a scheduled reconnect now. Returns false if Lettuce does not reconnect, as without autoReconnect. */
    private boolean endReconnectDelay() {
        Reflected watchdog = watchdog();
        if (watchdog.isNull() || watchdog.call("isReconnectSuspended").isTrue()) {
            return false;
        }
        if (reconnects == MAX_RECONNECTS) {
            throw new IllegalStateException("Lettuce cannot reconnect to "
                    + watchdog.field("remoteAddress").value());
        }
        Reflected delay = watchdog.field("reconnectScheduleTimeout");
        if (!delay.isNull() && delay.call("cancel").isTrue()) {
            watchdog.call("run", ++reconnects);
        }
        return true;
    }
}
