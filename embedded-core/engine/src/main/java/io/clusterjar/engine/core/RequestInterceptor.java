package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.intercept.InjectedCrashException;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.engine.intercept.RequestPhase;
import io.clusterjar.engine.intercept.RequestRule;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies request faults to client connections. Exists only while a test uses them. Replication links and in-process
 * calls are not intercepted.
 *
 * <p>A request is intercepted twice: on arrival, before any check, and after each command has run. The commands of a
 * transaction or script are also intercepted when they run.
 */
final class RequestInterceptor {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final Dispatcher dispatcher;
    private final BlockedClients blockedClients;

    private RequestRules rules;
    /** The number of rule changes. */
    private long changes;
    /** Actions that wait for their client's reply to be written. */
    private final List<PendingAction> pending = new ArrayList<>();
    /** Actions to run after replication, before replies are sent. */
    private final List<RequestAction> beforeReplies = new ArrayList<>();

    /** Actions to run after replies are sent. */
    private final List<RequestAction> afterReplies = new ArrayList<>();

    private record PendingAction(Connection client, RequestAction action) {}

    RequestInterceptor(
            NodeEnvironment env,
            Dataset dataset,
            Dispatcher dispatcher,
            BlockedClients blockedClients,
            RequestRules rules) {
        this.env = env;
        this.dataset = dataset;
        this.dispatcher = dispatcher;
        this.blockedClients = blockedClients;
        this.rules = rules;
    }

    /** Replaces the rules. Delays caused by removed rules are cancelled. */
    void setRules(RequestRules newRules) {
        rules = newRules;
        changes++;
        for (BlockingState state : blockedClients.all()) {
            List<RequestRule> remaining =
                    state.delays.stream().filter(rules.rules()::contains).toList();
            if (remaining.size() < state.delays.size()) {
                long reductionMs = durationMs(state.delays) - durationMs(remaining);
                if (remaining.isEmpty()) { // the request must not wait for the end of this millisecond
                    reductionMs =
                            Math.max(reductionMs, state.deadlineMs - env.time().passedMs());
                }
                state.delays = remaining;
                blockedClients.shortenWait(state, reductionMs);
            }
        }
    }

    private static long durationMs(List<RequestRule> delays) {
        long durationMs = 0;
        for (RequestRule rule : delays) {
            durationMs += rule.action() instanceof RequestAction.Delay delay ? delay.durationMs() : 0;
        }
        return durationMs;
    }

    /** Returns true if there are no rules or pending actions. */
    boolean isIdle() {
        pending.removeIf(item -> item.client().closed);
        return rules.rules().isEmpty() && pending.isEmpty() && beforeReplies.isEmpty() && afterReplies.isEmpty();
    }

    /** Returns a hash that changes when the rules change or a rule matches. */
    long stateVersion() {
        long matched = 0;
        for (RequestRule rule : rules.rules()) {
            matched += rule.matched();
        }
        return (changes << Integer.SIZE) + matched + 1;
    }

    /** Returns true for the connections that request faults and the journal concern. */
    static boolean isIntercepted(Connection client) {
        return client.kind() == Caller.Kind.CLIENT
                && client.stream() != null
                && client.stream().plane() == StreamPlane.CLIENT;
    }

    // ---- before execution

    /** Intercepts a request before any check. Returns true if a fault answered, delayed or dropped it. */
    boolean intercept(Connection client, @Nullable Command command, Args args, boolean retry) {
        if (!isIntercepted(client)) {
            return false;
        }
        if (client.delayed) {
            return client.pendingAction != null && apply(client.pendingAction, client, command, args);
        }
        if (retry || rules.rules().isEmpty()) {
            return false;
        }
        boolean queued = client.session.inTransaction() && command != null && Dispatcher.isQueued(command.trait);
        LiveRequestView request = new LiveRequestView(rules.node(), client, command, args);
        List<RequestRule> delays = new ArrayList<>();
        RequestAction chosen = null;
        for (RequestRule rule : rules.rules()) {
            RequestAction action = rule.action();
            boolean later = action.phase() != RequestPhase.BEFORE_COMMAND
                    || queued && action instanceof RequestAction.StubReply;
            if (later || !rule.trigger(request)) {
                continue;
            }
            if (action instanceof RequestAction.Delay) {
                delays.add(rule);
            } else if (action instanceof RequestAction.Callback callback) {
                callback.action().run();
            } else if (chosen == null) {
                chosen = action;
            }
        }
        delays.retainAll(rules.rules()); // a callback may have removed a rule
        if (!delays.isEmpty()) {
            client.pendingAction = chosen;
            blockedClients.delay(client, command, args, delays, durationMs(delays));
            return true;
        }
        return chosen != null && apply(chosen, client, command, args);
    }

    private boolean apply(RequestAction action, Connection client, @Nullable Command command, Args args) {
        switch (action) {
            case RequestAction.Drop _ -> client.closeAfterReply();
            case RequestAction.Crash(RequestPhase phase) -> {
                dispatcher.capture().onCrash(client, command, args);
                throw new InjectedCrashException(phase);
            }
            case RequestAction.StubReply stub -> {
                if (command != null && command.trait == CommandTrait.EXEC) {
                    dataset.watchedKeys().discard(client);
                }
                stub.reply().accept(client.out);
            }
            case RequestAction.Reject _, RequestAction.Redirect _ ->
                dispatcher.reject(client, command, Rejection.redirect(errorOf(action, client, command, args)));
            case RequestAction.Delay _, RequestAction.Callback _ ->
                throw new IllegalArgumentException("action=" + action + " does not consume a request");
        }
        return true;
    }

