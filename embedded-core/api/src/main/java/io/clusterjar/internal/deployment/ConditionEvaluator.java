package io.clusterjar.internal.deployment;

import io.clusterjar.DeploymentClosedException;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Evaluates a user's condition. An exception counts as false, because clients throw during a failover. */
final class ConditionEvaluator implements BooleanSupplier {
    private final Callable<Boolean> condition;
    private @Nullable Throwable lastFailure;

    ConditionEvaluator(Callable<Boolean> condition) {
        this.condition = condition;
    }

    @Override
    public boolean getAsBoolean() {
        lastFailure = null;
        try {
            return condition.call();
        } catch (DeploymentClosedException e) {
            throw e; // retrying cannot succeed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for a condition", e);
        } catch (Exception | AssertionError e) {
            lastFailure = e;
            return false;
        }
    }

    /** Returns the exception of the last attempt, or null if it threw none. */
    @Nullable
    Throwable lastFailure() {
        return lastFailure;
    }
}
