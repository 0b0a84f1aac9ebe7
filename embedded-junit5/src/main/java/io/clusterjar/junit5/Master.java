package io.clusterjar.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects a master for a {@link io.clusterjar.ClusterNode} or single-node client parameter. In a cluster, it selects
 * the master that owns the key's slot when the parameter is resolved. The parameter refers to the same node after a
 * failover.
 *
 * <p>With {@link RedisSentinel}, the value is a master name, and an annotated Sentinel client follows that master.
 *
 * @since 0.1.0
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Master {
    /** The key, or the master name with Sentinel. */
    String value();
}
