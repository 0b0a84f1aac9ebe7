package io.clusterjar.simulation.client;

import io.clusterjar.RedisErrorException;
import io.clusterjar.client.JavaReply;
import io.clusterjar.client.RespLink;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.time.Durations;
import io.clusterjar.time.Timers;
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
    private static final long PAUSE_MS = 100;

    private static final byte[] ASKING = {'A', 'S', 'K', 'I', 'N', 'G'};

    /** A listener that is notified before the command's future completes. */
    interface Ending {
        /** Called with the command's value or failure. */
        void ended(@Nullable Object value, @Nullable RuntimeException failure);
    }

    private final SimulatedClient client;
    private final byte[][] words;
    private final List<Ending> listeners = new ArrayList<>();
    private final CompletableFuture<@Nullable Object> future = new CompletableFuture<>();
    private final Set<Address> unreachable = new LinkedHashSet<>();
    private Address target;
    private @Nullable RespLink link;
    private Timers.@Nullable Timer deadline;
    private long limitMs;
    private boolean asking;
    private boolean sent;
    private int redirects;
    private String trouble = "";

    PendingCommand(SimulatedClient client, byte[]... words) {
        this.client = client;
        this.words = words;
        this.target = client.known().ownerOf(client.slotOf(words));
    }

    CompletableFuture<@Nullable Object> future() {
        return future;
    }

    /** Returns the node that replied or was tried last. */
    Address target() {
        return target;
    }

    void onEnd(Ending listener) {
        listeners.add(listener);
    }

    /** Sets the node to try first. */
    void aimAt(Address node) {
        target = node;
    }

    void start(Duration limit) {
        limitMs = limit.toMillis();
        deadline = client.after(limitMs, this::onDeadline);
        go();
    }

    private void go() {
        if (future.isDone()) {
            return;
        }
        if (unreachable.contains(target)) {
            Address other = client.known().nextAfter(target, unreachable);
            if (other == null) {
                unreachable.clear();
                again();
                return;
            }
            asking = false;
            target = other;
        }
        RespLink at = client.linkTo(target);
        link = at;
        at.submit(this);
    }

    /** Retries after a delay. */
    private void again() {
        link = null;
        sent = false;
        client.after(PAUSE_MS, this::go);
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
        out.array(words.length);
        for (byte[] word : words) {
            out.bulk(word);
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
    public void onReply(RespValue reply, int missing) {
        if (missing > 0 || future.isDone()) {
            return;
        }
        if (reply instanceof RespValue.ErrorReply error) {
            onError(error);
            return;
        }
        finish(JavaReply.of(reply, RedisErrorException::new), null);
    }

    private void onError(RespValue.ErrorReply error) {
        switch (error.code()) {
            case "MOVED", "ASK" -> redirect(error);
            case "TRYAGAIN" -> {
                trouble = error.text();
                again();
            }
            default -> refused(error);
        }
    }

    private void redirect(RespValue.ErrorReply error) {
        trouble = error.text();
        if (++redirects > MAX_REDIRECTS && unreachable.isEmpty()) {
            refused(error);
            return;
        }
        String[] parts = error.text().split(" ");
        asking = error.code().equals("ASK");
        String last = parts[parts.length - 1];
        int colon = last.lastIndexOf(':');
        target = new Address(last.substring(0, colon), Integer.parseInt(last.substring(colon + 1)));
        sent = false;
        if (!asking) {
            client.known().learn(Integer.parseInt(parts[1]), target);
        }
        if (unreachable.contains(target)) {
            unreachable.clear();
            again();
        } else {
            go();
        }
    }

    private void refused(RespValue.ErrorReply error) {
        finish(null, new RedisErrorException(error.text()));
    }

    @Override
    public void onNotSent(CloseCause cause) {
        trouble = "the connection to " + client.known().nameOf(target) + " " + words(cause);
        unreachable.add(target);
        go();
    }

    @Override
    public void onLost(CloseCause cause) {
        if (!future.isDone()) {
            finish(
                    null,
                    new UnknownOutcomeException(this + " was sent to "
                            + client.known().nameOf(target) + ", and then the connection " + words(cause)));
        }
    }

    private static String words(CloseCause cause) {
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
        String within = " within " + Durations.formatMs(limitMs);
        if (sent && link != null) {
            finish(
                    null,
                    new UnknownOutcomeException(this + " was sent to "
                            + client.known().nameOf(target) + ", but no reply arrived" + within));
            link.end(CloseCause.TIMED_OUT); // a late reply must not be matched to a later command
        } else {
            finish(
                    null,
                    new NotReachedException(
                            this + " reached no node" + within + (trouble.isEmpty() ? "" : ": " + trouble)));
        }
    }

    private void finish(@Nullable Object value, @Nullable RuntimeException failure) {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        for (Ending listener : listeners) {
            listener.ended(value, failure);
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
        for (int i = 0; i < Math.min(2, words.length); i++) {
            out.append(i == 0 ? "" : " ").append(new String(words[i], StandardCharsets.UTF_8));
        }
        return out.toString();
    }
}