    private String errorOf(RequestAction action, Connection client, @Nullable Command command, Args args) {
        if (action instanceof RequestAction.Redirect redirect) {
            int slot = Math.max(0, new LiveRequestView(rules.node(), client, command, args).slot());
            return redirect.code() + " " + slot + " "
                    + client.translate(redirect.target().get());
        }
        return ((RequestAction.Reject) action).error();
    }

    /**
     * Intercepts a command of a transaction or script. Returns true if a fault wrote its reply. A queued command was
     * already intercepted on arrival, so only stubbed replies apply to it here.
     */
    boolean interceptNested(Caller caller, @Nullable Command command, Args args) {
        Connection client = caller.client();
        if (rules.rules().isEmpty() || !isIntercepted(client)) {
            return false;
        }
        LiveRequestView request = new LiveRequestView(rules.node(), client, command, args);
        RequestAction chosen = null;
        for (RequestRule rule : rules.rules()) {
            RequestAction action = rule.action();
            boolean error = action instanceof RequestAction.Reject || action instanceof RequestAction.Redirect;
            if ((action instanceof RequestAction.StubReply || error && caller.isNested()) && rule.trigger(request)) {
                chosen = chosen == null ? action : chosen;
            }
        }
        if (chosen == null) {
            return false;
        }
        int start = caller.out().length();
        if (chosen instanceof RequestAction.StubReply stub) {
            stub.reply().accept(caller.out());
        } else {
            caller.out().error(errorOf(chosen, client, command, args));
        }
        dispatcher.capture().onStubbed(caller, command, args, start);
        return true;
    }

    // ---- after execution

    /** Called after a command has run. */
    void afterCommand(Connection client, Command command, Args args) {
        if (rules.rules().isEmpty() || !isIntercepted(client)) {
            return;
        }
        LiveRequestView request = new LiveRequestView(rules.node(), client, command, args);
        for (RequestRule rule : rules.rules()) {
            if (rule.action().phase() != RequestPhase.BEFORE_COMMAND && rule.trigger(request)) {
                pending.add(new PendingAction(client, rule.action()));
            }
        }
    }

    /**
     * Called after an unknown command has been rejected. Only the rules that name it apply, so that a client's feature
     * probes do not count for wider patterns.
     *
     * @param container true if only the subcommand is unknown
     */
    void afterUnknown(Connection client, Args args, boolean container) {
        if (!isIntercepted(client)) {
            return;
        }
        LiveRequestView request = new LiveRequestView(rules.node(), client, null, args);
        for (RequestRule rule : rules.rules()) {
            RequestFilter filter = rule.filter();
            boolean named = filter.namesSubcommandOf(request)
                    || (!container && filter.commands().contains(request.command()));
            if (named && rule.action().phase() != RequestPhase.BEFORE_COMMAND && rule.trigger(request)) {
                pending.add(new PendingAction(client, rule.action()));
            }
        }
    }

    /**
     * Called when a request's reply has been written but not sent.
     *
     * @param end the end of the reply, which push messages may follow
     */
    void afterReply(Connection client, int start, int end) {
        if (pending.isEmpty() || !isIntercepted(client)) {
            return;
        }
        List<PendingAction> batch = List.copyOf(pending);
        pending.removeIf(item -> item.client() == client || item.client().closed);
        for (PendingAction item : batch) {
            RequestAction action = item.action();
            if (item.client() != client) {
                continue;
            }
            if (!(action instanceof RequestAction.Callback)) {
                client.out.truncate(deliveredBytes(action.phase(), start, end, client.out.length()));
                client.closeAfterReply(); // run no further requests
            }
            if (!(action instanceof RequestAction.Drop)) {
                switch (action.phase()) {
                    case BEFORE_REPLY -> beforeReplies.add(action);
                    case WITHIN_REPLY, AFTER_REPLY -> afterReplies.add(action);
                    default -> apply(action);
                }
            }
        }
    }

    private static void apply(RequestAction action) {
        if (action instanceof RequestAction.Callback callback) {
            callback.action().run();
        } else {
            throw new InjectedCrashException(action.phase());
        }
    }

    /** Returns how many bytes of the output the client receives. */
    private static int deliveredBytes(RequestPhase phase, int start, int end, int all) {
        return switch (phase) {
            case WITHIN_REPLY -> Math.min(all, start + (end - start) / 2);
            case AFTER_REPLY -> all;
            default -> Math.min(all, start);
        };
    }

    /** Called after replication, before replies are sent. */
    void beforeReplies() {
        if (!beforeReplies.isEmpty()) {
            List<RequestAction> batch = List.copyOf(beforeReplies);
            beforeReplies.clear();
            batch.forEach(RequestInterceptor::apply);
        }
    }

    /** Called after replies are written to their streams. They are delivered even if the node crashes now. */
    void afterReplies() {
        if (!afterReplies.isEmpty()) {
            List<RequestAction> batch = List.copyOf(afterReplies);
            afterReplies.clear();
            for (RequestAction action : batch) {
                if (action instanceof RequestAction.Callback callback) {
                    env.timers().after(0, callback.action());
                } else {
                    apply(action);
                }
            }
        }
    }
}
