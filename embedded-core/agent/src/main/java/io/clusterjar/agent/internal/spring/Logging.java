package io.clusterjar.agent.internal.spring;

import io.clusterjar.agent.internal.loader.ApplicationLogs;
import java.util.Objects;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.java.JavaLoggingSystem;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Configures the run's own copy of Logback or Log4j. It replaces Spring Boot's listener, which would also redirect
 * {@code java.util.logging} for the whole JVM. Logging is off unless {@link ApplicationLogs#areEnabled}.
 */
final class Logging {
    /** The system property of an instance that holds its name. */
    private static final String INSTANCE = "clusterjar.instance";

    private static final boolean ENABLED = ApplicationLogs.areEnabled();
    private static final LoggingSystem SYSTEM =
            LoggingSystem.get(Objects.requireNonNull(Logging.class.getClassLoader()));
    /** False if the application logs through the JDK, whose configuration belongs to the other tests. */
    private static final boolean IS_OWN = !(SYSTEM instanceof JavaLoggingSystem);

    static {
        // A static initializer runs once per loader and outside the simulation, so the first run equals later ones.
        if (IS_OWN) {
            SYSTEM.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.OFF);
            SYSTEM.getLoggerConfigurations().stream()
                    .filter(logger -> logger.getConfiguredLevel() != null)
                    .forEach(logger -> SYSTEM.setLogLevel(logger.getName(), LogLevel.OFF));
        }
    }

    private Logging() {}

    /** Names the instance in log lines. Called before Spring logs anything, so that this class is initialized. */
    static void prepare(String instance) {
        System.setProperty(INSTANCE, instance);
    }

    /** Applies the application's logging configuration, if the logs are enabled. */
    static void configure(ConfigurableEnvironment environment) {
        if (!ENABLED || !IS_OWN) {
            return;
        }
        boolean isLogback = SYSTEM.getClass().getSimpleName().startsWith("Logback");
        System.setProperty("LOG_LEVEL_PATTERN", isLogback ? "%5p %property{" + INSTANCE + "}" : "%5p");
        SYSTEM.initialize(
                new LoggingInitializationContext(environment), environment.getProperty("logging.config"), null);
        Binder.get(environment)
                .bind("logging.level", Bindable.mapOf(String.class, LogLevel.class))
                .ifBound(levels -> levels.forEach((name, level) -> SYSTEM.setLogLevel(
                        name.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME) ? null : name, level)));
    }
}
