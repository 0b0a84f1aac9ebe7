package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Journal;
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
    /** Creates an instance with no collected failures. */
    public ClusterSoftAssertions() {}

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
