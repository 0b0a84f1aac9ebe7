package io.clusterjar.assertj;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.report.InlineState;

/** Formats assertion failure messages. */
final class FailureMessage {
    private FailureMessage() {}

    static String expecting(String expected, RedisDeployment deployment) {
        return InlineState.afterAssertion("\nExpecting " + expected, Handles.deployment(deployment));
    }
}
