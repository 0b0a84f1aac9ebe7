package io.clusterjar.frameworks;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import org.jspecify.annotations.Nullable;

/** Turns request recording on for the deployments of a test framework. */
public final class DefaultRecording {
    /** The property that turns the default off. */
    public static final String PROPERTY = "clusterjar.record-requests";

    private DefaultRecording() {}

    /**
     * Reads {@value #PROPERTY}.
     *
     * @param configured the value in the framework's configuration; if null or blank, the system property or
     *     environment variable applies
     * @throws IllegalArgumentException if the value is invalid
     */
    public static boolean isEnabled(@Nullable String configured) {
        return FrameworkDefaults.isEnabled(PROPERTY, configured);
    }

    /** Starts recording, unless the builder has turned it off or the nodes are not embedded. */
    public static void enable(RedisDeployment deployment) {
        if (deployment.engine() == NodeEngine.EMBEDDED) {
            Handles.deployment(deployment)
                    .launcher()
                    .requests()
                    .recordingSwitch()
                    .startByDefault();
        }
    }
}
