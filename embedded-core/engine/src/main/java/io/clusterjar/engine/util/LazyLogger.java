package io.clusterjar.engine.util;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * A logger that is looked up on first use. Initialising logging takes longer than starting a cluster, and a healthy
 * cluster logs nothing.
 */
public final class LazyLogger implements System.Logger {
    private final String name;
    private volatile System.@Nullable Logger logger;

    private LazyLogger(String name) {
        this.name = name;
    }

    public static System.Logger of(Class<?> owner) {
        return of(owner.getName());
    }

    public static System.Logger of(String name) {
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

    @Override
    public boolean isLoggable(Level level) {
        return logger().isLoggable(level);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        logger().log(level, bundle, message, thrown);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
        logger().log(level, bundle, format, values);
    }
}
