package io.clusterjar.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a fault plan in the background of each test, on the deployment of the application context. It does not affect
 * context caching.
 * The plan starts after the set-up methods, and is stopped and healed when the test method returns.
 * {@link io.clusterjar.RedisDeployment#chaos()} returns its handle. An annotation on a method overrides one on its class.
 *
 * <p>A failure report contains the attributes that repeat the plan. The timing of the clients does not repeat.
 *
 * @since 0.1.0
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@RequiresSpring
public @interface EmbeddedRedisChaos {
    /**
     * A {@link io.clusterjar.simulation.plan.FaultMix}, such as {@code "standard perMinute=12 crash=0"}, or a fault
     * plan, such as {@code "@5s+20s crash master(cart:42)"}.
     */
    String faults() default "standard";

    /** The seed from which a mix generates its plan. */
    long seed() default 1;

    /**
     * The cluster time after which all faults are healed, such as {@code "500ms"}, {@code "15s"} or {@code "2m30s"}.
     * The default is one minute for a mix, and the end of the last step for a plan.
     */
    String duration() default "";

    /** The clock speed during the plan: greater than 0 and at most 10,000. */
    double speed() default 1;
}
