package io.clusterjar.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects a replica for a {@link io.clusterjar.ClusterNode} or single-node client parameter. It selects the first
 * replica of the node that {@link Master} would select when the parameter is resolved.
 *
 * @since 0.1.0
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Replica {
    /** The key, or the master name with Sentinel. */
    String value();
}
