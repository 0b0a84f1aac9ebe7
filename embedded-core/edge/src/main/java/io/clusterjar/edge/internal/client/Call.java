package io.clusterjar.edge.internal.client;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command of the application, with what decides where it runs and whether it may be repeated.
 *
 * @param request the command, or the request that carries it together with an event
 * @param slot the slot of the first key, or {@link SlotMap#NO_SLOT}
 */
record Call(byte[][] command, byte[][] request, int slot, boolean mayWrite, boolean isReadOnly, boolean runsScript) {
    /** The errors with which a server rejects a command before it executes it, for a reason that passes. */
    private static final List<String> TRANSIENT_ERRORS = List.of(
            "MOVED ", "ASK ", "TRYAGAIN ", "CLUSTERDOWN ", "LOADING ", "NOREPLICAS ", "UNBLOCKED force unblock");

    /** The errors with which a node rejects both a command and the request for its outcome. */
    private static final List<String> REJECTIONS_OF_BOTH = List.of("BUSY ", "NOAUTH ", "NOPERM ", "LOADING ");

    private static final byte[][] OUTCOME =
            RequestArgs.utf8(SiteRequest.OUTCOME.command().toArray(new String[0]));

    /** Classifies a command, or throws {@link IllegalArgumentException} if the client cannot execute it. */
    static Call of(byte[][] command, CallOptions options, RequestClassifier classifier) {
        String advice = switch (classifier.classify(command)) {
            case NONE -> null;
            case PINS, UNPINS -> "Use eval(..) for atomic changes";
            case DEPENDS_ON_WRITES -> "Use waitingForReplicas(..) or waitingForFsync()";
            case CHANGES_STATE, SETS_METADATA, STREAMS -> "Connect a network client to port()";
        };
        if (advice != null) {
            throw new IllegalArgumentException("words[0]=" + nameOf(command)
                    + " needs its own connection, which EdgeClient does not have. " + advice);
        }
        int slot = classifier.slotOf(command);
        boolean readOnly = classifier.isReadOnly();
        byte[][] request = options.event() == null || readOnly ? command : withEvent(command, slot, options);
        return new Call(command, request, slot, classifier.mayWrite(), readOnly, classifier.runsScript());
    }

    private static byte[][] withEvent(byte[][] command, int slot, CallOptions options) {
        if (slot == SlotMap.NO_SLOT) {
            throw new IllegalArgumentException(
                    "words[0]=" + nameOf(command) + " has no key here, and an event is stored beside the first key");
        }
        byte[][] request = new byte[command.length + 2][];
        request[0] = Bytes.latin1(EventKeys.COMMAND);
        request[1] = Objects.requireNonNull(options.event()).get();
        System.arraycopy(command, 0, request, 2, command.length);
        return request;
    }

    static String nameOf(byte[][] command) {
        return Bytes.text(command[0]);
    }

    /** Returns the request that follows a script, because its errors can look like those of the node. */
    static byte[][] outcomeRequest() {
        return OUTCOME;
    }

    /** Returns true for an error that allows a retry, unless a script has returned it. */
    static boolean isTransient(Reply reply) {
        return reply.isError() && TRANSIENT_ERRORS.stream().anyMatch(reply.text()::startsWith);
    }

    /**
     * Returns true if the node has certainly not executed a command.
     *
     * @param outcome the reply to {@link SiteRequest#OUTCOME} or {@link SiteRequest#CONFIRM}
     */
    static boolean wasRejected(Reply reply, Reply outcome, int slot) {
        if (!reply.isError() || !outcome.isError()) {
            return false;
        }
        String error = outcome.text();
        if (error.startsWith(SiteRequest.NOT_EXECUTED)
                || REJECTIONS_OF_BOTH.stream()
                        .anyMatch(code -> reply.text().startsWith(code) && error.startsWith(code))) {
            return true;
        }
        // A server that cannot report the outcome still has to be able to redirect.
        Redirect redirect = Redirect.parse(reply.text());
        return redirect != null
                && redirect.slot() == slot
                && List.of(SiteRequest.UNSUPPORTED, "ERR syntax", "LOADING ", "NOPERM ").stream()
                        .anyMatch(error::startsWith);
    }

    /** Throws if the reply shows that the node cannot store the event of this command. */
    void requireOutbox(Reply reply, Target master) {
        if (request != command
                && reply.isError()
                && reply.text().matches("(?s)ERR unknown command ." + EventKeys.COMMAND + ".*")) {
            throw new ClusterjarException("The master " + master + " has no outbox, so " + nameOf(command)
                    + " has changed nothing. Every machine needs outbox(..)");
        }
    }

    IOException unconfirmed(IOException cause) {
        return new IOException(nameOf(command) + " is unconfirmed and was not repeated: " + cause.getMessage(), cause);
    }

    ClusterjarException timedOut(CallOptions options, @Nullable String problem, @Nullable Throwable cause) {
        return new ClusterjarException(
                "Timed out after " + Durations.format(options.timeout()) + " retrying " + nameOf(command)
                        + ", which has changed nothing: " + problem,
                cause);
    }

    static ClusterjarException interrupted(byte[][] command, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ClusterjarException(nameOf(command) + " was interrupted, and has changed nothing", cause);
    }
}
