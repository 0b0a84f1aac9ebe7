package io.clusterjar;

import io.clusterjar.engine.client.JavaReplyEncoder;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.fault.DefaultRequestFault;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import io.clusterjar.internal.fault.FaultScope;
import io.clusterjar.internal.launch.RequestRuleRegistry;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into the requests that match a {@link RequestPattern}. Each method returns a fault that is active
 * until it is closed.
 *
 * <pre>{@code
 * cluster.when(command("GET").key("cart:42").first(3)).answerError(LOADING);
 * cluster.when(command("SET").key("cart:42")).dropConnection(BEFORE_REPLY); // executed, reply lost
 * cluster.when(command("SET").key("cart:42")).crashNode(BEFORE_REPLICATION); // executed, never replicated
 * }</pre>
 *
 * <p>If several faults match a request, all of them count it and their delays add up. Of the faults that reply, drop
 * the connection or crash the node before the command, the oldest applies.
 *
 * <p>Faults at {@link Moment#BEFORE_COMMAND}, including errors, precede the node's own checks, so they also apply on a
 * node that does not own the key. Faults at later moments apply only to executed commands, not to rejected or
 * redirected ones.
 *
 * <p><b>Transactions.</b> Faults at {@link Moment#BEFORE_COMMAND}, including delays and errors, apply when the command
 * is queued; an error makes {@code EXEC} fail. Stubbed replies and later moments apply when {@code EXEC} runs the
 * command, and refer to the reply of {@code EXEC}.
 *
 * <p><b>Scripts.</b> Commands that a script calls match like client requests, but of the faults before the command only
 * replies apply. Later moments refer to the reply of the script.
 *
 * <p>Requests from replicas, the replication stream and {@link ClusterNode#execute} never match.
 *
 * @since 0.1.0
 */
public final class When {
    private final RedisDeployment deployment;
    private final RequestPattern pattern;

    When(RedisDeployment deployment, RequestPattern pattern) {
        this.deployment = deployment;
        this.pattern = pattern;
    }

    /**
     * Sends this reply instead of executing the command.
     *
     * @param reply null, a {@code String}, {@code byte[]}, {@code Long}, {@code Integer}, {@code Double} or
     *     {@code Boolean}, or a {@code List}, {@code Set} or {@code Map} of these
     */
    public RequestFault answer(@Nullable Object reply) {
        JavaReplyEncoder.check(reply);
        return inject("answer", new RequestAction.StubReply(out -> JavaReplyEncoder.write(out, reply)));
    }

    /** Replies {@code OK} instead of executing the command. */
    public RequestFault answerOk() {
        return inject("OK", new RequestAction.StubReply(out -> out.status("OK")));
    }

    /** Replies with a standard Redis error instead of executing the command. */
    public RequestFault answerError(RedisError error) {
        Objects.requireNonNull(error, "error");
        return inject(error.name(), new RequestAction.Reject(error.text()));
    }

    /**
     * Replies with a custom error instead of executing the command.
     *
     * @param error one line that starts with an upper-case code, such as {@code "ERR no such thing"}
     */
    public RequestFault answerError(String error) {
        Objects.requireNonNull(error, "error");
        if (!error.matches("[A-Z]+( [^\r\n]*)?")) {
            throw new IllegalArgumentException("error=" + error
                    + " must be one line that starts with an upper-case code, such as \"ERR no such thing\"");
        }
        return inject("\"" + error + "\"", new RequestAction.Reject(error));
    }

    /** Replies with a {@code MOVED} redirect to {@code node} instead of executing the command. */
    public RequestFault answerMoved(ClusterNode node) {
        return redirect("MOVED", node);
    }

    /** Replies with an {@code ASK} redirect to {@code node} instead of executing the command. */
    public RequestFault answerAsk(ClusterNode node) {
        return redirect("ASK", node);
    }

    private RequestFault redirect(String code, ClusterNode node) {
        ClusterNode.requireIn(deployment, "node", node);
        return inject(code + " to " + node.name(), new RequestAction.Redirect(code, node.managedNode()::address));
    }

    /**
     * Delays the request, and later requests on the same connection, by {@code duration} of cluster time. Other
     * connections are unaffected. The requests are executed even if the client disconnects in the meantime. Closing the
     * fault releases delayed requests immediately.
     *
     * @param duration at least 1 ms
     */
    public RequestFault delay(Duration duration) {
        Objects.requireNonNull(duration, "duration");
        TimeLimits.check("duration", duration);
        if (duration.toMillis() < 1) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must be at least 1ms");
        }
        return inject(
                "delay of " + Durations.formatMs(duration.toMillis()), new RequestAction.Delay(duration.toMillis()));
    }

    /**
     * Closes the client's connection at the given moment. Later requests on the connection are not executed. Replies to
     * earlier requests are still delivered.
     *
     * @param moment {@link Moment#BEFORE_REPLICATION} has the same effect here as {@link Moment#BEFORE_REPLY}
     */
    public RequestFault dropConnection(Moment moment) {
        Objects.requireNonNull(moment, "moment");
        return inject("connection dropped " + text(moment), new RequestAction.Drop(moment.internal()));
    }

    /**
     * Crashes the node at the given moment, like {@link ClusterNode#crash()}. The crash is registered as a separate
     * fault. Other clients lose their replies from the same event-loop iteration.
     */
    public RequestFault crashNode(Moment moment) {
        Objects.requireNonNull(moment, "moment");
        return inject("crash " + text(moment), new RequestAction.Crash(moment.internal()));
    }

    /**
     * Runs an action at the given moment, for example to cut a link between a write and its replication.
     *
     * <p>The action runs on the node's event loop and must not block: it cannot await, use a client or advance the
     * clock. It may inject and heal faults and crash nodes, but not start them. If it throws, the node crashes.
     *
     * @param moment any moment except {@link Moment#WITHIN_REPLY}
     */
    public RequestFault run(Moment moment, Runnable action) {
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(moment, "moment");
        if (moment == Moment.WITHIN_REPLY) {
            throw new IllegalArgumentException(
                    "moment=WITHIN_REPLY is supported only by dropConnection() and crashNode()");
        }
        return inject("action " + text(moment), new RequestAction.Callback(moment.internal(), action));
    }

    private static String text(Moment moment) {
        return moment.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private RequestFault inject(String label, RequestAction action) {
        deployment.checkOpen();
        RequestFilter filter = pattern.filter();
        Endpoints from = filter.endpoint().isEmpty() ? Endpoints.all() : Endpoints.of(filter.endpoint());
        Endpoints to = filter.nodes().isEmpty() ? Endpoints.all() : Endpoints.of(filter.nodes());
        Links links = Links.between(from, to).oneWay().on(Plane.internal(Set.of(Plane.CLIENT)));
        String description = label + " for " + pattern;
        FaultRegistry faults = deployment.faultRegistry();
        RequestRuleRegistry rules = deployment.launcher().requests();
        return faults.inject(
                Category.REQUEST,
                FaultScope.ofLinks(ActiveFault.Kind.REQUEST, links),
                () -> new DefaultRequestFault(
                        faults, rules.addRule(filter, pattern.first(), pattern.last(), action, links, description)));
    }
}
