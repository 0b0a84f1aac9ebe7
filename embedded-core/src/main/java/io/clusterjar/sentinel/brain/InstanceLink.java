package io.clusterjar.sentinel.brain;

import io.clusterjar.protocol.RespValue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one server: one for commands and, for masters and replicas, one for Pub/Sub. The instances that
 * represent the same sentinel under different masters share a link.
 */
final class InstanceLink {
    int users = 1;
    /** True if either required connection is missing. */
    boolean disconnected = true;
    int pendingCommands;
    /** Pending handshake commands on the Pub/Sub connection. */
    int pendingGreetings;

    @Nullable
    Wire commands;

    @Nullable
    Wire messages;

    long commandsSinceMs;
    long messagesSinceMs;
    long lastMessageMs;
    long lastReconnectMs;

    /** Time of the oldest ping without a valid reply, or 0. */
    long unansweredSinceMs;

    long lastPingMs;
    long lastValidReplyMs;
    long lastReplyMs;

    /** Starts as if a ping were pending, so that a server that is never reached is eventually marked as down. */
    InstanceLink(long nowMs) {
        beginAnew(nowMs);
    }

    void beginAnew(long nowMs) {
        unansweredSinceMs = nowMs;
        lastPingMs = 0;
        lastValidReplyMs = nowMs;
        lastReplyMs = nowMs;
    }

    /** Sends a command. The reply is ignored if {@code instance} has been released meanwhile. */
    void send(Instance instance, Consumer<RespValue> onReply, String... words) {
        Wire wire = commands;
        if (wire == null) {
            throw new IllegalStateException("Not connected to " + instance.name());
        }
        pendingCommands++;
        wire.send(
                reply -> {
                    pendingCommands--;
                    if (!instance.isGone) {
                        onReply.accept(reply);
                    }
                },
                words);
    }

    void commandsEnded() {
        commands = null;
        disconnected = true;
    }

    void messagesEnded() {
        messages = null;
        pendingGreetings = 0;
        disconnected = true;
    }

    int pending() {
        return pendingCommands + pendingGreetings;
    }

    void closeCommands() {
        Wire wire = commands;
        if (wire != null) {
            pendingCommands = 0;
            commandsEnded();
            wire.close();
        }
    }

    void closeMessages() {
        Wire wire = messages;
        if (wire != null) {
            messagesEnded();
            wire.close();
        }
    }

    void close() {
        closeCommands();
        closeMessages();
    }

    /** Releases one reference. The last one closes the link. */
    void release() {
        if (--users == 0) {
            close();
        }
    }
}
