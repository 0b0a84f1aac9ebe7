package io.clusterjar.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects a node by name for a {@link io.clusterjar.ClusterNode}, {@link io.clusterjar.SentinelNode} or single-node
 * client parameter.
 *
 * @since 0.1.0
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Node {
    /**
     * The node name, such as {@code node-1} or {@code sentinel-1}. Masters are numbered first. For a Redis node, its
     * address or ID is also accepted. A client parameter also accepts the name of a
     * {@link io.clusterjar.StableEndpoint}, such as {@code reader-endpoint}.
     */
    String value();
}
