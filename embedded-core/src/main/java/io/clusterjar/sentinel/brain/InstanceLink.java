package io.clusterjar.sentinel.brain;

import io.clusterjar.protocol.RespValue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one server: one for commands, and for masters and replicas one on which hellos are heard. A
 * sentinel that watches several masters is one server, so its instances share a link.
 */
final class InstanceLink {
    /** How many instances share it. */
    int users = 1;
    /** Whether one of the connections that belong to it is missing. */
    boolean disconnected = true;
    /** Commands without a reply yet, on the connection for them. */
    int pendingCommands;
    /** The same on the one for messages, which is told a few before it listens. */
    int pendingGreetings;

    @Nullable
    Wire commands;

    @Nullable
    Wire messages;

    long commandsSinceMs;
    long messagesSinceMs;
    long lastMessageMs;
    long lastReconnectMs;

    /** Since when a ping waits for a valid reply; 0 when none does. */
    long unansweredSinceMs;

    long lastPingMs;
    /** When a valid reply to a ping came last. */
    long lastValidReplyMs;
    /** When whatever reply to a ping came last. */
    long lastReplyMs;

    /** As if a ping were under way: so a server that is never reached counts as down in the end. */
    InstanceLink(long nowMs) {
        beginAnew(nowMs);
    }

    void beginAnew(long nowMs) {
        unansweredSinceMs = nowMs;
        lastPingMs = 0;
        lastValidReplyMs = nowMs;
        lastReplyMs = nowMs;
    }

    /** Sends a command for {@code instance}; its reply is ignored when the instance is gone by then. */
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

    /** The connection for commands has ended from outside. */
    void commandsEnded() {
        commands = null;
        disconnected = true;
    }

    /** The connection for messages has ended from outside. */
    void messagesEnded() {
        messages = null;
        pendingGreetings = 0;
        disconnected = true;
    }

    /** All commands without a reply yet. */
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

    /** One instance less uses it; the last one closes it. */
    void release() {
        if (--users == 0) {
            close();
        }
    }
}
