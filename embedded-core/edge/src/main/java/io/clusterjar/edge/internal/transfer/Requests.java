package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.SafeText;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Sends the requests of one transfer, keeps its sessions alive, and repeats its attempts. Every failure is a {@link
 * TransferException}. Used by one thread.
 */
final class Requests {
    static final Duration REPLY_TIMEOUT = Duration.ofSeconds(15);

    /** The time for which attempts are repeated while the site changes, and while a node is occupied. */
    static final long TRANSIENT_LIMIT_MS = 30_000;

    static final long OCCUPIED_LIMIT_MS = 600_000;

    /** The attempts that may pause or reject the commands of clients. */
    static final int MAX_DISTURBANCES = 5;

    /** The wait for a node whose heap may only be full of the deleted data. */
    private static final long GARBAGE_LIMIT_MS = 10_000;

    private static final long RETRY_MS = 250;
    private static final long RETRY_AFTER_DISTURBANCE_MS = 1000;
    private static final long RENEWAL_MS = TransferRequest.IDLE_LIMIT_MS / 6;
    private static final List<String> TRANSIENT_ERRORS = List.of(SlotRequest.REPEAT, "LOADING", "UNBLOCKED");

    private final NodeCalls calls;
    private final List<Address> sessions = new ArrayList<>();
    private final Set<Address> seeds;
    private long renewedMs;
    private int disturbances;

    Requests(NodeCalls calls) {
        this.calls = calls;
        seeds = new LinkedHashSet<>(calls.seeds());
    }

    List<Address> seeds() {
        return List.copyOf(seeds);
    }

    /** Remembers a node of the site, in case the first ones fail. */
    void addSeed(Address node) {
        seeds.add(node);
    }

    /** Runs attempts until one succeeds or a limit is reached. The sessions of an attempt end with it. */
    <T> T repeat(Supplier<T> attempt) {
        long transientMs = 0;
        long occupiedMs = 0;
        disturbances = 0;
        while (true) {
            long startMs = calls.nowMs();
            int before = disturbances;
            TransferException failure;
            try {
                return attempt.get();
            } catch (TransferException e) {
                failure = e;
            } finally {
                closeSessions();
            }
            long pauseMs = disturbances > before ? RETRY_AFTER_DISTURBANCE_MS : RETRY_MS;
            if (failure.kind() == TransferException.Kind.OCCUPIED) {
                occupiedMs += pauseMs;
            } else { // an attempt that came as far as the data can take any time
                transientMs += pauseMs + (disturbances > before ? 0 : calls.nowMs() - startMs);
            }
            if (failure.kind() == TransferException.Kind.PERMANENT
                    || disturbances >= MAX_DISTURBANCES
                    || transientMs > TRANSIENT_LIMIT_MS
                    || occupiedMs > OCCUPIED_LIMIT_MS) {
                throw failure;
            }
            sleep(pauseMs);
        }
    }

    /** Counts the current attempt against {@link #MAX_DISTURBANCES}. */
    void onDisturbance() {
        disturbances++;
    }

    void open(Address node) {
        send(node, TransferRequest.OPEN);
        if (sessions.isEmpty()) {
            renewedMs = calls.nowMs();
        }
        sessions.add(node);
    }

    /** Must be called regularly during a long task. It also checks for an interrupt. */
    void keepAlive() {
        checkInterrupt();
        if (!sessions.isEmpty() && calls.nowMs() - renewedMs >= RENEWAL_MS) {
            renewedMs = calls.nowMs();
            List.copyOf(sessions).forEach(node -> send(node, TransferRequest.POLL));
        }
    }

    void closeSessions() {
        boolean interrupted = Thread.interrupted();
        for (Address node : List.copyOf(sessions)) {
            try {
                call(node, REPLY_TIMEOUT, TransferRequest.CLOSE.command());
            } catch (TransferException unreachable) {
                continue; // the connection is closed, which ends the session too
            }
        }
        sessions.clear();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    Reply send(Address node, TransferRequest request) {
        return send(node, request.command());
    }

    Reply send(Address node, byte[]... command) {
        Reply reply = call(node, REPLY_TIMEOUT, command);
        for (long waitedMs = 0;
                waitedMs < GARBAGE_LIMIT_MS && isError(reply, TransferRequest.HEAP_FULL);
                waitedMs += RETRY_MS) {
            sleep(RETRY_MS);
            keepAlive();
            reply = call(node, REPLY_TIMEOUT, command);
        }
        return require(node, reply);
    }

    private static boolean isError(Reply reply, String prefix) {
        return reply.isError() && reply.text().startsWith(prefix);
    }

    /** Sends a request that a healthy node answers at once. */
    String ask(Address node, List<String> words) {
        return require(node, call(node, Duration.ofMillis(TransferRequest.PAUSE_LIMIT_MS), words))
                .text();
    }

    Reply call(Address node, Duration timeout, List<String> words) {
        return call(node, timeout, words.stream().map(Bytes::utf8).toArray(byte[][]::new));
    }

    private Reply call(Address node, Duration timeout, byte[]... command) {
        checkInterrupt();
        try {
            return calls.call(node, timeout, command);
        } catch (SocketConnection.ErrorReplyException refusedLogin) {
            throw TransferException.permanent(describe(node, String.valueOf(refusedLogin.getMessage())));
        } catch (IOException e) {
            sessions.remove(node);
            throw TransferException.temporary(describe(node, String.valueOf(e.getMessage())));
        }
    }

    private static Reply require(Address node, Reply reply) {
        if (!reply.isError()) {
            return reply;
        } else if (reply.text().startsWith(SiteRequest.UNSUPPORTED)) {
            throw TransferException.permanent(describe(node, "it is not a node of an edge machine"));
        }
        TransferException.Kind kind = reply.isError(TransferRequest.OCCUPIED)
                ? TransferException.Kind.OCCUPIED
                : TRANSIENT_ERRORS.stream().anyMatch(reply::isError)
                        ? TransferException.Kind.TRANSIENT
                        : TransferException.Kind.PERMANENT;
        throw new TransferException(kind, describe(node, reply.readableText()));
    }

    /** Shortens and escapes the text of another server. */
    static String describe(Address node, String text) {
        return node.toBracketedString() + ": " + SafeText.line(text).replaceFirst("\\.$", "");
    }

    void sleep(long durationMs) {
        try {
            calls.sleep(durationMs);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        checkInterrupt();
    }

    private static void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw TransferException.permanent("the thread was interrupted");
        }
    }
}
