package io.clusterjar.assertj;

import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.integration.DeploymentState;

/** Formats assertion failure messages. */
final class FailureMessage {
    private FailureMessage() {}

    static String expecting(String expected, RedisDeployment deployment) {
        return "\nExpecting " + expected + "\n" + DeploymentState.ASSERTION_TITLE + "\n" + deployment.describe();
    }
}
