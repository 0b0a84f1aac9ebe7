package io.clusterjar.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects a client view by name. A {@link io.clusterjar.ClientView} parameter receives the view. An injected client
 * connects through the view, so network faults can target that client separately.
 *
 * <pre>{@code
 * @Test
 * void losesWrites(@View("z1") ClientView z1, @View("z1") RedisClusterClient jedis, @Master("k") ClusterNode master) {
 *     z1.placeWith(master);
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface View {
    /** The name of the view, consisting of letters, digits, {@code -} and {@code _}. */
    String value();
}
