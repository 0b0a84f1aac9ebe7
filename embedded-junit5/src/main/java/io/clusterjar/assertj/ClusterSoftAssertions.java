package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import io.clusterjar.frameworks.DeploymentState;
import io.clusterjar.internal.report.InlineState;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;

/**
 * AssertJ soft assertions with support for deployments, nodes and journals. {@code assertAll()} reports all collected
 * failures.
 *
 * <pre>{@code
 * ClusterSoftAssertions softly = new ClusterSoftAssertions();
 * softly.assertThat(cluster).hasConverged();
 * softly.assertThat(cluster).masterOf("cart:42").isNot(old);
 * softly.assertThat(jedis.get("cart:42")).isEqualTo("book");
 * softly.assertAll();
 * }</pre>
 *
 * @since 0.1.0
 */
public class ClusterSoftAssertions extends SoftAssertions {
    /** The state at the last failed assertion, or an empty string. */
    private volatile String state = "";

    /** Creates an instance with no collected failures. */
    public ClusterSoftAssertions() {}

    /** Collects a failure without the state of the deployment, which {@link #assertAll()} reports once. */
    @Override
    public void collectAssertionError(AssertionError error) {
        String message = String.valueOf(error.getMessage());
        int length = InlineState.strip(message).length();
        if (length < message.length()) {
            state = message.substring(length + 1);
        }
        super.collectAssertionError((AssertionError) InlineState.removeFrom(error));
    }

    /** Throws if there are failures. The state at the last one is attached as a suppressed exception. */
    @Override
    public void assertAll() {
        try {
            super.assertAll();
        } catch (AssertionError e) {
            if (!state.isEmpty()) {
                e.addSuppressed(new DeploymentState(state));
            }
            throw e;
        }
    }

    /** Returns assertions on a cluster. */
    public ClusterAssert assertThat(@Nullable EmbeddedCluster actual) {
        ClusterAssert soft = proxy(ClusterAssert.class, EmbeddedCluster.class, actual);
        soft.nodes = this::assertThat;
        return soft;
    }

    /** Assertions on a standalone deployment. */
    public RedisAssert assertThat(@Nullable EmbeddedRedis actual) {
        return proxy(RedisAssert.class, EmbeddedRedis.class, actual);
    }

    /** Returns assertions on a Sentinel deployment. */
    public SentinelAssert assertThat(@Nullable EmbeddedSentinel actual) {
        return proxy(SentinelAssert.class, EmbeddedSentinel.class, actual);
    }

    /** Returns assertions on a node. */
    public NodeAssert assertThat(@Nullable ClusterNode actual) {
        return proxy(NodeAssert.class, ClusterNode.class, actual);
    }

    /** Returns assertions on the requests recorded in a journal. */
    public JournalAssert assertThat(@Nullable Journal actual) {
        JournalAssert soft = proxy(JournalAssert.class, Journal.class, actual);
        soft.requests = journal -> proxy(RequestsAssert.class, Journal.class, journal);
        return soft;
    }
}
