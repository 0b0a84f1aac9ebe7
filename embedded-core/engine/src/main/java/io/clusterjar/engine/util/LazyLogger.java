package io.clusterjar.engine.util;

import java.util.ResourceBundle;
import java.util.ServiceConfigurationError;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A logger that is looked up on first use. Initialising logging takes longer than starting a cluster, and a healthy
 * cluster logs nothing.
 *
 * <p>A failure of the user's logging set-up does not reach the caller. Each instance reports its first one on
 * standard error.
 */
public final class LazyLogger implements System.Logger {
    private final String name;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private volatile System.@Nullable Logger logger;

    private LazyLogger(String name) {
        this.name = name;
    }

    public static System.Logger of(Class<?> owner) {
        return of(owner.getName());
    }

    public static LazyLogger of(String name) {
        return new LazyLogger(name);
    }

    private System.Logger logger() {
        System.Logger found = logger;
        if (found == null) {
            found = System.getLogger(name);
            logger = found;
        }
        return found;
    }

    @Override
    public String getName() {
        return name;
    }

    /** Returns true if the records go to {@code java.util.logging}. */
    public boolean usesJdkLogging() {
        try {
            return "java.logging".equals(logger().getClass().getModule().getName());
        } catch (Exception | LinkageError | ServiceConfigurationError e) {
            onFailure(e);
            return false;
        }
    }

    @Override
    public boolean isLoggable(Level level) {
        try {
            return logger().isLoggable(level);
        } catch (Exception | LinkageError | ServiceConfigurationError e) {
            onFailure(e);
            return false;
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        try {
            logger().log(level, bundle, message, thrown);
        } catch (Exception | LinkageError | ServiceConfigurationError e) {
            onFailure(e);
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
        try {
            logger().log(level, bundle, format, values);
        } catch (Exception | LinkageError | ServiceConfigurationError e) {
            onFailure(e);
        }
    }

    private void onFailure(Throwable failure) {
        if (!hasFailed.getAndSet(true)) {
            System.err.println("clusterjar: logging has failed, so messages of " + name + " are lost. The servers keep"
                    + " running. Correct the logging set-up of this JVM:");
            failure.printStackTrace(System.err);
        }
    }
}
