package io.clusterjar.internal.integration;

import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.settings.SkipSetting;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the properties of a test framework to its deployments. Options set on a builder take precedence. */
public final class FrameworkDefaults {
    private FrameworkDefaults() {}

    /**
     * Starts a deployment and applies {@value DefaultRecording#PROPERTY} and {@value SkipSetting#PROPERTY}.
     *
     * @param properties returns a value from the framework's configuration, or null
     * @throws IllegalArgumentException if a property is invalid; the deployment is then not started
     */
    public static <D extends RedisDeployment> D start(
            Function<String, @Nullable String> properties, Supplier<D> starter) {
        boolean skips = SkipSetting.isEnabled(properties.apply(SkipSetting.PROPERTY));
        D deployment = DefaultRecording.start(properties.apply(DefaultRecording.PROPERTY), starter);
        Internals.launcher(deployment).runtime().time().skipIdleTimeByDefault(skips);
        return deployment;
    }
}
