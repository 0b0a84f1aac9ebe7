package io.clusterjar.internal.integration;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.Internals;

/** Turns request recording on for the deployments of a test framework. */
public final class DefaultRecording {
    /** The system property that turns the default off. */
    public static final String PROPERTY = "clusterjar.record-requests";

    private DefaultRecording() {}

    /**
     * Starts recording, unless the builder or {@value #PROPERTY} has turned it off, or the nodes are not embedded.
     *
     * @throws IllegalArgumentException if the property is invalid; the deployment is then closed
     */
    public static <D extends RedisDeployment> D start(D deployment) {
        String value = Internals.setting(PROPERTY).orElse("true").strip();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            deployment.close();
            throw new IllegalArgumentException(PROPERTY + "=" + value + " is not one of [true, false]");
        }
        if (value.equalsIgnoreCase("true") && deployment.engine() == NodeEngine.EMBEDDED) {
            Internals.launcher(deployment).requests().recordingSwitch().startByDefault();
        }
        return deployment;
    }
}
