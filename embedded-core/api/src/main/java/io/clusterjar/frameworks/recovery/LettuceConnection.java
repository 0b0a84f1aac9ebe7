package io.clusterjar.frameworks.recovery;

import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The recovery of one connection of Lettuce. It tests an open channel with {@code PING}, closes a silent one, and ends
 * the reconnect delay. Lettuce then resends its commands and subscribes again, as after any disconnect.
 */
final class LettuceConnection {
    /** A channel that is silent for longer is dead, or in a blocking command. Reconnecting is safe for both. */
    private static final long PING_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Enough to try each node of a cluster. More failures mean that the server is gone or rejects the login. */
    private static final int MAX_RECONNECTS = 100;

    private final Reflected connection;
    private final Reflected endpoint;
    private final Reflected oldChannel;
    private Set<Integer> portsToLeave;
    private Reflected closedChannel = new Reflected(null);
    private @Nullable Future<?> ping;
    private long pingSentNs;
    private int reconnects;

    /** @param portsToLeave the ports from which to disconnect once, so that Lettuce queries the sentinels again */
    LettuceConnection(Reflected connection, Set<Integer> portsToLeave) {
        this.connection = connection;
        this.portsToLeave = portsToLeave;
        Reflected writer = connection.call("getChannelWriter");
        while (!writer.isA("DefaultEndpoint")) {
            writer = writer.field("delegate", "writer", "defaultWriter");
        }
        endpoint = writer;
        oldChannel = endpoint.field("channel");
    }

    /** Takes the next step without blocking. Returns true if nothing is left to do. */
    boolean advance() {
        Reflected watchdog = endpoint.field("connectionWatchdog");
        if (connection.call("isClosed").isTrue() || watchdog.isNull()) { // Without autoReconnect, it has no watchdog.
            return true;
        }
        Reflected channel = endpoint.field("channel");
        if (channel.isNull()
                || channel.equals(closedChannel)
                || !channel.call("isActive").isTrue()) {
            endReconnectDelay(watchdog);
            return false;
        }
        if (channel.call("remoteAddress").value() instanceof InetSocketAddress remote
                && portsToLeave.contains(remote.getPort())) {
            portsToLeave = Set.of();
            close(channel);
            return false;
        }
        if (!channel.equals(oldChannel)) {
            // The handshake has tested a new channel. The reply to a PING follows those to the subscriptions.
            return !endpoint.isA("PubSubEndpoint") || hasPong();
        }
        // In a transaction, a PING would add a result.
        if ((connection.hasField("multi") && !connection.field("multi").isNull()) || hasPong()) {
            return true;
        }
        if (System.nanoTime() - pingSentNs > PING_TIMEOUT_NS) {
            close(channel);
        }
        return false;
    }

    /** Sends a PING past the routing and the timeouts of the connection. An error reply counts too. */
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

    private void close(Reflected channel) {
        closedChannel = channel;
        if (ping != null) {
            ping.cancel(false);
            ping = null;
        }
        channel.call("close");
    }

    private void endReconnectDelay(Reflected watchdog) {
        if (reconnects == MAX_RECONNECTS) {
            throw new IllegalStateException("Lettuce cannot reconnect to "
                    + watchdog.field("remoteAddress").value());
        }
        Reflected delay = watchdog.field("reconnectScheduleTimeout");
        if (!delay.isNull() && delay.call("cancel").isTrue()) {
            watchdog.call("run", ++reconnects);
        }
    }
}
