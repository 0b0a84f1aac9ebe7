package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for AssertJ assertions on deployments, nodes and journals.
 *
 * <pre>{@code
 * assertThat(cluster).hasConverged().masterOf("cart:42").hasKey("cart:42");
 * }</pre>
 *
 * @since 0.1.0
 */
public final class ClusterAssertions {
    private ClusterAssertions() {}

    /** Returns assertions on a cluster. */
    public static ClusterAssert assertThat(@Nullable EmbeddedCluster actual) {
        return new ClusterAssert(actual);
    }

    /** Assertions on a standalone deployment. */
    public static RedisAssert assertThat(@Nullable EmbeddedRedis actual) {
        return new RedisAssert(actual);
    }

    /** Returns assertions on a Sentinel deployment. */
    public static SentinelAssert assertThat(@Nullable EmbeddedSentinel actual) {
        return new SentinelAssert(actual);
    }

    /** Returns assertions on a node. */
    public static NodeAssert assertThat(@Nullable ClusterNode actual) {
        return new NodeAssert(actual);
    }

    /** Returns assertions on the requests recorded in a journal. */
    public static JournalAssert assertThat(@Nullable Journal actual) {
        return new JournalAssert(actual);
    }
}
