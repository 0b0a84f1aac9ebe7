package io.clusterjar;

import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.internal.fault.RequestFaults;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * redirected ones. The exception is a command or subcommand that the node does not know, if the pattern names it and a
 * client sends it directly.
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
    /** A longer reply is not part of the fault's description. */
    private static final int MAX_DESCRIBED_CHARS = 1_000;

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
        RequestAction action = RequestFaults.reply(reply);
        if (reply == null) {
            return inject("reply", "nil");
        } else if (reply instanceof Long || reply instanceof Integer) {
            return inject("integer", reply);
        }
        List<?> parts = reply instanceof List<?> list ? list : List.of(reply);
        boolean described = parts.stream().allMatch(String.class::isInstance)
                && parts.stream()
                                .mapToLong(part -> part.toString().length() + 1)
                                .sum()
                        <= MAX_DESCRIBED_CHARS;
        return described ? inject(reply instanceof List ? "array" : "string", reply) : inject("java", "answer", action);
    }

    /** Replies {@code OK} instead of executing the command. */
    public RequestFault answerOk() {
        return inject("reply", "ok");
    }

    /** Replies with a standard Redis error instead of executing the command. */
    public RequestFault answerError(RedisError error) {
        Objects.requireNonNull(error, "error");
        return inject("error", error);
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
        return inject("error", error, new RequestAction.Reject(error));
    }

    /** Replies with a {@code MOVED} redirect to {@code node} instead of executing the command. */
    public RequestFault answerMoved(ClusterNode node) {
        return redirect("moved", node);
    }

    /** Replies with an {@code ASK} redirect to {@code node} instead of executing the command. */
    public RequestFault answerAsk(ClusterNode node) {
        return redirect("ask", node);
    }

    private RequestFault redirect(String code, ClusterNode node) {
        ClusterNode.requireIn(deployment, "node", node);
        return inject(code, node.name());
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
        return inject("delay", duration);
    }

    /**
     * Closes the client's connection at the given moment. Later requests on the connection are not executed. Replies to
     * earlier requests are still delivered.
     *
     * @param moment {@link Moment#BEFORE_REPLICATION} has the same effect here as {@link Moment#BEFORE_REPLY}
     */
    public RequestFault dropConnection(Moment moment) {
        Objects.requireNonNull(moment, "moment");
        return inject("drop", moment);
    }

    /**
     * Crashes the node at the given moment, like {@link ClusterNode#crash()}. The crash is registered as a separate
     * fault. Other clients lose their replies from the same event-loop iteration.
     */
    public RequestFault crashNode(Moment moment) {
        Objects.requireNonNull(moment, "moment");
        return inject("crash", moment);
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
        return inject("java", "run(" + moment + ")", new RequestAction.Callback(RequestFaults.phaseOf(moment), action));
    }

    private RequestFault inject(String effect, Object value) {
        return new RequestFaults(deployment.internal()).inject(describe(effect, value));
    }

    private RequestFault inject(String effect, Object value, RequestAction action) {
        return new RequestFaults(deployment.internal()).inject(describe(effect, value), action);
    }

    private FaultValue describe(String effect, Object value) {
        Map<String, @Nullable Object> arguments =
                RequestFaults.matchOf(pattern.filter(), pattern.first(), pattern.last());
        arguments.put(effect, value);
        return FaultValue.of(ActiveFault.Kind.REQUEST, arguments);
    }
}
