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
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A command in flight. It follows redirects and tries other nodes until it gets a reply or times out. It is retried
 * only when it was certainly not executed.
 */
public final class PendingCommand implements RespLink.Request {
    /** The timeout of the command limits its retries. */
    static final Route.Policy POLICY = new Route.Policy(16, Integer.MAX_VALUE, true);

    private static final byte[] ASKING = {'A', 'S', 'K', 'I', 'N', 'G'};

    /** A listener that is notified before the command's future completes. */
    public interface CompletionListener {
        /** Called with the command's value or failure. */
        void onComplete(@Nullable Object value, @Nullable RuntimeException failure);
    }

    private final ClientSession client;
    private final byte[][] args;
    private final List<CompletionListener> listeners = new ArrayList<>();
    private final CompletableFuture<@Nullable Object> future = new CompletableFuture<>();
    private final Route<Address> route;
    private @Nullable RespLink link;
    private Timers.@Nullable Timer deadline;
    private long timeoutMs;
    private boolean sent;
    private String lastError = "";

    PendingCommand(ClientSession client, Route<Address> route, byte[]... args) {
        this.client = client;
        this.args = args;
        this.route = route;
    }

    /** Returns the node that replied or was tried last. */
    public Address target() {
        return route.node();
    }

    public void addListener(CompletionListener listener) {
        listeners.add(listener);
    }

    /** Sends the command, and returns its result. */
    public CompletableFuture<@Nullable Object> start(Duration timeout) {
        timeoutMs = timeout.toMillis();
        deadline = client.after(timeoutMs, this::onDeadline);
        send();
        return future;
    }

    private void send() {
        if (!future.isDone()) {
            link = client.linkTo(target());
            link.submit(this);
        }
    }

    /** Sends the command again, now or after a delay. Returns false if its route has ended. */
    private boolean resend(Route.Step step) {
        sent = false;
        switch (step) {
            case SEND -> send();
            case RETRY_LATER -> client.after(Route.RETRY_DELAY_MS, this::send);
            default -> {
                return false;
            }
        }
        return true;
    }

    // ---- connection callbacks

    @Override
    public void write(RespWriter out) {
        if (future.isDone()) {
            return; // timed out while connecting, and already reported as not executed
        }
        sent = true;
        if (route.isAsking()) {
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
        return route.isAsking() ? 2 : 1;
    }

    @Override
    public void onReply(RespValue reply, int remaining) {
        if (remaining > 0 || future.isDone()) {
            return;
        }
        if (!(reply instanceof RespValue.ErrorReply error)) {
            finish(JavaReplyDecoder.of(reply, RedisErrorException::new), null);
            return;
        }
        lastError = Bytes.fromByteString(error.text());
        if (!resend(route.onReply(new Reply(error)))) {
            finish(null, new RedisErrorException(Bytes.fromByteString(error.text())));
        }
    }

    @Override
    public void onNotSent(CloseCause cause) {
        if (!future.isDone()) {
            lastError = "the connection to " + client.topology().nameOf(target()) + " " + describe(cause);
            resend(route.onUnreachable());
        }
    }

    @Override
    public void onLost(CloseCause cause) {
        if (!future.isDone()) {
            finish(
                    null,
                    client.unknownOutcome.apply(this + " was sent to "
                            + client.topology().nameOf(target()) + ", and then the connection " + describe(cause)));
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
                            + client.topology().nameOf(target()) + ", but no reply arrived" + within));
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
