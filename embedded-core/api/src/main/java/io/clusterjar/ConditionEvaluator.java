package io.clusterjar;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Evaluates a user's condition. An exception counts as false, because clients throw during a failover. */
final class ConditionEvaluator implements BooleanSupplier {
    private final Await.Condition condition;
    private @Nullable Throwable lastFailure;

    ConditionEvaluator(Await.Condition condition) {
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

    /** Adds the failure of the last attempt, if any, to the timeout exception. */
    AwaitTimeoutException withLastFailure(AwaitTimeoutException timeout) {
        if (lastFailure == null) {
            return timeout;
        }
        String text = lastFailure instanceof AssertionError ? lastFailure.getMessage() : lastFailure.toString();
        return new AwaitTimeoutException(text + "\n" + timeout.getMessage(), lastFailure);
    }
}
