package io.clusterjar.assertj;

import io.clusterjar.EmbeddedSentinel;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a Sentinel deployment.
 *
 * @since 0.1.0
 */
public class SentinelAssert extends AbstractDeploymentAssert<SentinelAssert, EmbeddedSentinel> {
    /** Creates assertions on {@code actual}. */
    public SentinelAssert(@Nullable EmbeddedSentinel actual) {
        super(actual, SentinelAssert.class);
    }
}
