package io.clusterjar.frameworks.recovery;

import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The recovery of one connection of Lettuce. It ends the reconnect delay, after which Lettuce resends its commands and
 * subscribes again. It never closes a silent channel, because the cleanup has already reset the half-open sockets.
 */
final class LettuceConnection {
    /** A channel that is silent for longer is in a blocking command that {@link #BLOCKING} does not list. */
    private static final long PING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** A resent pop can outlast its command timeout, and then lose an element. Most pops end within this time. */
    private static final long RESENT_POP_NS = TimeUnit.SECONDS.toNanos(2);

    private static final Pattern BLOCKING = Pattern.compile("XREAD.*|B[LRZ]M?POP.*|BLMOVE|WAIT.*");

    /** Enough to try each node of a cluster. More failures mean that the server is gone or rejects the login. */
    private static final int MAX_RECONNECTS = 100;

    private final Reflected connection;
    private final Reflected endpoint;
    private Set<Integer> portsToLeave;
    private @Nullable Future<?> ping;
    private long pingSentNs;
    private int reconnects;

    private boolean wasDisconnected;

    /** @param portsToLeave the ports from which to disconnect once, so that Lettuce queries the sentinels again */
    LettuceConnection(Reflected connection, Set<Integer> portsToLeave) {
        this.connection = connection;
        this.portsToLeave = portsToLeave;
        Reflected writer = connection.call("getChannelWriter");
        while (!writer.isA("DefaultEndpoint")) {
            writer = writer.field("delegate", "writer", "defaultWriter");
        }
        endpoint = writer;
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

    int reconnects() {
        return reconnects;
    }

    private static boolean isActive(Reflected channel) {
        return !channel.isNull() && channel.call("isActive").isTrue();
    }

    /** Takes the next step. Returns true if nothing is left to do. */
    boolean advance() {
        Reflected channel = endpoint.field("channel");
        if (!isActive(channel)) {
            wasDisconnected = true;
            return connection.call("isClosed").isTrue() || !endReconnectDelay();
        }
        if (channel.call("remoteAddress").value() instanceof InetSocketAddress remote
                && portsToLeave.contains(remote.getPort())
                && (watchdog().isNull()
                        || String.valueOf(watchdog().field("redisUri").value()).contains("-sentinel:"))) {
            portsToLeave = Set.of();
            Polling.resultOf("the channel to a former master has closed", (Future<?>)
                    channel.call("close").as(Future.class));
            return false;
        }
        // On the event loop, no MULTI of another thread can get between the check and the PING.
        return isInBatch()
                || Polling.resultOf(
                        "the event loop of Lettuce responds",
                        CompletableFuture.supplyAsync(
                                () -> isInBatch() || hasPong() || isBlocked(channel),
                                channel.call("eventLoop").as(Executor.class)));
    }

    /** A PING would add a result to a transaction, or wait until the application flushes its pipeline. */
    private boolean isInBatch() {
        return (connection.hasField("multi") && !connection.field("multi").isNull())
                || !endpoint.field("autoFlushCommands").isTrue();
    }

    private boolean isBlocked(Reflected channel) {
        long silentNs = System.nanoTime() - pingSentNs;
        String command = channel.call("pipeline").call("toMap").elements().stream()
                .filter(handler -> handler.isA("CommandHandler"))
                .flatMap(handler -> handler.call("getStack").elements().stream())
                .findFirst()
                .map(oldest -> String.valueOf(oldest.call("getType").value()))
                .orElse("");
        long limitNs = wasDisconnected && command.startsWith("B") ? RESENT_POP_NS : 0;
        return isActive(channel) && silentNs >= (BLOCKING.matcher(command).matches() ? limitNs : PING_TIMEOUT_NS);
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
