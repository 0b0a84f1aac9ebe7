package io.clusterjar.internal.simulation.client;

import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A command in flight. It follows redirects and tries other nodes until it gets a reply or times out. It is retried
 * only when it was certainly not executed.
 */
final class PendingCommand implements RespLink.Request {
    private static final int MAX_REDIRECTS = 16;
    /** Delay before retrying unreachable nodes, and after TRYAGAIN. */
    private static final long RETRY_DELAY_MS = 100;

    private static final byte[] ASKING = {'A', 'S', 'K', 'I', 'N', 'G'};

    /** A listener that is notified before the command's future completes. */
    interface CompletionListener {
        /** Called with the command's value or failure. */
        void onComplete(@Nullable Object value, @Nullable RuntimeException failure);
    }

    private final ClientSession client;
    private final byte[][] args;
    private final List<CompletionListener> listeners = new ArrayList<>();
    private final CompletableFuture<@Nullable Object> future = new CompletableFuture<>();
    private final Set<Address> unreachable = new LinkedHashSet<>();
    private Address target;
    private @Nullable RespLink link;
    private Timers.@Nullable Timer deadline;
    private long timeoutMs;
    private boolean asking;
    private boolean sent;
    private int redirects;
    private String lastError = "";

    PendingCommand(ClientSession client, byte[]... args) {
        this.client = client;
        this.args = args;
        this.target = client.topology().ownerOf(client.slotOf(args));
    }

    CompletableFuture<@Nullable Object> future() {
        return future;
    }

    /** Returns the node that replied or was tried last. */
    Address target() {
        return target;
    }

    void addListener(CompletionListener listener) {
        listeners.add(listener);
    }

    /** Sets the node to try first. */
    void setTarget(Address node) {
        target = node;
    }

    void start(Duration timeout) {
        timeoutMs = timeout.toMillis();
        deadline = client.after(timeoutMs, this::onDeadline);
        send();
    }

    private void send() {
        if (future.isDone()) {
            return;
        }
        if (unreachable.contains(target)) {
            Address other = client.topology().nextAfter(target, unreachable);
            if (other == null) {
                unreachable.clear();
                retryLater();
                return;
            }
            asking = false;
            target = other;
        }
        RespLink connection = client.linkTo(target);
        link = connection;
        connection.submit(this);
    }

    /** Retries after a delay. */
    private void retryLater() {
        link = null;
        sent = false;
        client.after(RETRY_DELAY_MS, this::send);
    }

    // ---- connection callbacks

    @Override
    public void write(RespWriter out) {
        if (future.isDone()) {
            return; // timed out while connecting, and already reported as not executed
        }
        sent = true;
        if (asking) {
            out.array(1);
            out.bulk(ASKING);
        }
        out.array(args.length);
        for (byte[] arg : args) {
            out.bulk(arg);
        }
    }

    @Override
    public int replies() {
        if (future.isDone()) {
            return 0;
        }
        return asking ? 2 : 1;
    }

    @Override
    public void onReply(RespValue reply, int remaining) {
        if (remaining > 0 || future.isDone()) {
            return;
        }
        if (reply instanceof RespValue.ErrorReply error) {
            onError(error);
            return;
        }
        finish(JavaReplyDecoder.of(reply, RedisErrorException::new), null);
    }

    private void onError(RespValue.ErrorReply error) {
        switch (error.code()) {
            case "MOVED", "ASK" -> redirect(error);
            case "TRYAGAIN" -> {
                lastError = error.text();
                retryLater();
            }
            default -> failWith(error);
        }
    }

    private void redirect(RespValue.ErrorReply error) {
        lastError = error.text();
        if (++redirects > MAX_REDIRECTS && unreachable.isEmpty()) {
            failWith(error);
            return;
        }
        String[] parts = error.text().split(" ");
        asking = error.code().equals("ASK");
        String last = parts[parts.length - 1];
        int colon = last.lastIndexOf(':');
        target = new Address(last.substring(0, colon), Integer.parseInt(last.substring(colon + 1)));
        sent = false;
        if (!asking) {
            client.topology().setOwner(Integer.parseInt(parts[1]), target);
        }
        if (unreachable.contains(target)) {
            unreachable.clear();
            retryLater();
        } else {
            send();
        }
    }

    private void failWith(RespValue.ErrorReply error) {
        finish(null, new RedisErrorException(error.text()));
    }

    @Override
    public void onNotSent(CloseCause cause) {
        lastError = "the connection to " + client.topology().nameOf(target) + " " + describe(cause);
        unreachable.add(target);
        send();
    }

    @Override
    public void onLost(CloseCause cause) {
        if (!future.isDone()) {
            finish(
                    null,
                    client.unknownOutcome.apply(this + " was sent to "
                            + client.topology().nameOf(target) + ", and then the connection " + describe(cause)));
        }
    }

    private static String describe(CloseCause cause) {
        return switch (cause) {
            case END_OF_STREAM -> "was closed";
            case RESET -> "was reset";
            case REFUSED -> "was refused";
            case TIMED_OUT -> "timed out";
        };
    }

    private void onDeadline() {
        if (future.isDone()) {
            return;
        }
        String within = " within " + Durations.formatMs(timeoutMs);
        if (sent && link != null) {
            finish(
                    null,
                    client.unknownOutcome.apply(this + " was sent to "
                            + client.topology().nameOf(target) + ", but no reply arrived" + within));
            link.abort(CloseCause.TIMED_OUT); // a late reply must not be matched to a later command
        } else {
            finish(
                    null,
                    client.notReached.apply(
                            this + " reached no node" + within + (lastError.isEmpty() ? "" : ": " + lastError)));
        }
    }

    private void finish(@Nullable Object value, @Nullable RuntimeException failure) {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        for (CompletionListener listener : listeners) {
            listener.onComplete(value, failure);
        }
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** The command and its key. */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(client.name()).append(": ");
        for (int i = 0; i < Math.min(2, args.length); i++) {
            out.append(i == 0 ? "" : " ").append(new String(args[i], StandardCharsets.UTF_8));
        }
        return out.toString();
    }
}
