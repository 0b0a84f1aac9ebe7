package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.protocol.RespValue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one server: one for commands and, for masters and replicas, one for Pub/Sub. The instances that
 * represent the same sentinel under different masters share a link.
 */
final class InstanceLink {
    int refCount = 1;
    /** True if either required connection is missing. */
    boolean disconnected = true;

    int pendingCommands;
    /** Pending handshake commands on the Pub/Sub connection. */
    int pendingHandshakes;

    @Nullable
    SentinelConnection commands;

    @Nullable
    SentinelConnection pubSub;

    long commandsSinceMs;
    long pubSubSinceMs;
    long lastMessageMs;
    long lastReconnectMs;

    /** Time of the oldest ping without a valid reply, or 0. */
    long pingPendingSinceMs;

    long lastPingMs;
    long lastValidReplyMs;
    long lastReplyMs;

    /** Starts as if a ping were pending, so that a server that is never reached is eventually marked as down. */
    InstanceLink(long nowMs) {
        reset(nowMs);
    }

    void reset(long nowMs) {
        pingPendingSinceMs = nowMs;
        lastPingMs = 0;
        lastValidReplyMs = nowMs;
        lastReplyMs = nowMs;
    }

    /** Sends a command. The reply is ignored if {@code instance} has been released meanwhile. */
    void send(MonitoredInstance instance, Consumer<RespValue> onReply, String... args) {
        SentinelConnection connection = commands;
        if (connection == null) {
            throw new IllegalStateException("Not connected to " + instance.name());
        }
        pendingCommands++;
        connection.send(
                reply -> {
                    pendingCommands--;
                    if (!instance.released) {
                        onReply.accept(reply);
                    }
                },
                args);
    }

    void onCommandsClosed() {
        commands = null;
        disconnected = true;
    }

    void onPubSubClosed() {
        pubSub = null;
        pendingHandshakes = 0;
        disconnected = true;
    }

    /** Returns the time for which the server has owed a valid reply. */
    long silenceMs(long nowMs) {
        if (pingPendingSinceMs != 0) {
            return nowMs - pingPendingSinceMs;
        }
        return disconnected ? nowMs - lastValidReplyMs : 0;
    }

    int pending() {
        return pendingCommands + pendingHandshakes;
    }

    void closeCommands() {
        SentinelConnection connection = commands;
        if (connection != null) {
            pendingCommands = 0;
            onCommandsClosed();
            connection.close();
        }
    }

    void closePubSub() {
        SentinelConnection connection = pubSub;
        if (connection != null) {
            onPubSubClosed();
            connection.close();
        }
    }

    void close() {
        closeCommands();
        closePubSub();
    }

    /** Releases one reference. The last one closes the link. */
    void release() {
        if (--refCount == 0) {
            close();
        }
    }
}
