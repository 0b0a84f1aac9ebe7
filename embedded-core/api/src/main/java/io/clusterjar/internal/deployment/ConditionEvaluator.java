package io.clusterjar.internal.deployment;

import io.clusterjar.Await;
import io.clusterjar.DeploymentClosedException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Evaluates a user's condition. An exception counts as false, because clients throw during a failover. */
public final class ConditionEvaluator implements BooleanSupplier {
    private final Await.Condition condition;
    private @Nullable Throwable lastFailure;

    public ConditionEvaluator(Await.Condition condition) {
        this.condition = condition;
    }

    @Override
    public boolean getAsBoolean() {
        lastFailure = null;
        try {
            return condition.holds();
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
    public @Nullable Throwable lastFailure() {
        return lastFailure;
    }
}
