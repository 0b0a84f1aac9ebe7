package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.settings.ClockSettings;
import io.clusterjar.internal.settings.SystemSettings;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the properties of a test framework to its deployments. Options set on a builder take precedence. */
public final class FrameworkDefaults {
    /** The property that turns the recovery of clients off. */
    public static final String RECOVERY_PROPERTY = "clusterjar.recover-clients";

    private FrameworkDefaults() {}

    /**
     * Starts a deployment and applies {@value DefaultRecording#PROPERTY} and the {@link ClockSettings}. Unless
     * {@value #RECOVERY_PROPERTY} is false, the start and each reset clear the {@link RedissonScripts}.
     *
     * @param properties returns a value from the framework's configuration, or null
     * @throws IllegalArgumentException if a property is invalid; the deployment is then not started
     */
    public static <D extends RedisDeployment> D start(
            Function<String, @Nullable String> properties, Supplier<D> starter) {
        ClockSettings configured = ClockSettings.parse(
                properties.apply(ClockSettings.SKIP_PROPERTY), properties.apply(ClockSettings.KEEP_PROPERTY));
        boolean records = DefaultRecording.isEnabled(properties.apply(DefaultRecording.PROPERTY));
        boolean recovers = isEnabled(RECOVERY_PROPERTY, properties.apply(RECOVERY_PROPERTY));
        D deployment = starter.get();
        if (recovers) {
            RedissonScripts scripts = new RedissonScripts(deployment);
            scripts.clear(); // An earlier deployment can have had the same port.
            Handles.deployment(deployment).addResettable(scripts);
        }
        if (records) {
            DefaultRecording.enable(deployment);
        }
        Handles.deployment(deployment).launcher().applyClockDefaults(configured);
        return deployment;
    }

    /**
     * Reads a {@link #setting} that is true by default.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public static boolean isEnabled(String property, @Nullable String configured) {
        String value = setting(property, configured).orElse("true").strip();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException(property + "=" + value + " is not one of [true, false]");
        }
        return value.equalsIgnoreCase("true");
    }

    /**
     * Returns the value in the framework's configuration or, if that is null or blank, the system property or
     * environment variable. Gradle forwards only the environment to tests by default.
     */
    public static Optional<String> setting(String property, @Nullable String configured) {
        return Optional.ofNullable(
                configured == null || configured.isBlank() ? SystemSettings.find(property) : configured);
    }
}
