package io.clusterjar.internal.client;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way of one command to the node that serves it. This state machine does no I/O: the caller sends the command to
 * {@link #node()}, reports the result, and gets the next step. A command is sent again only if it was not executed.
 */
public final class Route<N> {
    /** The delay of {@link Step#RETRY_LATER}. */
    public static final long RETRY_DELAY_MS = 100;

    /** What the caller does next. All steps but the first two end the route. */
    public enum Step {
        /** Send the command to {@link Route#node()}, after {@code ASKING} if {@link Route#isAsking()}. */
        SEND,
        /** Like {@link #SEND}, but after {@link Route#RETRY_DELAY_MS}. */
        RETRY_LATER,
        /** The last reply is the result. It can be an error. */
        REPLIED,
        /** The last reply is a redirect beyond the limit. */
        TOO_MANY_REDIRECTS,
        /** The last reply is a redirect to an address that the directory rejects. */
        UNKNOWN_TARGET,
        /** No node that can serve the command is reachable. */
        UNREACHABLE
    }

    /**
     * The limits of a client.
     *
     * @param maxRetries how often a command waits after {@code TRYAGAIN} or for an unreachable node
     * @param followsMovedToSelf whether a {@code MOVED} that names its sender is followed or returned
     */
    public record Policy(int maxRedirects, int maxRetries, boolean followsMovedToSelf) {}

    private final Policy policy;
    private final NodeDirectory<N> directory;
    private final SlotMap<N> slots;
    private final int slot;
    private final List<N> unreachable = new ArrayList<>();
    private final List<Redirect> followed = new ArrayList<>();
    private N node;
    private N owner;
    private boolean asking;
    private int redirects;
    private int retries;
    private Step step = Step.SEND;

    /**
     * Starts a route at {@code first}.
     *
     * @param slots the cache that {@code MOVED} updates
     * @param slot the slot of the command, or {@link SlotMap#NO_SLOT}
     */
    public Route(Policy policy, NodeDirectory<N> directory, SlotMap<N> slots, int slot, N first) {
        this.policy = policy;
        this.directory = directory;
        this.slots = slots;
        this.slot = slot;
        node = first;
        owner = first;
    }

    /** Returns the node to send to or, at the end, the node that was tried last. */
    public N node() {
        return node;
    }

    /** Returns the presumed owner of the slot. It differs from {@link #node()} after {@code ASK}. */
    public N owner() {
        return owner;
    }

    public boolean isAsking() {
        return asking;
    }

    /** Returns the latest step. */
    public Step step() {
        return step;
    }

    /** Returns the redirects that were followed, in order. */
    public List<Redirect> redirects() {
        return List.copyOf(followed);
    }

    /** Handles the reply of {@link #node()}. */
    public Step onReply(Reply reply) {
        step = reply.isError() ? afterError(reply) : Step.REPLIED;
        return step;
    }

    /** Handles a failure to send the command to {@link #node()}. Tries each seed once, and then waits. */
    public Step onUnreachable() {
        unreachable.add(node);
        List<N> seeds = directory.seeds();
        int start = seeds.indexOf(node) + 1;
        for (int i = 0; i < seeds.size(); i++) {
            N seed = seeds.get((start + i) % seeds.size());
            if (!unreachable.contains(seed)) {
                moveTo(seed, false);
                step = Step.SEND;
                return step;
            }
        }
        step = waitForNode();
        return step;
    }

    private Step afterError(Reply error) {
        Redirect redirect = Redirect.parse(error.text());
        if (redirect != null) {
            return afterRedirect(redirect);
        }
        if (error.isError("TRYAGAIN")) {
            return takeRetry() ? Step.RETRY_LATER : Step.REPLIED;
        }
        N other = slot >= 0 && error.isError("CLUSTERDOWN") ? directory.ownerOf(slot) : null;
        if (other == null || other.equals(node) || !takeRedirect()) {
            return Step.REPLIED;
        }
        slots.assign(slot, slot, other);
        moveTo(other, false);
        return Step.SEND;
    }

    private Step afterRedirect(Redirect redirect) {
        if (!takeRedirect()) {
            return Step.TOO_MANY_REDIRECTS;
        }
        @Nullable N target = directory.nodeAt(redirect.host(), redirect.port(), node);
        if (target == null) {
            return Step.UNKNOWN_TARGET;
        }
        if (!redirect.ask()) {
            if (target.equals(node) && !policy.followsMovedToSelf()) {
                return Step.REPLIED;
            }
            slots.assign(redirect.slot(), redirect.slot(), target);
        }
        followed.add(redirect);
        moveTo(target, redirect.ask());
        return unreachable.contains(target) ? waitForNode() : Step.SEND;
    }

    private void moveTo(N next, boolean ask) {
        node = next;
        asking = ask;
        if (!ask) {
            owner = next;
        }
    }

    /** While a node is unreachable, the others redirect to it until its failover, so such redirects count as retries. */
    private boolean takeRedirect() {
        return ++redirects <= policy.maxRedirects() || (!unreachable.isEmpty() && takeRetry());
    }

    private boolean takeRetry() {
        return retries++ < policy.maxRetries();
    }

    private Step waitForNode() {
        unreachable.clear();
        return takeRetry() ? Step.RETRY_LATER : Step.UNREACHABLE;
    }
}
