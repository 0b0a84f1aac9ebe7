package io.clusterjar.internal.deployment;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.runtime.BackgroundCall;
import io.clusterjar.runtime.ClusterTime;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Waits for conditions on a deployment, and throws {@link AwaitTimeoutException} on timeout. Immutable. */
public final class Waiter {
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
    public static final Duration FAST_FORWARD_LIMIT = Duration.ofHours(1);

    private final Deployment deployment;
    private final Duration timeout;
    /** The cluster time that a wait may skip. */
    private final Duration skipLimit;

    Waiter(Deployment deployment, Duration timeout, Duration skipLimit) {
        this.deployment = deployment;
        this.timeout = timeout;
        this.skipLimit = skipLimit;
    }

    public Waiter atMost(Duration newTimeout) {
        return new Waiter(deployment, newTimeout, skipLimit);
    }

    /** Returns a copy that advances the cluster clock while it waits. Real servers have no such clock. */
    public Waiter fastForward() {
        return deployment.usesRedisServer() ? this : new Waiter(deployment, timeout, FAST_FORWARD_LIMIT);
    }

    /** Waits for a condition that is evaluated at safepoints. The description follows "waiting until". */
    public void until(String description, BooleanSupplier condition) {
        if (!tryUntil(condition)) {
            throw new AwaitTimeoutException(timeoutMessage("until " + description));
        }
    }

    /** Like {@link #until}, with a description that follows "waiting for". */
    public void waitFor(String description, BooleanSupplier condition) {
        if (!tryUntil(condition)) {
            throw new AwaitTimeoutException(timeoutMessage("for " + description));
        }
    }

    /** Like {@link #until}, but returns false on timeout. */
    public boolean tryUntil(BooleanSupplier condition) {
        deployment.checkOpen();
        try {
            return deployment.launcher().runtime().await(condition, timeout, skipLimit);
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    /** Waits until at least one node is running and all running nodes report {@code cluster_state:ok}. */
    public void clusterOk() {
        waitFor("cluster_state:ok on every running node", deployment.topology()::clusterOk);
    }

    /** Waits until {@link DeploymentTopology#converged} holds. */
    public void converged() {
        DeploymentTopology topology = deployment.topology();
        if (!tryUntil(topology::converged)) {
            String cause = deployment.query(() -> {
                boolean slow = skipLimit.isZero()
                        && !deployment.launcher().runtime().time().keepsUpWithWaits();
                return new Convergence(deployment).explain()
                        + (slow ? ". The clock is frozen or slowed, so wait with fastForward" : "");
            });
            throw new AwaitTimeoutException(timeoutMessage("for the deployment to converge: " + cause));
        }
    }

    /** Waits for a condition that is evaluated while the nodes run. An exception counts as false. */
    public void poll(String description, Callable<Boolean> condition) {
        deployment.checkOpen();
        ConditionEvaluator evaluator = new ConditionEvaluator(condition);
        if (InternalCalls.call(() -> deployment.launcher().runtime().poll(evaluator, timeout, skipLimit))) {
            return;
        }
        String message = timeoutMessage("until " + description);
        Throwable last = evaluator.lastFailure();
        if (last == null) {
            throw new AwaitTimeoutException(message);
        }
        Throwable cause = InlineState.removeFrom(last); // The timeout's message has the state.
        String text = cause instanceof AssertionError ? cause.getMessage() : cause.toString();
        throw new AwaitTimeoutException(text + "\n" + message, cause);
    }

    /** Starts a call on its own thread, and waits until it is blocked or done. */
    public <T extends @Nullable Object> BackgroundCall<T> start(Callable<T> body) {
        deployment.checkOpen();
        ClusterTime time = deployment.launcher().runtime().time();
        return InternalCalls.call(() -> {
            BackgroundCall<T> call = time.clients().start(body, timeout);
            time.settleClients();
            return call;
        });
    }

    /** Waits for a call and returns its result, or throws its exception. */
    public <T extends @Nullable Object> T resultOf(BackgroundCall<T> call) {
        if (!call.isDone() && !tryUntil(call::isDone)) {
            throw new AwaitTimeoutException(
                    timeoutMessage("for a background call to return"), call.cancel("the wait for it timed out"));
        }
        return call.result();
    }

    private String timeoutMessage(String description) {
        String clusterLimit = skipLimit.isZero() ? "" : " (or " + Durations.format(skipLimit) + " of cluster time)";
        return "Timed out after " + Durations.format(timeout) + clusterLimit + " waiting " + description + "\n"
                + deployment.summary();
    }
}
